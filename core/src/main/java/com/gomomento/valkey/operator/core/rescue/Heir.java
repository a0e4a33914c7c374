package com.gomomento.valkey.operator.core.rescue;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.Replicas;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Chooses the replica that takes over from a primary. */
public final class Heir {

    private Heir() {}

    /**
     * Chooses the replica that takes over from a primary that is about to end and still serves.
     *
     * @param others what the other members said
     * @return a graceful failover; empty if the primary has no slots, or no replica is in sync
     */
    public static Optional<Failover> of(Reachable primary, SortedMap<NodeName, NodeReport> others) {
        if (primary.self().slots().isEmpty()) {
            return Optional.empty();
        }
        return others.entrySet().stream()
                .filter(other -> other.getValue() instanceof Reachable replica && follows(replica, primary))
                .map(other -> Map.entry(other.getKey(), (Reachable) other.getValue()))
                .max(Comparator.comparing(
                                (Map.Entry<NodeName, Reachable> replica) -> isFit(replica.getValue(), primary))
                        .thenComparing(Replicas.BY_DATA))
                .map(heir -> new Failover(heir.getKey(), heir.getValue().id(), primary.id(), Failover.Mode.GRACEFUL));
    }

    /**
     * A graceful failover loses nothing with any replica in sync. So a replica is preferred that can write to its disk, and that the primary's
     * clients reach.
     */
    private static boolean isFit(Reachable replica, Reachable primary) {
        return (announcesPort(replica) || !announcesPort(primary))
                && replica.load()
                        .details()
                        .appendOnlyFile()
                        .filter(file -> file.writeFailed() || file.rewriteFailed())
                        .isEmpty();
    }

    private static boolean announcesPort(Reachable server) {
        return Stream.of(Announcement.PORT, Announcement.TLS_PORT)
                .anyMatch(directive ->
                        !server.directives().getOrDefault(directive, "0").equals("0"));
    }

    private static boolean follows(Reachable replica, Reachable primary) {
        return replica.clusterOk()
                && (reachesMajority(primary) || knowsAllVoters(replica, primary))
                && replica.self().primary().equals(Optional.of(primary.id()))
                && replica.replication().filter(ReplicaLink::up).isPresent()
                && primary.offset().bytes() - replica.offset().bytes() <= ServerConfig.MAX_BEHIND_BYTES;
    }

    private static boolean reachesMajority(Reachable primary) {
        List<MemberBelief> voters = primary.view().voters();
        long reached = voters.stream()
                .filter(line -> line.health() == MemberBelief.Health.OK && line.linkUp())
                .count();
        return 2 * reached > voters.size();
    }

    /**
     * A new replica may not have heard of the other primaries yet. It would take its own primary's vote for a majority, and serve on the minority
     * side of a network partition.
     */
    private static boolean knowsAllVoters(Reachable replica, Reachable primary) {
        return replica.view().voters().size() >= primary.view().voters().size();
    }
}
