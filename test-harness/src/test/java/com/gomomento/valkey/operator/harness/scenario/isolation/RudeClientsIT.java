package com.gomomento.valkey.operator.harness.scenario.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Binding;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.RudeClient;
import com.gomomento.valkey.operator.harness.scenario.RudeClient.Habit;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No client with the rights of an application ends a server, or stops one for good. The status says what it has done. */
@ScenarioTest
@LeavesOperatorAlone
class RudeClientsIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration RUDE = Duration.ofSeconds(3);
    private static final int VALUE_BYTES = 20_000;
    private static final int MOST_KEYS = 7_000;
    private static final List<Habit> WITH_BUFFERS = List.of(
            Habit.READS_TOO_MUCH,
            Habit.NEVER_READS,
            Habit.SENDS_TOO_MUCH,
            Habit.SENDS_MANY_WORDS,
            Habit.WATCHES,
            Habit.QUEUES);

    @ParameterizedTest(name = "{0} with {1} on server {2}")
    @CsvSource({"Cluster, 64Mi, 9.1.2", "Standalone, 64Mi, 8.1.1", "Cluster, 1Gi, 8.1.1", "Standalone, 1Gi, 9.1.2"})
    void theServerOutlivesItsClients(String mode, String memory, String version, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster =
                create(scenario, version, memory, Map.of("mode", mode, "failover", Map.of("busySeconds", 8)));
        Door application = new Binding(scenario, "shop").door();
        Pod primary = cluster.livePods().getFirst();
        String host = primary.getStatus().getPodIP();
        int keys = (int) Math.min(MOST_KEYS, maxmemory(host) / 2 / VALUE_BYTES);
        try (RespConnection connection = RespConnection.open(host, application, LIMIT)) {
            for (int i = 0; i < keys; i++) {
                connection.call("SET", "key:" + i, "v".repeat(VALUE_BYTES)).text();
            }
        }

        List<Habit> withBuffers = new ArrayList<>(WITH_BUFFERS);
        // The manual's "Limits for clients" says which pods a flood on the cluster bus can end.
        if (mode.equals("Standalone") || memory.equals("1Gi")) {
            withBuffers.add(Habit.FLOODS);
        }

        // Each habit meets a full sync, or the replica that follows it.
        call(
                host,
                "CONFIG",
                "SET",
                "rdb-key-save-delay",
                Long.toString(RUDE.toNanos() / 1000 * withBuffers.size() / keys));
        cluster.patch(Map.of("replicasPerShard", 1));
        Patience.until(LIMIT, "a full sync", () -> call(host, "INFO").text().contains("rdb_bgsave_in_progress:1"));
        call(host, "CONFIG", "SET", "rdb-key-save-delay", "0");
        misbehave(withBuffers, host, application, scenario);
        cluster.awaitState("Active", LIMIT);
        new Backups(scenario).awaitAdvice(cluster, "has closed connections within the last hour");
        assertThat(scenario.history().podNames()).hasSize(2);

        Pod replica = otherThan(primary, cluster);
        try (RudeClient _ = new RudeClient(Habit.LEAKS_CONNECTIONS, host, application)) {
            new Backups(scenario).awaitAdvice(cluster, "has reached maxclients");
            scenario.faults().kill(replica);
            awaitSuccessor(replica, cluster);
        }

        try (RudeClient _ = new RudeClient(Habit.READS_FOR_EVER, host, application)) {
            cluster.awaitMessage("a client's script has blocked pod", LIMIT);
            assertThat(cluster.view().conditions()).contains("Available=False");
            cluster.awaitState("Active", LIMIT);
        }
        assertThat(cluster.podNames()).contains(primary.getMetadata().getName());

        try (RudeClient _ = new RudeClient(Habit.WRITES_FOR_EVER, host, application)) {
            awaitSuccessor(primary, cluster);
        }
        for (String address : cluster.addresses()) {
            assertThat(call(address, "KEYS", "key:*").items()).hasSize(keys);
        }
        assertThat(cluster.view().conditions()).doesNotContain("DataLost=True", "OutOfMemory=True");
    }

    @ParameterizedTest(name = "{0} with {1} on server {2}")
    @CsvSource({"Cluster, 64Mi, 9.1.2", "Cluster, 128Mi, 8.1.1", "Standalone, 256Mi, 9.1.2"})
    void aFullServerOutlivesItsClients(String mode, String memory, String version, Scenario scenario)
            throws IOException {
        ValkeyClusterHandle cluster = create(scenario, version, memory, Map.of("mode", mode));
        Door application = new Binding(scenario, "shop").door();
        String host = cluster.addresses().getFirst();
        long maxmemory = maxmemory(host);
        int keys = 0;
        try (RespConnection connection = RespConnection.open(host, application, LIMIT)) {
            while (connection.call("SET", "key:" + keys, "v".repeat(3_500)) instanceof Reply.Text) {
                keys++;
            }
            // The rude clients need room for a key of their own.
            for (int i = 0; i < 200; i++) {
                connection.call("DEL", "key:" + --keys);
            }
        }
        Patience.until(LIMIT, "a lower limit", () -> directive(host, "maxmemory-clients") <= maxmemory / 6);

        misbehave(WITH_BUFFERS, host, application, scenario);

        assertThat(call(host, "KEYS", "key:*").items()).hasSize(keys);
        assertThat(scenario.history().podNames()).hasSize(1);
        call(host, "FLUSHALL");
        Patience.until(LIMIT, "the usual limit", () -> directive(host, "maxmemory-clients") == maxmemory / 3);
    }

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void aValueOfAnEighthOfMaxmemoryIsWrittenMovedAndBackedUp(String version, Scenario scenario) throws IOException {
        Backups backups = new Backups(scenario);
        ValkeyClusterHandle cluster =
                create(scenario, version, "256Mi", Map.of("backup", Map.of("store", backups.volume())));
        String value = "v".repeat((int) (maxmemory(cluster.addresses().getFirst()) / 8));
        // With two shards, these keys are in different ones.
        List<String> keys = List.of("a", "b");
        try (ClusterClient client = cluster.client()) {
            for (String key : keys) {
                client.call(LIMIT, key, "SET", key, value).text();
            }
        }

        cluster.patch(Map.of("shards", 2));
        scenario.check(cluster).settled(LIMIT);
        backups.take("large", cluster);
        assertThat(backups.awaitRestore(backups.askForRestore("large", cluster), cluster))
                .isTrue();
        scenario.check(cluster).settled(LIMIT);

        try (ClusterClient client = cluster.client()) {
            for (String key : keys) {
                assertThat(client.call(LIMIT, key, "GET", key).text().length()).isEqualTo(value.length());
            }
        }
    }

    private static ValkeyClusterHandle create(
            Scenario scenario, String version, String memory, Map<String, Object> more) {
        String config = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace(),
                Map.of(
                        "imageRef",
                        scenario.image(version),
                        "resources",
                        Map.of("cpu", "100m", "cpuLimit", "None", "memory", memory)));
        if (memory.equals("1Gi")) {
            // The test itself can't open 10,000 connections to each server.
            scenario.change(ValkeyKind.CONFIG, config, Map.of("valkey", Map.of("maxclients", 1000)));
        }
        Map<String, Object> spec = Backups.spec(config, 1, 0, more);
        spec.putAll(Map.of("password", Map.of(), "acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*"))));
        ValkeyClusterHandle cluster =
                scenario.handle("shop").through(Door.TESTER).create(spec);
        cluster.awaitState("Active", LIMIT);
        return cluster;
    }

    private static void misbehave(List<Habit> habits, String host, Door door, Scenario scenario) {
        for (Habit habit : habits) {
            scenario.history().note("a client " + habit);
            try (RudeClient _ = new RudeClient(habit, host, door)) {
                Patience.pause(RUDE);
            }
        }
    }

    private static long maxmemory(String host) {
        return directive(host, "maxmemory");
    }

    private static long directive(String host, String name) {
        return Long.parseLong(
                call(host, "CONFIG", "GET", name).items().getLast().text());
    }

    private static Reply call(String host, String... command) {
        try (RespConnection connection = RespConnection.open(host, Door.TESTER, LIMIT)) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Pod otherThan(Pod pod, ValkeyClusterHandle cluster) {
        return cluster.livePods().stream()
                .filter(other ->
                        !other.getMetadata().getName().equals(pod.getMetadata().getName()))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitSuccessor(Pod lost, ValkeyClusterHandle cluster) {
        String name = lost.getMetadata().getName();
        Patience.until(LIMIT, "a successor of " + name, () -> {
            ClusterView view = cluster.view();
            return view.notActive().isEmpty()
                    && view.nodes().stream().noneMatch(node -> node.name().equals(name));
        });
    }
}
