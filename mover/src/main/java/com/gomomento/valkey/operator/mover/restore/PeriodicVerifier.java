package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.sink.Target;
import java.time.Duration;

/** Verifies the target once a second. So a restore that can't succeed ends early, and no server's {@code timeout} closes an idle connection. */
final class PeriodicVerifier {

    private static final long EVERY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Target target;
    private long last = System.nanoTime();

    PeriodicVerifier(Target target) {
        this.target = target;
    }

    void verifyIfDue() {
        if (System.nanoTime() - last >= EVERY_NANOS) {
            target.verify();
            last = System.nanoTime();
        }
    }
}
