package com.gomomento.valkey.operator.harness.scenario.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.KeysOfEveryKind;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.MainScenario;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Shards and replicas come and go under a client's writes, and none that was acknowledged is lost. */
@ScenarioTest
@LeavesOperatorAlone
class ScaleIT {

    private static final Duration SCALING = Duration.ofMinutes(2);
    private static final Duration ANSWER = Duration.ofSeconds(3);

    /** Several at once, and a primary dies while slots move. */
    @Test
    @MainScenario
    void shardsOutAndIn(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();
        Pod dies = cluster.member(0, true);
        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("shards", 9));
            Patience.until(SCALING, "a first move", () -> cluster.view().servingShards() > 3);
            writer.excuse(dies);
            scenario.faults().kill(dies);
            checks.replaced(dies, SCALING);
            assertThat(cluster.slotCounts()).hasSize(9).containsOnly(1820, 1821);
            Set<String> leaving = cluster.podNames();

            cluster.patch(Map.of("shards", 4));
            checks.settled(SCALING);
            assertThat(cluster.slotCounts()).containsExactly(4096, 4096, 4096, 4096);
            writer.stop();
            writer.assertNothingLost();
            leaving.removeAll(cluster.podNames());
            assertThat(leaving)
                    .hasSize(10)
                    .allSatisfy(node -> assertThat(scenario.history().lifecycles(node))
                            .containsExactly("Joining", "Active", "Leaving"));
        }
        canaries.assertAll();
        Expectations.podsMade(scenario, 6 + 1 + 12, "one was replaced, twelve were added");
        checks.calm(Duration.ofSeconds(10));
    }

    /** Most data lies in a few slots of the first shard, because its keys have hash tags and big values. */
    @Test
    void shardsOfUnevenKeysUseEquallyMuchMemory(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 0);
        SortedMap<String, String> tagByKey = new TreeMap<>();
        for (int i = 0; tagByKey.size() < 900; i++) {
            String tag = "user" + i;
            if (ClusterClient.slot(tag) < 5461) {
                for (int key = 0; key < 30; key++) {
                    tagByKey.put("{" + tag + "}:" + key, tag);
                }
            }
        }
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            for (Map.Entry<String, String> key : tagByKey.entrySet()) {
                client.call(ANSWER, key.getValue(), "SET", key.getKey(), key.getKey() + "x".repeat(40_000));
            }
            assertThat(usedBytes(cluster).getMax())
                    .isGreaterThan(4 * usedBytes(cluster).getMin());
            for (int shards : List.of(5, 2)) {
                cluster.patch(Map.of("shards", shards));
                scenario.check(cluster).settled(SCALING);
                LongSummaryStatistics used = usedBytes(cluster);
                assertThat(used.getCount()).isEqualTo(shards);
                assertThat(used.getMax()).as("%s", used).isLessThan((long) (1.25 * used.getAverage()));
                assertThat(used.getMin()).as("%s", used).isGreaterThan((long) (0.75 * used.getAverage()));
                for (Map.Entry<String, String> key : tagByKey.entrySet()) {
                    assertThat(client.call(ANSWER, key.getValue(), "GETRANGE", key.getKey(), "0", "15")
                                    .text())
                            .startsWith(key.getKey());
                }
            }
        }
    }

    private static LongSummaryStatistics usedBytes(ValkeyClusterHandle cluster) throws IOException {
        LongSummaryStatistics used = new LongSummaryStatistics();
        for (String address : cluster.addresses()) {
            try (RespConnection connection = RespConnection.open(address, ANSWER)) {
                connection
                        .call("INFO", "memory")
                        .text()
                        .lines()
                        .filter(line -> line.startsWith("used_memory:"))
                        .forEach(line -> used.accept(Long.parseLong(line.substring(line.indexOf(':') + 1))));
            }
        }
        return used;
    }

    /** L4: the newest wish wins in mid-migration. */
    @Test
    void aWishThatIsTakenBackHalfWay(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 0);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();
        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("shards", 6));
            cluster.awaitMessage(" slots moved", SCALING);
            Patience.until(SCALING, "a first move", () -> cluster.view().servingShards() > 3);
            cluster.patch(Map.of("shards", 3));
            checks.settled(SCALING);
            writer.stop();
            writer.assertNothingLost();
        }
        assertThat(cluster.slotCounts()).containsExactly(5461, 5461, 5462);
        canaries.assertAll();
    }

    /** After failovers any member may be the primary, also the one that was made last. Only replicas are removed. */
    @Test
    void replicasAwayAndBackAfterFailovers(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        try (Writer writer = cluster.startWriter()) {
            for (int shard = 0; shard < 3; shard++) {
                failOver(cluster, shard);
            }
            checks.settled(SCALING);
            cluster.patch(Map.of("replicasPerShard", 0));
            checks.settled(SCALING);
            cluster.patch(Map.of("replicasPerShard", 3));
            checks.settled(SCALING);
            writer.stop();
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
    }

    private static void failOver(ValkeyClusterHandle cluster, int shard) throws IOException {
        Pod replica = cluster.member(shard, false);
        try (RespConnection connection = RespConnection.open(replica.getStatus().getPodIP(), ANSWER)) {
            connection.call("CLUSTER", "FAILOVER").text();
        }
        String name = replica.getMetadata().getName();
        Patience.until(
                SCALING,
                name + " to be the primary",
                () -> cluster.member(shard, true).getMetadata().getName().equals(name));
    }

    /** One shard leaves while the primary of another one hangs. Only the shard that is to leave is drained. */
    @Test
    void aPrimaryThatStaysHangsWhileAShardLeaves(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Canaries canaries = cluster.writeCanaries();
        Pod hangs = cluster.member(0, true);
        Pod successor = cluster.member(0, false);
        cluster.patch(Map.of("shards", 2));
        scenario.faults().freeze(hangs);
        Patience.until(
                SCALING,
                "the replica to be elected",
                () -> cluster.view(successor).self().slotCount() > 0);
        scenario.faults().thaw(hangs);
        scenario.check(cluster).settled(SCALING);
        assertThat(cluster.slotCounts()).containsExactly(8192, 8192);
        canaries.assertAll();
    }

    /** Servers before 9.0 hand slots over key by key. */
    @Test
    void keysOfEveryKindOnAnOlderServer(Scenario scenario) throws IOException {
        String config = scenario.config("old", scenario.image("8.1.1"), Map.of());
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 2, 0));
        CommonChecks checks = scenario.check(cluster);
        checks.settled(SCALING);
        try (ClusterClient client = new ClusterClient(cluster::addresses);
                Writer writer = cluster.startWriter()) {
            KeysOfEveryKind keys = KeysOfEveryKind.write(client);
            cluster.patch(Map.of("shards", 3));
            checks.settled(SCALING);
            keys.assertAll(client);
            cluster.patch(Map.of("shards", 2));
            checks.settled(SCALING);
            keys.assertAll(client);
            writer.stop();
            writer.assertNothingLost();
        }
    }
}
