package com.gomomento.valkey.operator.harness.scenario.memory;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Full servers under writes survive all that has them copied. {@link LargeFullCache} does the same with more data. */
@ScenarioTest
@LeavesOperatorAlone
class FullCacheIT {

    private static final Duration STEP = Duration.ofMinutes(2);

    @Test
    void withEviction(Scenario scenario) throws IOException {
        FullCache.live(scenario, 128, true, STEP);
    }

    @Test
    void withoutEviction(Scenario scenario) throws IOException {
        FullCache.live(scenario, 128, false, STEP);
    }
}
