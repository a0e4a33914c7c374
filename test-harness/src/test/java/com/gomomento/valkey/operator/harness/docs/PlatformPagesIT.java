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
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the page's manifest with each platform's fields under that platform's rules, and takes a backup. The API server checks it as it is
 * written, but stores only a copy with local volumes and a local store. So no mover looks for a cloud or for its credentials.
 */
@ScenarioTest
@LeavesOperatorAlone
class PlatformPagesIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String PAGE = "docs/user/PLATFORMS.md";
    private static final String CLUSTER = "shop-valkey";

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
            follow(platform, scenario, Optional.of(new Backups(scenario).s3(server, CLUSTER)));
            assertThat(server.keys(CLUSTER + "/first/")).anyMatch(key -> key.endsWith(".rdb"));
        }
    }

    private void follow(PlatformRules platform, Scenario scenario, Optional<Map<String, Object>> s3)
            throws IOException {
        Kubectl kubectl = scenario.bench().kubectl();
        Guide.Manifest written = written(platform);
        kubectl.run("apply", "--dry-run=server", "-f", file("written", here(written, scenario)));
        String rules = file("rules", Manifests.forThisKubernetes(platform.policies(), scenario));
        String local = file("local", here(local(written, platform, scenario, s3), scenario));
        try {
            kubectl.run("apply", "-f", rules);
            Patience.until(LIMIT, "the rules to be in force", () -> refusesProbe(scenario));
            kubectl.run("apply", "-f", local);
            assertWorks(scenario);
        } finally {
            kubectl.run("delete", "--ignore-not-found", "--wait=false", "-f", rules, "-f", local);
        }
    }

    /** Returns the page's manifest with what the platform's section adds. */
    private static Guide.Manifest written(PlatformRules platform) {
        Guide.Manifest manifest = Guide.Manifest.parse(
                        Pages.blocks(PAGE, "yaml").getFirst().commands())
                .with(Pages.section(PAGE, platform.heading()));
        return manifest.spec("ValkeyCluster").at("/backup/store").has("volume")
                ? manifest.with(Pages.section(PAGE, "Backups on a volume"))
                : manifest;
    }

    private static String here(Guide.Manifest manifest, Scenario scenario) {
        return manifest.json().replace("\"shop\"", "\"" + scenario.namespace() + "\"");
    }

    private static String generatedPassword(Scenario scenario) {
        Secret secret = Patience.untilFound(
                LIMIT,
                "the Secret for applications",
                () -> Optional.ofNullable(scenario.bench()
                        .client()
                        .secrets()
                        .inNamespace(scenario.namespace())
                        .withName(CLUSTER + "-app")
                        .get()));
        return new String(Base64.getDecoder().decode(secret.getData().get("password")), StandardCharsets.UTF_8);
    }

    private static void assertWorks(Scenario scenario) {
        // The timeline of a failure shows only clusters that have a handle.
        ValkeyClusterHandle handle = scenario.handle(CLUSTER);
        Door app = Door.OPEN.as("default", generatedPassword(scenario));
        ValkeyClusterHandle cluster = handle.through(app);
        cluster.awaitState("Active", LIMIT);
        Patience.until(
                LIMIT,
                "the primary's Service",
                () -> app.opens(CLUSTER + "-primary." + scenario.namespace() + ".svc.cluster.local"));
        assertThat(scenario.bench()
                        .client()
                        .services()
                        .inNamespace(scenario.namespace())
                        .list()
                        .getItems())
                .filteredOn(service -> service.getSpec().getType().equals("LoadBalancer"))
                .extracting(service -> service.getMetadata().getName())
                .containsExactly(CLUSTER + "-primary");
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

    /** Returns the manifest for this Kubernetes. A ValkeyConfig of the scenario stands for the default, because others run beside it. */
    private static Guide.Manifest local(
            Guide.Manifest written, PlatformRules platform, Scenario scenario, Optional<Map<String, Object>> s3) {
        Guide.Manifest local = new Guide.Manifest(written.objects().stream()
                .filter(object -> !List.of("StorageClass", "PersistentVolume")
                        .contains(object.path("kind").asString()))
                .map(ObjectNode::deepCopy)
                .toList());
        assertThat(local.objects())
                .extracting(object -> object.path("kind").asString())
                .isSubsetOf("ServiceAccount", "PersistentVolumeClaim", "ValkeyCluster");
        local.all("PersistentVolumeClaim")
                .forEach(claim -> claim.withObject("/spec").remove(List.of("storageClassName", "volumeName")));
        String config = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-overrides",
                Map.of(
                        "baseRef", scenario.plainConfig(),
                        "authentication", "Required",
                        "overrides", Map.of("maxCpu", "500m", "maxMemory", "1Gi")));
        ObjectNode cluster = local.spec("ValkeyCluster").put("configRef", config);
        // If the scenario's ValkeyConfig has a user, the operator generates a password only on request.
        cluster.putObject("password");
        cluster.put("replicasPerShard", 0);
        // Only Autopilot has a rule for the size, and other scenarios need the room.
        if (!platform.equals(PlatformRules.GKE)) {
            cluster.withObject("/resources").put("cpu", "100m").put("memory", "96Mi");
        }
        cluster.withObject("/storage").put("storageClassName", "local");
        cluster.withObject("/backup").put("suspend", true);
        if (cluster.at("/backup/store").has("s3")) {
            cluster.withObject("/backup").putPOJO("store", s3.orElseThrow());
        }
        return local;
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }
}
