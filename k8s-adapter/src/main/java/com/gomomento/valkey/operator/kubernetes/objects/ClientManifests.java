package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.ServiceSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds and reads the objects by which clients find a cluster. */
public final class ClientManifests {
    /** Ends the name of an EndpointSlice that repeats another with the pods' second addresses. */
    public static final String TWIN = "-dual-stack";

    /** The label by which an EndpointSlice belongs to a Service. */
    public static final String SERVICE_NAME = "kubernetes.io/service-name";

    /** Annotation of a Service: the names of the annotations that come from the spec. Those of other programs stay. */
    private static final String OWN_ANNOTATIONS = Markers.PREFIX + "annotations";

    /** Annotation of a Service: which of these two fields come from the spec. Otherwise Kubernetes or an admission policy decides them. */
    private static final String OWN_FIELDS = Markers.PREFIX + "fields";

    private static final String TRAFFIC_POLICY = "externalTrafficPolicy";
    private static final String NODE_PORT = "nodePort";

    private static final String ANNOUNCED = Markers.PREFIX + "announced-domain";

    /** Annotation of an EndpointSlice: the number of a term and the id of its primary. */
    private static final String TERM = Markers.PREFIX + "term";

    private static final Pattern TERM_FORM = Pattern.compile("([1-9]\\d{0,14}) ([0-9a-f]{40})");
    static final Pattern POD_NAME = Pattern.compile("[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?");

    private ClientManifests() {}

    public static ResourceKind kind(ClientObject object) {
        return switch (object) {
            case ClientObject.Service _, ClientObject.Address _ -> ResourceKind.SERVICE;
            case ClientObject.EndpointSlice _, ClientObject.HostNames _ -> ResourceKind.ENDPOINT_SLICE;
            case ClientObject.Connection _ -> ResourceKind.CONFIG_MAP;
        };
    }

    /**
     * Returns the object as a merge patch, which can also create it. A null removes a field.
     *
     * @param before what it is now; empty if it does not exist
     * @param pods finds a pod of the cluster
     * @param ownsService says whether the cluster has a Service. An EndpointSlice gets its label only then, so that it takes no clients from another.
     */
    public static Map<String, Object> manifest(
            ClusterDeclaration owner,
            ClientObject object,
            Optional<ClientObject> before,
            Function<NodeName, Optional<PodView>> pods,
            Predicate<ServiceName> ownsService) {
        ObjectName name = Names.forClients(owner.key(), object.suffix());
        return switch (object) {
            case ClientObject.Service service -> Models.fields(service(owner, name, service, before));
            case ClientObject.EndpointSlice slice -> slice(owner, name, slice, pods, ownsService.test(slice.service()));
            case ClientObject.Address address -> AddressManifests.service(owner, name, address);
            case ClientObject.HostNames names -> AddressManifests.hostNames(owner, name, names);
            case ClientObject.Connection(SortedMap<String, String> wanted) -> {
                Map<String, String> data = new TreeMap<>();
                if (before.orElse(null) instanceof ClientObject.Connection(SortedMap<String, String> old)) {
                    old.keySet().forEach(key -> data.put(key, null));
                }
                data.putAll(wanted);
                yield Models.fields(OwnedObjects.configMap(owner, name, data));
            }
        };
    }

    private static Service service(
            ClusterDeclaration owner, ObjectName name, ClientObject.Service service, Optional<ClientObject> before) {
        ServiceSpec spec = spec(service);
        Map<String, String> annotations = new TreeMap<>();
        if (before.orElse(null) instanceof ClientObject.Service old) {
            if (old.options().localTraffic() && !service.options().localTraffic()) {
                spec.setAdditionalProperty(TRAFFIC_POLICY, null);
            }
            annotations(old).keySet().forEach(key -> annotations.put(key, null));
        }
        annotations.putAll(annotations(service));
        return new ServiceBuilder()
                .withMetadata(OwnedObjects.ownedBy(owner, name)
                        .withAnnotations(annotations)
                        .build())
                .withSpec(spec)
                .build();
    }

    /** Returns a copy of a Service's manifest that asks for this cluster IP. */
    public static Map<String, Object> withClusterIp(Map<String, Object> service, String ip) {
        Map<String, Object> spec =
                new TreeMap<>(new KubeObject(service).at("spec").fields());
        spec.put("clusterIP", ip);
        Map<String, Object> copy = new TreeMap<>(service);
        copy.put("spec", spec);
        return copy;
    }

    private static Map<String, String> annotations(ClientObject.Service service) {
        Map<String, String> annotations = new TreeMap<>(service.options().annotations());
        if (!annotations.isEmpty()) {
            annotations.put(OWN_ANNOTATIONS, String.join(",", annotations.keySet()));
        }
        List<String> fields = new ArrayList<>();
        if (service.options().localTraffic()) {
            fields.add(TRAFFIC_POLICY);
        }
        service.options().nodePort().ifPresent(_ -> fields.add(NODE_PORT));
        if (!fields.isEmpty()) {
            annotations.put(OWN_FIELDS, String.join(",", fields));
        }
        if (!service.announced().isEmpty()) {
            annotations.put(ANNOUNCED, service.announced());
        }
        return annotations;
    }

    private static ServiceSpec spec(ClientObject.Service service) {
        ServiceOptions options = service.options();
        List<ServicePort> ports = new ArrayList<>();
        service.ports().entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(named -> {
            ServicePort port = OwnedObjects.port(named.getKey(), named.getValue(), ServerConfig.CLIENT_PORT);
            fixedNodePort(service.name(), options, ports.size(), named.getValue())
                    .ifPresent(port::setNodePort);
            ports.add(port);
        });
        ServiceSpec spec = new ServiceSpecBuilder()
                .withType(options.type().word())
                .withPorts(ports)
                // Kubernetes refuses the removal of a class, and drops it by itself when the type changes.
                .withLoadBalancerClass(options.loadBalancerClass().orElse(null))
                .withExternalTrafficPolicy(options.localTraffic() ? "Local" : null)
                .build();
        // The model's own fields would leave out an empty list and a null, so a patch would not clear them.
        spec.setAdditionalProperty("loadBalancerSourceRanges", options.sourceRanges());
        spec.setAdditionalProperty("selector", null);
        return spec;
    }

    /** Returns the node port of a Service's port at this index; empty if Kubernetes chooses it. */
    private static Optional<Integer> fixedNodePort(ServiceName name, ServiceOptions options, int index, int port) {
        // A server announces only one port, so the node port must equal it.
        return name == ServiceName.EXTERNAL && options.type() == ServiceOptions.Type.NODE_PORT
                ? Optional.of(port)
                : options.nodePort().map(first -> first + index);
    }

    /** An EndpointSlice is no model, because a failover waits for its patch, and the first use of a model in a process is slow. */
    private static Map<String, Object> slice(
            ClusterDeclaration owner,
            ObjectName sliceName,
            ClientObject.EndpointSlice slice,
            Function<NodeName, Optional<PodView>> pods,
            boolean attached) {
        ClusterKey cluster = owner.key();
        Map<String, Object> fields = new TreeMap<>();
        slice.pods().values().stream().findFirst().ifPresent(ip -> fields.put("addressType", family(ip)));
        fields.put("ports", ports(slice));
        List<Map<String, Object>> endpoints = new ArrayList<>();
        slice.pods().forEach((name, ip) -> {
            Map<String, String> ref =
                    new TreeMap<>(Map.of("kind", "Pod", "namespace", cluster.namespace(), "name", name.value()));
            Map<String, Object> endpoint = new TreeMap<>(
                    Map.of("addresses", List.of(ip), "conditions", Map.of("ready", true), "targetRef", ref));
            // Istio's ambient mode finds the pod by its UID, and the traffic policy Local needs its Kubernetes node.
            pods.apply(name).ifPresent(pod -> {
                ref.put("uid", pod.uid());
                pod.machine().ifPresent(machine -> endpoint.put("nodeName", machine));
            });
            endpoints.add(endpoint);
        });
        fields.put("endpoints", endpoints);
        SortedMap<String, String> labels = Markers.labels(cluster);
        labels.put(ResourceKind.SLICE_MANAGED_BY, ValkeyKind.GROUP);
        if (attached) {
            labels.put(SERVICE_NAME, slice.service().of(cluster));
        }
        Map<String, String> annotations = new TreeMap<>();
        slice.term().ifPresent(term -> annotations.put(TERM, term.number() + " " + term.primary()));
        Map<String, Object> manifest = OwnedObjects.object(ResourceKind.ENDPOINT_SLICE, owner, sliceName, fields);
        OwnedObjects.metadata(manifest).putAll(Map.of("labels", labels, "annotations", annotations));
        return manifest;
    }

    /** Returns the word that Kubernetes has for the family of an address. */
    public static String family(String ip) {
        return ip.contains(":") ? "IPv6" : "IPv4";
    }

    private static List<Map<String, Object>> ports(ClientObject.EndpointSlice slice) {
        List<String> names = slice.alsoClientPort()
                ? List.of(slice.port(), ClientObject.Service.CLIENT_PORT)
                : List.of(slice.port());
        return names.stream()
                .map(name -> Map.<String, Object>of("name", name, "port", ServerConfig.CLIENT_PORT, "protocol", "TCP"))
                .toList();
    }

    /**
     * An object as it was read.
     *
     * @param withoutUid the pods that an EndpointSlice knows only by name, as those of earlier releases do
     * @param families {@code spec.ipFamilies} of a Service
     * @param detached true for an EndpointSlice that lacks the label of its Service
     * @see ClientObjects.Seen
     */
    public record Read(
            ClientObject object,
            boolean intact,
            Optional<String> address,
            List<NodeName> withoutUid,
            List<String> families,
            boolean detached) {

        /** Creates what was read of an object that is neither a Service without a selector nor one of its EndpointSlices. */
        Read(ClientObject object, boolean intact, Optional<String> address) {
            this(object, intact, address, List.of(), List.of(), false);
        }
    }

    /** Reads a Service; empty if it is none of those for clients. */
    static Optional<Read> service(KubeObject object) {
        return serviceName(object, (name, suffix) -> suffix.equals(name.suffix()))
                .map(name -> service(object, name))
                .or(() -> StableAddress.parse(suffix(object))
                        .map(address -> AddressManifests.service(
                                object, new ClusterKey(object.objectName().namespace(), ownerName(object)), address)));
    }

    private static Read service(KubeObject object, ServiceName name) {
        KubeObject spec = object.at("spec");
        SortedMap<String, String> annotations = object.annotations();
        String announced = annotations.getOrDefault(ANNOUNCED, "");
        String ownAnnotations = annotations.getOrDefault(OWN_ANNOTATIONS, "");
        String ownFields = annotations.getOrDefault(OWN_FIELDS, "");
        annotations.keySet().retainAll(List.of(ownAnnotations.split(",", -1)));
        Optional<ServiceOptions.Type> type = Stream.of(ServiceOptions.Type.values())
                .filter(known -> spec.hasText("type", known.word()))
                .findFirst();
        SortedMap<String, Integer> ports = new TreeMap<>();
        Optional<Integer> firstNodePort = spec.objects("ports").stream()
                .limit(ownFields.contains(NODE_PORT) ? 1 : 0)
                .flatMap(port -> port.number(NODE_PORT).map(Long::intValue).stream())
                .findFirst();
        ServiceOptions options = new ServiceOptions(
                type.orElse(ServiceOptions.Type.CLUSTER_IP),
                annotations,
                spec.words("loadBalancerSourceRanges"),
                spec.text("loadBalancerClass"),
                ownFields.contains(TRAFFIC_POLICY) && spec.hasText(TRAFFIC_POLICY, "Local"),
                firstNodePort);
        boolean intact = type.isPresent() && spec.at("selector").isEmpty();
        for (KubeObject port : spec.objects("ports")) {
            int number = port.number("port").orElse(0L).intValue();
            Optional<Integer> fixed = fixedNodePort(name, options, ports.size(), number);
            intact &= fixed.isEmpty() || fixed.equals(port.number(NODE_PORT).map(Long::intValue));
            ports.put(port.text("name").orElse(""), number);
        }
        Optional<String> address = object.at("status", "loadBalancer").objects("ingress").stream()
                .flatMap(ingress -> ingress.text("hostname").or(() -> ingress.text("ip")).stream())
                .findFirst();
        return new Read(
                new ClientObject.Service(name, options, ports, announced),
                intact,
                address,
                List.of(),
                spec.words("ipFamilies"),
                false);
    }

    /** Reads an EndpointSlice; empty if it has none of the operator's names. */
    public static Optional<Read> slice(KubeObject object) {
        if (suffix(object).equals(ClientObject.HostNames.SUFFIX)) {
            return Optional.of(AddressManifests.hostNames(object, ownerName(object)));
        }
        return serviceName(
                        object,
                        (name, suffix) -> suffix.equals(name.suffix()) || suffix.startsWith(name.suffix() + "-"))
                .map(name -> slice(object, name));
    }

    private static Read slice(KubeObject object, ServiceName name) {
        String rest = suffix(object).substring(name.suffix().length()).replaceFirst(TWIN + "$", "");
        String port = rest.isEmpty() ? ClientObject.Service.CLIENT_PORT : rest.substring(1);
        SortedMap<NodeName, String> pods = new TreeMap<>();
        List<NodeName> withoutUid = new ArrayList<>();
        for (KubeObject endpoint : object.objects("endpoints")) {
            Optional<String> pod = endpoint.at("targetRef").text("name").filter(POD_NAME.asMatchPredicate());
            List<String> addresses = endpoint.words("addresses");
            if (pod.isPresent() && endpoint.at("conditions").flag("ready") && addresses.size() == 1) {
                pods.put(new NodeName(pod.get()), addresses.getFirst());
                if (endpoint.at("targetRef").text("uid").isEmpty()) {
                    withoutUid.add(new NodeName(pod.get()));
                }
            }
        }
        Optional<Term> term = object.at("metadata", "annotations")
                .text(TERM)
                .map(TERM_FORM::matcher)
                .filter(Matcher::matches)
                .map(found -> new Term(Long.parseLong(found.group(1)), new NodeId(found.group(2))));
        ClientObject.EndpointSlice slice = new ClientObject.EndpointSlice(
                name,
                port,
                pods,
                term,
                !rest.isEmpty() && object.objects("ports").size() > 1);
        boolean intact = pods.size() == object.objects("endpoints").size() && object.has(Map.of("ports", ports(slice)));
        boolean detached =
                !object.at("metadata", "labels").hasText(SERVICE_NAME, ownerName(object) + "-" + name.suffix());
        return new Read(slice, intact, Optional.empty(), List.copyOf(withoutUid), List.of(), detached);
    }

    /** Reads a ConfigMap; empty if it is not the one for applications. */
    static Optional<Read> connection(KubeObject object) {
        if (!suffix(object).equals(ClientObject.Connection.SUFFIX)) {
            return Optional.empty();
        }
        return Optional.of(new Read(new ClientObject.Connection(object.texts("data")), true, Optional.empty()));
    }

    private static Optional<ServiceName> serviceName(KubeObject object, BiPredicate<ServiceName, String> fits) {
        return Stream.of(ServiceName.values())
                .filter(name -> fits.test(name, suffix(object)))
                .findFirst();
    }

    /** Returns what follows the name of the object's owner and a dash; empty if its name does not begin so. */
    private static String suffix(KubeObject object) {
        String prefix = ownerName(object) + "-";
        String name = object.objectName().name();
        return name.startsWith(prefix) ? name.substring(prefix.length()) : "";
    }

    private static String ownerName(KubeObject object) {
        return object.metadata().objects("ownerReferences").stream()
                .filter(reference -> reference.flag("controller"))
                .flatMap(reference -> reference.text("name").stream())
                .findFirst()
                .orElse("");
    }
}
