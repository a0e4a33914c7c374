package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Utilization;
import java.util.Optional;

/** What utilization and autoscaling need from Kubernetes. */
public interface LoadPort {

    /** Returns one cluster; empty if it is gone, can't be read, or still waits for its adoption. */
    Optional<Cluster> observe(ClusterKey key);

    /** Writes {@code status.utilization} of one ValkeyNode. Steps of the reconcile loop neither wait for it nor are woken by it. */
    ActionResult publish(ClusterKey key, NodeName node, Utilization utilization);

    /**
     * Writes {@code status.autoscaling}, or removes it. From then on, {@link ClusterDeclaration#shards} is that size.
     *
     * @return {@code AlreadyDone} without a write if the ValkeyCluster has changed since it was observed
     */
    ActionResult scale(Cluster observed, Optional<Scale> scale);

    /** See {@link KubernetesPort#announce}. */
    void announce(ClusterDeclaration owner, ClusterEvent event);

    /**
     * A cluster and what decides its size.
     *
     * @param present its declaration has the size in force
     * @param version {@code metadata.resourceVersion}
     * @param specShards {@code spec.shards}
     * @param autoscaling {@code spec.autoscaling}
     * @param scale {@code status.autoscaling}
     * @param scaleIncomplete whether {@code desiredShards} and {@code shards} differ there, because another release has written only one
     */
    record Cluster(
            KubernetesPort.Present present,
            String version,
            int specShards,
            Optional<Autoscaling> autoscaling,
            Optional<Scale> scale,
            boolean scaleIncomplete) {}
}
