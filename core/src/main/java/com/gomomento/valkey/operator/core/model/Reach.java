package com.gomomento.valkey.operator.core.model;

import java.util.Optional;

/**
 * From where, and with which kind of client, a cluster can be reached.
 *
 * @param mode {@code spec.mode}
 * @param service {@code spec.service}, which configures the two Services of a standalone cluster
 * @param external {@code spec.external}
 */
public record Reach(ClusterMode mode, ServiceOptions service, Optional<External> external) {
    /** A sharded cluster that only pods reach. */
    public static final Reach DEFAULT = new Reach(ClusterMode.CLUSTER, ServiceOptions.INSIDE, Optional.empty());

    /** A standalone cluster that only pods reach. */
    public static final Reach STANDALONE = new Reach(ClusterMode.STANDALONE, ServiceOptions.INSIDE, Optional.empty());

    /** True for one primary with replicas. */
    public boolean isStandalone() {
        return mode == ClusterMode.STANDALONE;
    }
}
