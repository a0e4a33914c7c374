package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Further objects that a cluster owns. Begin with {@link #NONE}, and add what is known.
 *
 * @param clientObjects the objects by which clients find the cluster; empty if the adapter can't write such objects
 * @param backups the cluster's ValkeyBackups and movers; empty if the adapter can't read them
 * @param volumes the cluster's volumes; empty if the adapter can't list them
 * @param objects the labels of the cluster's objects, and what an earlier cluster has left; empty if the adapter can't write those
 * @param readerImage the image of the pods that read volumes; empty if it is unknown, or if the adapter runs no {@linkplain VolumeReader#isTrial trial}
 *     of it
 * @param onlyOperator true if it is known that no second operator runs
 * @param binding the data of the Secret for applications, if the cluster owns one
 * @param ownsPassword true if the cluster owns the Secret with its generated password, so that both are deleted together
 * @param shutDown the members whose pods were seen to {@linkplain PodView#hasShutDown shut down}. A pod shows that only for a moment before it is gone.
 * @param sharedServices the Services that would send the clients of other servers to new pods of this cluster. An adapter looks only before the first
 *     pod exists.
 * @param takenServices the names of the cluster's Services that belong to somebody else. An adapter looks only for a cluster with
 *     {@code spec.bootstrap}. It must keep the cluster's EndpointSlices apart from these Services.
 */
@RecordBuilder
public record ViewDetails(
        Optional<ClientObjects> clientObjects,
        Optional<BackupView> backups,
        Optional<VolumeView> volumes,
        Optional<ObjectView> objects,
        Optional<String> readerImage,
        boolean onlyOperator,
        Optional<Catalog.Secret> binding,
        boolean ownsPassword,
        List<NodeName> shutDown,
        List<String> sharedServices,
        List<String> takenServices)
        implements ViewDetailsBuilder.With {

    /** The adapter supports none of these objects. */
    public static final ViewDetails NONE = ViewDetailsBuilder.builder()
            .shutDown(List.of())
            .sharedServices(List.of())
            .takenServices(List.of())
            .build();

    /** Copies the lists. */
    public ViewDetails {
        shutDown = List.copyOf(shutDown);
        sharedServices = List.copyOf(sharedServices);
        takenServices = List.copyOf(takenServices);
    }
}
