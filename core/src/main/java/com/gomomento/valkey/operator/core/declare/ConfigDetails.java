package com.gomomento.valkey.operator.core.declare;

import java.util.Objects;

/** Further fields of a ValkeyConfig. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class ConfigDetails {

    /** All fields have their defaults. */
    public static final ConfigDetails NONE = new ConfigDetails(RolloutLimits.NONE, 0);

    private final RolloutLimits rollout;
    private final long generation;

    private ConfigDetails(RolloutLimits rollout, long generation) {
        this.rollout = rollout;
        this.generation = generation;
    }

    /** Returns {@code spec.rollout}. */
    public RolloutLimits rollout() {
        return rollout;
    }

    /** Returns a copy with another {@link #rollout}. */
    public ConfigDetails withRollout(RolloutLimits other) {
        return new ConfigDetails(other, generation);
    }

    /** Returns {@code metadata.generation}; 0 if it is not known. */
    public long generation() {
        return generation;
    }

    /** Returns a copy with another {@link #generation}. */
    public ConfigDetails withGeneration(long other) {
        return new ConfigDetails(rollout, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigDetails that && rollout.equals(that.rollout) && generation == that.generation;
    }

    @Override
    public int hashCode() {
        return Objects.hash(rollout, generation);
    }

    @Override
    public String toString() {
        return "ConfigDetails[rollout=" + rollout + ", generation=" + generation + "]";
    }
}
