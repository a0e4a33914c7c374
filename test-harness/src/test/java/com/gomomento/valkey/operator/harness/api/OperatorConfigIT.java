package com.gomomento.valkey.operator.harness.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.GuestOperator;
import com.gomomento.valkey.operator.harness.logs.LogLine;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The operator's own configuration. */
@ScenarioTest
@LeavesOperatorAlone
class OperatorConfigIT {

    private static final Duration END = Duration.ofMinutes(2);

    @Test
    void anUnknownZoneSpreadStopsTheProcessAtItsStart(Scenario scenario) {
        configure(scenario, "defaultZoneSpread", "sideways");
        try (GuestOperator guest = GuestOperator.watching(scenario, "sideways", Map.of("RUST_LOG", "info"))) {
            assertThat(guest.awaitEnd(END).getExitCode()).isEqualTo(1);
            assertThat(LogLine.problems(guest.printed(), onStandardError -> false))
                    .isEmpty();
            assertThat(guest.lines()).singleElement().satisfies(line -> {
                assertThat(line.level()).isEqualTo("ERROR");
                assertThat(line.message()).isEqualTo("operator configuration is invalid, stopping");
                assertThat(line.field("error").asString())
                        .contains("defaultZoneSpread", "'sideways'", "bestEffort or required");
            });
        }
    }

    @Test
    void metricsAreServedIfAskedFor(Scenario scenario) {
        scenario.cluster("shop", 1, 0);
        configure(scenario, "metricsPort", "8080");

        try (GuestOperator guest = GuestOperator.watching(scenario, "metrics", Map.of("RUST_LOG", "info"))) {
            guest.awaitRunning().awaitLine("ACL reconcile tick", END);
            String path = "/api/v1/namespaces/" + scenario.namespace() + "/pods/"
                    + guest.pod().getMetadata().getName() + ":8080/proxy/metrics";
            Supplier<String> page = () -> scenario.bench().kubectl().run("get", "--raw", path);

            Patience.until(
                    END,
                    "a step to be counted",
                    () -> page.get().matches("(?s).*valkey_operator_reconcile_seconds_count [1-9].*"));
            assertThat(page.get())
                    .contains(
                            "valkey_operator_leader 1",
                            "valkey_operator_waiting_clusters{reason=\"blocked\"}",
                            "valkey_operator_actions_total{action=\"FailoverAfterCrash\"} 0")
                    .doesNotContain("shop");
        }
    }

    @Test
    void aHostThatCannotLoadGlideSaysSoAndGoesOnWithSockets(Scenario scenario) {
        scenario.cluster("shop", 1, 0);
        configure(scenario, "transport", "glide");
        Map<String, String> environment = Map.of("RUST_LOG", "info", "JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=/usr");

        try (GuestOperator guest = GuestOperator.watching(scenario, "no-glide", environment)) {
            guest.awaitRunning().awaitLine("active tick", END);

            assertThat(guest.lines().getFirst()).satisfies(line -> {
                assertThat(line.message()).isEqualTo("GLIDE cannot be loaded, using sockets");
                assertThat(line.field("error").asString())
                        .startsWith("GLIDE's native library can't be loaded into /usr");
            });
        }
    }

    @Test
    void asShippedNothingListens(Scenario scenario) throws IOException {
        long process = scenario.bench().operator().processesOfOne().getFirst();

        for (String table : List.of("tcp", "tcp6")) {
            Path sockets = Path.of("/proc/" + process + "/net/" + table);
            if (Files.exists(sockets)) {
                assertThat(Files.readAllLines(sockets))
                        .as("sockets in the state LISTEN")
                        .noneMatch(line -> line.contains(":0000 0A "));
            }
        }
        assertThat(scenario.bench().operator().pods())
                .singleElement()
                .satisfies(pod -> assertThat(pod.getSpec().getContainers())
                        .allMatch(container -> container.getLivenessProbe() == null
                                && container.getReadinessProbe() == null
                                && container.getPorts().isEmpty()));
    }

    private static void configure(Scenario scenario, String key, String value) {
        scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "create",
                        "configmap",
                        "valkey-operator-config",
                        "--from-literal=" + key + "=" + value);
    }
}
