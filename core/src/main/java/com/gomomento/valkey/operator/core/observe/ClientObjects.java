package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.StableAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The objects by which clients find one cluster, as they were seen.
 *
 * @param byKey by {@link ClientObject#key}
 */
public record ClientObjects(SortedMap<String, Seen> byKey) {
    /** No object exists. */
    public static final ClientObjects NONE = new ClientObjects(new TreeMap<>());

    /** Copies the map. */
    public ClientObjects {
        byKey = Check.sortedCopy(byKey);
    }

    /**
     * One object.
     *
     * @param object the fields that the operator decides
     * @param uid {@code metadata.uid}
     * @param version {@code metadata.resourceVersion}
     * @param intact false if somebody has changed another field on which it depends, such as the selector of a Service
     * @param address of a Service's load balancer, once it has one; the cluster IP of a stable address
     */
    public record Seen(ClientObject object, String uid, String version, boolean intact, Optional<String> address) {}

    /** Returns these objects. */
    public static ClientObjects of(Collection<Seen> objects) {
        SortedMap<String, Seen> byKey = new TreeMap<>();
        objects.forEach(seen -> byKey.put(seen.object().key(), seen));
        return new ClientObjects(byKey);
    }

    /** Returns the object that has the kind and name of this one. */
    public Optional<Seen> like(ClientObject object) {
        return Optional.ofNullable(byKey.get(object.key()));
    }

    /** Returns one Service. */
    public Optional<ClientObject.Service> service(ServiceName name) {
        return all(ClientObject.Service.class)
                .filter(service -> service.name() == name)
                .findFirst();
    }

    /** Returns the address of a Service's load balancer, once it has one. */
    public Optional<String> address(ServiceName name) {
        return service(name).flatMap(this::like).flatMap(Seen::address);
    }

    /** Returns the EndpointSlices of one Service. */
    public List<ClientObject.EndpointSlice> slices(ServiceName name) {
        return all(ClientObject.EndpointSlice.class)
                .filter(slice -> slice.service() == name)
                .toList();
    }

    /** Returns the EndpointSlice of the port to which clients of a Service connect first. */
    public Optional<ClientObject.EndpointSlice> slice(ServiceName name) {
        return slices(name).stream()
                .filter(slice -> slice.port().equals(ClientObject.Service.CLIENT_PORT))
                .findFirst();
    }

    /** Returns the Services of all stable addresses. */
    public List<ClientObject.Address> addresses() {
        return all(ClientObject.Address.class).toList();
    }

    /** Returns the cluster IPs of the stable addresses that have names below the cluster's, by the names of their Services. */
    public SortedMap<String, String> hostNames() {
        return like(new ClientObject.HostNames(new TreeMap<>()))
                .map(seen -> ((ClientObject.HostNames) seen.object()).ips())
                .orElseGet(TreeMap::new);
    }

    /** Returns the stable address that a pod of this shard is to announce. */
    public Optional<StableAddress> heldBy(NodeName pod, ShardId shard) {
        // Letters follow the shard's number, and they sort after all digits. So this range has no other shard's keys.
        String prefix = "Service " + shard.index();
        return byKey.subMap(prefix + "a", prefix + "{").values().stream()
                .flatMap(seen -> seen.object() instanceof ClientObject.Address service
                                && service.holder().equals(Optional.of(pod))
                        ? Stream.of(service.address())
                        : Stream.empty())
                .findFirst();
    }

    /** True if clients outside of Kubernetes reach one of the Services. */
    public boolean isExposed() {
        return all(ClientObject.Service.class)
                .anyMatch(service -> service.options().isExposed());
    }

    private <T extends ClientObject> Stream<T> all(Class<T> kind) {
        return byKey.values().stream()
                .map(Seen::object)
                .filter(kind::isInstance)
                .map(kind::cast);
    }
}
