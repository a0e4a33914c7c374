package com.gomomento.valkey.operator.core.load;

import java.time.Instant;
import java.util.Optional;

/**
 * {@code status.autoscaling}: the size that the operator has chosen. It is not in the spec, because GitOps would write the old size back.
 *
 * @param shards 1 or more
 * @param lastScaleTime when the last change began; empty before the first
 * @param findings the effect of the last changes
 */
public record Scale(int shards, Optional<Instant> lastScaleTime, Findings findings) {

    /** Creates a size without findings. */
    public Scale(int shards, Optional<Instant> lastScaleTime) {
        this(shards, lastScaleTime, Findings.NONE);
    }
}
