package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/**
 * The third stage of a restore into the running cluster: the start of the mover that replaces the data. That mover reaches the store while
 * clients can still read, and can't log in before the cluster is closed. So the status that closes the cluster is its permission to delete,
 * and until that is written, the request can end without harm.
 */
record RestoreStart(RestoreRequest request, Situation situation) {

    /** How often a mover may fail while clients can only read. */
    static final int ATTEMPTS = 2;

    /** Returns the restore whose mover the published status asks for, although the cluster is not closed yet. */
    static Optional<Fill> ordered(Situation situation) {
        return Filling.preparing(situation)
                .filter(request -> !request.attempt().inputs().isEmpty())
                .filter(request ->
                        new RestoreCheck(request, situation).refusal().isEmpty())
                .map(request -> new RestoreStart(request, situation).fill());
    }

    /** Returns the restore as {@code status.restore} is to have it. */
    private Fill fill() {
        MoverTask.Restore job = new RestoreCheck(request, situation).job();
        RestoreRequest.Attempt attempt = request.attempt();
        return Fill.begin(MoverUser.RESTORE, Optional.empty(), attempt.number())
                .in(attempt.started() ? Fill.State.RUNNING : Fill.State.PENDING, "")
                .with(new Fill.Attempt(attempt.number(), attempt.inputs(), request.failures(), Optional.empty()))
                .from(job.name())
                .with(new Fill.InPlace(
                        job.store(), job.id(), request.undoBackup().orElseThrow(), Optional.empty()));
    }

    /** Returns the request after this step, and closes the cluster if the mover is ready. */
    RestoreRequest next(Draft draft) {
        Fill before = fill();
        Optional<MoverShards> shards = MoverShards.of(SlotSet.ALL, situation);
        if (!(FillSource.of(before, situation) instanceof FillSource.Known source)) {
            return request;
        }
        Fill after = new FillAttempts(source, shards, situation).next(before, true);
        if (after.state() == Fill.State.FAILED || after.attempt().failures() >= ATTEMPTS) {
            return RestoreRequestRule.failed(
                    request, report(before, situation).map(MoverReport::message).orElse(after.message()));
        }
        boolean ready = after.state() == Fill.State.RUNNING
                && report(after, situation)
                        .filter(report -> report.stage() == MoverReport.Stage.COPYING)
                        .isPresent();
        RestoreRequest next = request.with(
                new RestoreRequest.Attempt(
                        after.attempt().number(), after.attempt().inputs(), after.state() == Fill.State.RUNNING),
                after.attempt().failures());
        if (ready) {
            return close(
                    next,
                    after.with(new Fill.Attempt(
                            next.attempt().number(), next.attempt().inputs(), 0, Optional.empty())),
                    draft);
        }
        String detail = situation
                .ledger()
                .whyRefused(BackupAction.Start.key(MoverUser.RESTORE))
                .orElse(after.message().isEmpty() ? source.what() + ", starting the mover" : after.message());
        return next.in(RestoreRequest.State.BACKING_UP, "clients can only read; " + detail);
    }

    /** Returns a request that takes the place of an unfinished restore. The cluster is closed already, so there is nothing to back up. */
    static RestoreRequest replace(RestoreRequest request, Fill.InPlace unfinished, Situation situation, Draft draft) {
        RestoreRequest named = request.afterCheck(request.checked(), Optional.of(unfinished.undoBackup()), 0)
                .with(new RestoreRequest.Attempt(draft.fill().attempts(), "", false), 0);
        return close(named, new RestoreStart(named, situation).fill(), draft);
    }

    private static RestoreRequest close(RestoreRequest request, Fill fill, Draft draft) {
        draft.fill().publish(Optional.of(fill));
        return request.in(
                RestoreRequest.State.RESTORING,
                "the cluster is closed to clients until " + request.words() + " is restored; "
                        + UndoBackup.words(request));
    }

    /**
     * Returns why the first mover has failed, if it has deleted no key. The cluster can then open with the data that it had. A later mover
     * proves nothing of that kind, because the first may have deleted keys and then died without a report.
     */
    Optional<String> failureBeforeDeletion() {
        return Filling.of(situation)
                .filter(fill -> fill.needsMover()
                        && fill.attempt().number() == request.attempt().number()
                        && fill.attempt().inputs().equals(request.attempt().inputs()))
                .filter(this::hasSamePrimaries)
                .flatMap(fill -> report(fill, situation))
                .filter(report -> report.isFinal() && report.stage() != MoverReport.Stage.COMPLETED && report.clean())
                .map(MoverReport::message);
    }

    /** While the cluster is closed, the loss of a shard is not reported. With another primary, the restore must therefore go on. */
    private boolean hasSamePrimaries(Fill fill) {
        return FillSource.of(fill, situation) instanceof FillSource.Known source
                && MoverShards.of(SlotSet.ALL, situation)
                        .map(shards -> FillAttempts.inputs(source, shards))
                        .equals(Optional.of(fill.attempt().inputs()));
    }

    private static Optional<MoverReport> report(Fill fill, Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .backups()
                .mover(MoverUser.RESTORE)
                .filter(mover -> mover.token().equals(fill.token()))
                .map(mover -> mover.reportAt(situation.now()));
    }
}
