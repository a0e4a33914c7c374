package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the manifest of each platform's page under that platform's rules, and takes a backup. The API server checks the manifest as it is
 * written, but stores only a copy with local volumes and a local store. So no mover looks for a cloud or for its credentials.
 */
@ScenarioTest
@LeavesOperatorAlone
class PlatformPagesIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String PASSWORD = "password of the application";

    @TempDir
    private Path folder = Path.of(".");

    @Test
    void eks(Scenario scenario) throws IOException {
        followWithS3(PlatformRules.EKS, scenario);
    }

    @Test
    void gke(Scenario scenario) throws IOException {
        follow(PlatformRules.GKE, scenario, Optional.empty());
    }

    @Test
    void aks(Scenario scenario) throws IOException {
        follow(PlatformRules.AKS, scenario, Optional.empty());
    }

    @Test
    void openShift(Scenario scenario) throws IOException {
        followWithS3(PlatformRules.OPENSHIFT, scenario);
    }

    private void followWithS3(PlatformRules platform, Scenario scenario) throws IOException {
        try (SeaweedFs server = Backups.s3Server(folder)) {
            follow(platform, scenario, Optional.of(new Backups(scenario).s3(server, "sessions")));
            assertThat(server.keys("sessions/first/")).anyMatch(key -> key.endsWith(".rdb"));
        }
    }

    private void follow(PlatformRules platform, Scenario scenario, Optional<Map<String, Object>> s3)
            throws IOException {
        Kubectl kubectl = scenario.bench().kubectl();
        String written = Pages.blocks("docs/user/" + platform.page() + ".md", "yaml")
                .getFirst()
                .commands()
                .replace("namespace: shop", "namespace: " + scenario.namespace());
        kubectl.run("apply", "--dry-run=server", "-f", file("written", written));
        String rules = file("rules", Manifests.forThisKubernetes(platform.policies(), scenario));
        String local = file("local", local(written, platform, scenario, s3));
        try {
            kubectl.run("apply", "-f", rules);
            Patience.until(LIMIT, "the rules to be in force", () -> refusesProbe(scenario));
            scenario.secret("sessions-app", Map.of("password", PASSWORD));
            kubectl.run("apply", "-f", local);
            assertWorks(scenario);
        } finally {
            kubectl.run("delete", "--ignore-not-found", "--wait=false", "-f", rules, "-f", local);
        }
    }

    private static void assertWorks(Scenario scenario) {
        Door app = Door.OPEN.as("app", PASSWORD);
        ValkeyClusterHandle cluster = scenario.handle("sessions").through(app);
        cluster.awaitState("Active", LIMIT);
        Patience.until(
                LIMIT,
                "the primary's Service",
                () -> app.opens("sessions-primary." + scenario.namespace() + ".svc.cluster.local"));
        assertThat(scenario.bench()
                        .client()
                        .services()
                        .inNamespace(scenario.namespace())
                        .list()
                        .getItems())
                .filteredOn(service -> service.getSpec().getType().equals("LoadBalancer"))
                .extracting(service -> service.getMetadata().getName())
                .containsExactly("sessions-primary");
        assertThat(cluster.livePods().getFirst().getSpec().getVolumes())
                .anyMatch(volume -> volume.getPersistentVolumeClaim() != null);

        new Backups(scenario).take("first", cluster);
    }

    private static boolean refusesProbe(Scenario scenario) {
        try {
            scenario.bench()
                    .kubectl()
                    .run("-n", scenario.namespace(), "create", "configmap", PlatformRules.PROBE, "--dry-run=server");
            return false;
        } catch (ScenarioFailure e) {
            return String.valueOf(e.getMessage()).contains("ValidatingAdmissionPolicy");
        }
    }

    /** Returns the manifest for this Kubernetes. Its cluster-scoped objects get the scenario's name, because scenarios run beside each other. */
    private static String local(
            String written, PlatformRules platform, Scenario scenario, Optional<Map<String, Object>> s3) {
        String renamed = written.replace("valkey-9-1-2", scenario.namespace())
                .replace("configRef: sessions", "configRef: " + scenario.namespace())
                .replaceAll("roleRef: (writer|cluster-client)", "roleRef: " + scenario.fullRole());
        Map<String, ObjectNode> byKind = Stream.of(renamed.split("(?m)^---$"))
                .map(document -> Serialization.unmarshal("---\n" + document, ObjectNode.class))
                .collect(Collectors.toMap(object -> object.path("kind").asString(), object -> object));
        byKind.keySet().removeAll(List.of("StorageClass", "PersistentVolume"));
        byKind.forEach((kind, object) -> {
            switch (kind) {
                case "PersistentVolumeClaim" ->
                    object.withObject("/spec").remove(List.of("storageClassName", "volumeName"));
                case "ValkeyConfig" -> {
                    object.withObject("/metadata").put("name", scenario.namespace());
                    // Only Autopilot has a rule for the size, and other scenarios need the room.
                    if (!platform.equals(PlatformRules.GKE)) {
                        object.withObject("/spec/resources").put("cpu", "100m").put("memory", "96Mi");
                    }
                }
                case "ValkeyCluster" -> {
                    object.withObject("/spec").put("replicasPerShard", 0);
                    object.withObject("/spec/storage").put("storageClassName", "local");
                    object.withObject("/spec/backup").put("suspend", true);
                    if (object.at("/spec/backup/store").has("s3")) {
                        object.withObject("/spec/backup").putPOJO("store", s3.orElseThrow());
                    }
                }
                default -> assertThat(kind).isIn("ServiceAccount", "ValkeyImage");
            }
        });
        return byKind.values().stream().map(Serialization::asJson).collect(Collectors.joining("\n"));
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }
}
