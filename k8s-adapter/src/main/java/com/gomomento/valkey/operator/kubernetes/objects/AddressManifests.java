package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds and reads the objects of the addresses that outlive pods. */
final class AddressManifests {

    /** Annotation of a Service: {@code true} if the pod that it selects is the one that announces it. */
    private static final String HELD = Markers.PREFIX + "held";

    /** No pod has this label, so a Service that selects it refuses connections. */
    private static final String CLOSED = Markers.PREFIX + "closed";

    /** Istio takes a port of this name for plain TCP. */
    private static final String PORT = "tcp-client";

    private AddressManifests() {}

    /** With a selector, Kubernetes takes an ended pod out while no operator runs, and Amazon's network plugin applies egress rules. */
    static Map<String, Object> service(ClusterDeclaration owner, ObjectName name, ClientObject.Address address) {
        SortedMap<String, String> selector = selector(owner.key(), address.pod());
        selector.put(CLOSED, address.closed() ? "true" : null);
        return Models.fields(new ServiceBuilder()
                .withMetadata(OwnedObjects.ownedBy(owner, name)
                        .addToAnnotations(HELD, Boolean.toString(address.held()))
                        .build())
                .withNewSpec()
                .withType("ClusterIP")
                .withIpFamilyPolicy("PreferDualStack")
                // A pod is not Ready while its kubelet is silent, and its server may serve all the same.
                .withPublishNotReadyAddresses(true)
                .withSelector(selector)
                .addToPorts(OwnedObjects.port(PORT, ServerConfig.CLIENT_PORT, ServerConfig.CLIENT_PORT))
                .endSpec()
                .build());
    }

    private static SortedMap<String, String> selector(ClusterKey cluster, Optional<NodeName> pod) {
        SortedMap<String, String> selector = Markers.selector(cluster);
        selector.put(Markers.NODE, pod.map(NodeName::value).orElse(""));
        return selector;
    }

    static ClientManifests.Read service(KubeObject object, ClusterKey cluster, StableAddress address) {
        KubeObject spec = object.at("spec");
        Optional<NodeName> pod = spec.at("selector")
                .text(Markers.NODE)
                .filter(ClientManifests.POD_NAME.asMatchPredicate())
                .map(NodeName::new);
        boolean held = pod.isPresent() && object.at("metadata", "annotations").hasText(HELD, "true");
        boolean closed = spec.texts("selector").containsKey(CLOSED);
        // Any further label in the selector is left to whoever has added it.
        boolean intact = spec.hasText("type", "ClusterIP")
                && spec.flag("publishNotReadyAddresses")
                && spec.texts("selector")
                        .entrySet()
                        .containsAll(selector(cluster, pod).entrySet())
                && OwnedObjects.hasPort(spec, PORT, ServerConfig.CLIENT_PORT);
        return new ClientManifests.Read(
                new ClientObject.Address(address, pod, held, held && closed),
                intact && (held || !closed),
                spec.text("clusterIP"));
    }

    /** It has no ports, so it gives names to DNS, and no targets to Prometheus or a service mesh. */
    static Map<String, Object> hostNames(ClusterDeclaration owner, ObjectName name, ClientObject.HostNames names) {
        List<Map<String, Object>> endpoints = names.ips().entrySet().stream()
                .map(host -> Map.<String, Object>of(
                        "hostname",
                        host.getKey(),
                        "addresses",
                        List.of(host.getValue()),
                        "conditions",
                        Map.of("ready", true)))
                .toList();
        String family = ClientManifests.family(names.ips().firstEntry().getValue());
        Map<String, Object> manifest = OwnedObjects.object(
                ResourceKind.ENDPOINT_SLICE, owner, name, Map.of("addressType", family, "endpoints", endpoints));
        SortedMap<String, String> labels = Markers.labels(owner.key());
        labels.put(ResourceKind.SLICE_MANAGED_BY, ValkeyKind.GROUP);
        labels.put(ClientManifests.SERVICE_NAME, owner.key().name());
        OwnedObjects.metadata(manifest).put("labels", labels);
        return manifest;
    }

    static ClientManifests.Read hostNames(KubeObject object, String cluster) {
        SortedMap<String, String> ips = new TreeMap<>();
        for (KubeObject endpoint : object.objects("endpoints")) {
            List<String> addresses = endpoint.words("addresses");
            if (addresses.size() == 1 && endpoint.at("conditions").flag("ready")) {
                endpoint.text("hostname").ifPresent(host -> ips.put(host, addresses.getFirst()));
            }
        }
        boolean intact = ips.size() == object.objects("endpoints").size()
                && object.at("metadata", "labels").hasText(ClientManifests.SERVICE_NAME, cluster);
        return new ClientManifests.Read(new ClientObject.HostNames(ips), intact, Optional.empty());
    }
}
