package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.Optional;

/**
 * Says how far {@code spec.hibernate} has come. No phase is stored. While nothing stands in the way, the planner runs only the rules that a
 * cluster without pods needs. Otherwise it runs all rules, which remove what stands in the way.
 */
public final class Hibernation {

    private Hibernation() {}

    /** True if the pods are ending or have ended. A new cluster first forms, and gets its data. */
    public static boolean holds(Situation situation) {
        return situation.spec().hibernate()
                && situation.hasBeenActive()
                && !Filling.isUnderWay(situation)
                && obstacle(situation).isEmpty();
    }

    /** True once no server is left. A pod on a lost Kubernetes node may stay for days, and is not waited for. */
    public static boolean isReached(Situation situation) {
        return holds(situation) && situation.members().values().stream().noneMatch(member -> mayRun(member, situation));
    }

    /** True until a member's server has ended, or its kubelet is overdue. */
    public static boolean mayRun(Member member, Situation situation) {
        return member.pod().filter(pod -> !pod.finished()).isPresent()
                && !situation.missing().isEndUnconfirmed(member);
    }

    /** Returns what has to come before any pod ends. */
    public static Optional<WaitsUntil> obstacle(Situation situation) {
        if (situation.slotsMove()) {
            return waitsUntil(Situation.NO_MOVES);
        }
        return situation.members().values().stream()
                .flatMap(member -> obstacle(member, situation).stream())
                .findFirst()
                .or(() -> situation.cluster().servedSlots().equals(SlotSet.ALL)
                        ? BackupSources.awaited(situation)
                        : Optional.empty());
    }

    private static Optional<WaitsUntil> obstacle(Member member, Situation situation) {
        if (member.silent()) {
            return waitsUntil("pod " + member.name() + " answers or is replaced");
        }
        if (member.outlivesPod() || !(member.ownsSlots() || member.holdsCopy())) {
            return Optional.empty();
        }
        // The volume of the dead primary may be on a lost Kubernetes node, and the shard would then not wake up.
        if (situation.primaryOf(situation.shardOf(member)).isEmpty()) {
            return waitsUntil("shard " + member.shard().index() + " has a primary");
        }
        // A rewrite that runs ends by itself, so HibernationRule waits for it.
        return member.appendOnlyFile()
                        .filter(file -> !file.writeFailed() && !file.rewriteFailed())
                        .isPresent()
                ? Optional.empty()
                : waitsUntil("pod " + member.name() + " has its data on a volume");
    }
}
