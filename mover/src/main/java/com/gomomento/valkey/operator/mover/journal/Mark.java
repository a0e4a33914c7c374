package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.time.Instant;
import tools.jackson.databind.node.ObjectNode;

/**
 * Says that a primary held all keys of some slots at a position of its stream. So these slots can be replayed from this stream alone, and a
 * resharding needs no code of its own.
 *
 * @param at the primary reached the position no earlier
 */
public record Mark(String track, SlotSet slots, Position position, Instant at) {

    /** Reads what {@link #writeTo} has written. */
    public static Mark of(Fields mark) {
        return new Mark(mark.text("track"), mark.slots("slots"), Position.of(mark), mark.time("at"));
    }

    /** Adds its fields to an object of a stored format, and returns that object. */
    public ObjectNode writeTo(ObjectNode object) {
        return position.writeTo(object)
                .put("track", track)
                .put("slots", Manifest.text(slots))
                .put("at", at.toString());
    }

    Mark of(SlotSet others) {
        return new Mark(track, others, position, at);
    }

    Mark without(SlotSet others) {
        return of(slots.minus(others));
    }
}
