package com.gomomento.valkey.operator.valkey.wire;

import java.time.Duration;

/** The limits of a {@code GlideValkeyPort}, for the internal packages. Its {@code Settings} describe each component. */
public record Limits(
        Duration knock, Duration observe, Duration command, Duration idle, int connections, int openingsAtOnce) {

    /** Long enough for an observation that connects and asks twice. */
    public Duration longestObservation() {
        return knock.plus(observe).multipliedBy(2);
    }

    /**
     * Long enough for the longest action: it looks at a node and its peers, and then sends two commands or moves
     * keys.
     */
    public Duration longestAction() {
        return longestObservation().plus(command).multipliedBy(2);
    }
}
