package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.Optional;

/**
 * {@code status.backup.continuous}.
 *
 * @param location the journal's folder, for people to read
 * @param times empty until its first snapshots are stored
 * @param message why writes are not stored just now; empty if no reason is known
 */
public record JournalStatus(String location, Optional<JournalTimes> times, String message) {

    /** Returns the time up to which the store has every write. */
    public Optional<Instant> until() {
        return times.map(known -> known.all().until());
    }
}
