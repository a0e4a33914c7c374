package com.gomomento.valkey.operator.core.plan.situation;

import java.util.Optional;

/**
 * What has to become true before the operator goes on. It is not true yet.
 *
 * @param condition a clause that can follow "until" or "once", such as {@code pod b is in sync}
 */
public record WaitsUntil(String condition) {

    /** Returns an obstacle. A method that finds none returns an empty result. */
    public static Optional<WaitsUntil> waitsUntil(String condition) {
        return Optional.of(new WaitsUntil(condition));
    }

    /** Returns the condition, as messages quote it. */
    @Override
    public String toString() {
        return condition;
    }
}
