package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Downtime;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UnreachablePrimary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Measures how long the primaries in the status were out of service. A failover is often over before the status can tell of it. */
public final class Downtimes {

    private Downtimes() {}

    /** Returns the entries for the next step. */
    public static Map<NodeName, Downtime> next(Situation situation) {
        Map<NodeName, Downtime> downtimes = new TreeMap<>();
        for (ClusterStatus.Node node :
                situation.cluster().published().map(ClusterStatus::nodes).orElse(List.of())) {
            Member primary = situation.members().get(node.name());
            if (primary != null && node.role().equals(Optional.of(Role.PRIMARY))) {
                of(primary, situation).ifPresent(downtime -> downtimes.put(node.name(), downtime));
            }
        }
        return downtimes;
    }

    private static Optional<Downtime> of(Member primary, Situation situation) {
        Optional<Downtime> known = situation.recall(Downtime.OF_PRIMARIES, primary.name());
        if (known.flatMap(Downtime::until).isPresent()) {
            return primary.live() ? Optional.empty() : known;
        }
        if (known.isEmpty() && primary.live()) {
            return Optional.empty();
        }
        Shard shard = situation.shardOf(primary);
        // Each later step may know of an earlier beginning, for example once the kubelet has reported the end of the
        // server.
        Instant since = Stream.of(
                        Stream.of(situation.missing().silentSince(primary)),
                        known.map(Downtime::since).stream(),
                        primary.pod().flatMap(PodView::exit).flatMap(PodView.Exit::at).stream(),
                        missedSeconds(primary, situation).stream().map(situation.now()::minusSeconds))
                .flatMap(times -> times)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return Optional.of(
                new Downtime(since, shard.owner().isPresent() ? Optional.of(situation.now()) : Optional.empty()));
    }

    /** Returns for how long all replicas of a primary have heard nothing from it; empty if none that had a copy answers. */
    static Optional<Long> missedSeconds(Member primary, Situation situation) {
        return situation.shardOf(primary).live().stream()
                .filter(replica -> replica.wasInSync() && replica.follows().equals(primary.nodeId()))
                .map(replica -> UnreachablePrimary.missedSeconds(replica.report()))
                .min(Comparator.naturalOrder());
    }
}
