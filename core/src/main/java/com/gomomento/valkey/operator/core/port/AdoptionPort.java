package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the core needs from Kubernetes to adopt a running cluster of Momento's operator. Every write can be repeated. "v0.6" stands for
 * all of its releases, up to v0.10.
 */
public interface AdoptionPort {

    /** Returns the cluster if v0.6 made it and {@link #finish} has not succeeded yet. For all others it asks the API server nothing. */
    Optional<Cluster> observe(ClusterKey key);

    /** Reads what v0.6 has made for a cluster. Changes nothing. */
    Survey survey(ClusterDeclaration cluster);

    /** Sets {@code status.message} and nothing else, so that v0.6 could go on with the cluster. */
    void tell(ClusterDeclaration cluster, String message);

    /** Writes the ACL file that the old pods have mounted, and asks their kubelets to deliver it now. */
    ActionResult writeUsers(ClusterDeclaration cluster, String file);

    /**
     * Makes these pods members, and removes the old ValkeyNodes without a running pod. {@link Cluster#adopted} is its last write.
     *
     * @param formed whether members may hold data
     * @param size the number of shards to store in {@code status.autoscaling}; empty without autoscaling
     */
    ActionResult adopt(ClusterDeclaration cluster, List<NodeRecord> members, boolean formed, Optional<Integer> size);

    /** Removes the ConfigMap, the Secret and the finalizers of v0.6. */
    ActionResult finish(ClusterDeclaration cluster);

    /** Returns the means to undo an adoption. */
    default Optional<Undo> undo() {
        return Optional.empty();
    }

    /** What the core needs to give a cluster back to v0.6. */
    interface Undo {
        /** Sets or removes the annotation {@code Markers.GOING_BACK}, if the cluster is still adopted. */
        ActionResult mark(ClusterDeclaration cluster, Optional<Instant> since);

        /** Returns the password with which the replicas of v0.6 log in; empty if it can't be read. */
        Optional<SecretText> replicationPassword(ClusterDeclaration cluster);

        /** Reverts {@link AdoptionPort#adopt}. Its first write ends {@link Cluster#adopted}, and its last one removes the mark. */
        ActionResult restore(ClusterDeclaration cluster);
    }

    /**
     * A cluster that v0.6 made.
     *
     * @param adopted true once its pods are members
     * @param replaced true if it is Active. After its adoption, that means that no pod of v0.6 is left.
     */
    record Cluster(ClusterDeclaration declaration, boolean adopted, boolean replaced) {}

    /** The result of {@link #survey}. */
    sealed interface Survey {}

    /** Something is missing or can't be read. The sentence says what. */
    record Unclear(String sentence) implements Survey {}

    /**
     * What v0.6 has left.
     *
     * @param catalog what the cluster refers to
     * @param hasServed false if v0.6 was still creating it
     * @param running the members with a running pod, with its UID and address. The shard is only the one that v0.6 meant them for.
     * @param users the ACL file
     * @param password of v0.6's own user
     * @param credentials of this operator's users, once they exist
     * @param autoscaling {@code spec.autoscaling}
     * @param desiredShards {@code status.autoscaling.desiredShards}, which v0.9 and later write
     */
    record Found(
            Catalog catalog,
            boolean hasServed,
            List<NodeRecord> running,
            String users,
            SecretText password,
            Optional<Credentials> credentials,
            Optional<Autoscaling> autoscaling,
            Optional<Integer> desiredShards)
            implements Survey {}
}
