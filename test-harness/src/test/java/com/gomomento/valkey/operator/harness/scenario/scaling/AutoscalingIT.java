package com.gomomento.valkey.operator.harness.scenario.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Json;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Load on, the cluster grows; load off, it shrinks. */
@ScenarioTest
@LeavesOperatorAlone
class AutoscalingIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Map<String, Integer> AT_ONCE = Map.of("stabilizationSeconds", 0, "cooldownSeconds", 0);

    @Test
    void followsTheDataWhateverGitOpsWrites(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(Map.of(
                        "configRef",
                        scenario.plainConfig(),
                        "autoscaling",
                        Map.of(
                                "minShards",
                                1,
                                "maxShards",
                                2,
                                "targetMemoryPercent",
                                40,
                                "scaleOut",
                                AT_ONCE,
                                "scaleIn",
                                AT_ONCE)));
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();

        try (Writer writer = cluster.startWriter()) {
            forAllKeys(cluster, key -> List.of("SET", key, "x".repeat(8000)));
            cluster.awaitEvent("ScaleOut x1: shards go from 1 to 2 because memory is at", LIMIT);
            awaitShards(scenario, cluster, 2);
            assertThat(cluster.patch(Map.of("shards", 1)))
                    .as("the spec is as Git has it")
                    .isEqualTo(1);

            scenario.bench().kubectl().run("-n", scenario.namespace(), "scale", "valkeycluster/shop", "--replicas=5");
            forAllKeys(cluster, key -> List.of("DEL", key));
            cluster.awaitEvent("ShardsIgnored x1: spec.shards is 5, but autoscaling keeps 2", LIMIT);
            cluster.awaitEvent("ScaleIn x1: shards go from 2 to 1", LIMIT);
            awaitShards(scenario, cluster, 1);
            writer.stop();
            writer.assertNothingLost();
        }

        canaries.assertAll();
        assertThat(scenario.history().podNames()).hasSize(2);
        assertThat(scenario.operatorLines())
                .filteredOn(line -> line.says("autoscaling changes the number of shards"))
                .hasSize(2);
        JsonNode sample = Json.tree(cluster.records().getFirst()).at("/status/utilization");
        assertThat(sample.propertyNames())
                .as("the fields that do not depend on lookups in the last sample")
                .filteredOn(field -> !field.equals("hitPercent"))
                .containsExactlyInAnyOrder(
                        "cpuPercent",
                        "memoryPercent",
                        "memoryUsedBytes",
                        "memoryMaxBytes",
                        "opsPerSecond",
                        "connectedClients",
                        "connectionsPercent",
                        "networkInBytesPerSecond",
                        "networkOutBytesPerSecond",
                        "evicts",
                        "evictedKeys",
                        "refusedConnections",
                        "refusedWrites",
                        "meanCommandMicros",
                        "slowestCommandMicros",
                        "sampledAt");
        assertThat(sample.path("cpuPercent").asDouble()).isBetween(0.1, 110.0);
        assertThat(sample.path("opsPerSecond").asDouble()).isGreaterThan(1);
    }

    private static void awaitShards(Scenario scenario, ValkeyClusterHandle cluster, int shards) {
        Patience.until(LIMIT, shards + " shards", () -> cluster.view().servingShards() == shards);
        scenario.check(cluster).settled(LIMIT);
    }

    static void forAllKeys(ValkeyClusterHandle cluster, Function<String, List<String>> command) throws IOException {
        SortedMap<String, List<String>> commands = new TreeMap<>();
        IntStream.range(0, 4000).mapToObj(i -> "load:" + i).forEach(key -> commands.put(key, command.apply(key)));
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            assertThat(client.callAll(LIMIT, commands).values()).noneMatch(Reply.Failure.class::isInstance);
        }
    }
}
