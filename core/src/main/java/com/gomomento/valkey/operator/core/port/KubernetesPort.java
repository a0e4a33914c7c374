package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Everything that the core needs from Kubernetes. */
public interface KubernetesPort {

    /**
     * Returns everything that is known about one cluster. Objects written through this port are visible at once, even
     * if the watches lag behind.
     *
     * @return {@link Gone} if there is no such ValkeyCluster
     */
    Snapshot observe(ClusterKey key);

    /**
     * Runs independent actions for {@code owner}, in parallel where that is faster.
     *
     * @return one result per action, in the order of {@code actions}
     */
    List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions);

    /**
     * Changes the CPU and memory of running pods, without a restart, in parallel where that is faster.
     *
     * <p>An adapter that does not override this method refuses. Then pods with other resources take the place of the present
     * ones. The planner asks only for pods that tell their {@link com.gomomento.valkey.operator.core.observe.PodView#sizing}.
     *
     * @return one result per resize, in the order of {@code resizes}
     */
    default List<ActionResult> resize(ClusterDeclaration owner, List<ResizePod> resizes) {
        ActionResult refusal = new ActionResult.Rejected("this Kubernetes can't resize a running pod");
        return Collections.nCopies(resizes.size(), refusal);
    }

    /**
     * Marks a pod only if it still has this resource version; otherwise the result is {@code AlreadyDone}, and {@link #observe} shows the
     * pod as it is. Two operators rely on that, so that no pod gets slots while the other operator deletes it.
     */
    ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version);

    /**
     * Writes objects by which clients find the cluster, in parallel where that is faster. It is asked only of an adapter whose views
     * have {@link com.gomomento.valkey.operator.core.observe.ViewDetails#clientObjects}.
     *
     * @return one result per action, in the order of {@code actions}
     */
    default List<ActionResult> writeForClients(ClusterDeclaration owner, List<ClientAction> actions) {
        ActionResult refusal = new ActionResult.Rejected("this Kubernetes adapter can't do that");
        return Collections.nCopies(actions.size(), refusal);
    }

    /**
     * Reads the cluster, everything that it refers to and its own Secrets from the API server, and also its volumes and backups, so that
     * {@link #observe} shows them as they are. This is called before data is called lost, and before a mover starts. An adapter without a cache
     * returns true.
     *
     * @return false if something could not be read
     */
    boolean refresh(ClusterDeclaration cluster);

    /**
     * Like {@link #refresh}, but it may leave out the volumes and backups. This is called before users or certificates are changed, because a
     * stale cache could let a revoked password in again.
     */
    default boolean refreshInputs(ClusterDeclaration cluster) {
        return refresh(cluster);
    }

    /** Writes one of the cluster's own Secrets. An adapter that does not override this has neither TLS nor new internal passwords. */
    default ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        return new ActionResult.Rejected("this Kubernetes adapter can't do that");
    }

    /**
     * Writes {@code status}, except for {@code formedAt}, if it differs from the current status.
     *
     * <p>The current status must still be {@code observed}. If another operator has changed it since, its status stays
     * and the result is {@code Rejected}.
     *
     * @param observed the status on which the decision was based, or empty if there was none
     * @param status the new status
     */
    ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status);

    /** Also writes {@code status.nextSteps}. They are only for people, so an adapter may leave them out, or write them some seconds late. */
    default ActionResult publish(
            ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status, List<String> nextSteps) {
        return publish(owner, observed, status);
    }

    /** Returns the means for {@code spec.storage}. Without them, such a cluster is Invalid. */
    default Optional<VolumePort> volumes() {
        return Optional.empty();
    }

    /** Returns the means to write labels and owners. It is asked only of an adapter whose views have {@code ViewDetails.objects}. */
    default Optional<ObjectPort> objects() {
        return Optional.empty();
    }

    /** Returns the means for {@code spec.password}. Without them, such a cluster is Invalid. */
    default Optional<PasswordPort> passwords() {
        return Optional.empty();
    }

    /** Returns the means to close the cluster bus with a NetworkPolicy. Without them, no cluster gets one. */
    default Optional<BusPolicyPort> busPolicies() {
        return Optional.empty();
    }

    /** Returns the means for rollouts. Without them, a change of a ValkeyConfig or ValkeyImage reaches all its clusters at once. */
    default Optional<RolloutPort> rollouts() {
        return Optional.empty();
    }

    /** Returns the means to reach kubelets. Without them, a lost Kubernetes node is left to Valkey's election and to Kubernetes. */
    default Optional<KubeletPort> kubelets() {
        return Optional.empty();
    }

    /** Returns the means to adopt clusters of v0.6. */
    default Optional<AdoptionPort> adoption() {
        return Optional.empty();
    }

    /** Records an Event on the ValkeyCluster. Returns at once; an Event that can't be written is dropped. */
    default void announce(ClusterDeclaration owner, ClusterEvent event) {}

    /** The result of {@link #observe}. */
    sealed interface Snapshot {}

    /** There is no such ValkeyCluster. */
    record Gone() implements Snapshot {}

    /**
     * The ValkeyCluster could not be decoded, or the operator can't find out now whether the objects that it refers to
     * exist. Change nothing in this cluster, not even its status.
     */
    record Undecodable(String reason) implements Snapshot {}

    /**
     * An object that belongs to the ValkeyCluster could not be decoded. Without this object its member would look lost.
     * So change nothing, and report the problem in the status.
     *
     * @param declaration the ValkeyCluster as its user wrote it
     * @param published the current status, or empty before the first one
     * @param reason which object could not be decoded, and why
     */
    record Obscured(ClusterDeclaration declaration, Optional<ClusterStatus> published, String reason)
            implements Snapshot {}

    /**
     * The ValkeyCluster and everything that belongs to it.
     *
     * @param declaration the ValkeyCluster as its user wrote it
     * @param catalog the objects that it may refer to
     * @param view the objects that it owns, by its UID
     * @param published the current status, or empty before the first one
     */
    record Present(
            ClusterDeclaration declaration, Catalog catalog, KubernetesView view, Optional<ClusterStatus> published)
            implements Snapshot {}

    /** Returns the means to take and restore backups. Without them, a cluster with {@code spec.bootstrap} is refused. */
    default Optional<BackupPort> backups() {
        return Optional.empty();
    }
}
