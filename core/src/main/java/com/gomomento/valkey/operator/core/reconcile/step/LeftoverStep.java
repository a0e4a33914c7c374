package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.LeftoverPlanner;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs a step of {@link LeftoverPlanner}, and says in the status what the cluster waits for. */
public final class LeftoverStep {

    private LeftoverStep() {}

    /** Returns when to step again; empty if no leftover is in the way, so that the planner takes over. */
    public static Optional<Duration> run(
            KubernetesPort kubernetes, KubernetesPort.Present present, Journal journal, Instant now) {
        ClusterDeclaration cluster = present.declaration();
        return LeftoverPlanner.next(cluster, present.view(), now).map(step -> {
            List<ActionResult> results = step.actions().isEmpty()
                    ? List.of()
                    : kubernetes.objects().orElseThrow().run(cluster, step.actions());
            Optional<String> trouble = Optional.empty();
            for (int i = 0; i < results.size(); i++) {
                ObjectAction action = step.actions().get(i);
                ActionResult result = results.get(i);
                if (result instanceof ActionResult.Applied) {
                    ActionJournal.entry(cluster.key(), action).ifPresent(journal::record);
                }
                ActionJournal.failure(cluster.key(), action.key(), result).ifPresent(journal::record);
                trouble = trouble.or(
                        () -> ActionJournal.error(result).map(why -> "could not " + action.key() + ": " + why));
            }
            if (results.isEmpty() || trouble.isPresent()) {
                ActionResult told = kubernetes.publish(
                        cluster, present.published(), status(present, trouble.orElse(step.message())));
                ActionJournal.failure(cluster.key(), "write status", told).ifPresent(journal::record);
            }
            return Results.requeue(results, step.again());
        });
    }

    /** Returns the status during the wait. A status that was restored with the cluster keeps what it says of lost data, backups and restores. */
    private static ClusterStatus status(KubernetesPort.Present present, String message) {
        ClusterDeclaration cluster = present.declaration();
        ClusterState state = cluster.formedAt().isPresent() ? ClusterState.UPDATING : ClusterState.CREATING;
        List<ClusterStatus.Condition> conditions = new ArrayList<>();
        conditions.add(new ClusterStatus.Condition("Ready", false, state.word(), message));
        conditions.add(new ClusterStatus.Condition(ClusterStatus.PROGRESSING, true, state.word(), message));
        present.published()
                .flatMap(told -> told.condition(ClusterStatus.DATA_LOST))
                .ifPresent(conditions::add);
        ClusterStatus before = present.published()
                .orElseGet(() -> ClusterStatus.builder(state, 0).build());
        return before.with()
                .state(state)
                .message(message)
                .observedGeneration(cluster.generation())
                .conditions(List.copyOf(conditions))
                .shards(0)
                .nodes(List.of())
                .readyNodes(0)
                .desiredNodes(cluster.shards() * (1 + cluster.replicasPerShard()))
                .slotsAssigned(0)
                .version(Optional.empty())
                .endpoint("")
                .build();
    }
}
