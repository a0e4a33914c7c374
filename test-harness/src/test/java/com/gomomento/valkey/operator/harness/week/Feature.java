package com.gomomento.valkey.operator.harness.week;

import java.util.Set;

/** What a cluster or its namespace may have. */
enum Feature {
    STANDALONE,
    SEVERAL_SHARDS,
    VALKEY_8,
    REPLICAS,
    USERS,
    TLS,
    VOLUMES,
    FSYNC_ALWAYS,
    BACKUPS,
    OUTSIDE,
    MODULES,
    EXPORTER,
    ZONES,
    AUTOSCALING,
    SHARED_CONFIG,
    QUOTA,
    LIMIT_RANGE,
    POD_SECURITY,
    TWO_OPERATORS;

    /** A standalone cluster has one shard, and the tests' image with modules has Valkey 9. */
    private static final Set<Set<Feature>> EXCLUSIVE =
            Set.of(Set.of(STANDALONE, SEVERAL_SHARDS), Set.of(STANDALONE, AUTOSCALING), Set.of(VALKEY_8, MODULES));

    /** True if some cluster can have both. */
    boolean goesWith(Feature other) {
        return this != other && !EXCLUSIVE.contains(Set.of(this, other));
    }
}
