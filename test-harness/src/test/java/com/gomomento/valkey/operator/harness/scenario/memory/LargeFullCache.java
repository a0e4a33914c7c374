package com.gomomento.valkey.operator.harness.scenario.memory;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** As {@link FullCacheIT}, with 1 GiB a pod: {@code ./dev test it LargeFullCache}. It runs only when it is asked for by name. */
@ScenarioTest
@LeavesOperatorAlone
@Execution(ExecutionMode.SAME_THREAD)
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LargeFullCache {

    private static final Duration STEP = Duration.ofMinutes(5);

    @Test
    void withEviction(Scenario scenario) throws IOException {
        FullCache.live(scenario, 1024, true, STEP);
    }

    @Test
    void withoutEviction(Scenario scenario) throws IOException {
        FullCache.live(scenario, 1024, false, STEP);
    }
}
