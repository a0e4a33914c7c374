package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;

/** The times of a journal, or those of a gap in it. Both ends can be restored. */
public record Span(Instant from, Instant until) {

    /** True if the time lies between both ends. */
    public boolean encloses(Instant time) {
        return time.isAfter(from) && time.isBefore(until);
    }
}
