package com.gomomento.valkey.operator.core.declare;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * How a user logs in, and what happens when a password is revoked. Begin with {@link #DEFAULT}.
 *
 * @param noPassword true if everybody may log in as this user
 * @param gracePeriodSeconds how long a password stays valid after it was overwritten in its Secret, as the user wrote it
 * @param keepConnections true if the user's connections stay open when a password ends, or when the user gets its first one
 */
@RecordBuilder
public record LoginOptions(boolean noPassword, long gracePeriodSeconds, boolean keepConnections)
        implements LoginOptionsBuilder.With {

    /** The user needs a password, and a revoked password ends at once, which closes the user's connections. */
    public static final LoginOptions DEFAULT = new LoginOptions(false, 0, false);

    /** The longest {@link #gracePeriodSeconds} that a spec may have. */
    public static final Duration LONGEST_GRACE_PERIOD = Duration.ofDays(30);
}
