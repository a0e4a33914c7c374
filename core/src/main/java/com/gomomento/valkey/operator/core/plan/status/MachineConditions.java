package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Crowding;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The conditions about Kubernetes nodes. Each is there only while it is true. */
final class MachineConditions {

    private static final String AT_RISK = "SingleMachineRisk";

    private MachineConditions() {}

    static List<Condition> of(Situation situation, ClusterState state, List<Reason> reasons) {
        return Stream.of(
                        risk(situation, state),
                        otherBudget(situation).or(() -> drain(situation, reasons)),
                        unready(situation))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Members come and go during a change, so only an Active cluster is judged. */
    private static Optional<Condition> risk(Situation situation, ClusterState state) {
        if (state != ClusterState.ACTIVE) {
            return situation.cluster().published().flatMap(status -> status.condition(AT_RISK));
        }
        return new Crowding(situation)
                .risk()
                .map(
                        risk -> new Condition(
                                AT_RISK,
                                true,
                                "NotSpread",
                                risk
                                        + "; if that Kubernetes node fails, the cluster loses data or stops serving for a while, so add capacity on another one"));
    }

    private static Optional<Condition> otherBudget(Situation situation) {
        return situation.inputs().surroundings().otherBudgets().stream()
                .findFirst()
                .map(
                        name -> blocked(
                                "SecondBudget",
                                "PodDisruptionBudget " + name
                                        + " selects the same pods as the operator's, and Kubernetes evicts no pod with two; delete it or narrow its selector"));
    }

    private static Optional<Condition> drain(Situation situation, List<Reason> reasons) {
        Optional<Reason> trouble = reasons.stream()
                .filter(reason -> reason.kind().isTrouble() || reason.kind() == Reason.Kind.PAUSED)
                .filter(reason -> situation.isStuck()
                        || !Set.of(Reason.Kind.UNSERVED, Reason.Kind.SILENT).contains(reason.kind()))
                .findFirst();
        return trouble.flatMap(why -> situation.live().stream()
                .filter(member -> situation.inputs().notice(member).isPresent())
                .findFirst()
                .map(member -> blocked(
                        "CannotMove",
                        "pod " + member.name() + " can't move off Kubernetes node "
                                + member.machine().orElseThrow() + ": " + why.text())));
    }

    private static Condition blocked(String reason, String message) {
        return new Condition("DrainBlocked", true, reason, message);
    }

    private static Optional<Condition> unready(Situation situation) {
        return situation.live().stream()
                .filter(Member::ownsSlots)
                .filter(member -> member.outlivesPod()
                        || member.neverReady()
                        || member.pod()
                                .flatMap(situation.inputs().surroundings()::machineOf)
                                .filter(Machine::isUnready)
                                .isPresent())
                .findFirst()
                .map(
                        member -> new Condition(
                                ClusterStatus.SERVING_UNREADY,
                                true,
                                "PodNotReady",
                                "primary " + member.name()
                                        + " serves although its pod is not Ready, so the Service also publishes pods that are not Ready for now"));
    }
}
