package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The fields of a {@link Reading} that a test changes. */
final class EditedReading {
    Reading.State state;
    String detail;
    Optional<Reading.Nodes> nodes;
    Instant writtenAt;
    Instant baseWrittenAt;
    OptionalLong growth;
    long freeBytes;
    String version;
    boolean transactions;

    private final Reading old;

    EditedReading(Reading old) {
        this.old = old;
        state = old.state();
        detail = old.detail();
        nodes = old.nodes();
        writtenAt = old.writtenAt();
        baseWrittenAt = old.baseWrittenAt();
        growth = old.growth();
        freeBytes = old.freeBytes();
        version = old.version();
        transactions = old.hasTransactions();
    }

    /** Changes what {@code nodes.conf} says about the server's place. */
    void stoodAt(Role role, long epoch, SlotSet slots) {
        nodes = nodes.map(known -> new Reading.Nodes(
                new Position(known.position().id(), role, epoch, slots), known.currentEpoch(), known.openSlots()));
    }

    Reading reading() {
        return new Reading(
                state,
                detail,
                nodes,
                writtenAt,
                old.tornBytes(),
                freeBytes,
                old.stamp(),
                version,
                transactions,
                baseWrittenAt,
                growth);
    }
}
