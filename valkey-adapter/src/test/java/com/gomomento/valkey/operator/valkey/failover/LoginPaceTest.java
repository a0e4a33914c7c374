package com.gomomento.valkey.operator.valkey.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginPaceTest {

    private static final Duration LONGEST = Duration.ofSeconds(20);

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, 0, Long.MAX_VALUE})
    void onlyACrowdWaitsAndNeverForLong(long now) {
        LoginPace pace = new LoginPace(now, LONGEST);

        List<Duration> delays =
                Stream.generate(() -> pace.delay(now)).limit(10_000).toList();

        assertThat(delays.subList(0, 100)).containsOnly(Duration.ZERO);
        assertThat(delays.subList(100, 3000)).doesNotHaveDuplicates();
        assertThat(delays).isSorted().endsWith(LONGEST);
        assertThat(pace.delay(now + LONGEST.plusSeconds(1).toNanos())).isZero();
    }
}
