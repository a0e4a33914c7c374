package com.gomomento.valkey.operator.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.WaitedInVain;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which failures get a second try. */
class SecondTryTest {

    @Test
    void aMissedTimeLimitGetsOne() {
        assertThat(SecondTry.isOnlyLate(waitFor("a pod"))).isTrue();
        assertThat(SecondTry.isOnlyLate(new UncheckedIOException(new SocketTimeoutException())))
                .isTrue();
    }

    @Test
    void aWrongValueAndAKeyThatNeverComesGetNone() {
        assertThat(SecondTry.isOnlyLate(catchThrowable(() -> assertThat("nil").isEqualTo("value"))))
                .isFalse();
        assertThat(SecondTry.isOnlyLate(waitFor(WaitedInVain.FOR_DATA + "a key")))
                .isFalse();
    }

    @Test
    void aLeakThatIsFoundAfterAMissedTimeLimitGetsNone() {
        Throwable late = waitFor("a pod");
        late.addSuppressed(new ScenarioFailure("a password is in the log"));

        assertThat(SecondTry.isOnlyLate(late)).isFalse();
    }

    private static Throwable waitFor(String what) {
        return catchThrowable(() -> Patience.until(Duration.ZERO, what, () -> false));
    }
}
