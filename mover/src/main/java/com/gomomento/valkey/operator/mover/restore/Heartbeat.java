package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.sink.Target;
import java.time.Duration;

/** Verifies the target once a second. A lost cause then ends early, and no server's {@code timeout} closes a connection that waits. */
final class Heartbeat {

    private static final long EVERY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Target target;
    private long last = System.nanoTime();

    Heartbeat(Target target) {
        this.target = target;
    }

    void beat() {
        if (System.nanoTime() - last >= EVERY_NANOS) {
            target.verify();
            last = System.nanoTime();
        }
    }
}
