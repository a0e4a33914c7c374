package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.ShardId;
import java.time.Instant;
import java.util.Optional;

/**
 * A line of {@code status.unusedVolumes}.
 *
 * @param name of the PersistentVolumeClaim
 * @param expiresAt when the operator deletes it; empty while its time does not run
 */
public record UnusedVolume(String name, ShardId shard, Writes lostWrites, Optional<Instant> expiresAt) {

    /** Returns the line for a volume with these notes. */
    public static UnusedVolume of(Volume volume, boolean skipped, Optional<Instant> expiresAt) {
        Writes lost = Finding.rulesOutLoss(volume) ? Writes.NONE : Writes.UNKNOWN;
        return new UnusedVolume(volume.name(), volume.shard(), skipped ? Writes.LIKELY : lost, expiresAt);
    }

    /** Whether the volume has writes that the cluster lacks. */
    public enum Writes {
        NONE,
        UNKNOWN,
        /** The volume is skipped, and stays until a person deletes it. */
        LIKELY
    }
}
