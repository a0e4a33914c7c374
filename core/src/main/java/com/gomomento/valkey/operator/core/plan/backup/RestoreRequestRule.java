package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.RestoreRequest.State;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gap: the annotation {@code restore} asks for a backup in the running cluster.
 *
 * <p>Action: say in the status that a mover is to check the backup, and then that the present data is to be backed up. After both, begin the
 * restore, which FillRule leads to its end.
 *
 * <p>Evidence: the check has passed for this backup and these servers, and the backup of the present data has just been Completed.
 *
 * <p>Guard: the status is written only over the one that was read. A request names the cluster's UID, and is later than all earlier ones.
 *
 * <p>Invariants: S34.
 */
public final class RestoreRequestRule implements Rule.Repair {
    /** When a request was accepted or a mover was last seen at work since, by the request's text. */
    public static final Memory<String, Instant> ADVANCED = Memory.preventingRest("restore-request-advanced");

    private static final Duration POLL = Duration.ofSeconds(1);

    @Override
    public void apply(Situation situation, Draft draft) {
        Optional<RestoreRequest> before = draft.fill().request();
        Optional<RestoreRequest> after = RestoreAnnotation.accept(before, situation, draft)
                .or(() -> before.map(request -> next(request, situation, draft)));
        draft.fill().publishRequest(after);
        after.filter(RestoreRequest::isPreparing).ifPresent(request -> {
            draft.progress(Draft.Rank.OPERATION, request.message());
            draft.wakeWithin(POLL);
        });
        if (!before.map(RestoreRequestRule::stage).equals(after.map(RestoreRequestRule::stage))) {
            RestoreRequest request = after.orElseThrow();
            draft.wakeWithin(Duration.ZERO);
            draft.tell(
                    request.state() == State.FAILED ? Journal.Level.WARN : Journal.Level.INFO,
                    BackupWords.TARGET,
                    "restore request advanced",
                    "backup",
                    request.backup(),
                    "detail",
                    request.message());
        }
    }

    private static List<Object> stage(RestoreRequest request) {
        return List.of(request.text(), request.state());
    }

    private static RestoreRequest next(RestoreRequest request, Situation situation, Draft draft) {
        if (request.state() == State.RESTORING && !Filling.replacesAllKeys(situation)) {
            return request.in(
                    State.COMPLETED, "backup " + request.backup() + " is restored; " + UndoBackup.words(request));
        }
        if (!request.isPreparing()) {
            return request;
        }
        if (!RestoreAnnotation.text(situation).equals(Optional.of(request.text()))) {
            return failed(request, "the annotation " + RestoreRequest.ANNOTATION + " was removed or changed");
        }
        if (hasExpired(request, situation)) {
            return failed(request, "the request has made no progress for an hour; ask again");
        }
        if (situation.spec().paused()
                || situation.metadata().deleting()
                || draft.reasons().stream().anyMatch(reason -> reason.kind() == Reason.Kind.INPUT)) {
            return waiting(request, "the cluster is neither paused nor Invalid");
        }
        RestoreCheck check = new RestoreCheck(request, situation);
        return check.refusal()
                .map(why -> failed(request, why))
                .orElseGet(() -> check.inputs()
                        .map(inputs -> inputs.equals(request.checked())
                                ? backUp(request, check, situation, draft)
                                : check.follow(inputs))
                        .orElseGet(() -> waiting(request, BackupWords.served(situation))));
    }

    /** Nobody expects a restore any more when a pause, an Invalid spec or an outage ends days later. */
    private static boolean hasExpired(RestoreRequest request, Situation situation) {
        return lastProgress(request, situation)
                .filter(at -> isWithinTheHour(at, situation))
                .isEmpty();
    }

    /** Returns the next value of {@link #ADVANCED}. */
    public static Map<String, Instant> advanced(Situation situation) {
        return Filling.preparing(situation)
                .flatMap(request -> lastProgress(request, situation).map(at -> Map.of(request.text(), at)))
                .orElse(Map.of());
    }

    private static Optional<Instant> lastProgress(RestoreRequest request, Situation situation) {
        // Scheduled backups go on while a cluster is Invalid.
        boolean held = situation.spec().paused()
                || situation
                        .cluster()
                        .published()
                        .filter(status -> status.state() == ClusterState.INVALID)
                        .isPresent();
        boolean atWork = situation
                .cluster()
                .kubernetes()
                .backups()
                .mover(MoverUser.BACKUP)
                .filter(Mover::isAtWork)
                .isPresent();
        return atWork && !held
                ? Optional.of(situation.now())
                : situation
                        .recall(ADVANCED, request.text())
                        .or(() -> request.latest()
                                .filter(at -> isWithinTheHour(at, situation))
                                .map(_ -> situation.now()));
    }

    private static boolean isWithinTheHour(Instant time, Situation situation) {
        return !time.plus(RestoreAnnotation.VALID_FOR).isBefore(situation.now());
    }

    private static RestoreRequest backUp(RestoreRequest request, RestoreCheck check, Situation situation, Draft draft) {
        Optional<Fill.InPlace> underWay = Filling.of(situation).flatMap(Fill::inPlace);
        if (underWay.isPresent()) {
            // The servers have only a part of another backup, and no client has written since the first request's
            // backup.
            return close(UndoBackup.named(request, underWay.get().undoBackup()), check, draft);
        }
        UndoBackup undo = new UndoBackup(request, situation);
        return undo.failure()
                .map(why -> failed(request, why))
                .orElseGet(() -> undo.progress()
                        .map(words -> request.in(State.BACKING_UP, words))
                        .orElseGet(() -> close(request, check, draft)));
    }

    private static RestoreRequest close(RestoreRequest request, RestoreCheck check, Draft draft) {
        MoverTask.Restore job = check.job();
        int attempts = draft.fill().next().map(fill -> fill.attempt().number()).orElse(0);
        draft.fill()
                .publish(Optional.of(Fill.begin(MoverUser.RESTORE, Optional.empty(), attempts)
                        .from(job.name())
                        .with(new Fill.InPlace(
                                job.store(), job.id(), request.undoBackup().orElseThrow(), Optional.empty()))));
        return request.in(
                State.RESTORING,
                "the cluster is closed to clients until backup " + request.backup() + " is restored; "
                        + UndoBackup.words(request));
    }

    private static RestoreRequest waiting(RestoreRequest request, String obstacle) {
        return request.in(request.state(), "the restore of backup " + request.backup() + " goes on once " + obstacle);
    }

    static RestoreRequest failed(RestoreRequest request, String why) {
        return request.in(
                State.FAILED, "backup " + request.backup() + " was not restored, and nothing was changed: " + why);
    }
}
