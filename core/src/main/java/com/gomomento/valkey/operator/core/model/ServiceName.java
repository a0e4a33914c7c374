package com.gomomento.valkey.operator.core.model;

import java.util.Locale;

/** The Services whose EndpointSlices the operator writes itself. They have no selector. */
public enum ServiceName {
    /** Leads to the primary of a standalone cluster. */
    PRIMARY,
    /** Leads to its replicas that are in sync. */
    REPLICAS,
    /** Leads clients outside of Kubernetes to each member of a sharded cluster. */
    EXTERNAL;

    /** With a longer name of the cluster, those of its Services would not be DNS labels. */
    public static final int LONGEST_CLUSTER_NAME = 54;

    /** Returns what follows the cluster's name and a dash. */
    public String suffix() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of this Service of a cluster. */
    public String of(ClusterKey cluster) {
        return cluster.name() + "-" + suffix();
    }
}
