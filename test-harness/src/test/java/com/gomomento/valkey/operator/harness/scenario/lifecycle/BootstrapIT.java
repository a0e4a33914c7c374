package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters of every shape form, and then nothing more happens. */
@ScenarioTest
@LeavesOperatorAlone
class BootstrapIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** In one case calm lasts longer than the 30 s between two heartbeats, which must write nothing. */
    @ParameterizedTest(name = "{0} x {1} on server {2}, then {3} s of calm")
    @CsvSource({
        "1, 0, 9.1.2, 10",
        "1, 1, 9.1.2, 10",
        "2, 0, 9.1.2, 10",
        "3, 1, 9.1.2, 35",
        "6, 2, 9.1.2, 20",
        "3, 1, 8.1.1, 20"
    })
    void forms(int shards, int replicas, String version, int calmSeconds, Scenario scenario) {
        String config = scenario.config("own", scenario.image(version), Map.of());
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, shards, replicas));
        CommonChecks checks = scenario.check(cluster);
        checks.settled(LIMIT);
        assertThat(cluster.view().version()).isEqualTo(version);
        assertThat(cluster.view().servingShards()).isEqualTo(shards);
        assertThat(cluster.view().endpoint()).isEqualTo("shop." + scenario.namespace() + ".svc.cluster.local:6379");
        cluster.writeCanaries().assertAll();
        checks.calm(Duration.ofSeconds(calmSeconds));
    }
}
