package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * All Kubernetes objects that one cluster owns, by its UID.
 *
 * @param records ValkeyNodes by name
 * @param pods Pods by name
 * @param servicePresent true if the headless Service exists
 * @param serverConfig content of {@code valkey.conf} in the ConfigMap
 * @param credentials passwords of the internal users, even if their Secret is gone: running servers accept no others
 * @param credentialsStored true if the Secret with these passwords exists and is complete, so that a new pod can start
 * @param aclFile content of {@code users.acl} in the Secret that pods mount
 * @param minAvailable {@code spec.minAvailable} of the PodDisruptionBudget
 * @param rotation the change of the internal passwords that is under way
 * @param certificates the Secret with TLS files that pods mount
 * @param surroundings objects that the cluster depends on but does not own
 * @param details further objects
 */
@RecordBuilder
public record KubernetesView(
        SortedMap<NodeName, NodeRecord> records,
        SortedMap<NodeName, PodView> pods,
        boolean servicePresent,
        Optional<String> serverConfig,
        Optional<Credentials> credentials,
        boolean credentialsStored,
        Optional<AclFile> aclFile,
        OptionalInt minAvailable,
        Optional<Rotation> rotation,
        Optional<MountedCertificates> certificates,
        Surroundings surroundings,
        ViewDetails details)
        implements KubernetesViewBuilder.With {

    /** Copies the maps. */
    public KubernetesView {
        records = Check.sortedCopy(records);
        pods = Check.sortedCopy(pods);
    }

    /** Creates the view of an adapter that writes no objects for clients. */
    public KubernetesView(
            SortedMap<NodeName, NodeRecord> records,
            SortedMap<NodeName, PodView> pods,
            boolean servicePresent,
            Optional<String> serverConfig,
            Optional<Credentials> credentials,
            boolean credentialsStored,
            Optional<AclFile> aclFile,
            OptionalInt minAvailable,
            Optional<Rotation> rotation,
            Optional<MountedCertificates> certificates,
            Surroundings surroundings) {
        this(
                records,
                pods,
                servicePresent,
                serverConfig,
                credentials,
                credentialsStored,
                aclFile,
                minAvailable,
                rotation,
                certificates,
                surroundings,
                ViewDetails.NONE);
    }

    /** Creates a view that knows no Kubernetes nodes. */
    public KubernetesView(
            SortedMap<NodeName, NodeRecord> records,
            SortedMap<NodeName, PodView> pods,
            boolean servicePresent,
            Optional<String> serverConfig,
            Optional<Credentials> credentials,
            boolean credentialsStored,
            Optional<AclFile> aclFile,
            OptionalInt minAvailable,
            Optional<Rotation> rotation,
            Optional<MountedCertificates> certificates) {
        this(
                records,
                pods,
                servicePresent,
                serverConfig,
                credentials,
                credentialsStored,
                aclFile,
                minAvailable,
                rotation,
                certificates,
                Surroundings.UNKNOWN);
    }

    /** Creates the view of a cluster without TLS whose passwords stay. */
    public KubernetesView(
            SortedMap<NodeName, NodeRecord> records,
            SortedMap<NodeName, PodView> pods,
            boolean servicePresent,
            Optional<String> serverConfig,
            Optional<Credentials> credentials,
            boolean credentialsStored,
            Optional<AclFile> aclFile,
            OptionalInt minAvailable) {
        this(
                records,
                pods,
                servicePresent,
                serverConfig,
                credentials,
                credentialsStored,
                aclFile,
                minAvailable,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy with these objects for clients. */
    public KubernetesView withClientObjects(ClientObjects objects) {
        return withDetails(details.withClientObjects(Optional.of(objects)));
    }

    /** Returns a copy with these ValkeyBackups and movers. */
    public KubernetesView withBackups(BackupView backups) {
        return withDetails(details.withBackups(Optional.of(backups)));
    }

    /** Returns a copy with these volumes. */
    public KubernetesView withVolumes(VolumeView volumes) {
        return withDetails(details.withVolumes(Optional.of(volumes)));
    }

    /** Returns a copy with another {@link ViewDetails#readerImage}. */
    public KubernetesView withReaderImage(Optional<String> image) {
        return withDetails(details.withReaderImage(image));
    }

    /** Returns a copy with this {@link ViewDetails#onlyOperator}. */
    public KubernetesView withOnlyOperator(boolean only) {
        return withDetails(details.withOnlyOperator(only));
    }

    /** Returns a copy with these labels of objects, and these leftovers. */
    public KubernetesView withObjects(ObjectView objects) {
        return withDetails(details.withObjects(Optional.of(objects)));
    }

    /** Returns the cluster's volumes; none if the adapter can't list them. */
    public VolumeView volumes() {
        return details.volumes().orElse(VolumeView.NONE);
    }

    /** Returns the cluster's ValkeyBackups and movers; none if the adapter can't read them. */
    public BackupView backups() {
        return details.backups().orElse(BackupView.NONE);
    }

    /** Returns the objects by which clients find the cluster; none if the adapter can't write them. */
    public ClientObjects clientObjects() {
        return details.clientObjects().orElse(ClientObjects.NONE);
    }

    /**
     * True if the cluster is being deleted and Kubernetes has begun to take its objects away. Whatever the operator made then would be
     * deleted again.
     */
    public boolean isCollected(ClusterDeclaration cluster) {
        return cluster.deleting() && !(surroundings.heldByFinalizer() && serverConfig.isPresent());
    }
}
