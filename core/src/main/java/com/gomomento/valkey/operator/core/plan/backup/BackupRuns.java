package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Leads the ValkeyBackups of a cluster through their states, one at a time. The status is always written first. A mover runs only for
 * what a status says, and is deleted as soon as no status asks for it. A backup is Running only while its mover runs.
 */
public final class BackupRuns {
    private static final int ATTEMPTS = 3;
    private static final Duration USUAL_START = Duration.ofSeconds(30);
    private static final Duration USUAL_DELETION = Duration.ofMinutes(5);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
    private static final Duration LONGEST_RETRY = Duration.ofHours(6);

    private final Situation situation;
    private final BackupView view;
    private final boolean busy;
    private final List<BackupAction> actions = new ArrayList<>();

    private BackupRuns(Situation situation, boolean busy) {
        this.situation = situation;
        this.view = situation.cluster().kubernetes().backups();
        this.busy = busy;
    }

    /** Returns the next writes. {@code busy} says that this step changes the cluster. */
    public static List<BackupAction> actions(Situation situation, boolean busy) {
        BackupRuns runs = new BackupRuns(situation, busy);
        runs.decide();
        return runs.actions;
    }

    /** Returns the writes for ValkeyBackups whose cluster does not exist. */
    public static List<BackupAction.WriteStatus> withoutCluster(List<Backup> backups) {
        return backups.stream()
                .filter(Backup::isUnfinished)
                .map(backup -> new BackupAction.WriteStatus(
                        backup,
                        backup.status().origin().isPresent()
                                ? abandoned(backup)
                                : backup.status()
                                        .saying("spec.clusterRef is " + backup.clusterRef()
                                                + ", but this namespace has no such ValkeyCluster")))
                .filter(write -> !write.status().equals(write.backup().status()))
                .toList();
    }

    private static BackupStatus abandoned(Backup backup) {
        return backup.status().in(BackupStatus.State.FAILED, "the ValkeyCluster was deleted during the backup", true);
    }

    private void decide() {
        Optional<Backup> current = view.current();
        if (current.filter(backup -> backup.status().origin().isPresent()
                        && !backup.isOf(situation.metadata().uid()))
                .isPresent()) {
            write(current.get(), abandoned(current.get()));
            return;
        }
        current.ifPresent(first -> view.backups().stream()
                .filter(backup -> backup.isUnfinished() && !backup.equals(first))
                .forEach(backup ->
                        write(backup, backup.status().saying("the backup starts once the earlier ones are over"))));
        Optional<Mover> mover = view.mover(MoverUser.BACKUP);
        Optional<MoverTask> check = RestoreCheck.wanted(situation);
        if (check.isPresent()
                && mover.map(pod -> pod.token().equals(check.get().token())).orElse(true)) {
            if (mover.isEmpty() && RestoreCheck.mayStart(situation) && !QuotaRoom.isNeeded(situation)) {
                actions.add(new BackupAction.Start(check.get()));
            }
        } else if (mover.isEmpty() && current.filter(this::awaitsFormerStore).isPresent()) {
            write(current.get(), BackupStatus.NEW);
        } else if (mover.isPresent()) {
            view.backups().stream()
                    .filter(backup ->
                            token(backup).equals(Optional.of(mover.get().token())))
                    .findFirst()
                    .ifPresentOrElse(
                            backup -> follow(backup, mover.get()),
                            () -> Movers.stop(mover.get(), situation.now()).ifPresent(actions::add));
        } else if ((current.isEmpty() || !start(current.get())) && !QuotaRoom.isNeeded(situation)) {
            view.backups().stream()
                    .filter(backup -> !backup.isUnfinished() && token(backup).isPresent() && isDue(backup))
                    .findFirst()
                    .map(backup -> new MoverTask(
                            token(backup).orElseThrow(),
                            new MoverTask.Delete(Expiry.store(backup, situation.spec()), backup),
                            Optional.empty(),
                            Optional.of(situation.spec().server().resources())))
                    .ifPresent(task -> actions.add(new BackupAction.Start(task)));
        }
    }

    /** Returns the token of the mover that a status asks for. */
    private static Optional<String> token(Backup backup) {
        BackupStatus status = backup.status();
        if (status.origin().isEmpty() || !(backup.isUnfinished() || status.leftovers())) {
            return Optional.empty();
        }
        return Optional.of((backup.isUnfinished() ? "take-" : "delete-") + backup.uid() + "-" + status.failures());
    }

    private boolean isDue(Backup backup) {
        return backup.status().retryAt().filter(situation.now()::isBefore).isEmpty();
    }

    /** Starts the backup, or writes in its status what it waits for. Returns false if it has to wait. */
    private boolean start(Backup backup) {
        if (!isDue(backup)) {
            return false;
        }
        Optional<WaitsUntil> obstacle = BackupStart.obstacle(backup, situation, busy);
        if (obstacle.isPresent()) {
            write(backup, pending(backup.status(), "the backup starts once " + obstacle.get()));
            return false;
        }
        String message = situation
                .ledger()
                .whyRefused(BackupAction.Start.key(MoverUser.BACKUP))
                .orElse("starting the mover");
        if (backup.status().origin().isEmpty()) {
            BackupStatus.Origin origin = new BackupStatus.Origin(
                    situation.metadata().uid(),
                    situation.spec().backup().orElseThrow().store(),
                    DataHistory.ancestry(situation).ancestors());
            write(
                    backup,
                    new BackupStatus(
                            BackupStatus.State.PENDING,
                            message,
                            Optional.of(origin),
                            Optional.empty(),
                            0,
                            Optional.empty(),
                            false));
        } else if (!write(backup, pending(backup.status(), message))) {
            MoverTask.Take job = take(backup);
            actions.add(new BackupAction.Start(MoverShards.of(SlotSet.ALL, situation)
                    .orElseThrow()
                    .task(token(backup).orElseThrow(), job, 0, situation)));
        }
        return true;
    }

    private MoverTask.Take take(Backup backup) {
        Store store = Expiry.store(backup, situation.spec());
        return new MoverTask.Take(
                store,
                backup,
                DataHistory.provenance(backup, store, situation),
                DataHistory.mayWrite(store, situation));
    }

    private void follow(Backup backup, Mover mover) {
        MoverReport report = mover.reportAt(situation.now());
        BackupStatus status = backup.status();
        if (backup.isUnfinished()) {
            write(
                    backup,
                    cannotStart(mover) && awaitsFormerStore(backup) ? BackupStatus.NEW : taken(status, mover, report));
        } else if (report.stage() == MoverReport.Stage.COMPLETED && status.state() == BackupStatus.State.COMPLETED) {
            delete(backup, mover);
        } else if (report.stage() == MoverReport.Stage.COMPLETED) {
            write(backup, status.in(BackupStatus.State.FAILED, status.message(), false));
        } else if (report.isFinal() || keepsBackupWaiting(mover) || QuotaRoom.isNeeded(situation)) {
            // The message of a failed backup keeps its cause.
            String message = status.state() == BackupStatus.State.FAILED
                    ? status.message()
                    : "expired, but its files could not be deleted yet: "
                            + (report.isFinal() ? report.message() : BackupWords.progress(report));
            write(backup, failedOnce(status, message, true));
        }
    }

    /** Deletes a ValkeyBackup whose files are gone. Its mover stays as long as it does, unless the next backup needs the mover's name. */
    private void delete(Backup backup, Mover mover) {
        if (view.current().isPresent() && !situation.isRecent(mover.createdAt(), USUAL_DELETION)) {
            write(
                    backup,
                    failedOnce(
                            backup.status(),
                            "expired, and its files are deleted; if it stays, check its finalizers and admission policies",
                            true));
        } else {
            actions.add(new BackupAction.Delete(backup));
        }
    }

    /** True if a backup has written nothing yet, and the spec names another store by now. It then begins anew. */
    private boolean awaitsFormerStore(Backup backup) {
        return !backup.status().leftovers()
                && backup.status()
                        .origin()
                        .flatMap(origin -> situation
                                .spec()
                                .backup()
                                .filter(spec -> !spec.store().isSamePlace(origin.store())))
                        .isPresent();
    }

    /** True if Kubernetes says why a mover does not run, for example because its claim does not exist. */
    private static boolean cannotStart(Mover mover) {
        return mover.report().stage() == MoverReport.Stage.STARTING
                && !mover.report().message().isEmpty();
    }

    /** True if the pod that is to delete files does not start, while a backup needs its name. */
    private boolean keepsBackupWaiting(Mover deleting) {
        return deleting.report().stage() == MoverReport.Stage.STARTING
                && view.current().isPresent()
                && deleting.createdAt().plus(USUAL_START).isBefore(situation.now());
    }

    private BackupStatus taken(BackupStatus status, Mover mover, MoverReport report) {
        if (report.stage() == MoverReport.Stage.COMPLETED) {
            MoverReport.Progress counts = report.progress();
            BackupStatus.Content content = new BackupStatus.Content(
                    counts.takenAt().orElse(mover.createdAt()).truncatedTo(ChronoUnit.SECONDS),
                    counts.keys(),
                    counts.bytes());
            return new BackupStatus(
                    BackupStatus.State.COMPLETED,
                    "",
                    status.origin(),
                    Optional.of(content),
                    0,
                    Optional.empty(),
                    false);
        }
        Optional<String> failure = report.isFinal() ? Optional.of(report.message()) : inTheWay(mover);
        if (failure.isEmpty()) {
            boolean runs = report.stage() != MoverReport.Stage.STARTING;
            return unfinished(status, runs ? BackupStatus.State.RUNNING : BackupStatus.State.PENDING)
                    .saying(BackupWords.progress(report));
        }
        boolean leftovers = status.leftovers() || !(report.clean() || cannotStart(mover));
        return report.stage() == MoverReport.Stage.REFUSED || status.failures() + 1 >= ATTEMPTS
                ? status.in(BackupStatus.State.FAILED, failure.get(), leftovers)
                : failedOnce(
                        unfinished(status, BackupStatus.State.PENDING),
                        "the backup has failed, and is tried again: " + failure.get(),
                        leftovers);
    }

    /** Returns why a mover has to give way to a repair. */
    private Optional<String> inTheWay(Mover mover) {
        Optional<Member> needed = mover.sources().stream()
                .flatMap(name -> Stream.ofNullable(situation.members().get(name)))
                .filter(source -> BackupStart.isNeededForSync(source, situation))
                .findFirst();
        if (needed.isPresent()) {
            return Optional.of(
                    "it gave way to a full sync from pod " + needed.get().name());
        }
        if (QuotaRoom.isNeeded(situation)) {
            return Optional.of(QuotaRoom.GAVE_WAY);
        }
        if (Filling.replacesAllKeys(situation)) {
            return Optional.of("it gave way to a restore");
        }
        return Optional.empty();
    }

    private static BackupStatus pending(BackupStatus status, String message) {
        return unfinished(status, BackupStatus.State.PENDING).saying(message);
    }

    /** Changes the state, and keeps the count of failures. */
    private static BackupStatus unfinished(BackupStatus status, BackupStatus.State state) {
        return new BackupStatus(
                state,
                status.message(),
                status.origin(),
                status.content(),
                status.failures(),
                status.retryAt(),
                status.leftovers());
    }

    private BackupStatus failedOnce(BackupStatus status, String message, boolean leftovers) {
        Duration pause = Backoff.after(status.failures() + 1, FIRST_RETRY, LONGEST_RETRY);
        return status.failedOnce(message, situation.now().plus(pause).truncatedTo(ChronoUnit.SECONDS), leftovers);
    }

    /** Plans a write of the status. Returns false if the backup has that status already. */
    private boolean write(Backup backup, BackupStatus status) {
        return !status.equals(backup.status()) && actions.add(new BackupAction.WriteStatus(backup, status));
    }
}
