package com.gomomento.valkey.operator.core.declare;

import java.time.Duration;
import java.util.Objects;

/** How a user logs in, and what happens when a password is revoked. Begin with {@link #DEFAULT}. Immutable. */
public final class LoginOptions {

    /** The user needs a password, and a revoked password ends at once, which closes the user's connections. */
    public static final LoginOptions DEFAULT = new LoginOptions(false, 0, false);

    /** The longest {@link #gracePeriodSeconds} that a spec may have. */
    public static final Duration LONGEST_GRACE_PERIOD = Duration.ofDays(30);

    private final boolean noPassword;
    private final long gracePeriodSeconds;
    private final boolean keepConnections;

    private LoginOptions(boolean noPassword, long gracePeriodSeconds, boolean keepConnections) {
        this.noPassword = noPassword;
        this.gracePeriodSeconds = gracePeriodSeconds;
        this.keepConnections = keepConnections;
    }

    /** True if everybody may log in as this user. */
    public boolean noPassword() {
        return noPassword;
    }

    /** Returns a copy with another {@link #noPassword}. */
    public LoginOptions withNoPassword(boolean other) {
        return new LoginOptions(other, gracePeriodSeconds, keepConnections);
    }

    /** Returns how long a password stays valid after it was overwritten in its Secret, as the user wrote it. */
    public long gracePeriodSeconds() {
        return gracePeriodSeconds;
    }

    /** Returns a copy with another {@link #gracePeriodSeconds}. */
    public LoginOptions withGracePeriodSeconds(long other) {
        return new LoginOptions(noPassword, other, keepConnections);
    }

    /** True if the user's connections stay open when a password ends, or when the user gets its first one. */
    public boolean keepConnections() {
        return keepConnections;
    }

    /** Returns a copy with another {@link #keepConnections}. */
    public LoginOptions withKeepConnections(boolean other) {
        return new LoginOptions(noPassword, gracePeriodSeconds, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LoginOptions that
                && noPassword == that.noPassword
                && gracePeriodSeconds == that.gracePeriodSeconds
                && keepConnections == that.keepConnections;
    }

    @Override
    public int hashCode() {
        return Objects.hash(noPassword, gracePeriodSeconds, keepConnections);
    }

    @Override
    public String toString() {
        return "LoginOptions[noPassword=" + noPassword + ", gracePeriodSeconds=" + gracePeriodSeconds
                + ", keepConnections=" + keepConnections + "]";
    }
}
