package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.objects.ClientManifests;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The EndpointSlice that repeats another with the pods' second addresses. An EndpointSlice has one IP family, and with dual stack a Service
 * may have the other one, or both. The core knows only first addresses. It sees an EndpointSlice whose twin differs as not intact, and
 * writes it again.
 *
 * @param wanted has no pods unless the Service has their second family
 * @param present empty if the twin does not exist
 */
public record TwinSlice(ObjectName name, ClientObject.EndpointSlice wanted, Optional<ClientObjects.Seen> present) {

    /** Returns the twin of an EndpointSlice. */
    public static TwinSlice of(ClientObject.EndpointSlice first, ClusterDeclaration cluster, Mirror mirror) {
        ObjectName name = Names.forClients(cluster.key(), first.suffix() + ClientManifests.TWIN);
        Optional<ClientObjects.Seen> present = mirror.slices
                .get(name)
                .filter(twin -> twin.ownedBy(cluster.uid()))
                .flatMap(twin -> twin.value()
                        .map(read -> new ClientObjects.Seen(
                                read.object(),
                                twin.uid(),
                                twin.resourceVersion(),
                                read.intact() && !read.detached(),
                                Optional.empty())));
        List<String> families = mirror.services
                .get(Names.forClients(cluster.key(), first.service().suffix()))
                .flatMap(service -> service.value().forClients())
                .map(ClientManifests.Read::families)
                .orElse(List.of());
        SortedMap<NodeName, String> pods = new TreeMap<>();
        for (NodeName pod : first.pods().keySet()) {
            // A server may outlive its pod, and another operator may have seen a pod earlier.
            mirror.pod(cluster, pod)
                    .flatMap(view -> view.secondIp())
                    .or(() -> present.flatMap(twin -> address(twin, pod)))
                    .filter(ip -> families.contains(ClientManifests.family(ip)))
                    .ifPresent(ip -> pods.put(pod, ip));
        }
        return new TwinSlice(
                name,
                new ClientObject.EndpointSlice(
                        first.service(), first.port(), pods, Optional.empty(), first.alsoClientPort()),
                present);
    }

    private static Optional<String> address(ClientObjects.Seen twin, NodeName pod) {
        return twin.object() instanceof ClientObject.EndpointSlice slice
                ? Optional.ofNullable(slice.pods().get(pod))
                : Optional.empty();
    }

    /** True if it needs no write. A twin that loses its pods stays, so that its version keeps out the writes of a late operator. */
    public boolean isAsWanted() {
        return present.map(twin -> twin.intact() && twin.object().equals(wanted))
                .orElse(wanted.pods().isEmpty());
    }
}
