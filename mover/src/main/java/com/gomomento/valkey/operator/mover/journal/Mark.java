package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.time.Instant;

/**
 * Says that a primary held all keys of some slots at a position of its stream. So these slots can be replayed from this stream alone, and a
 * resharding needs no code of its own.
 *
 * @param at the primary reached the position no earlier
 */
record Mark(String track, SlotSet slots, Position position, Instant at) {

    Mark without(SlotSet others) {
        return new Mark(track, slots.minus(others), position, at);
    }
}
