package com.gomomento.valkey.operator.harness.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator that can't fetch logs has no fast failover, and says so before a Kubernetes node is lost. */
@ScenarioTest
@DisturbsOperator
class KubeletLogsIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String WARNING =
            "logs of servers can't be fetched, so a lost Kubernetes node gets no fast failover";

    @Test
    void aMissingRightIsReportedOnACalmDay(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);

        try (GuestOperator guest = GuestOperator.start(
                scenario,
                "blind",
                rules -> rules.stream()
                        .filter(rule -> !List.of("pods/log").equals(rule.getResources()))
                        .toList(),
                Map.of("RUST_LOG", "info"))) {
            assertThat(cluster.awaitEvent("FastFailoverUnavailable", LIMIT)).contains("forbidden", "pods/log");
            assertThat(guest.awaitLine(WARNING, LIMIT).level()).isEqualTo("WARN");
        }
        assertThat(scenario.operatorLines()).noneMatch(line -> line.says(WARNING));
    }
}
