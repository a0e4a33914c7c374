package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.note.BusyServers;
import com.gomomento.valkey.operator.core.plan.note.Downtime;
import com.gomomento.valkey.operator.core.plan.note.Memories;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The internal memories of a {@link Ledger}. Only the planner reads them, so a program that embeds it just passes them on. */
public final class LedgerDetails {

    /** Remembers nothing. */
    public static final LedgerDetails NONE = new LedgerDetails(Optional.empty(), Memories.NONE);

    private final Optional<EpochFloor> epochFloor;
    private final Memories memories;

    LedgerDetails(Optional<EpochFloor> epochFloor, Memories memories) {
        this.epochFloor = epochFloor;
        this.memories = memories;
    }

    /**
     * The config epoch that the primaries on the operator's side of a network partition need before they serve again. It is kept only
     * while most primaries are missing, so it never keeps a cluster from resting.
     *
     * @param epoch higher than any that the other side can have reached
     * @param since when the operator began to raise epochs
     */
    public record EpochFloor(long epoch, Instant since) {}

    /** Returns the epoch to which primaries are being raised, if they are. */
    public Optional<EpochFloor> epochFloor() {
        return epochFloor;
    }

    /** Returns for how many seconds a primary was out of service, if that is over. */
    public Optional<Long> secondsOfDowntime(NodeName primary) {
        return memories.get(Downtime.OF_PRIMARIES, primary).flatMap(Downtime::seconds);
    }

    /** Returns since when scripts have blocked servers, by member. */
    public Map<NodeName, Instant> busySince() {
        return memories.of(BusyServers.SINCE);
    }

    Memories memories() {
        return memories;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LedgerDetails details
                && epochFloor.equals(details.epochFloor)
                && memories.equals(details.memories);
    }

    @Override
    public int hashCode() {
        return Objects.hash(epochFloor, memories);
    }

    @Override
    public String toString() {
        return "LedgerDetails[epochFloor=" + epochFloor + ", memories=" + memories.entries() + "]";
    }
}
