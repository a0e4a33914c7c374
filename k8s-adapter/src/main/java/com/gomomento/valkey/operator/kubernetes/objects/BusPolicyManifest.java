package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Selector;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpecBuilder;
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
        return digest(Models.fields(spec(cluster, operatorNamespace)));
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

    public static NetworkPolicy of(ClusterDeclaration owner, String operatorNamespace) {
        return new NetworkPolicyBuilder()
                .withMetadata(OwnedObjects.ownedBy(owner, name(owner.key())).build())
                .withSpec(spec(owner.key(), operatorNamespace))
                .build();
    }

    private static NetworkPolicySpec spec(ClusterKey cluster, String operatorNamespace) {
        var own = PodPlacement.matching(Markers.selector(cluster));
        NetworkPolicyPeerBuilder operator = new NetworkPolicyPeerBuilder()
                .withNamespaceSelector(PodPlacement.matching(Map.of("kubernetes.io/metadata.name", operatorNamespace)))
                .withPodSelector(PodPlacement.matching(OPERATOR));
        return new NetworkPolicySpecBuilder()
                .withPodSelector(own)
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .withFrom(new NetworkPolicyPeerBuilder().withPodSelector(own).build(), operator.build())
                .withPorts(tcp(ServerConfig.BUS_PORT).build())
                .endIngress()
                // Sidecars may listen anywhere. Some network plugins ignore endPort, so the ports of the operator's
                // containers are also named.
                .addNewIngress()
                .withPorts(
                        tcp(ServerConfig.CLIENT_PORT).build(),
                        tcp(ExporterContainer.PORT).build(),
                        tcp(1).withEndPort(ServerConfig.BUS_PORT - 1).build(),
                        tcp(ServerConfig.BUS_PORT + 1).withEndPort(LAST_PORT).build(),
                        new NetworkPolicyPortBuilder().withProtocol("UDP").build())
                .endIngress()
                .build();
    }

    private static NetworkPolicyPortBuilder tcp(int port) {
        return new NetworkPolicyPortBuilder().withProtocol("TCP").withNewPort(port);
    }
}
