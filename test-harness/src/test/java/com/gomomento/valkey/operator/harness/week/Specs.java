package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.docs.Guide;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.valkey.RealModules;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The manifests of a {@link Shape}, as its user would keep them in Git.
 *
 * @param millicores for a server, its exporter and its sidecar together
 * @param sidecar whether each pod has a sidecar
 * @param guide the production guide whose manifest the user began with
 */
record Specs(String namespace, Shape shape, int millicores, boolean sidecar, Optional<Guide> guide) {

    static final String DOMAIN = "shop.example.com";
    static final String OTHER_CONFIG = "-other";

    private static final int EXPORTER_MEBIBYTES = 32;

    Specs with(Shape next) {
        return new Specs(namespace, next, millicores, sidecar, guide);
    }

    Optional<GuideSpecs> ofGuide() {
        return guide.map(followed -> new GuideSpecs(followed, this));
    }

    /** A restore and an import need a cluster of another name. */
    String name() {
        return "shop" + (shape.times(Operation.RESTORE) + shape.times(Operation.IMPORT));
    }

    /** Returns the DNS name of the Service whose name has this ending. */
    String host(String ending) {
        return name() + ending + "." + namespace + ".svc.cluster.local";
    }

    String configName() {
        return namespace + (hasOtherConfig() ? OTHER_CONFIG : "");
    }

    private boolean hasOtherConfig() {
        return shape.times(Operation.CHANGE_CONFIG_REF) > 0;
    }

    /** Returns the directives that the ValkeyConfig adds to those of its base. Servers take this one only at their start. */
    Map<String, Object> directives() {
        return hasOtherConfig() ? Map.of("always-show-logo", "yes") : Map.of();
    }

    String tlsSecret() {
        return name() + "-tls";
    }

    String version() {
        return shape.has(Feature.VALKEY_8) ? Scenario.serverVersions().getLast() : Scenario.SERVER_VERSION;
    }

    int memoryMebibytes() {
        return 128 + 16 * shape.times(Operation.RESIZE);
    }

    String volumeSize() {
        return (128 + 64 * shape.times(Operation.CHANGE_STORAGE)) + "Mi";
    }

    /** Returns the zones, which are one for each Kubernetes node. */
    List<String> zones() {
        return List.of("zone-b", shape.times(Operation.CHANGE_ZONES) % 2 == 0 ? "zone-a" : "zone-c");
    }

    /** Returns the further user that the cluster has after so many changes of its users. */
    static Door reader(Door tester, int changes) {
        return tester.as("reader" + changes, "password of reader " + changes);
    }

    Map<String, Object> image() {
        Map<String, Object> spec = new HashMap<>(Manifests.image(version()));
        if (shape.has(Feature.MODULES)) {
            spec.put("repository", "docker.io/local/valkey-modules");
            spec.put("modules", List.of(RealModules.item("hellotype")));
        }
        return ofGuide().map(GuideSpecs::image).orElse(spec);
    }

    /** The ValkeyImage has the name of the namespace. */
    Map<String, Object> config(String base) {
        Map<String, Object> spec = new HashMap<>(Map.of(
                "baseRef", base, "imageRef", namespace, "resources", resources(serverMillicores(), memoryMebibytes())));
        if (shape.has(Feature.EXPORTER)) {
            spec.put(
                    "exporter",
                    Map.of(
                            "image",
                            "docker.io/local/redis-exporter:1",
                            "resources",
                            resources(exporterMillicores(), EXPORTER_MEBIBYTES)));
        }
        if (hasOtherConfig()) {
            spec.put("valkey", directives());
        }
        if (sidecar) {
            spec.put(
                    "sidecars",
                    List.of(Map.of(
                            "name",
                            "idle",
                            "image",
                            "docker.io/valkey/valkey:" + Scenario.SERVER_VERSION,
                            "command",
                            List.of("sleep", "1000000"),
                            "resources",
                            resources(sidecarMillicores(), sidecarMebibytes()))));
        }
        return ofGuide().map(shipped -> shipped.config(spec)).orElse(spec);
    }

    Map<String, Object> cluster(String role, Map<String, Object> store) {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(configName(), shape.shards(), shape.replicas()));
        for (Feature feature : shape.features()) {
            spec.putAll(
                    switch (feature) {
                        case STANDALONE -> Map.of("mode", "Standalone");
                        case USERS -> Map.of("acl", users(role));
                        case TLS -> Map.of("tls", Map.of("secretRef", tlsSecret()));
                        case VOLUMES -> Map.of("storage", storage());
                        case BACKUPS -> Map.of("backup", Map.of("store", store, "onShardLoss", "Restore"));
                        case OUTSIDE -> outside();
                        case ZONES -> Map.of("placement", Map.of("zones", zones(), "zoneSpread", "required"));
                        case AUTOSCALING -> Map.of("autoscaling", autoscaling());
                        default -> Map.of();
                    });
        }
        return ofGuide().map(shipped -> shipped.cluster(spec)).orElse(spec);
    }

    private List<Object> users(String role) {
        return List.of(
                Door.TESTER.binding(role, "*"),
                reader(Door.TESTER, shape.times(Operation.CHANGE_USERS)).binding(role, "reports:*"));
    }

    private Map<String, Object> storage() {
        String fsync = shape.has(Feature.FSYNC_ALWAYS) ? "Always" : "EverySecond";
        return Map.of("size", volumeSize(), "storageClassName", Machines.DISK, "fsync", fsync);
    }

    private Map<String, Object> outside() {
        return shape.has(Feature.STANDALONE)
                ? Map.of("service", Map.of("type", "NodePort"))
                : Map.of("external", Map.of("domain", DOMAIN, "service", Map.of("type", "ClusterIP")));
    }

    /** The limits make the autoscaler change the size. The application's load is too small for that. */
    private Map<String, Object> autoscaling() {
        return Map.of("minShards", shape.shards(), "maxShards", shape.shards(), "targetMemoryPercent", 70);
    }

    /** Returns the {@code bootstrap} of a cluster that imports this one. */
    Map<String, Object> asSource() {
        Map<String, Object> source = new HashMap<>(
                Map.of("address", host(shape.has(Feature.STANDALONE) ? "-primary" : "") + ":6379", "cutOver", true));
        if (shape.has(Feature.USERS)) {
            source.put("credentialsSecretRef", Map.of("name", "login"));
        }
        if (shape.has(Feature.TLS)) {
            source.putAll(Map.of("tls", true, "caSecretRef", Map.of("name", tlsSecret())));
        }
        return Map.of("import", source);
    }

    ResourceQuota quota(int servers) {
        return ofGuide().map(shipped -> shipped.quota(servers)).orElseGet(() -> tightQuota(servers));
    }

    private ResourceQuota tightQuota(int servers) {
        boolean exporter = shape.has(Feature.EXPORTER);
        Map<String, Quantity> hard = new HashMap<>(Map.of("pods", new Quantity(Integer.toString(servers))));
        resources(
                        servers * (serverMillicores() + (exporter ? exporterMillicores() : 0) + sidecarMillicores()),
                        servers * (memoryMebibytes() + (exporter ? EXPORTER_MEBIBYTES : 0) + sidecarMebibytes()))
                .forEach((name, amount) -> {
                    hard.put("requests." + name, new Quantity(amount));
                    hard.put("limits." + name, new Quantity(amount));
                });
        return new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName("room")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withHard(hard)
                .endSpec()
                .build();
    }

    /** Its defaults are too small for any of the operator's pods. */
    LimitRange limitRange() {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: LimitRange
                metadata: {name: limits, namespace: %s}
                spec:
                  limits:
                    - type: Container
                      max: {cpu: 1, memory: 512Mi}
                      default: {cpu: 50m, memory: 16Mi}
                      maxLimitRequestRatio: {cpu: 2, memory: 2}
                """.formatted(namespace), LimitRange.class);
    }

    int serverMillicores() {
        return millicores - exporterMillicores() - sidecarMillicores();
    }

    private int sidecarMebibytes() {
        return sidecar ? 32 : 0;
    }

    private int sidecarMillicores() {
        return sidecar ? millicores / 8 : 0;
    }

    private int exporterMillicores() {
        return millicores / 5;
    }

    private static Map<String, String> resources(int millicores, int mebibytes) {
        return Map.of("cpu", millicores + "m", "memory", mebibytes + "Mi");
    }
}
