package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A time in which a primary did not answer. It is over once its shard has a primary that does. */
public record Downtime(Instant since, Optional<Instant> until) {

    /** By the name of the primary. An entry ends when the status no longer calls that pod a primary, or a step after it has answered again. */
    public static final Memory<NodeName, Downtime> OF_PRIMARIES = Memory.allowingRest("downtimes-of-primaries");

    /** Returns its length in whole seconds, at least 1; empty until it is over. */
    public Optional<Long> seconds() {
        return until.map(end ->
                Math.max(1, Math.round(Duration.between(since, end).toMillis() / 1000.0)));
    }
}
