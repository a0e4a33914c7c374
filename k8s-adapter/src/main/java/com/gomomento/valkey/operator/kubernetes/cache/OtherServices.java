package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Asks the API server for the Services of others that are in a cluster's way. No watch has them, because a large Kubernetes has thousands,
 * and they matter only while a cluster is new or lacks one of its own.
 */
public final class OtherServices {

    private static final String NOT_OURS = Markers.MANAGED_BY + "!=" + Markers.OPERATOR;

    /** A Service reaches a server by the number of its port, or by one of the names that the pod gives it. */
    private static final Set<String> PORT_NAMES = Set.of("client", "valkey");

    private final ApiServer api;
    private final Mirror mirror;

    /** The cluster IP of each Service that has one of a cluster's names. */
    private final Map<ClusterKey, Map<String, String>> addresses = new ConcurrentHashMap<>();

    public OtherServices(ApiServer api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
    }

    /** Returns the view with {@link ViewDetails#takenServices} and {@link ViewDetails#sharedServices}, or why they are not known. */
    public Decoded<KubernetesView> addTo(KubernetesView view, ClusterDeclaration cluster) {
        boolean getsFirstPods = view.pods().isEmpty()
                && cluster.formedAt().isEmpty()
                && view.aclFile().isPresent();
        Map<String, KubeObject> taken = taken(view, cluster);
        if (!getsFirstPods && taken.isEmpty()) {
            return new Decoded.Usable<>(view);
        }
        KubeObject namesake = taken.get(cluster.key().name());
        try {
            return new Decoded.Usable<>(view.withDetails(view.details()
                    .withTakenServices(List.copyOf(taken.keySet()))
                    .withApplicationHasName(namesake != null && !leadsToServers(namesake))
                    .withClientObjects(Optional.of(mirror.clientObjects(cluster, taken.keySet())))
                    .withSharedServices(getsFirstPods ? shared(cluster) : List.of())));
        } catch (WatchFailure e) {
            return new Decoded.Unusable<>(
                    "the Services of the namespace can't be compared with the new pods: " + e.reason());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Decoded.Unusable<>("the operator stops");
        }
    }

    /**
     * Returns the cluster IP that the Service of this name had while it belonged to somebody else. Clients and DNS servers remember
     * it for a while, so the Service that takes the name should have it, too.
     */
    public Optional<String> formerAddress(ClusterKey cluster, String service) {
        return Optional.ofNullable(addresses.getOrDefault(cluster, Map.of()).get(service));
    }

    public void forget(ClusterKey cluster) {
        addresses.remove(cluster);
    }

    /** Returns the Services of others by their names. It asks only for names that the cluster needs and does not own. */
    private Map<String, KubeObject> taken(KubernetesView view, ClusterDeclaration cluster) {
        ClusterKey key = cluster.key();
        boolean standalone = cluster.reach().isStandalone();
        List<String> names = new ArrayList<>();
        if (standalone
                ? !cluster.requests().containsKey(Markers.NO_HEADLESS_SERVICE)
                : cluster.bootstrap().isPresent()
                        || !view.clientObjects().hostNames().isEmpty()) {
            names.add(key.name());
        }
        if (standalone) {
            names.addAll(List.of(ServiceName.PRIMARY.of(key), ServiceName.REPLICAS.of(key)));
        } else if (!view.clientObjects().slices(ServiceName.EXTERNAL).isEmpty()) {
            names.add(ServiceName.EXTERNAL.of(key));
        }
        Map<String, KubeObject> taken = new TreeMap<>();
        names.stream()
                .filter(name -> !mirror.ownsService(cluster, name))
                .forEach(name -> foreign(name, cluster).ifPresent(service -> taken.put(name, service)));
        return taken;
    }

    /** If the API server does not answer, the name counts as free. Kubernetes then refuses the creation of a second Service. */
    private Optional<KubeObject> foreign(String name, ClusterDeclaration cluster) {
        Answer answer =
                api.get(ResourceKind.SERVICE.path(new ObjectName(cluster.key().namespace(), name)));
        KubeObject service = answer.body();
        // The cluster takes a leftover over, and its own Service may only be late in the watch.
        if (!answer.successful()
                || Markers.OPERATOR.equals(service.labels().get(Markers.MANAGED_BY))
                || Cached.isOwnedBy(service, cluster.uid())) {
            return Optional.empty();
        }
        service.at("spec")
                .text("clusterIP")
                .filter(ip -> !ip.equals("None"))
                .ifPresent(ip -> addresses
                        .computeIfAbsent(cluster.key(), _ -> new ConcurrentHashMap<>())
                        .put(name, ip));
        return Optional.of(service);
    }

    /** Users may have a Service of their own for this cluster. So only a Service counts that also leads to pods of somebody else. */
    private List<String> shared(ClusterDeclaration cluster) throws WatchFailure, InterruptedException {
        String namespace = cluster.key().namespace();
        Map<String, String> labels =
                new HashMap<>(cluster.conventions().usable().common().labels());
        labels.putAll(cluster.podOptions().labels());
        labels.putAll(Markers.labels(cluster.key()));
        SortedMap<String, SortedMap<String, String>> selecting = new TreeMap<>();
        api.lists().read(ResourceKind.SERVICE.path(namespace, NOT_OURS), service -> {
            SortedMap<String, String> selector = service.at("spec").texts("selector");
            if (!selector.isEmpty() && labels.entrySet().containsAll(selector.entrySet()) && leadsToServers(service)) {
                selecting.put(service.objectName().name(), selector);
            }
        });
        List<String> shared = new ArrayList<>();
        for (Map.Entry<String, SortedMap<String, String>> service : selecting.entrySet()) {
            if (selectsOthers(namespace, service.getValue())) {
                shared.add(service.getKey());
            }
        }
        return shared;
    }

    private static boolean leadsToServers(KubeObject service) {
        Optional<Long> number = Optional.of((long) ServerConfig.CLIENT_PORT);
        return service.at("spec").objects("ports").stream()
                .anyMatch(port -> port.number("port").equals(number)
                        || port.number("targetPort").equals(number)
                        || port.text("targetPort").filter(PORT_NAMES::contains).isPresent());
    }

    private boolean selectsOthers(String namespace, Map<String, String> selector)
            throws WatchFailure, InterruptedException {
        String labels = selector.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(",", "", "," + NOT_OURS));
        List<ObjectName> pods = new ArrayList<>();
        api.lists().read(ResourceKind.POD.path(namespace, labels), pod -> pods.add(pod.objectName()));
        return !pods.isEmpty();
    }
}
