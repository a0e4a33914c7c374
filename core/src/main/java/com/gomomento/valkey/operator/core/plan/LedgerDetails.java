package com.gomomento.valkey.operator.core.plan;

import java.time.Instant;
import java.util.Optional;

/** Further memories of a {@link Ledger}. Only the planner reads them, so a program that embeds it just passes them on. */
public final class LedgerDetails {

    /** Remembers nothing. */
    public static final LedgerDetails NONE = new LedgerDetails(Optional.empty());

    private final Optional<EpochFloor> epochFloor;

    private LedgerDetails(Optional<EpochFloor> epochFloor) {
        this.epochFloor = epochFloor;
    }

    /**
     * The config epoch that the primaries on the operator's side of a cut need before they serve again. It is kept only while most primaries
     * are missing, so it never keeps a cluster from resting.
     *
     * @param epoch higher than any that the other side can have reached
     * @param since when the operator began to raise epochs
     */
    public record EpochFloor(long epoch, Instant since) {}

    /** Returns the epoch to which primaries are being raised, if they are. */
    public Optional<EpochFloor> epochFloor() {
        return epochFloor;
    }

    LedgerDetails withEpochFloor(Optional<EpochFloor> floor) {
        return new LedgerDetails(floor);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LedgerDetails details && epochFloor.equals(details.epochFloor);
    }

    @Override
    public int hashCode() {
        return epochFloor.hashCode();
    }

    @Override
    public String toString() {
        return "LedgerDetails[epochFloor=" + epochFloor + "]";
    }
}
