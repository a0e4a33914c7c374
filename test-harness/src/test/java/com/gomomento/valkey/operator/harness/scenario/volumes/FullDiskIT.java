package com.gomomento.valkey.operator.harness.scenario.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Json;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A volume whose size is enforced fills up. Changes wait until the user does what the status says. */
@ScenarioTest
@LeavesOperatorAlone
class FullDiskIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Reply OK = new Reply.Text("OK");
    private static final String REMEDY = "raise spec.storage.size";

    /** So many values of 1 MiB fit on the volume twice, with little to spare. That is too few for the server to rewrite its file. */
    private static final int KEYS = 60;

    @Test
    void aFullVolumeIsExpandedInPlace(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = formed(scenario);
        Pod pod = cluster.member(0, true);
        String value = incompressibleMebibyte();

        try (RespConnection server = RespConnection.open(pod.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
            for (int key = 0; key < KEYS; key++) {
                assertThat(server.call("SET", "key:" + key, value)).isEqualTo(OK);
            }
            assertThat(awaitRisk(scenario, cluster, "DiskFilling")).contains(REMEDY);
            assertThat(server.call("SET", "warned", "in time")).isEqualTo(OK);

            // A rewrite that fails gives its room back, so the first refusal may not last.
            for (int write = 0; write < 3 * KEYS; write++) {
                server.call("SET", "key:" + write % (KEYS + 10), value);
            }
            assertThat(awaitRisk(scenario, cluster, "DiskFull")).contains(REMEDY);

            // Either change would make the server sync each write, and so exit on the next.
            cluster.patch(Map.of("storage", Map.of("fsync", "Always")));
            cluster.awaitMessage("begins to sync each write once volume", LIMIT);
            cluster.patch(Map.of("shards", 2, "storage", Map.of("fsync", "EverySecond")));
            // The new pod waits too if a write has failed, and not only a rewrite.
            Patience.until(
                    LIMIT,
                    "the new shard to wait for the volume",
                    () -> cluster.view()
                            .message()
                            .matches(".*(slots move from shard 0 to shard 1|shard 1 gets new pods) once volume.*"));
            server.call("SET", "key:0", value);
            assertThat(server.call("CONFIG", "GET", "appendfsync").items()).endsWith(new Reply.Text("everysec"));

            cluster.patch(Map.of("storage", Map.of("size", "512Mi")));
            scenario.check(cluster).settled(LIMIT);
        }
        try (ClusterClient client = new ClusterClient(cluster::addresses, Door.USUAL)) {
            assertThat(client.call(LIMIT, "expanded", "SET", "expanded", value)).isEqualTo(OK);
            assertThat(client.call(LIMIT, "warned", "GET", "warned")).isEqualTo(new Reply.Text("in time"));
        }
        assertThat(cluster.slotCounts()).hasSize(2);
        assertThat(scenario.history().podNames())
                .hasSize(2)
                .contains(pod.getMetadata().getName());
    }

    /** After a rewrite, the write that did not fit leaves zeros in the server's file. */
    @Test
    void writesAfterAFullDiskOutliveTheServer(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = formed(scenario);
        Pod pod = cluster.member(0, true);
        Machines machines = scenario.bench().machines();
        Path intruder = new Claims(scenario, cluster).folder(pod).resolveSibling("intruder");
        try (RespConnection server = RespConnection.open(pod.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
            server.call("BGREWRITEAOF").text();
            Patience.until(LIMIT, "the rewrite", () -> persistence(server).contains("aof_rewrite_in_progress:0"));
            assertThat(server.call("SET", "before", "kept")).isEqualTo(OK);
            machines.fill(pod.getSpec().getNodeName(), intruder);
            server.call("SET", "in-part", incompressibleMebibyte());
            Patience.until(LIMIT, "a failed write", () -> persistence(server).contains("aof_last_write_status:err"));
            machines.remove(pod.getSpec().getNodeName(), intruder);
            Patience.until(
                    LIMIT, "the write to be repeated", () -> persistence(server).contains("aof_last_write_status:ok"));
            assertThat(server.call("SET", "after", "kept")).isEqualTo(OK);
            assertThat(server.call("WAITAOF", "1", "0", "0").items()).hasSize(2);
        }

        scenario.faults().kill(pod);

        cluster.awaitMessage("from volume", LIMIT);
        scenario.check(cluster).settled(LIMIT);
        try (ClusterClient client = new ClusterClient(cluster::addresses, Door.USUAL)) {
            assertThat(client.call(LIMIT, "before", "GET", "before")).isEqualTo(new Reply.Text("kept"));
            assertThat(client.call(LIMIT, "after", "GET", "after")).isEqualTo(new Reply.Text("kept"));
        }
    }

    private static String persistence(RespConnection server) {
        try {
            return server.call("INFO", "persistence").text();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ValkeyClusterHandle formed(Scenario scenario) {
        String config = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-roomy",
                Map.of(
                        "imageRef",
                        scenario.image(Scenario.SERVER_VERSION),
                        "resources",
                        Map.of("cpu", "500m", "memory", "384Mi")));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(config, 1, 0));
        spec.put("storage", Map.of("size", "128Mi", "storageClassName", Machines.DISK));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec);
        scenario.check(cluster).settled(LIMIT);
        return cluster;
    }

    /** Returns the message of the condition {@code VolumeAtRisk}, once it has this reason. */
    private static String awaitRisk(Scenario scenario, ValkeyClusterHandle cluster, String reason) {
        return Patience.untilFound(
                LIMIT,
                "the reason " + reason,
                () -> Json.tree(scenario.bench()
                                .client()
                                .genericKubernetesResources(Manifests.context(ValkeyKind.CLUSTER))
                                .inNamespace(cluster.namespace())
                                .withName(cluster.name())
                                .require())
                        .at("/status/conditions")
                        .valueStream()
                        .filter(condition -> condition.path("type").asString().equals("VolumeAtRisk")
                                && condition.path("reason").asString().equals(reason))
                        .map(condition -> condition.path("message").asString())
                        .findFirst());
    }

    private static String incompressibleMebibyte() {
        byte[] bytes = new byte[3 << 18];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
