package com.gomomento.valkey.operator.mover.journal;

import java.time.Instant;
import tools.jackson.databind.node.ObjectNode;

/** The times of a journal, or those of a gap in it. Both ends can be restored. */
record Span(Instant from, Instant until) {

    boolean encloses(Instant time) {
        return time.isAfter(from) && time.isBefore(until);
    }

    ObjectNode writeTo(ObjectNode object) {
        return object.put("from", from.toString()).put("until", until.toString());
    }
}
