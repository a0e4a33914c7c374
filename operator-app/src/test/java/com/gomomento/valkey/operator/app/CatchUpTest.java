package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CatchUpTest {

    private static final Duration PAUSE = Duration.ofMinutes(5);

    @Test
    void aTimerThatIsNearlyOnTimeIsNotDelayed() {
        assertThat(CatchUp.delay(Duration.ofMillis(100), Duration.ofMillis(100), 1_000, 1))
                .isEmpty();
    }

    @Test
    void afterAPauseTheStepsOfMoreClustersSpreadOverMoreTime() {
        assertThat(CatchUp.delay(PAUSE, PAUSE, 10, 1)).hasValue(Duration.ofMillis(150));
        assertThat(CatchUp.delay(PAUSE, PAUSE, 1_000, 0.2)).hasValue(Duration.ofSeconds(3));
        assertThat(CatchUp.delay(PAUSE, PAUSE, 10_000, 1)).hasValue(Duration.ofSeconds(15));
    }

    @Test
    void aStepIsNotPutOffForEver() {
        assertThat(CatchUp.delay(Duration.ofSeconds(1), PAUSE, 1_000, 1)).isEmpty();
    }
}
