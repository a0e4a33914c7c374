package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.AppliedConfig.Phase;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.RolloutLimits;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Mirror;
import com.gomomento.valkey.operator.sim.kubernetes.SharedChanges;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.List;
import java.util.Optional;

/**
 * S32: a cluster begins with a shared change only while fewer than the limit update, no cluster of a lower order updates, and none
 * has failed. An operator whose watch is deaf knows what it has written itself, but not what a second operator has done meanwhile.
 */
public final class FewAtATime extends Invariant {

    private final SharedChanges shared;
    private final int operators;

    /** Checks the world that {@code truth} shows. */
    public FewAtATime(Truth truth, SharedChanges shared, int operators) {
        super("S32 Few at a time", truth);
        this.shared = shared;
        this.operators = operators;
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() != Kind.CLUSTER
                || phase(before).isPresent()
                || phase(after).isEmpty()) {
            return;
        }
        ClusterDeclaration cluster = shared.declaration(after);
        List<Stored> others = truth().clusters().stream()
                .filter(other -> !other.uid().equals(after.uid()) && !other.terminating())
                .filter(other -> other.cluster().spec().config().equals(cluster.configRef()))
                .filter(other -> !isInAnotherRollout(other, after))
                .toList();
        List<Stored> updating = others.stream()
                .filter(other -> phase(other)
                        .filter(phase -> phase == Phase.STARTING || phase == Phase.UPDATING)
                        .isPresent())
                .toList();
        int limit = RolloutLimits.of(cluster, Mirror.catalog(truth().api()))
                .atATime(truth().clusters().size());
        check(
                updating.size() < operators * limit,
                cluster.key() + " begins while " + updating.size() + " others update");
        if (operators == 1) {
            check(
                    updating.stream()
                            .allMatch(other -> RolloutOrder.of(shared.declaration(other)) >= RolloutOrder.of(cluster)),
                    cluster.key() + " begins while a cluster of a lower order updates");
            check(
                    others.stream().noneMatch(other -> phase(other).equals(Optional.of(Phase.FAILED))),
                    cluster.key() + " begins although another cluster has failed");
        }
    }

    /** Each ValkeyImage has a rollout of its own, and clusters of one ValkeyConfig may be at different images. */
    private static boolean isInAnotherRollout(Stored other, Stored beginning) {
        return changes(beginning).stream()
                .allMatch(change ->
                        change.startsWith("ValkeyImage/") && !changes(other).contains(change));
    }

    private static List<String> changes(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(status -> status.config())
                .map(AppliedConfig::changes)
                .orElse(List.of());
    }

    /** Returns the phase of a cluster that has a place in a rollout. */
    private static Optional<Phase> phase(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(status -> status.config())
                .filter(applied -> !applied.changes().isEmpty())
                .map(AppliedConfig::phase);
    }
}
