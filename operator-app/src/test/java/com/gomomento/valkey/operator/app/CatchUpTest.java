package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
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
    void aChangeEndsTheDelayOfALateTimer() throws InterruptedException {
        Iterator<Optional<String>> waits =
                List.of(Optional.<String>empty(), Optional.of("object updated")).iterator();

        assertThat(CatchUp.await(PAUSE.negated(), () -> 1_000, _ -> waits.next()))
                .hasValue("object updated");
    }

    @Test
    void aStepIsNotPutOffForEver() {
        assertThat(CatchUp.delay(Duration.ofSeconds(1), PAUSE, 1_000, 1)).isEmpty();
    }
}
