package com.gomomento.valkey.operator.valkey.wire;

import java.time.Duration;

/** The limits of a port, for its rooms. The settings of the port describe each component. */
public record Limits(
        Duration knock, Duration observe, Duration command, Duration idle, int connections, int openingsAtOnce) {

    /** Long enough for an observation that knocks and asks twice. */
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
