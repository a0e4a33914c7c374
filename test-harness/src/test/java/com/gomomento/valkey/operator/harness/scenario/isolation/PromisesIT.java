package com.gomomento.valkey.operator.harness.scenario.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.SecretScan;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What SECURITY.md promises of pods, on clusters with users and an exporter that has the shipped role. */
@ScenarioTest
@LeavesOperatorAlone
class PromisesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String EXPORTER = "docker.io/local/redis-exporter:1";

    /** The exporter finds its password under a URL, in which some of these characters are escaped. */
    private static final String USER = "me@trics:$(x)+";

    private static final String PASSWORD = "planted \"password\" of the exporter";

    @Test
    void holdWithoutTls(Scenario scenario) throws IOException {
        check(scenario, scenario.handle("shop").through(Door.TESTER).create(spec(scenario)), List.of());
    }

    @Test
    void holdWithTls(Scenario scenario, @TempDir Path folder) throws Exception {
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(90));
        scenario.secret("shop-tls", files.data(""));
        Map<String, Object> spec = spec(scenario);
        spec.put("tls", Map.of("secretRef", "shop-tls", "clientAuth", "required"));
        check(
                scenario,
                scenario.handle("shop")
                        .through(Door.TESTER.over(Authority.client(files)))
                        .create(spec),
                List.of(files.key().lines().toList().get(2)));
    }

    private static Map<String, Object> spec(Scenario scenario) throws IOException {
        scenario.secret("login", Map.of("password", PASSWORD));
        Map<String, Object> config = new HashMap<>(Manifests.config(scenario.image(Scenario.SERVER_VERSION), Map.of()));
        config.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        config.put(
                "exporter", Map.of("image", EXPORTER, "username", USER, "passwordSecretRef", Map.of("name", "login")));
        Map<String, Object> spec =
                new HashMap<>(Manifests.cluster(scenario.make(ValkeyKind.CONFIG, scenario.namespace(), config), 1, 0));
        String role = scenario.make(ValkeyKind.ROLE, scenario.namespace() + "-exporter", shippedRole("exporter"));
        spec.put(
                "acl",
                List.of(Map.of(
                        "username", USER,
                        "passwordHashes", List.of(SecretText.of(PASSWORD).sha256Hex()),
                        "permissions", List.of(Map.of("roleRef", role)))));
        return spec;
    }

    private static Map<String, Object> shippedRole(String name) throws IOException {
        return Stream.of(
                        Files.readString(Path.of("../deploy/samples/role.yaml")).split("(?m)^---$"))
                .map(document -> Serialization.unmarshal(document, GenericKubernetesResource.class))
                .filter(role -> role.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow()
                .get("spec");
    }

    private static void check(Scenario scenario, ValkeyClusterHandle cluster, List<String> linesOfKey) {
        cluster.awaitState("Active", LIMIT);
        Pod pod = cluster.livePods().getFirst();
        String ip = pod.getStatus().getPodIP();
        Patience.until(
                LIMIT,
                "the metrics of " + ip,
                () -> HostCommand.run(30, List.of("curl", "-s", "http://" + ip + ":9121/metrics"), "")
                        .contains("\nredis_up 1"));
        assertThat(scenario.bench().processes().ofSidecars(pod))
                .as("the exporter's processes, which are searched, too")
                .isNotEmpty();
        SecretScan scan = SecretScan.of(scenario.bench(), scenario.namespace())
                .password("the exporter's password", PASSWORD)
                .text("the end of the exporter's password", PASSWORD.substring(PASSWORD.lastIndexOf('"') + 1));
        linesOfKey.forEach(line -> scan.text("a line of the TLS key", line));

        SoftAssertions all = new SoftAssertions();
        all.assertThat(scan.findings()).as("credentials").isEmpty();
        all.assertThat(containers(pod).map(Container::getImage))
                .containsExactlyInAnyOrder("docker.io/valkey/valkey:" + Scenario.SERVER_VERSION, EXPORTER);
        all.assertThat(pod.getSpec().getAutomountServiceAccountToken())
                .as("a token for Kubernetes")
                .isFalse();
        for (Pod each : List.of(pod, scenario.bench().operator().pods().getFirst())) {
            // The API server has admitted the pod, so this proves that it passes.
            all.assertThat(labelsOfNamespace(scenario, each))
                    .containsEntry("pod-security.kubernetes.io/enforce", "restricted");
            containers(each)
                    .forEach(container -> all.assertThat(
                                    container.getSecurityContext().getReadOnlyRootFilesystem())
                            .as("the read-only root of %s", container.getName())
                            .isTrue());
        }
        all.assertAll();
    }

    private static Map<String, String> labelsOfNamespace(Scenario scenario, Pod pod) {
        return scenario.bench()
                .client()
                .namespaces()
                .withName(pod.getMetadata().getNamespace())
                .require()
                .getMetadata()
                .getLabels();
    }

    private static Stream<Container> containers(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
    }
}
