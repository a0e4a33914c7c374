package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.CrowdedNode;
import com.gomomento.valkey.operator.core.plan.situation.MoverWaits;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Gap: one Kubernetes node runs so many primaries that the others could elect nobody if it were lost. The whole cluster would stop for
 * minutes.
 *
 * <p>Action: hand one of its shards over to a replica on another Kubernetes node.
 *
 * <p>Evidence: nothing else differs from the spec, so every replica is in sync. The other Kubernetes node can still be lost afterwards.
 *
 * <p>Guard: the replica still follows that primary, and its link is up.
 *
 * <p>Invariants: S5, S12.
 */
public final class SpreadRule implements Rule.Change {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed()
                || !draft.reasons().isEmpty()
                || !draft.actions().isEmpty()
                || MoverWaits.obstacleToChange(situation).isPresent()) {
            return;
        }
        CrowdedNode crowded = new CrowdedNode(situation);
        crowded.fullest()
                .ifPresent(fullest -> step(fullest, crowded, situation)
                        .ifPresent(step ->
                                handOver(step.owner(), step.heir(), crowded.primariesOn(fullest), situation, draft)));
    }

    private static void handOver(LiveMember owner, LiveMember heir, String why, Situation situation, Draft draft) {
        Optional<WaitsUntil> obstacle = Succession.obstacle(heir, owner, situation);
        draft.because(
                Reason.Kind.PROGRESS,
                why + "; pod " + heir.name() + " becomes the primary in place of " + owner.name(),
                obstacle);
        if (obstacle.isEmpty() && !FailedHandovers.mustWait(owner, situation, draft)) {
            draft.disrupt(
                    new ValkeyAction.Failover(heir.name(), heir.id(), owner.id(), ValkeyAction.Failover.Mode.SPREAD));
        }
    }

    private record Step(LiveMember owner, LiveMember heir) {}

    /**
     * Returns the next planned failover. If the replicas of the fullest Kubernetes node's shards are on full Kubernetes nodes, too, a
     * primary of those Kubernetes nodes moves on first: this makes room for the one that is to come.
     */
    private static Optional<Step> step(String fullest, CrowdedNode crowded, Situation situation) {
        Queue<String> machines = new ArrayDeque<>(Set.of(fullest));
        Set<String> seen = new HashSet<>(machines);
        while (!machines.isEmpty()) {
            String from = machines.remove();
            for (Shard shard : situation.shards().values()) {
                Optional<LiveMember> owner = shard.owner()
                        .filter(member -> member.machine().filter(from::equals).isPresent());
                if (owner.isEmpty()) {
                    continue;
                }
                for (LiveMember heir : shard.live().stream()
                        .filter(member -> !member.is(owner.get())
                                && Succession.unfitness(member, owner.get(), situation)
                                        .isEmpty())
                        .sorted(Comparator.comparing(Member::name))
                        .toList()) {
                    String to = heir.machine().orElse(from);
                    if (seen.add(to)) {
                        machines.add(to);
                        if (crowded.hasRoom(to)) {
                            return Optional.of(new Step(owner.get(), heir));
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }
}
