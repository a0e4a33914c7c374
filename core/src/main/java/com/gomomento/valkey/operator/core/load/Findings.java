package com.gomomento.valkey.operator.core.load;

import java.util.Optional;

/**
 * What the {@link Autoscaler} knows about the effect of its own steps. It is stored with the size, so a new operator goes on from it.
 *
 * @param before the load before shards were added for CPU. Empty once they have helped.
 * @param after the load that showed that those shards were useless. While it is present, CPU adds no more.
 * @param fullCacheShards the size at which the cluster was a full cache, if shards were added for that
 */
public record Findings(Optional<Reading> before, Optional<Reading> after, Optional<Integer> fullCacheShards) {

    /** No earlier scale-out is waiting to be judged. */
    public static final Findings NONE = new Findings(Optional.empty(), Optional.empty(), Optional.empty());

    /** Drops a reading that has none before it. */
    public Findings {
        after = before.isPresent() ? after : Optional.empty();
    }

    /** Returns a copy with this {@link #before}, and without an {@link #after}. */
    public Findings withBefore(Optional<Reading> reading) {
        return new Findings(reading, Optional.empty(), fullCacheShards);
    }

    /** Returns a copy with this {@link #after}. It counts only beside a {@link #before}. */
    public Findings withAfter(Optional<Reading> reading) {
        return new Findings(before, reading, fullCacheShards);
    }

    /** Returns a copy with these {@link #fullCacheShards}. */
    public Findings withFullCacheShards(Optional<Integer> shards) {
        return new Findings(before, after, shards);
    }
}
