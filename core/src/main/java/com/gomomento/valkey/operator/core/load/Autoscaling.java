package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.Check;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code spec.autoscaling}, with its defaults filled in.
 *
 * @param minShards 1 or more
 * @param maxShards {@code minShards} or more
 * @param policy which size the load asks for
 * @param scaleOut when shards are added
 * @param scaleIn when shards are removed
 * @param scaleInDisabled true if load never removes a shard
 */
public record Autoscaling(
        int minShards, int maxShards, Policy policy, Timing scaleOut, Timing scaleIn, boolean scaleInDisabled) {

    private static final int MOST_MEMBERS = 500;

    /** Throws {@link IllegalArgumentException} for a value outside of its range. */
    public Autoscaling {
        Check.atLeast("spec.autoscaling.minShards", 1, minShards);
        Check.atLeast("spec.autoscaling.maxShards", minShards, maxShards);
    }

    /** Returns the most shards with which a cluster stays within 500 members. */
    public static int mostShards(int replicasPerShard) {
        return MOST_MEMBERS / Math.clamp(1L + replicasPerShard, 1, MOST_MEMBERS);
    }

    /** Returns the number of shards in force. {@code spec.shards} counts only until the operator has stored a size of its own. */
    public int inForce(int specShards, Optional<Scale> stored) {
        return bounded(stored.map(Scale::shards).orElse(specShards));
    }

    /** Returns the nearest number of shards that the bounds allow. */
    public int bounded(int shards) {
        return Math.clamp(shards, minShards, maxShards);
    }

    /**
     * When a change may begin.
     *
     * @param stabilization how long the need must last without a break
     * @param cooldown how long ago the last change must have begun, in either direction
     */
    public record Timing(Duration stabilization, Duration cooldown) {

        /** The default for adding shards by {@link Policy.Targets}. */
        public static final Timing OUT = new Timing(Duration.ofMinutes(1), Duration.ofMinutes(2));

        /** The default for removing shards by {@link Policy.Targets}. It is slow, because a spare shard costs less than moving data twice. */
        public static final Timing IN = new Timing(Duration.ofMinutes(15), Duration.ofMinutes(15));

        /** The default for adding a shard by {@link Policy.Thresholds}, for which the newest sample is enough. */
        public static final Timing THRESHOLD_OUT = new Timing(Duration.ZERO, Duration.ofMinutes(3));

        /** The default for removing a shard by {@link Policy.Thresholds}. */
        public static final Timing THRESHOLD_IN = new Timing(Duration.ofMinutes(5), Duration.ofMinutes(15));
    }
}
