package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells users why a tool can't empty a Kubernetes node, or why it would not wait until the data has moved. */
final class DrainConditions {

    private static final String KEEP_NODE = "karpenter.sh/do-not-disrupt";

    private static final String OPEN_BUDGET =
            "; spec.disruptionBudget: None lets a drain evict the pod, but a shard without another copy is down meanwhile, and without a volume it loses its data";

    private DrainConditions() {}

    static Optional<Condition> blocked(Situation situation, List<Reason> reasons) {
        if (!situation.spec().hasManagedBudget()) {
            return Optional.empty();
        }
        return otherBudget(situation).or(() -> drain(situation, reasons)).or(() -> noReplica(situation));
    }

    /** Karpenter neither evicts a pod that tolerates its taint, nor waits for it. So the budget does not protect that pod. */
    static Optional<Condition> atRisk(Situation situation) {
        boolean tolerated = Machine.Taint.KARPENTER.isToleratedBy(
                situation.spec().placement().tolerations());
        return tolerated && karpenterMayRemove(situation)
                ? Optional.of(
                        new Condition(
                                "DrainAtRisk",
                                true,
                                "ToleratesRemoval",
                                "spec.placement.tolerations match the taint karpenter.sh/disrupted, so Karpenter removes Kubernetes nodes without waiting until the data has moved; give each toleration the key of a taint of your own"))
                : Optional.empty();
    }

    private static Optional<Condition> otherBudget(Situation situation) {
        return situation.inputs().surroundings().otherBudgets().stream()
                .findFirst()
                .map(
                        name -> blocked(
                                "SecondBudget",
                                "PodDisruptionBudget " + name
                                        + " selects the same pods as the operator's, and Kubernetes evicts no pod with two; delete it, narrow its selector, or set spec.disruptionBudget to None"));
    }

    private static Optional<Condition> drain(Situation situation, List<Reason> reasons) {
        Optional<Reason> trouble = reasons.stream()
                .filter(reason -> reason.kind().isTrouble() || reason.kind() == Reason.Kind.PAUSED)
                .filter(reason -> situation.isStuck()
                        || !Set.of(Reason.Kind.UNSERVED, Reason.Kind.SILENT).contains(reason.kind()))
                .findFirst();
        return trouble.flatMap(why -> situation.members().values().stream()
                .filter(member -> member.live() || member.silent())
                .filter(member -> situation.inputs().notice(member).isPresent())
                .findFirst()
                .map(member -> blocked(
                        "CannotMove",
                        "pod " + member.name() + " can't move off Kubernetes node "
                                + member.machine().orElseThrow() + ": " + why.text() + OPEN_BUDGET)));
    }

    private static Condition blocked(String reason, String message) {
        return new Condition("DrainBlocked", true, reason, message);
    }

    /** Returns the condition for a cluster without replicas. Its budget never allows an eviction, so a tool that waits for one waits for ever. */
    private static Optional<Condition> noReplica(Situation situation) {
        if (situation.spec().replicasPerShard() > 0) {
            return Optional.empty();
        }
        if (karpenterMayRemove(situation)) {
            return Optional.of(
                    blocked(
                            "NoReplica",
                            "Karpenter skips the Kubernetes nodes of this cluster, because no pod may be evicted without a replica; set spec.replicasPerShard to 1, or terminationGracePeriod in the NodePool so that drifted nodes are replaced"));
        }
        return pods(situation)
                .filter(pod -> machineOf(pod, situation)
                        .flatMap(machine -> machine.notice(pod.tolerations()))
                        .isEmpty())
                .flatMap(
                        pod ->
                                machineOf(pod, situation)
                                        .flatMap(machine -> machine.unknownTaint(pod.tolerations()))
                                        .stream()
                                        .map(
                                                taint -> blocked(
                                                        "UnknownTaint",
                                                        "pod " + pod.name() + " stays on Kubernetes node "
                                                                + pod.machine().orElseThrow() + " despite the taint "
                                                                + taint.key()
                                                                + ", and may not be evicted without a replica; cordon that node if the pod is to move")))
                .findFirst();
    }

    /** True if a pod runs on a Kubernetes node of Karpenter, and the user has not protected it with {@code karpenter.sh/do-not-disrupt}. */
    private static boolean karpenterMayRemove(Situation situation) {
        return pods(situation)
                .filter(pod -> !"true".equals(pod.annotations().get(KEEP_NODE)))
                .anyMatch(pod ->
                        machineOf(pod, situation).filter(Machine::isOfKarpenter).isPresent());
    }

    private static Stream<PodView> pods(Situation situation) {
        return situation.members().values().stream()
                .filter(member -> !member.lost())
                .flatMap(member -> member.pod().stream());
    }

    private static Optional<Machine> machineOf(PodView pod, Situation situation) {
        return situation.inputs().surroundings().machineOf(pod);
    }
}
