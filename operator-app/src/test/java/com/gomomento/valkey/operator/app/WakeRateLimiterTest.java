package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Without the pace, a tenant that changes an object in a loop keeps the operator's processor busy with its clusters. */
class WakeRateLimiterTest {
    private static final Duration TIMER = Duration.ofSeconds(5);

    @Test
    void aFloodDelaysItsOwnNamespaceUntilItsTimerAtMost() {
        WakeRateLimiter pace = new WakeRateLimiter();
        for (int step = 0; step < 1000; step++) {
            assertThat(pace.delay("flood", 0, TIMER)).isZero();
        }
        assertThat(pace.delay("flood", 0, TIMER)).isEqualTo(Duration.ofMillis(20));
        for (int step = 0; step < 10_000; step++) {
            assertThat(pace.delay("flood", 0, TIMER)).isPositive().isLessThanOrEqualTo(TIMER);
        }
        assertThat(pace.delay("shop", 0, TIMER)).isZero();
        assertThat(pace.delay("flood", Duration.ofSeconds(6).toNanos(), TIMER)).isZero();
    }
}
