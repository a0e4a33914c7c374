package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Message texts that backups, restores and imports share. */
final class BackupWords {
    static final String TARGET = "operator.backup";

    private BackupWords() {}

    /** Returns how far a mover is that has not ended, such as {@code 45 % copied}. */
    static String progress(MoverReport report) {
        MoverReport.Progress counts = report.progress();
        String amount = counts.totalBytes() > 0
                ? Math.min(100, (long) (100.0 * counts.bytes() / counts.totalBytes())) + " %"
                : (counts.bytes() >> 20) + " MiB";
        String stage = switch (report.stage()) {
            case STARTING -> "starting the mover";
            case CHECKING -> counts.bytes() == 0 ? "preparing" : amount + " checked";
            case COPYING -> amount + " copied";
            case FOLLOWING -> counts.lagBytes() + " bytes behind, ready for the cut-over";
            case SCANNED -> "scanned once; later writes to the source do not arrive";
            case CUTTING_OVER -> "cutting over";
            case COMPLETED, FAILED, REFUSED -> "ended";
        };
        return stage + (report.message().isEmpty() ? "" : " (" + report.message() + ")");
    }

    static String standingBy(MoverReport report) {
        return (report.message().isEmpty()
                        ? "the standby follows its journal"
                        : "the standby is not current: " + report.message())
                + "; to promote it, set spec.bootstrap.restore.follow to false";
    }

    /** Returns what a mover needs of the servers, as a clause. */
    static String served(Situation situation) {
        return situation.spec().isStandalone()
                ? "a primary serves clients"
                : "all slots are served, and none are being migrated";
    }

    /** Returns a name for what a refill brings back. Users of standalone servers know no slots. */
    static String lost(Situation situation) {
        return situation.spec().isStandalone() ? "lost databases" : "lost slots";
    }

    static String lost(SlotSet slots, Situation situation) {
        return (situation.spec().isStandalone() ? "the " : slots.size() + " ") + lost(situation);
    }

    /** Returns the sentence by which the condition {@code DataLost} says how old the data of a refill is. */
    static String age(FillSource.Known source, Situation situation) {
        return "the " + lost(situation) + " get the data of " + source(source)
                + source.takenAt().map(at -> age(at, situation)).orElse("");
    }

    static String source(FillSource.Known source) {
        return source(source.name(), source.job() instanceof MoverTask.Restore restore ? restore.files() : List.of());
    }

    /** Returns a name for a backup, for a journal, or for the plain files that a cluster began with. */
    static String source(Optional<String> backup, List<String> files) {
        return backup.map(name -> JournalTime.named(name)
                        .map(named -> "the journal"
                                + named.time().map(time -> " at " + time).orElse(""))
                        .orElse("backup " + name))
                .orElseGet(() -> "the first restore (" + Count.of(files.size(), "RDB file") + ")");
    }

    private static String age(Instant takenAt, Situation situation) {
        Instant loss = situation.cluster().backupSummary().lastLoss().orElse(situation.now());
        long seconds = Math.max(0, Duration.between(takenAt, loss).toSeconds());
        String age = seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
        return ", which was taken at " + takenAt + ", at most " + age + " before the loss";
    }
}
