package com.gomomento.valkey.operator.harness.scenario.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code kubectl describe} tells of a cluster's life. */
@ScenarioTest
@LeavesOperatorAlone
class EventsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void eachTurningPointIsOneEvent(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        for (int time = 1; time <= 2; time++) {
            cluster.patch(Map.of("configRef", "nowhere"));
            cluster.awaitEvent("Invalid x" + time + ": spec.configRef is 'nowhere'", LIMIT);
            cluster.patch(Map.of("configRef", scenario.plainConfig()));
            cluster.awaitEvent("Healed x" + time, LIMIT);
        }
        String heir = cluster.member(0, false).getMetadata().getName();
        scenario.faults().limitPods(1);
        scenario.faults().kill(cluster.member(0, true));
        assertThat(cluster.awaitEvent("FailedOver x1: pod " + heir, LIMIT)).contains("the former primary failed");
        assertThat(cluster.awaitEvent("Blocked", LIMIT)).contains("quota");
        scenario.faults().limitPods(4);
        scenario.faults().kill(cluster.pod(heir));
        cluster.awaitEvent("DataLost", LIMIT);

        cluster.awaitEvent("Unavailable", LIMIT);
        assertThat(cluster.events()).hasSizeLessThan(15);
        assertThat(scenario.bench().kubectl().run("-n", scenario.namespace(), "describe", "valkeycluster", "shop"))
                .containsPattern("Normal +Formed .* valkey-operator +the cluster serves at shop");
    }
}
