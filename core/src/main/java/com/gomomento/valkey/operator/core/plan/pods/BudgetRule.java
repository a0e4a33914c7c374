package com.gomomento.valkey.operator.core.plan.pods;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Gap: the PodDisruptionBudget is missing, or allows another number of evictions than is safe.
 *
 * <p>Action: write it. It lets one pod go at a time, and none while a shard is not in order, has no replica, or is being moved. With
 * {@code disruptionBudget: None}, delete it.
 *
 * <p>Evidence: the members, and those that this plan creates.
 *
 * <p>Guard: it is written before new pods, which Kubernetes counts long before they have a copy.
 *
 * <p>Invariants: S3, S14.
 */
public final class BudgetRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.spec().hasManagedBudget()) {
            delete(situation, draft);
            return;
        }
        int minAvailable = minAvailable(situation, draft);
        if (!situation.cluster().kubernetes().minAvailable().equals(OptionalInt.of(minAvailable))) {
            draft.act(new KubernetesAction.ApplyDisruptionBudget(minAvailable));
        }
    }

    private static void delete(Situation situation, Draft draft) {
        situation.cluster().kubernetes().details().objects().stream()
                .flatMap(view -> view.marked().stream())
                .map(ObjectView.Marked::object)
                .filter(object -> object.kind() == ObjectRef.Kind.DISRUPTION_BUDGET)
                .forEach(budget -> {
                    draft.progress(Draft.Rank.ASIDE, "deleting the PodDisruptionBudget");
                    draft.act(new ObjectAction.Delete(budget));
                });
    }

    private static int minAvailable(Situation situation, Draft draft) {
        int wished = situation.spec().members();
        int surge = (int) draft.actions().stream()
                .filter(action -> action instanceof KubernetesAction.CreateMember next && isSurge(next, situation))
                .count();
        int all = Math.max(wished, situation.members().size()) + Math.max(surge, expectsSuccessor(situation) ? 1 : 0);
        // Without replicas the budget is closed at all times, because a drain evicts within milliseconds of its cordon.
        if (surge > 0 || situation.spec().replicasPerShard() == 0 || isMovingAway(situation, draft)) {
            return all;
        }
        if (!situation.hasBeenActive()) {
            return wished - 1;
        }
        // While a shard is not in order, the budget lets no node go. Kubernetes counts a replacement as soon as its
        // port is open, long before it has a copy.
        boolean spare = situation.shards().values().stream()
                .allMatch(shard -> shard.members().isEmpty()
                        || (!shard.wanted() && shard.standing().isEmpty())
                        || shard.isBlocked(situation)
                        || ViewAgreement.inOrder(shard, situation)
                        || hasSpare(shard, situation));
        // Counts the pods that are about to be removed, too, but no pod that can't start. A pod that is not Ready
        // counts. Kubernetes evicts it as long as minAvailable others are Ready, so it is the one that may go. If it
        // were left out, a drain could first evict a Ready replica, and then the primary whose sidecar has crashed.
        int there = (int) situation.members().values().stream()
                .filter(member -> !member.lost() && !situation.blocked(member))
                .count();
        return spare ? Math.max(there, 1) - 1 : all;
    }

    /**
     * Returns what a successor waits for. If it came with a write of the budget that fails, Kubernetes would count the empty pod,
     * and let a drain evict the only copy.
     */
    static Optional<WaitsUntil> obstacleToSuccessor(Situation situation) {
        int minAvailable = situation.cluster().kubernetes().minAvailable().orElse(Integer.MAX_VALUE);
        return expectsSuccessor(situation)
                        && minAvailable <= situation.members().size()
                ? waitsUntil("the PodDisruptionBudget counts one more pod")
                : Optional.empty();
    }

    private static boolean expectsSuccessor(Situation situation) {
        return situation.spec().replicasPerShard() == 0
                && drained(situation).findAny().isPresent()
                && situation.replacingShard().isEmpty();
    }

    private static Stream<LiveMember> drained(Situation situation) {
        return situation.live().stream()
                .filter(member -> situation.inputs().notice(member).isPresent());
    }

    private static boolean isSurge(KubernetesAction.CreateMember next, Situation situation) {
        return !situation.members().containsKey(next.name())
                && next.replaces()
                        .map(old -> situation.members().get(old))
                        .filter(Member::live)
                        .isPresent();
    }

    /** True if the operator itself is moving pods off a Kubernetes node. If it can't do so, the budget allows evictions instead. */
    private static boolean isMovingAway(Situation situation, Draft draft) {
        return drained(situation).anyMatch(member -> situation.shardOf(member).wanted() || draft.movesSlots())
                && situation.members().values().stream().noneMatch(situation::blocked)
                && situation.ledger().doubt().isEmpty()
                && draft.reasons().stream().noneMatch(reason -> reason.kind() == Reason.Kind.INPUT);
    }

    /** True if a shard lacks only pods that can't start, and two or more members hold its data. */
    private static boolean hasSpare(Shard shard, Situation situation) {
        List<Member> able = shard.standing().stream()
                .filter(member -> !situation.blocked(member))
                .toList();
        return able.size() > 1
                && able.size() < shard.standing().size()
                && shard.owner()
                        .filter(owner -> ViewAgreement.slotsAgreed(owner, situation)
                                && able.stream()
                                        .allMatch(member -> ViewAgreement.acceptedByAll(member, owner, situation)))
                        .isPresent();
    }
}
