package com.gomomento.valkey.operator.harness;

import com.gomomento.valkey.operator.harness.scenario.WaitedInVain;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Gives a second try only to an integration test that has missed a time limit. Failsafe repeats every failed test, so this fails the
 * repetition of any other before it begins. A race that loses data in one run of ten would otherwise fail one build of a hundred.
 */
public final class SecondTry implements BeforeEachCallback, TestWatcher {

    /** Failsafe repeats a test in the same JVM, but with new extensions. */
    private static final Map<String, Throwable> FINAL = new ConcurrentHashMap<>();

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        if (cause != null && !isOnlyLate(cause)) {
            FINAL.putIfAbsent(context.getUniqueId(), cause);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Throwable first = FINAL.get(context.getUniqueId());
        if (first != null) {
            throw new AssertionError("no second try after: " + first.getMessage(), first);
        }
    }

    /** JUnit adds what the checks after a test find to the test's own failure, as suppressed ones. */
    static boolean isOnlyLate(Throwable failure) {
        return isLate(failure) && Arrays.stream(failure.getSuppressed()).allMatch(SecondTry::isOnlyLate);
    }

    private static boolean isLate(Throwable failure) {
        return switch (failure) {
            case WaitedInVain wait -> !String.valueOf(wait.getMessage()).contains(WaitedInVain.FOR_DATA);
            case SocketTimeoutException _, TimeoutException _ -> true;
            case AssertionError _ -> false;
            default -> failure.getCause() != null && isLate(failure.getCause());
        };
    }
}
