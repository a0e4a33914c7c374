package com.gomomento.valkey.operator.core.load;

import java.util.Objects;
import java.util.Optional;

/** What the {@link Autoscaler} knows about the effect of its own steps. It is stored with the size, so a new operator goes on from it. */
public final class Findings {

    /** No earlier scale-out is waiting to be judged. */
    public static final Findings NONE = new Findings(Optional.empty(), Optional.empty(), Optional.empty());

    private final Optional<Reading> before;
    private final Optional<Reading> after;
    private final Optional<Integer> fullCacheShards;

    private Findings(Optional<Reading> before, Optional<Reading> after, Optional<Integer> fullCacheShards) {
        this.before = before;
        this.after = before.isPresent() ? after : Optional.empty();
        this.fullCacheShards = fullCacheShards;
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

    /** Returns the load before shards were added for CPU. Empty once they have helped. */
    public Optional<Reading> before() {
        return before;
    }

    /** Returns the load that showed that those shards were useless. While it is present, CPU adds no more. */
    public Optional<Reading> after() {
        return after;
    }

    /** Returns the size at which the cluster was a full cache, if shards were added for that. */
    public Optional<Integer> fullCacheShards() {
        return fullCacheShards;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Findings that
                && before.equals(that.before)
                && after.equals(that.after)
                && fullCacheShards.equals(that.fullCacheShards);
    }

    @Override
    public int hashCode() {
        return Objects.hash(before, after, fullCacheShards);
    }

    @Override
    public String toString() {
        return "Findings[" + before + ", " + after + ", " + fullCacheShards + "]";
    }
}
