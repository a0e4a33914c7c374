package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.LeftoverPlanner;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.StatusDetails;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
                (result instanceof ActionResult.Applied
                                ? entry(cluster.key(), action)
                                : ActionJournal.failure(cluster.key(), action.key(), result))
                        .ifPresent(journal::record);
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

    /** Returns the line for {@code action}; empty for the operator's own bookkeeping. */
    static Optional<Journal.Entry> entry(ClusterKey key, ObjectAction action) {
        return switch (action) {
            case ObjectAction.Mark _, ObjectAction.Resume _ -> Optional.empty();
            case ObjectAction.Take(ObjectRef object) -> line(key, "taking over object of an earlier cluster", object);
            case ObjectAction.Delete(ObjectRef object) -> line(key, "deleting object of an earlier cluster", object);
        };
    }

    private static Optional<Journal.Entry> line(ClusterKey key, String message, ObjectRef object) {
        return Optional.of(
                ActionJournal.of(Journal.Level.INFO, key, "operator.controller", message, "object", object.words()));
    }

    /** Returns the status during the wait. A status that was restored with the cluster keeps what it says of lost data, backups and restores. */
    private static ClusterStatus status(KubernetesPort.Present present, String message) {
        ClusterDeclaration cluster = present.declaration();
        ClusterState state = cluster.formedAt().isPresent() ? ClusterState.UPDATING : ClusterState.CREATING;
        Stream<ClusterStatus.Condition> waiting = Stream.of(
                new ClusterStatus.Condition("Ready", false, state.word(), message),
                new ClusterStatus.Condition(ClusterStatus.PROGRESSING, true, state.word(), message));
        return new ClusterStatus(
                state,
                message,
                cluster.generation(),
                Stream.concat(
                                waiting,
                                present.published().flatMap(told -> told.condition(ClusterStatus.DATA_LOST)).stream())
                        .toList(),
                0,
                List.of(),
                0,
                cluster.shards() * (1 + cluster.replicasPerShard()),
                0,
                Optional.empty(),
                "",
                present.published().map(ClusterStatus::details).orElse(StatusDetails.NONE));
    }
}
