package com.gomomento.valkey.operator.harness.scenario.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each kind of load grows a cluster from one shard to three, one at a time, and a quiet window shrinks it. A client writes throughout. */
@ScenarioTest
@LeavesOperatorAlone
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThresholdsIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String BUSY = "for i = 1, 200000 do end return redis.call('INCR', KEYS[1])";

    private interface Load {
        /** Puts the load on the cluster, and returns what ends it. */
        AutoCloseable start(ValkeyClusterHandle cluster) throws IOException;
    }

    @Test
    void memory(Scenario scenario) throws Exception {
        follows(scenario, "memory", Map.of("memoryPercent", 20), Map.of("memoryPercent", 15), cluster -> {
            AutoscalingIT.forAllKeys(cluster, key -> List.of("SET", key, "x".repeat(8000)));
            return () -> AutoscalingIT.forAllKeys(cluster, key -> List.of("DEL", key));
        });
    }

    @Test
    void cpu(Scenario scenario) throws Exception {
        follows(
                scenario,
                "CPU",
                Map.of("cpuPercent", 60),
                Map.of("cpuPercent", 50),
                cluster -> repeat(cluster, Duration.ZERO, key -> List.of("EVAL", BUSY, "1", key)));
    }

    @Test
    void bandwidth(Scenario scenario) throws Exception {
        follows(
                scenario,
                "bandwidth",
                Map.of("bandwidthMbps", 4),
                Map.of("bandwidthMbps", 2),
                cluster -> repeat(cluster, Duration.ofMillis(100), key -> List.of("SET", key, "x".repeat(32_000))));
    }

    private static void follows(
            Scenario scenario, String measure, Map<String, Integer> out, Map<String, Integer> in, Load load)
            throws Exception {
        Map<String, Object> autoscaling = new HashMap<>(Map.of("minShards", 1, "maxShards", 3));
        autoscaling.putAll(Map.of("scaleOut", out, "scaleOutCooldownSeconds", 0));
        autoscaling.putAll(Map.of("scaleIn", in, "scaleInCooldownSeconds", 0, "scaleInWindowSeconds", 30));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(scenario.plainConfig(), 1, 0));
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();

        try (Writer writer = cluster.startWriter()) {
            try (var _ = load.start(cluster)) {
                // Only now, so that the canaries are no part of the load by which the first step is judged.
                cluster.patch(Map.of("autoscaling", autoscaling));
                cluster.awaitEvent("ScaleOut x1: shards go from 1 to 2 because " + measure + " of pod shop-", LIMIT);
                cluster.awaitEvent("ScaleOut x1: shards go from 2 to 3 because " + measure + " of pod shop-", LIMIT);
                Patience.until(LIMIT, "three shards", () -> cluster.view().servingShards() == 3);
                assertThat(scenario.bench().kubectl().run("get", "valkeycluster/shop", "-n", scenario.namespace()))
                        .containsPattern("DESIRED SHARDS\\n.* 3\\s*$");
            }
            cluster.awaitEvent("ScaleIn x1: shards go from 3 to 2 because " + measure + " of pod shop-", LIMIT);
            cluster.patch(Map.of("autoscaling", Map.of("minShards", 2)));
            Patience.until(LIMIT, "two shards", () -> cluster.view().servingShards() == 2);
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }

        canaries.assertAll();
        assertThat(cluster.events())
                .filteredOn(event -> event.contains("shards go from"))
                .hasSize(3);
    }

    /** Sixteen clients each repeat a command, on many keys, so that all shards get the same load. */
    private static AutoCloseable repeat(
            ValkeyClusterHandle cluster, Duration pause, Function<String, List<String>> command) {
        AtomicBoolean loaded = new AtomicBoolean(true);
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
        IntStream.range(0, 16)
                .forEach(first -> clients.execute(() -> {
                    try (ClusterClient client = cluster.client()) {
                        for (int i = first; loaded.get(); i++) {
                            String key = "load:" + i % 64;
                            try {
                                client.call(LIMIT, key, command.apply(key).toArray(String[]::new));
                                Patience.pause(pause);
                            } catch (IOException e) {
                                // Only the writer's answers count.
                                Patience.pause(Duration.ofSeconds(1));
                            }
                        }
                    }
                }));
        return () -> {
            loaded.set(false);
            clients.close();
        };
    }
}
