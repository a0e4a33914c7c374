package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Fill;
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
 * <p>Action: say in the status that a mover is to check the backup, then that clients can only read while the present data is backed up, and then
 * that the mover for the restore is to start. Once that is ready, close the cluster. FillRule leads the restore to its end.
 *
 * <p>Evidence: the check has passed for this backup and these servers, and the backup of the present data is Completed.
 *
 * <p>Guard: the status is written only over the one that was read. A request names the cluster's UID, and is later than all earlier ones.
 *
 * <p>Invariants: S34.
 */
public final class RestoreRequestRule implements Rule.Repair {
    /** When a request got its state or a mover was last seen at work since, by the request's text and state. */
    public static final Memory<List<Object>, Instant> ADVANCED = Memory.preventingRest("restore-request-advanced");

    private static final Duration LONGEST_WAIT_WITHOUT_WRITES = Duration.ofMinutes(1);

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
        if ((Filling.isReadOnly(situation) || Filling.of(situation).isPresent())
                && after.filter(request -> request.state() == State.FAILED).isPresent()
                && draft.fill().next().filter(Fill::isUnfinished).isEmpty()) {
            // The servers get their users by the published status, so they refuse clients until the next step.
            draft.progress(Draft.Rank.OPERATION, FillRule.OPENING);
        }
        if (!before.map(RestoreRequestRule::orders).equals(after.map(RestoreRequestRule::orders))) {
            draft.wakeWithin(Duration.ZERO);
        }
        if (!before.map(RestoreRequestRule::stage).equals(after.map(RestoreRequestRule::stage))) {
            RestoreRequest request = after.orElseThrow();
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

    /** Returns the part of a request on which the next step acts. */
    private static List<Object> orders(RestoreRequest request) {
        return List.of(stage(request), request.checked(), request.attempt());
    }

    private static List<Object> stage(RestoreRequest request) {
        return List.of(request.text(), request.state());
    }

    private static RestoreRequest next(RestoreRequest request, Situation situation, Draft draft) {
        if (request.state() == State.RESTORING) {
            return whileClosed(request, situation, draft);
        }
        if (!request.isPreparing()) {
            return request;
        }
        boolean readOnly = request.isReadOnly();
        if (readOnly && situation.spec().paused()) {
            // No user is changed during a pause. If the request ended now, nothing would say that writes are still
            // refused.
            return request.in(
                    State.BACKING_UP,
                    "clients can only read until the cluster is no longer paused, because the restore of "
                            + request.words() + " had begun");
        }
        if (!RestoreAnnotation.text(situation).equals(Optional.of(request.text()))) {
            return failed(request, "the annotation " + RestoreRequest.ANNOTATION + " was removed or changed");
        }
        // Nobody expects a restore any more when a pause, an Invalid spec or an outage ends days later.
        if (hasWaited(RestoreAnnotation.VALID_FOR, request, situation)) {
            return failed(request, "the request has made no progress for an hour; ask again");
        }
        if (readOnly && hasWaited(LONGEST_WAIT_WITHOUT_WRITES, request, situation)) {
            return failed(
                    request,
                    "clients could not write for a minute in which no mover was at work; ask again. It had got this far: "
                            + request.message());
        }
        if (situation.spec().paused()
                || situation.metadata().deleting()
                || draft.reasons().stream().anyMatch(reason -> reason.kind() == Reason.Kind.INPUT)) {
            return readOnly
                    ? failed(request, "the cluster is Invalid or is being deleted")
                    : waiting(request, "the cluster is neither paused nor Invalid");
        }
        RestoreCheck check = new RestoreCheck(request, situation);
        if (check.refusal().isPresent()) {
            return failed(request, check.refusal().get());
        }
        if (readOnly && Filling.of(situation).isPresent()) {
            return failed(request, "a shard has lost its data meanwhile; ask again");
        }
        if (check.inputs().isEmpty()) {
            return waiting(request, BackupWords.served(situation));
        }
        if (!check.hasPassed()) {
            // Clients would write again during another check, and the backup of the present data would lack that.
            return readOnly
                    ? failed(request, "the servers or the store have changed since the check; ask again")
                    : check.follow(check.inputs().get());
        }
        return readOnly ? whileReadOnly(request, situation, draft) : afterCheck(request, situation, draft);
    }

    private static RestoreRequest afterCheck(RestoreRequest request, Situation situation, Draft draft) {
        Optional<Fill.InPlace> unfinished = Filling.of(situation).flatMap(Fill::inPlace);
        if (unfinished.isPresent()) {
            return RestoreStart.replace(request, unfinished.get(), situation, draft);
        }
        return UndoBackup.obstacle(situation)
                .map(obstacle -> waiting(request, obstacle.condition()))
                .orElseGet(() -> UndoBackup.begin(request, situation));
    }

    private static RestoreRequest whileReadOnly(RestoreRequest request, Situation situation, Draft draft) {
        UndoBackup undo = new UndoBackup(request, situation);
        return undo.failure()
                .map(why -> failed(request, why))
                .or(() -> undo.progress().map(words -> request.in(State.BACKING_UP, words)))
                .orElseGet(() -> new RestoreStart(request, situation).next(draft));
    }

    private static RestoreRequest whileClosed(RestoreRequest request, Situation situation, Draft draft) {
        if (!Filling.replacesAllKeys(situation)) {
            return request.in(State.COMPLETED, request.words() + " is restored; " + UndoBackup.words(request));
        }
        Optional<String> failure = new RestoreStart(request, situation).failureBeforeDeletion();
        if (failure.isEmpty()) {
            return request;
        }
        draft.fill().publish(Optional.empty());
        return failed(request, failure.get());
    }

    private static boolean hasWaited(Duration limit, RestoreRequest request, Situation situation) {
        return lastProgress(request, situation)
                .filter(at -> !at.plus(limit).isBefore(situation.now()))
                .isEmpty();
    }

    /** Returns the next value of {@link #ADVANCED}. */
    public static Map<List<Object>, Instant> advanced(Situation situation) {
        return Filling.preparing(situation)
                .flatMap(request -> lastProgress(request, situation).map(at -> Map.of(stage(request), at)))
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
        boolean atWork = situation.cluster().kubernetes().backups().movers().stream()
                .anyMatch(mover -> mover.isAtWork()
                        && (mover.user() == MoverUser.BACKUP
                                || (mover.user() == MoverUser.RESTORE && request.isReadOnly())));
        if (atWork && !held) {
            return Optional.of(situation.now());
        }
        Optional<Instant> remembered = situation.recall(ADVANCED, stage(request));
        if (remembered.isPresent()) {
            return remembered;
        }
        // An operator that has not seen the request before knows only when it was made.
        boolean fresh = situation
                        .recall(ADVANCED, List.of(request.text(), State.CHECKING))
                        .isPresent()
                || request.latest()
                        .filter(at -> !at.plus(RestoreAnnotation.VALID_FOR).isBefore(situation.now()))
                        .isPresent();
        return fresh ? Optional.of(situation.now()) : Optional.empty();
    }

    private static RestoreRequest waiting(RestoreRequest request, String obstacle) {
        return request.in(request.state(), "the restore of " + request.words() + " goes on once " + obstacle);
    }

    static RestoreRequest failed(RestoreRequest request, String why) {
        return request.in(State.FAILED, request.words() + " was not restored, and nothing was changed: " + why);
    }
}
