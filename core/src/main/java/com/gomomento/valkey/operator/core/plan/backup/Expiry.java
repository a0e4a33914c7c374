package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.KeyDrop;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Spec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which backups retention deletes (invariant S28). */
public final class Expiry {
    /** So many failed backups of the schedule stay, for people to read why. */
    private static final int FAILURES_KEPT = 3;

    private Expiry() {}

    /** Returns the writes that mark backups as expired, and that delete the ValkeyBackups of old failures. */
    public static List<BackupAction> actions(
            String clusterUid, Optional<BackupSpec> backups, BackupView view, ClusterStatus status, Instant now) {
        List<BackupAction> actions = new ArrayList<>();
        if (backups.isPresent() && mayExpire(status)) {
            // The backups of ancestors stay. Other clusters may continue their data, too, and the losses of those
            // clusters are not known here.
            expired(backups.get().retention(), view.good(clusterUid), status, now)
                    .map(backup -> new BackupAction.WriteStatus(
                            backup,
                            backup.status()
                                    .in(BackupStatus.State.COMPLETED, "expired; its files are being deleted", true)))
                    .forEach(actions::add);
        }
        view.backups().reversed().stream()
                .filter(backup -> backup.scheduled() && backup.status().state() == BackupStatus.State.FAILED)
                .skip(FAILURES_KEPT)
                .filter(backup -> !backup.status().leftovers() && !backup.keep().orElse(false))
                .map(BackupAction.Delete::new)
                .forEach(actions::add);
        return List.copyOf(actions);
    }

    /** A restore or a refill may need any of the files, and the status may not have the time of a loss yet. */
    private static boolean mayExpire(ClusterStatus status) {
        return status.unfinishedFill().isEmpty() && Filling.preparing(status).isEmpty();
    }

    /**
     * Returns the time from which the journal is kept. It is that of the oldest backup within the retention. Older backups that are spared
     * don't count, because one such backup would keep every later write for ever. Nor do undo backups, so that a restore to the wrong
     * time takes no other time away.
     */
    static Optional<Instant> ofJournal(Situation situation) {
        BackupSpec spec = situation.spec().backup().orElseThrow();
        Optional<ClusterStatus> status = situation.cluster().published().filter(Expiry::mayExpire);
        if (status.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> oldest = Optional.empty();
        int newer = 0;
        for (Backup backup : situation
                .cluster()
                .kubernetes()
                .backups()
                .good(situation.metadata().uid())) {
            if (newer > 0 && isTooOld(backup.takenOrCreatedAt(), spec.retention(), situation.now())) {
                return oldest;
            }
            if (backup.status().origin().orElseThrow().store().isSamePlace(spec.store())) {
                oldest = Optional.of(backup.takenOrCreatedAt());
                newer += Backup.isUndoName(backup.name()) ? 0 : 1;
            }
            if (spec.retention().count().equals(Optional.of(newer))) {
                return oldest;
            }
        }
        // The times before the first backup stay until they are too old, too.
        boolean tooOld = status.get()
                .backup()
                .flatMap(BackupSummary::continuous)
                .flatMap(JournalStatus::times)
                .filter(times -> isTooOld(times.all().from(), spec.retention(), situation.now()))
                .isPresent();
        return tooOld ? oldest : Optional.empty();
    }

    private static Stream<Backup> expired(
            BackupSpec.Retention retention, List<Backup> good, ClusterStatus status, Instant now) {
        Optional<Instant> loss = status.backup().flatMap(BackupSummary::lastLoss);
        List<Backup> beforeDrop = KeyDrop.latest(good).map(KeyDrop::earlier).orElse(List.of());
        // Backups that are kept anyway don't count towards the retention. Nor do restored ValkeyBackups, because their
        // files may be gone.
        List<Backup> counted = good.stream()
                .filter(backup -> backup.note().original().isEmpty())
                .filter(backup -> !backup.keep()
                        .orElseGet(() -> loss.filter(at -> !backup.createdAt().isAfter(at))
                                        .isPresent()
                                || beforeDrop.contains(backup)))
                .toList();
        return IntStream.range(0, counted.size())
                .filter(i -> retention.count().filter(count -> i >= count).isPresent()
                        || isTooOld(counted.get(i).takenOrCreatedAt(), retention, now))
                .mapToObj(counted::get)
                .filter(backup -> good.stream()
                        .anyMatch(other ->
                                other.note().original().isEmpty() && Backup.BY_AGE.compare(other, backup) > 0));
    }

    private static boolean isTooOld(Instant time, BackupSpec.Retention retention, Instant now) {
        Optional<Instant> end = retention.maxAge().map(time::plus);
        return end.filter(now::isAfter).isPresent();
    }

    /** Returns the store of a backup that has run. If the spec names the same bucket or volume, its credentials are the newer ones. */
    static Store store(Backup backup, Spec spec) {
        return store(backup.status().origin().orElseThrow().store(), spec);
    }

    static Store store(Store kept, Spec spec) {
        return spec.backup().map(BackupSpec::store).flatMap(kept::reachedLike).orElse(kept);
    }
}
