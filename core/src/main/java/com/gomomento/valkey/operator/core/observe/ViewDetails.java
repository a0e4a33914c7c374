package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
 * @param bindings the data of the Secrets for applications that the cluster owns, by name. A user has two while the name changes.
 * @param ownsPassword true if the cluster owns the Secret with its generated password, so that both are deleted together
 * @param shutDown the members whose pods were seen to {@linkplain PodView#hasShutDown shut down}. A pod shows that only for a moment before it is gone.
 * @param sharedServices the Services that would send the clients of other servers to new pods of this cluster. An adapter looks only before the first
 *     pod exists.
 * @param takenServices the names of the cluster's Services that belong to somebody else. An adapter need look only for a standalone cluster and
 *     for one with {@code spec.bootstrap}. It must keep the cluster's EndpointSlices apart from these Services.
 * @param applicationHasName true if the taken Service with the cluster's own name leads to another port than Valkey's
 */
@RecordBuilder
public record ViewDetails(
        Optional<ClientObjects> clientObjects,
        Optional<BackupView> backups,
        Optional<VolumeView> volumes,
        Optional<ObjectView> objects,
        Optional<String> readerImage,
        boolean onlyOperator,
        SortedMap<String, Catalog.Secret> bindings,
        boolean ownsPassword,
        List<NodeName> shutDown,
        List<String> sharedServices,
        List<String> takenServices,
        boolean applicationHasName)
        implements ViewDetailsBuilder.With {

    /** The adapter supports none of these objects. */
    public static final ViewDetails NONE = ViewDetailsBuilder.builder()
            .bindings(new TreeMap<>())
            .shutDown(List.of())
            .sharedServices(List.of())
            .takenServices(List.of())
            .build();

    /** Copies the collections. */
    public ViewDetails {
        bindings = Check.sortedCopy(bindings);
        shutDown = List.copyOf(shutDown);
        sharedServices = List.copyOf(sharedServices);
        takenServices = List.copyOf(takenServices);
    }

    /** Returns the name of the Secret from which applications read now. That is an earlier name until the wanted Secret is written. */
    public Optional<String> bindingName(ClusterDeclaration cluster) {
        return Optional.of(Password.bindingSecret(cluster))
                .filter(bindingsOf(AclUser.DEFAULT)::contains)
                .or(() -> bindingsOf(AclUser.DEFAULT).stream().findFirst());
    }

    /** Returns the names of the {@link #bindings} that have the login of this user. */
    public List<String> bindingsOf(String username) {
        return bindings.entrySet().stream()
                .filter(secret -> Binding.username(secret.getValue()).equals(username))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the data of the Secret that {@link #bindingName} names. */
    public Optional<Catalog.Secret> binding(ClusterDeclaration cluster) {
        return bindingName(cluster).map(name -> bindings.get(name));
    }
}
