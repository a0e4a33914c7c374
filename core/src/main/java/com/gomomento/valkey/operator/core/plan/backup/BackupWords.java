package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Words that backups, restores and imports share. */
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
            case CHECKING -> counts.bytes() == 0 ? "checking" : amount + " checked";
            case COPYING -> amount + " copied";
            case FOLLOWING -> counts.lagBytes() + " bytes behind, ready for the cut-over";
            case CUTTING_OVER -> "cutting over";
            case COMPLETED, FAILED, REFUSED -> "ended";
        };
        return stage + (report.message().isEmpty() ? "" : " (" + report.message() + ")");
    }

    /** Returns the sentence by which the condition {@code DataLost} says how old the data of a refill is. */
    static String age(Backup backup, Situation situation) {
        Instant loss = situation
                .cluster()
                .published()
                .flatMap(status -> status.details().backup())
                .flatMap(BackupSummary::lastLoss)
                .orElse(situation.now());
        long seconds =
                Math.max(0, Duration.between(backup.takenOrCreatedAt(), loss).toSeconds());
        String age = seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
        return "the lost slots get the data of backup " + backup.name() + ", which was taken at "
                + backup.takenOrCreatedAt() + ", " + age + " before the loss";
    }

    /** Returns why the API server has lately refused an action. */
    static Optional<String> refusal(String key, Ledger ledger) {
        return Optional.ofNullable(ledger.refusals().get(key))
                .map(refusal -> "could not " + key + ": " + refusal.reason());
    }
}
