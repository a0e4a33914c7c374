package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import java.util.Optional;

/**
 * What is known about the NetworkPolicy that closes a cluster's bus to strangers, and about the policies of others.
 *
 * @param own the state of the cluster's own policy
 * @param obstacle why the cluster must not have one, as a clause. Policies add up, so it would open ports that others may have closed.
 */
public record BusPolicy(State own, Optional<String> obstacle) {

    /** The operator sets this annotation on a new cluster. A cluster from before these policies gets one only if its spec asks for it. */
    public static final String MANAGED = SpecResolver.RESERVED_PREFIX + "network-policy";

    /** The state of the cluster's own policy. */
    public enum State {
        /** The cluster has none. */
        MISSING,
        /** It is as the operator writes it. */
        INTACT,
        /** Somebody has changed it. */
        CHANGED
    }

    /** True if a cluster is of the kind whose bus takes anybody's messages. With TLS, the bus asks for a certificate. */
    public static boolean suits(ClusterDeclaration cluster) {
        return !cluster.reach().isStandalone() && cluster.tlsSecret().isEmpty();
    }

    /** True if a cluster is to have the policy once it has a password, unless there is an obstacle. */
    public static boolean isAsked(ClusterDeclaration cluster) {
        return suits(cluster)
                && cluster.managedNetworkPolicy().orElse(cluster.requests().containsKey(MANAGED));
    }
}
