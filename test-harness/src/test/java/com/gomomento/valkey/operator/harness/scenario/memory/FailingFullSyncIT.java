package com.gomomento.valkey.operator.harness.scenario.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A replica overflows its buffer in every full sync, so its primary would fork again and again. The operator waits two minutes before it
 * says so.
 */
@ScenarioTest
@LeavesOperatorAlone
class FailingFullSyncIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String BUFFER = "client-output-buffer-limit";

    @Test
    void isToldAndSlowedDownUntilTheCauseIsMended(Scenario scenario) throws IOException {
        Map<String, Object> directives = Map.of(BUFFER, "replica 64kb 0 0", "repl-backlog-size", "64kb");
        String config = scenario.config("tight", scenario.image(Scenario.SERVER_VERSION), directives);
        ValkeyClusterHandle cluster = scenario.handle("cache").create(Manifests.cluster(config, 1, 0));
        scenario.check(cluster).settled(LIMIT);
        Pod primary = cluster.member(0, true);
        try (RespConnection connection = RespConnection.open(primary.getStatus().getPodIP(), Duration.ofSeconds(10));
                CacheWriter writer = CacheWriter.fill(cluster::addresses, 4 << 20, () -> false, 60)) {
            // Each full sync takes some seconds, as that of a large shard does.
            connection.call("CONFIG", "SET", "rdb-key-save-delay", "4000").text();

            cluster.patch(Map.of("replicasPerShard", 1));
            cluster.awaitMessage("has not finished a full sync", LIMIT);
            Patience.until(
                    LIMIT,
                    "a pause",
                    () -> Servers.directive(primary, "repl-diskless-sync-delay").equals("30"));
            long before = forks(connection);
            Patience.pause(Duration.ofSeconds(25));

            assertThat(before).as("forks without a pause").isGreaterThan(10);
            assertThat(forks(connection) - before).as("forks with it").isLessThanOrEqualTo(1);

            scenario.change(ValkeyKind.CONFIG, config, Map.of("valkey", Map.of(BUFFER, "replica 16mb 0 0")));
            scenario.check(cluster).settled(LIMIT);
            assertThat(writer.failures()).isEmpty();
        }
    }

    private static long forks(RespConnection connection) throws IOException {
        return Long.parseLong(connection.call("INFO", "stats").text().replaceFirst("(?s).*total_forks:(\\d+).*", "$1"));
    }
}
