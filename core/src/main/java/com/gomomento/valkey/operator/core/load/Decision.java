package com.gomomento.valkey.operator.core.load;

/** What the {@link Autoscaler} decides after one round of samples. */
public sealed interface Decision {

    /** The size fits the load. */
    record Stay() implements Decision {}

    /**
     * The cluster gets another size.
     *
     * @param shards within the bounds
     * @param why a clause for people
     */
    record Change(int shards, String why) implements Decision {}

    /**
     * The size stays, and users should know why.
     *
     * @param cause stays the same while the figures in the sentence change
     * @param sentence for people
     */
    record Hold(Cause cause, String sentence) implements Decision {}

    /** What keeps the size as it is. */
    enum Cause {
        /** The cluster is paused, changes or has a failure. */
        UNSETTLED,
        /** A node has no sample of this round. */
        NO_SAMPLE,
        /** The need has not lasted long enough. */
        STABILIZATION,
        /** The last change is too recent. */
        COOLDOWN,
        /** The cluster has its largest size. */
        MAX_SHARDS,
        /** The cluster has its smallest size. */
        MIN_SHARDS,
        /** The user has turned scale-in off. */
        DISABLED,
        /** Fewer shards would be too full. */
        DATA,
        /** More shards would not help the busy one. */
        HOT_SHARD,
        /** The shards that were added last have not helped. */
        NO_EFFECT
    }
}
