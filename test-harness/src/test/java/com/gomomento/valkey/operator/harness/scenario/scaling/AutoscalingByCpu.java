package com.gomomento.valkey.operator.harness.scenario.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Clients keep two clusters with small CPU limits busy, one with scripts on many keys and one with {@code PUBLISH}. Both look the same in
 * percent, before and after a step. It takes about seven minutes, and runs only when it is asked for: {@code ./dev test it AutoscalingByCpu}.
 */
@ScenarioTest
@DisturbsOperator
class AutoscalingByCpu {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String BUSY = "for i = 1, 200000 do end return redis.call('INCR', KEYS[1])";
    private static final String HELD = "shards brought nothing";

    private final AtomicBoolean loaded = new AtomicBoolean(true);

    @Test
    void followsLoadThatShardsDivideAndHoldsForPublish(Scenario scenario) throws IOException {
        ValkeyClusterHandle shop = create(scenario, "shop", 1, 3);
        ValkeyClusterHandle chat = create(scenario, "chat", 2, 8);
        scenario.check(shop).settled(LIMIT);
        scenario.check(chat).settled(LIMIT);
        Canaries canaries = shop.writeCanaries();

        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int client = 0; client < 16; client++) {
                    String key = "counter:" + client;
                    clients.execute(() -> whileLoaded(() -> runScripts(shop, key)));
                }
                for (int client = 0; client < 8; client++) {
                    int number = client;
                    clients.execute(() -> whileLoaded(() -> publish(chat, number)));
                }
                chat.awaitEvent("ScaleOut x1: shards go from 2 to", LIMIT);
                Patience.until(LIMIT, "a hold", () -> chat.events().stream().anyMatch(event -> event.contains(HELD)));
                shop.awaitEvent("ScaleOut x1: shards go from 2 to 3 because CPU is at", LIMIT);

                scenario.bench().operator().kill();
                Patience.until(LIMIT, "the hold of the new operator", () -> holds(scenario) >= 2);
                assertThat(chat.events())
                        .filteredOn(event -> event.startsWith("ScaleOut"))
                        .hasSize(1);
            } finally {
                loaded.set(false);
            }
        }

        Patience.until(
                LIMIT,
                "the first sizes",
                () -> shop.view().servingShards() == 1 && chat.view().servingShards() == 2);
        scenario.check(shop).settled(LIMIT);
        scenario.check(chat).settled(LIMIT);
        canaries.assertAll();
        assertThat(shop.events()).noneMatch(event -> event.contains(HELD));
        shop.events().forEach(System.out::println);
        chat.events().forEach(System.out::println);
    }

    private static ValkeyClusterHandle create(Scenario scenario, String name, int least, int most) {
        Map<String, Integer> soon = Map.of("stabilizationSeconds", 30, "cooldownSeconds", 0);
        Map<String, Object> autoscaling = Map.of(
                "minShards", least, "maxShards", most, "targetCpuPercent", 60, "scaleOut", soon, "scaleIn", soon);
        return scenario.handle(name)
                .create(Map.of("configRef", scenario.plainConfig(), "shards", least, "autoscaling", autoscaling));
    }

    private static long holds(Scenario scenario) {
        return scenario.operatorLines().stream()
                .filter(line -> line.toString().contains(HELD))
                .count();
    }

    private void runScripts(ValkeyClusterHandle cluster, String key) throws IOException {
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            while (loaded.get()) {
                client.call(PATIENCE, key, "EVAL", BUSY, "1", key);
            }
        }
    }

    /** Connects anew now and then, so that new pods get their share of the publishers. */
    private void publish(ValkeyClusterHandle cluster, int client) throws IOException {
        List<String> addresses = cluster.addresses();
        try (RespConnection connection = RespConnection.open(addresses.get(client % addresses.size()), PATIENCE)) {
            for (int batch = 0; batch < 100 && loaded.get(); batch++) {
                connection.pipeline(Collections.nCopies(100, List.of("PUBLISH", "news", "hello")));
            }
        }
    }

    private void whileLoaded(Client client) {
        while (loaded.get()) {
            try {
                client.run();
            } catch (IOException e) {
                // A new pod does not listen yet.
                Patience.pause(Duration.ofSeconds(1));
            }
        }
    }

    private interface Client {
        void run() throws IOException;
    }
}
