package com.gomomento.valkey.operator.valkey.failover;

import java.time.Duration;

/**
 * Spreads out the logins of held connections. A login takes two more connections to verify the server, and a crash is noticed without a login. So
 * after a restart, the logins of thousands of connections must not delay the opening of the others.
 */
final class LoginPace {

    private static final long GAP_NANOS = Duration.ofMillis(5).toNanos();

    /** This many logins need not wait after a quiet time. */
    private static final int BURST = 100;

    private final Duration longest;
    private long lastTurn;

    /** Times are those of {@link System#nanoTime}. No login waits for more than {@code longest}. */
    LoginPace(long now, Duration longest) {
        this.longest = longest;
        this.lastTurn = now - BURST * GAP_NANOS;
    }

    /** Takes the next turn, and returns how long it is until then. */
    synchronized Duration delay(long now) {
        long ahead = Math.clamp(lastTurn - now + GAP_NANOS, (1 - BURST) * GAP_NANOS, longest.toNanos());
        lastTurn = now + ahead;
        return Duration.ofNanos(Math.max(0, ahead));
    }
}
