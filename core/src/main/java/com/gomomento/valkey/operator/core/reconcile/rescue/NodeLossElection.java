package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.Replicas;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import com.gomomento.valkey.operator.core.rescue.Suspect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Names the replica that stands for election after an inquiry has found its primary's Kubernetes node lost. */
final class NodeLossElection {

    private NodeLossElection() {}

    /**
     * Returns the order for the replica with the most data. It is empty unless all of this holds:
     *
     * <ol>
     *   <li>Each replica answers, and misses the primary. A silent replica may have more data.
     *   <li>The chosen replica was in sync when the silence began.
     *   <li>Most primaries answer the operator, and that replica has a link to them.
     * </ol>
     */
    static Optional<Failover> of(Suspect primary, Observation seen, Duration silence) {
        SortedMap<NodeName, Reachable> siblings = Observations.answering(seen.reports());
        siblings.keySet().retainAll(primary.siblings());
        // A silent replica may have more data than the replicas that answer. If one of those were elected, the silent
        // replica would drop the additional writes when it returns. And if a sibling has slots, the shard already has a
        // new primary.
        boolean allHeard = siblings.keySet().containsAll(primary.siblings());
        if (!allHeard
                || siblings.values().stream()
                        .anyMatch(sibling -> !sibling.self().slots().isEmpty())) {
            return Optional.empty();
        }
        siblings.values().removeIf(sibling -> !sibling.self().primary().equals(Optional.of(primary.id())));
        if (!siblings.values().stream().allMatch(replica -> Guards.misses(replica, primary.id()))) {
            return Optional.empty();
        }

        // Of equal replicas, all operators choose the first by name.
        return siblings.entrySet().stream()
                .filter(replica -> replica.getValue()
                        .replication()
                        .filter(NodeReport.ReplicaLink::copied)
                        .isPresent())
                .max(Replicas.BY_DATA)
                .filter(heir -> Guards.wasInSync(heir.getValue(), silence)
                        && hasVoters(heir.getValue(), primary)
                        && !knowsUnaskedReplica(heir.getValue(), primary))
                .map(heir -> new Failover(heir.getKey(), heir.getValue().id(), primary.id(), Failover.Mode.TAKEOVER));
    }

    /** True if the replica knows that most primaries call its primary failed. It then stands for election by itself, if it may. */
    static boolean isDueInValkey(Failover failover, Observation seen) {
        return seen.report(failover.node()) instanceof Reachable heir
                && heir.view()
                        .of(failover.primary())
                        .filter(line -> line.health() == MemberBelief.Health.FAILED)
                        .isPresent();
    }

    private static boolean hasVoters(Reachable heir, Suspect primary) {
        List<MemberBelief> voters = heir.view().voters();
        long reached = voters.stream()
                .filter(voter -> primary.members().containsKey(voter.id()) && !Guards.dead(heir, voter.id()))
                .count();
        return voters.stream().anyMatch(voter -> voter.id().equals(primary.id())) && 2 * reached > voters.size();
    }

    /** A replica whose pod is being deleted is not asked, and may have more data. */
    private static boolean knowsUnaskedReplica(Reachable heir, Suspect primary) {
        return heir.view().all().stream()
                .filter(line -> line.primary().equals(Optional.of(primary.id())) && !Guards.dead(heir, line.id()))
                .anyMatch(line -> !primary.members().containsKey(line.id()));
    }
}
