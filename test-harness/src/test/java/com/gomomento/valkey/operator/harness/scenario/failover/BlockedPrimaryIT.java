package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The operator deletes the pod of a primary that hangs. If the server wakes up in its grace period, it answers writes that its successor lacks. */
@ScenarioTest
@LeavesOperatorAlone
class BlockedPrimaryIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** A frozen process stands for one in a long transaction, because the test can choose when it goes on. The operator can't tell them apart. */
    @Test
    void aPrimaryThatGoesOnInItsGracePeriodIsReported(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Pod blocked = cluster.member(0, true);

        try (RespConnection client = RespConnection.open(blocked.getStatus().getPodIP(), LIMIT)) {
            client.call("PING");
            scenario.faults().freeze(blocked);
            // This key is of shard 0. A primary without a write is not reported if the operator can still ask it.
            client.send(List.of(List.of("SET", "b", "late")));
            scenario.faults().thawWhenTerminated(blocked, LIMIT);
            scenario.check(cluster).replaced(blocked, LIMIT);
        }

        assertThat(new Claims(scenario, cluster).condition("DataLost"))
                .contains("shard 0 may have lost acknowledged writes")
                .containsAnyOf(
                        "its primary " + blocked.getMetadata().getName() + " was blocked",
                        "the former primary had further changes");
    }

    @Test
    void aPrimaryThatNeverWakesUpStaysQuiet(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Pod blocked = cluster.member(0, true);

        scenario.faults().freeze(blocked);
        scenario.check(cluster).replaced(blocked, LIMIT);

        assertThat(new Claims(scenario, cluster).condition("DataLost")).isEmpty();
    }
}
