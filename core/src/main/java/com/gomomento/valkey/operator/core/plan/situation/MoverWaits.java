package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.Fill;
import java.util.Optional;

/** What waits while a mover copies data. {@link BackupSources#awaited} has the wait for a backup that has not begun. */
public final class MoverWaits {
    private MoverWaits() {}

    /** Returns what a change that is no repair waits for. It would make the mover begin anew. */
    public static Optional<WaitsUntil> obstacleToChange(Situation situation) {
        return Filling.of(situation)
                .filter(fill -> fill.needsMover() && (!fill.isStandingBy() || Filling.isToCutOver(situation)))
                .map(fill -> new WaitsUntil("the " + fill.user().purpose() + " is over"))
                .or(() -> BackupSources.running(situation)
                        .map(_ -> new WaitsUntil(runningBackup(situation) + " is over")));
    }

    /** The mover of a ValkeyBackup that was deleted may still run. */
    private static String runningBackup(Situation situation) {
        Optional<Backup> backup = situation.cluster().kubernetes().backups().current();
        return backup.map(known -> "ValkeyBackup " + known.name()).orElse("the backup");
    }

    /** Like {@link #obstacleToChange}, for moves of slots. These would also carry live slots into a closed shard, or lost ones out of it. */
    public static Optional<WaitsUntil> obstacleToMove(Situation situation) {
        return Filling.of(situation)
                .flatMap(Fill::lost)
                .map(_ -> new WaitsUntil("the lost slots are served again"))
                .or(() -> obstacleToChange(situation));
    }
}
