package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.Optional;

/**
 * {@code status.backup} of a ValkeyCluster.
 *
 * @param lastSuccess when the newest good backup was taken
 * @param lastBackup its name
 * @param next when the schedule's next backup is due. It stays in the past until that backup exists.
 * @param lastLoss when the cluster last lost data. Retention spares the backups from before.
 * @param lastEmptied when lost slots last came back without the data of the journal. A standby does not follow past that.
 * @param continuous empty without {@code spec.backup.continuous}
 */
public record BackupSummary(
        Optional<Instant> lastSuccess,
        Optional<String> lastBackup,
        Optional<Instant> next,
        Optional<Instant> lastLoss,
        Optional<Instant> lastEmptied,
        Optional<JournalStatus> continuous) {
    /** The summary of a cluster without backups, schedule or lost data. */
    public static final BackupSummary NONE = new BackupSummary(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** Returns the number from which the password of the journal's mover derives. A mover that knows nothing of {@link #lastEmptied} is locked out. */
    public int journalAttempt() {
        return lastEmptied.map(time -> Long.hashCode(time.getEpochSecond())).orElse(0);
    }
}
