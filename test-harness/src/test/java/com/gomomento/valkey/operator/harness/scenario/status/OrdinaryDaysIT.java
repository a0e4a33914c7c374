package com.gomomento.valkey.operator.harness.scenario.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Small things that go wrong on any day: the status says what is so, and they hold nothing else up. */
@ScenarioTest
@LeavesOperatorAlone
class OrdinaryDaysIT {

    private static final Duration LIMIT = Claims.LIMIT;

    @Test
    void aDirectiveFromConfigSetIsNamedUntilTheConfigHasItAndACrashLeavesAnEvent(Scenario scenario) throws IOException {
        String config = scenario.config("own", scenario.image(Scenario.SERVER_VERSION), Map.of());
        Standalone jobs = Standalone.formed(scenario, config, 1);
        Claims claims = new Claims(scenario, jobs.cluster());
        assertThat(claims.condition("NeedsAttention")).isEmpty();

        jobs.call(jobs.host("primary"), "CONFIG", "SET", "notify-keyspace-events", "Egx", "lua-time-limit", "9000");
        Patience.until(
                LIMIT,
                "the advice",
                () -> claims.condition("NeedsAttention")
                        .contains(
                                "add busy-reply-threshold: \"9000\", notify-keyspace-events: \"gxE\" to spec.valkey"));
        scenario.change(
                ValkeyKind.CONFIG,
                config,
                Map.of("valkey", Map.of("notify-keyspace-events", "gxE", "lua-time-limit", "9000")));
        Patience.until(
                LIMIT,
                "the advice to end",
                () -> claims.condition("NeedsAttention").isEmpty());
        jobs.settled();

        jobs.store("before");
        Pod primary = jobs.primary();
        scenario.faults().kill(primary);
        jobs.awaitHeirOf(primary);
        assertThat(jobs.call(jobs.host("primary"), "CONFIG", "GET", "notify-keyspace-events")
                        .toString())
                .contains("gxE");
        Patience.until(
                LIMIT,
                "an Event about the outage",
                () -> jobs.cluster().events().stream()
                        .anyMatch(event -> event.startsWith("Unavailable")
                                || event.matches("BriefOutage x1: shard 0 had no primary for about \\d+ s.*")));
    }

    @Test
    void aServerThatHangsIsNotBlamedOnItsKubernetesNode(Scenario scenario) {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 0);
        Pod primary = jobs.primary();

        scenario.faults().freeze(primary);
        try {
            assertThat(jobs.cluster()
                            .awaitMessage("as during a slow command", LIMIT)
                            .message())
                    .doesNotContain("Kubernetes node");
        } finally {
            scenario.faults().thaw(primary);
        }
        jobs.settled();
    }

    /** Kubernetes applies no fsGroup to a hostPath. There is no second PersistentVolume, so the server starts only if it keeps its claim. */
    @Test
    void aVolumeThatBelongsToRootIsKeptUntilItsOwnerIsCorrected(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod old = shop.member(0, true);
        Path folder = Files.createDirectory(claims.folder(old).resolveSibling(scenario.namespace()));
        KubernetesClient client = scenario.bench().client();
        PersistentVolume byHand = new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(scenario.namespace())
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(scenario.namespace())
                .withAccessModes(claims.all().getFirst().getSpec().getAccessModes())
                .withCapacity(Map.of("storage", new Quantity("1Gi")))
                .withNewHostPath(folder.toString(), "Directory")
                .withNodeAffinity(client.persistentVolumes()
                        .withName(claims.all().getFirst().getSpec().getVolumeName())
                        .require()
                        .getSpec()
                        .getNodeAffinity())
                .endSpec()
                .build();
        client.resource(byHand).create();
        try {
            shop.patch(Map.of("storage", Map.of("storageClassName", scenario.namespace())));
            assertThat(shop.awaitMessage("3 times in a row", LIMIT).message())
                    .contains("Permission denied", "user 999 and group 999");
            assertThat(claims.names()).hasSize(2);

            Files.setAttribute(folder, "unix:uid", 999);
            claims.awaitGone(Set.of(old.getMetadata().getName()));
            claims.settled();
            canaries.assertAll();
        } finally {
            client.resource(byHand).delete();
        }
    }

    @Test
    void anImportThatWaitsForItsCutOverHoldsUpNoRollout(Scenario scenario) throws IOException {
        String config = scenario.config("shared", scenario.image(Scenario.SERVER_VERSION), Map.of());
        Standalone source = Standalone.formed(scenario, scenario.plainConfig(), 0);
        source.store("first");
        Map<String, ?> bootstrap =
                Map.of("bootstrap", Map.of("import", Map.of("address", "redis://" + source.host("primary"))));
        // Clusters take their turns in the order of their names.
        ValkeyClusterHandle importing = scenario.handle("a").create(Backups.spec(config, 1, 0, bootstrap));
        ValkeyClusterHandle other = scenario.handle("b").create(Manifests.cluster(config, 1, 0));
        importing.awaitMessage("ready for the cut-over", LIMIT);
        other.awaitState("Active", LIMIT);
        Set<String> before = other.podNames();

        scenario.change(ValkeyKind.CONFIG, config, Map.of("valkey", Map.of("tcp-backlog", "600")));

        new Claims(scenario, other).awaitGone(before);
        other.awaitState("Active", LIMIT);
        importing.patch(Map.of("bootstrap", Map.of("import", Map.of("cutOver", true))));
        scenario.check(importing).settled(LIMIT);
        try (RespConnection server = RespConnection.open(importing.addresses().getFirst(), Door.USUAL, LIMIT)) {
            assertThat(server.call("CONFIG", "GET", "tcp-backlog").items())
                    .isEqualTo(List.of(new Reply.Text("tcp-backlog"), new Reply.Text("600")));
            assertThat(server.call("GET", "first")).isEqualTo(new Reply.Text("first"));
        }
    }
}
