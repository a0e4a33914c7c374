package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Journaling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps one mover running for the journal of {@code spec.backup.continuous}. The store has all its state, so any mover can go on where the
 * last one has ended. No rule waits for this mover.
 */
public final class JournalRuns {

    /** A mover that has ended stays until it is this old. So one that has run for long is replaced at once, and one that can't work is not. */
    private static final Duration BETWEEN_FAILURES = Duration.ofSeconds(10);

    private static final Duration BETWEEN_REFUSALS = Duration.ofMinutes(1);

    private JournalRuns() {}

    /** Returns the next writes. */
    public static List<BackupAction> actions(Situation situation) {
        Optional<Mover> any = situation.cluster().kubernetes().backups().mover(MoverUser.JOURNAL);
        boolean wanted = Journaling.isWanted(situation) && !QuotaRoom.isNeededOfJournal(situation);
        if (any.isEmpty()) {
            return wanted
                    ? task(situation).<BackupAction>map(BackupAction.Start::new).stream()
                            .toList()
                    : List.of();
        }
        Mover mover = any.get();
        if (!wanted || Journaling.mover(situation).isEmpty() || isOver(mover, situation)) {
            return Movers.stop(mover, situation.now()).stream().toList();
        }
        return Expiry.ofJournal(situation)
                .filter(time -> mover.isAtWork() && !mover.keepsFrom().equals(Optional.of(time)))
                .<BackupAction>map(time -> new BackupAction.KeepFrom(mover, time))
                .stream()
                .toList();
    }

    private static boolean isOver(Mover mover, Situation situation) {
        MoverReport report = mover.reportAt(situation.now());
        Duration pause = report.stage() == MoverReport.Stage.REFUSED ? BETWEEN_REFUSALS : BETWEEN_FAILURES;
        return report.isFinal() && (mover.deadline().isPresent() || !situation.isRecent(mover.createdAt(), pause));
    }

    /** One server that lets the mover in is enough. */
    private static Optional<MoverTask> task(Situation situation) {
        List<Shard> open = situation.shards().values().stream()
                .filter(shard -> !Filling.closes(shard.id(), situation)
                        && shard.owner()
                                .filter(owner -> Filling.hasUsers(owner, situation))
                                .isPresent())
                .toList();
        Store store = situation.spec().backup().orElseThrow().store();
        BackupSummary summary = situation.cluster().backupSummary();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        return Journaling.token(situation)
                .map(token -> new MoverShards(open)
                        .task(
                                token,
                                new MoverTask.Journal(
                                        store,
                                        DataHistory.provenance(store, situation),
                                        DataHistory.mayWrite(store, situation),
                                        summary.lastEmptied(),
                                        Journaling.closed(situation),
                                        Expiry.ofJournal(situation)),
                                summary.journalAttempt(),
                                situation));
    }
}
