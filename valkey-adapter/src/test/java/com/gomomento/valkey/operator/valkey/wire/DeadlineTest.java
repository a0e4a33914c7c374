package com.gomomento.valkey.operator.valkey.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** If the watcher slept through a deadline, a silent server would hold its cluster's step for ever. */
class DeadlineTest {

    @Test
    void anEarlierDeadlineOvertakesALaterOne() throws InterruptedException {
        try (Deadline late = Deadline.after(Duration.ofHours(1), () -> {})) {
            for (int i = 0; i < 20; i++) {
                passes(Duration.ofMillis(i % 3));
            }
            assertThat(late.hasPassed()).isFalse();
        }
    }

    @Test
    void aClosedDeadlineAbortsNothingAndHidesNoLaterOne() throws InterruptedException {
        Deadline closed = Deadline.after(Duration.ofSeconds(1), () -> {});
        closed.close();
        passes(Duration.ofMillis(1100));
        assertThat(closed.hasPassed()).isFalse();
    }

    @Test
    void noneOfManyAtOnceIsLost() throws InterruptedException {
        CountDownLatch aborted = new CountDownLatch(10_000);
        IntStream.range(0, 10_000)
                .parallel()
                .forEach(i -> Deadline.after(Duration.ofMillis(i % 7), aborted::countDown));
        assertThat(aborted.await(1, TimeUnit.MINUTES)).isTrue();
    }

    private static void passes(Duration limit) throws InterruptedException {
        CountDownLatch aborted = new CountDownLatch(1);
        try (Deadline deadline = Deadline.after(limit, aborted::countDown)) {
            assertThat(aborted.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(deadline.hasPassed()).isTrue();
        }
    }
}
