package com.gomomento.valkey.operator.core.rescue;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.Replicas;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges whether a primary's process has ended, and which replica takes its place.
 *
 * <p>A forced failover against a primary that lives loses writes, and the operator may be the one that is cut off. So it takes all of these
 * signs, in this order:
 *
 * <ol>
 *   <li>The primary closed an idle connection, and both its ports refuse. Or its kubelet saw it end.
 *   <li>Each replica has lost its link, so it has also read everything that the primary sent.
 *   <li>No witness has a bus connection from the primary. Without the kubelet's report, most primaries must say so themselves. A witness that is
 *       silent has not agreed.
 *   <li>The replica reaches enough primaries to be elected.
 * </ol>
 *
 * <p>This class promotes no replica without an election. Only the planner does that, after the kubelet has reported the end.
 */
public final class Judge {
    /** Older answers don't count. The operator may have been stopped in between. */
    private static final Duration FRESH = Duration.ofMillis(500);

    /** The kernel closes the connections of a dead process one after the other, its ports perhaps last. */
    private static final Duration CLOSING = Duration.ofMillis(200);

    /** A replica whose link was down for this much longer than its primary is left to Valkey's own election. */
    private static final long ROUNDING_SECONDS = 1;

    /**
     * Two elections at once take votes from each other. So an election waits this long for the election that replaces a primary with a smaller id.
     */
    private static final Duration TURN = Duration.ofMillis(100);

    /** At most this many other primaries are asked. Each lists two connections for every node of the cluster. */
    private static final int WITNESSES = 9;

    /** In a large cluster, this many witnesses are enough in place of a majority. */
    private static final int ENOUGH_WITNESSES = 5;

    private Judge() {}

    /**
     * Judges the first sign alone.
     *
     * @return what to do without asking other members; empty if they have to be asked
     */
    public static Optional<Verdict> ofSign(Evidence.Sign sign) {
        if (!(sign instanceof Evidence.HungUp(Instant at, Instant triedAt, Listening ports)) || ports.refused()) {
            return Optional.empty();
        }
        if (!ports.open()) {
            return Optional.of(
                    new Verdict.Leave("its ports say nothing, so only its kubelet can tell whether it has ended"));
        }
        return Optional.of(
                at.plus(CLOSING).isAfter(triedAt)
                        ? new Verdict.LookAgain("a port is still open")
                        : new Verdict.Leave("it lives, and has only ended this connection"));
    }

    /** Returns the members to ask for their bus connections: the primary's replicas, and up to nine primaries that these reach. */
    public static Set<NodeName> witnesses(Suspect primary, SortedMap<NodeName, NodeReport> siblings) {
        Set<NodeName> witnesses = new TreeSet<>(replicas(primary, siblings).keySet());
        otherVoters(primary, siblings, Judge::isReached).limit(WITNESSES).forEach(witnesses::add);
        return witnesses;
    }

    /** Returns the members that may have ended too: siblings that don't answer, and primaries that the replicas have lost. */
    public static Set<NodeName> absent(Suspect primary, SortedMap<NodeName, NodeReport> siblings) {
        Set<NodeName> absent = new TreeSet<>(primary.siblings());
        absent.removeIf(name -> siblings.get(name) instanceof Reachable);
        otherVoters(primary, siblings, line -> !isReached(line) && line.health() != Health.FAILED)
                .forEach(absent::add);
        return absent;
    }

    /** Judges all signs of the end of {@code primary}. */
    public static Verdict of(Suspect primary, Evidence evidence, Instant now) {
        Optional<Verdict> ofSign = ofSign(evidence.sign());
        if (ofSign.isPresent()) {
            return ofSign.get();
        }
        if (!isFresh(evidence, now)) {
            // The operator may have stood still since it asked. Meanwhile the replicas may have found their primary
            // again, or Valkey may have elected one of them. An order on the old answers could then replace a primary
            // that takes writes.
            return new Verdict.LookAgain("the evidence is old");
        }
        for (NodeName sibling : primary.siblings()) {
            Optional<Verdict> objection = objection(sibling, primary, evidence);
            if (objection.isPresent()) {
                return objection.get();
            }
        }
        for (Map.Entry<NodeName, Set<NodeId>> witness : evidence.callers().entrySet()) {
            if (witness.getValue().contains(primary.id())) {
                // A firewall can refuse the operator and the replicas while the primary serves on. The other primaries
                // grant a forced election without a check of their own. So the replica would win, and the primary would
                // drop all writes that it has taken since the replica's link went down.
                return new Verdict.LookAgain(witness.getKey() + " still has a bus connection from it");
            }
        }
        return replicas(primary, evidence.siblings()).entrySet().stream()
                .filter(replica -> link(replica.getValue()).copied())
                .max(Replicas.BY_DATA)
                .map(heir -> promote(heir.getKey(), heir.getValue(), primary, evidence, now))
                .orElse(new Verdict.Leave("no replica has its data"));
    }

    private static boolean isFresh(Evidence evidence, Instant now) {
        if (evidence.sign() instanceof Evidence.HungUp(Instant at, Instant triedAt, Listening _)) {
            return !triedAt.isBefore(at)
                    && !evidence.askedAt().isBefore(triedAt)
                    && !triedAt.plus(FRESH).isBefore(now);
        }
        return !evidence.askedAt().plus(FRESH).isBefore(now);
    }

    /** Returns what speaks against a promotion in the answer of one sibling. */
    private static Optional<Verdict> objection(NodeName name, Suspect primary, Evidence evidence) {
        if (!(evidence.siblings().get(name) instanceof Reachable sibling)) {
            // A silent replica may have received more from the primary than the replicas that answer. If one of those
            // were promoted, the silent replica would follow it later, and drop the additional writes.
            return refuses(name, evidence)
                    ? Optional.empty()
                    : Optional.of(new Verdict.LookAgain(name + " does not answer and may have more data"));
        }
        if (!sibling.self().slots().isEmpty()) {
            return Optional.of(new Verdict.Leave(name + " leads already"));
        }
        if (!follows(sibling, primary)) {
            return Optional.empty();
        }
        if (link(sibling).up() || link(sibling).syncing()) {
            // Either the primary still runs, or its last writes are still on their way to this replica. In the second
            // case the offset of the replica will grow, so a choice by the present offsets could promote a replica with
            // less data.
            return Optional.of(new Verdict.LookAgain(name + " has not lost its link yet"));
        }
        return evidence.callers().containsKey(name)
                ? Optional.empty()
                : Optional.of(new Verdict.LookAgain(name + " has not told its bus connections"));
    }

    private static Verdict promote(NodeName name, Reachable heir, Suspect primary, Evidence evidence, Instant now) {
        long down = link(heir).downSeconds().orElseThrow();
        if (down > Duration.between(evidence.sign().at(), now).toSeconds() + ROUNDING_SECONDS) {
            // The replica had lost its link before the primary ended, so it lacks the writes of that time. A forced
            // election would skip Valkey's check that a replica's data is recent enough.
            return new Verdict.Leave(name + " had lost its link " + down + " s ago");
        }
        List<MemberBelief> voters = heir.view().voters();
        if (voters.stream().noneMatch(line -> line.id().equals(primary.id()))) {
            return new Verdict.Leave("it has no slots any more");
        }
        if (knowsUnaskedReplica(heir, primary, evidence)) {
            return new Verdict.LookAgain("a replica that was not asked may have more data");
        }
        int majority = voters.size() / 2 + 1;
        List<MemberBelief> others =
                voters.stream().filter(line -> !line.id().equals(primary.id())).toList();
        long reached = others.stream().filter(Judge::isReached).count();
        List<NodeId> ended = others.stream()
                .filter(line -> !isReached(line) && nameOf(line, primary).anyMatch(voter -> refuses(voter, evidence)))
                .map(MemberBelief::id)
                .toList();
        if (reached < majority) {
            // The operator and the replica may share a Kubernetes node that is cut off. They then see what they would
            // see if this primary and the voters had all died. A takeover without votes would create a second primary
            // with a higher epoch. When the network is back, the first primary would follow it, and drop all writes
            // since the partition began.
            return others.size() - ended.size() >= majority
                    ? new Verdict.LookAgain("it is unclear whether enough primaries are left to vote")
                    : new Verdict.Leave(
                            "too few primaries are left to vote, so only its kubelet can tell whether it has ended");
        }
        long agreeing = others.stream()
                .flatMap(line -> nameOf(line, primary))
                .filter(witness -> evidence.callers().containsKey(witness))
                .count();
        if (evidence.sign() instanceof Evidence.HungUp && agreeing < Math.min(majority, ENOUGH_WITNESSES)) {
            // A witness that does not answer may be on the primary's side of a network partition, and still be
            // connected to it. If its silence counted as agreement, the operator could have a living primary replaced.
            return new Verdict.LookAgain("too few primaries have said that they lost it");
        }
        boolean second = ended.stream().anyMatch(other -> other.compareTo(primary.id()) < 0);
        if (second && evidence.sign().at().plus(TURN).isAfter(now)) {
            return new Verdict.LookAgain("another shard elects first");
        }
        return new Verdict.Promote(new Failover(name, heir.id(), primary.id(), Failover.Mode.TAKEOVER), true);
    }

    /** A replica that refuses the operator still lives if the chosen replica or a witness has a connection to it. */
    private static boolean knowsUnaskedReplica(Reachable heir, Suspect primary, Evidence evidence) {
        return heir.view().all().stream()
                .filter(line -> line.primary().equals(Optional.of(primary.id())))
                .filter(line -> isReached(line)
                        || evidence.callers().values().stream().anyMatch(callers -> callers.contains(line.id())))
                .anyMatch(line -> evidence.siblings().values().stream()
                        .noneMatch(report ->
                                report instanceof Reachable asked && asked.id().equals(line.id())));
    }

    private static SortedMap<NodeName, Reachable> replicas(Suspect primary, SortedMap<NodeName, NodeReport> siblings) {
        SortedMap<NodeName, Reachable> replicas = new TreeMap<>();
        siblings.forEach((name, report) -> {
            if (report instanceof Reachable sibling && follows(sibling, primary)) {
                replicas.put(name, sibling);
            }
        });
        return replicas;
    }

    private static Stream<NodeName> otherVoters(
            Suspect primary, SortedMap<NodeName, NodeReport> siblings, Predicate<MemberBelief> which) {
        return replicas(primary, siblings).values().stream()
                .flatMap(replica -> replica.view().voters().stream())
                .filter(line -> !line.id().equals(primary.id()) && which.test(line))
                .flatMap(line -> nameOf(line, primary))
                .distinct();
    }

    private static Stream<NodeName> nameOf(MemberBelief line, Suspect primary) {
        return Stream.ofNullable(primary.members().get(line.id()));
    }

    private static boolean isReached(MemberBelief line) {
        return line.linkUp() && line.health() == Health.OK;
    }

    private static boolean refuses(NodeName member, Evidence evidence) {
        return Optional.ofNullable(evidence.ports().get(member))
                .filter(Listening::refused)
                .isPresent();
    }

    private static boolean follows(Reachable server, Suspect primary) {
        return server.replication().isPresent() && server.self().primary().equals(Optional.of(primary.id()));
    }

    private static ReplicaLink link(Reachable replica) {
        return replica.replication().orElseThrow();
    }
}
