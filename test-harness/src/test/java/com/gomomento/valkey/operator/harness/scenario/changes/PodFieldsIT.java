package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with TLS and users, whose pods have an exporter and affinity, and at first no limits. */
@ScenarioTest
@LeavesOperatorAlone
class PodFieldsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String PLACEMENT = """
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions: [{key: pool, operator: Exists}]
                - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node2]}]
            preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: ssd, operator: Exists}]}}]
          podAffinity:
            preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: rack, labelSelector: {}}}]
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack, labelSelector: {matchLabels: {app: batch}}}]
        """;

    @Test
    void anExporterThatCannotRunStopsTheRollAndNoRepair(Scenario scenario, @TempDir Path folder) throws Exception {
        String config = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace(),
                Map.of(
                        "imageRef",
                        scenario.image("9.1.2"),
                        "exporter",
                        Map.of(
                                "image",
                                "docker.io/local/redis-exporter:1",
                                "username",
                                "app",
                                "passwordSecretRef",
                                Map.of("name", "login"))));
        ValkeyClusterHandle cluster = make(scenario, config, folder);
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        Pod primary = cluster.member(0, true);
        assertThat(primary.getSpec().getContainers().getFirst().getResources().getLimits())
                .isEmpty();
        awaitMetrics(cluster);

        // This image has nothing to start.
        scenario.change(
                ValkeyKind.CONFIG, config, Map.of("exporter", Map.of("image", "docker.io/valkey/valkey:9.1.2")));
        cluster.awaitMessage("container exporter", LIMIT);
        Set<String> before = cluster.podNames();
        scenario.faults().delete(cluster.member(0, false));
        Patience.until(
                LIMIT, "a new replica", () -> !before.containsAll(cluster.ask().keySet()));
        assertThat(cluster.podNames()).contains(primary.getMetadata().getName());

        scenario.change(
                ValkeyKind.CONFIG,
                config,
                Map.of(
                        "exporter",
                        Map.of("image", "docker.io/local/redis-exporter:1"),
                        "resources",
                        Map.of("cpu", "100m", "memory", "96Mi")));
        scenario.check(cluster).replaced(primary, LIMIT);

        canaries.assertAll();
        awaitMetrics(cluster);
        assertThat(cluster.pods()).allSatisfy(pod -> {
            assertThat(pod.getSpec().getNodeName()).isEqualTo("node2");
            assertThat(pod.getStatus().getQosClass()).isEqualTo("Guaranteed");
        });
    }

    private static ValkeyClusterHandle make(Scenario scenario, String config, Path folder) throws Exception {
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(90));
        scenario.secret("shop-tls", files.data(""));
        scenario.secret("login", Map.of("password", "of-the-app"));
        Door door = Door.OPEN.as("app", "of-the-app").over(Authority.client(files));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(config, 1, 1));
        spec.put("tls", Map.of("secretRef", "shop-tls", "clientAuth", "required"));
        spec.put("acl", List.of(door.binding(scenario.fullRole(), "*")));
        spec.put("placement", Serialization.unmarshal(PLACEMENT, Map.class));
        return scenario.handle("shop").through(door).create(spec);
    }

    private static void awaitMetrics(ValkeyClusterHandle cluster) {
        for (String ip : cluster.addresses()) {
            Patience.until(
                    LIMIT,
                    "the metrics of " + ip,
                    () -> HostCommand.run(30, List.of("curl", "-s", "http://" + ip + ":9121/metrics"), "")
                            .contains("\nredis_up 1"));
        }
    }
}
