package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Selector;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The NetworkPolicy that closes a cluster's bus, and what the mirror keeps of any NetworkPolicy. */
public final class BusPolicyManifest {

    /** All operators of this project have this label, however they were installed. */
    private static final Map<String, String> OPERATOR = Map.of("app", "valkey-operator");

    private static final int LAST_PORT = 65_535;

    private BusPolicyManifest() {}

    /**
     * A NetworkPolicy.
     *
     * @param podSelector empty if it can't be read, so that it may select any pod
     * @param spec a digest of the spec, if the policy has the operator's label
     */
    public record Seen(Optional<Selector> podSelector, Optional<Fingerprint> spec) {

        public boolean maySelect(Map<String, String> labels) {
            return podSelector.map(selector -> selector.selects(labels)).orElse(true);
        }
    }

    public static ObjectName name(ClusterKey cluster) {
        return new ObjectName(cluster.namespace(), cluster.name() + "-bus");
    }

    public static Seen read(KubeObject policy) {
        KubeObject spec = policy.at("spec");
        Optional<Selector> selector = policy.tooLarge("spec.podSelector").isEmpty()
                        && ResourceDecoder.selector(spec.at("podSelector").fields())
                                instanceof Decoded.Usable<Selector>(Selector read)
                ? Optional.of(read)
                : Optional.empty();
        boolean ours = Markers.OPERATOR.equals(policy.labels().get(Markers.MANAGED_BY));
        return new Seen(selector, ours ? Optional.of(digest(spec.fields())) : Optional.empty());
    }

    /** Returns the digest that {@link #read} finds in an intact policy. */
    public static Fingerprint digest(ClusterKey cluster, String operatorNamespace) {
        return digest(spec(cluster, operatorNamespace));
    }

    private static Fingerprint digest(Object spec) {
        return Fingerprint.of(sorted(spec).toString());
    }

    private static Object sorted(Object json) {
        return switch (json) {
            case Map<?, ?> fields -> {
                SortedMap<String, Object> copy = new TreeMap<>();
                fields.forEach((name, value) -> copy.put(name.toString(), sorted(value)));
                yield copy;
            }
            case List<?> items -> items.stream().map(BusPolicyManifest::sorted).toList();
            default -> json;
        };
    }

    public static Map<String, Object> of(ClusterDeclaration owner, String operatorNamespace) {
        return OwnedObjects.object(
                ResourceKind.NETWORK_POLICY,
                owner,
                name(owner.key()),
                Map.of("spec", spec(owner.key(), operatorNamespace)));
    }

    private static Map<String, Object> spec(ClusterKey cluster, String operatorNamespace) {
        Map<String, Object> own = Map.of("matchLabels", Markers.selector(cluster));
        Map<String, Object> operator = Map.of(
                "namespaceSelector", Map.of("matchLabels", Map.of("kubernetes.io/metadata.name", operatorNamespace)),
                "podSelector", Map.of("matchLabels", OPERATOR));
        Map<String, Object> bus = Map.of(
                "from", List.of(Map.of("podSelector", own), operator), "ports", List.of(tcp(ServerConfig.BUS_PORT)));
        // Sidecars may listen anywhere. Some network plugins ignore endPort, so the ports of the operator's containers
        // are also named.
        Map<String, Object> others = Map.of(
                "ports",
                List.of(
                        tcp(ServerConfig.CLIENT_PORT),
                        tcp(ExporterContainer.PORT),
                        Map.of("protocol", "TCP", "port", 1, "endPort", ServerConfig.BUS_PORT - 1),
                        Map.of("protocol", "TCP", "port", ServerConfig.BUS_PORT + 1, "endPort", LAST_PORT),
                        Map.of("protocol", "UDP")));
        return Map.of("podSelector", own, "policyTypes", List.of("Ingress"), "ingress", List.of(bus, others));
    }

    private static Map<String, Object> tcp(int port) {
        return Map.of("protocol", "TCP", "port", port);
    }
}
