package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.Optional;

/** The label by which a cluster gets shared changes earlier or later than others. */
public final class RolloutOrder {

    /** Label of a ValkeyCluster. Adapters put it among the {@link ClusterDeclaration#requests}. */
    public static final String LABEL = SpecResolver.RESERVED_PREFIX + "rollout-order";

    /** The order of a cluster that never waits. */
    public static final int IMMEDIATE = -1;

    private static final int DEFAULT = 100;
    private static final int MOST_DIGITS = 6;
    private static final int SHOWN = 63;

    private RolloutOrder() {}

    /** Returns the cluster's order; lower ones go first. A value that can't be read goes last, which is the careful guess. */
    public static int of(ClusterDeclaration cluster) {
        String value = cluster.requests().get(LABEL);
        if (value == null) {
            return DEFAULT;
        }
        if (value.equalsIgnoreCase("immediate")) {
            return IMMEDIATE;
        }
        return Check.isDigits(value, MOST_DIGITS) ? Integer.parseInt(value) : Integer.MAX_VALUE;
    }

    /** Returns what is wrong with the label. */
    public static Optional<String> fault(ClusterDeclaration cluster) {
        String value = cluster.requests().get(LABEL);
        if (value == null || of(cluster) != Integer.MAX_VALUE) {
            return Optional.empty();
        }
        return Optional.of("label " + LABEL + " is '" + value.substring(0, Math.min(SHOWN, value.length()))
                + "', allowed is 0 to 999999 or immediate; the cluster gets shared changes last");
    }
}
