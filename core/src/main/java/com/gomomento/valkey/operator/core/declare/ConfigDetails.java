package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Sidecar;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Further fields of a ValkeyConfig. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class ConfigDetails {

    /** All fields have their defaults. */
    public static final ConfigDetails NONE = new ConfigDetails(new Values());

    private final Values values;

    private ConfigDetails(Values values) {
        this.values = values;
    }

    /** Only {@link #with} changes an instance, and only before anybody else can see it. */
    private static final class Values {
        RolloutLimits rollout = RolloutLimits.NONE;
        long generation = 0;
        Optional<List<Sidecar>> sidecars = Optional.empty();
        Optional<CpuLimit> cpuLimit = Optional.empty();
        Optional<AllowedOverrides> overrides = Optional.empty();
        Optional<Instant> defaultSince = Optional.empty();
        Optional<Authentication> authentication = Optional.empty();

        Values copy() {
            Values copy = new Values();
            copy.rollout = rollout;
            copy.generation = generation;
            copy.sidecars = sidecars;
            copy.cpuLimit = cpuLimit;
            copy.overrides = overrides;
            copy.defaultSince = defaultSince;
            copy.authentication = authentication;
            return copy;
        }

        List<Object> all() {
            return List.of(rollout, generation, sidecars, cpuLimit, overrides, defaultSince, authentication);
        }
    }

    private ConfigDetails with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new ConfigDetails(copy);
    }

    /** Returns {@code spec.rollout}. */
    public RolloutLimits rollout() {
        return values.rollout;
    }

    /** Returns a copy with another value of {@link #rollout}. */
    public ConfigDetails withRollout(RolloutLimits other) {
        return with(copy -> copy.rollout = other);
    }

    /** Returns {@code metadata.generation}; 0 if it is not known. */
    public long generation() {
        return values.generation;
    }

    /** Returns a copy with another value of {@link #generation}. */
    public ConfigDetails withGeneration(long other) {
        return with(copy -> copy.generation = other);
    }

    /** Returns {@code spec.sidecars}. If it is absent, the sidecars of the base apply. */
    public Optional<List<Sidecar>> sidecars() {
        return values.sidecars;
    }

    /** Returns a copy with another value of {@link #sidecars}. */
    public ConfigDetails withSidecars(Optional<List<Sidecar>> other) {
        return with(copy -> copy.sidecars = other.map(List::copyOf));
    }

    /** Returns {@code spec.resources.cpuLimit}. If it is absent, that of the base applies. */
    public Optional<CpuLimit> cpuLimit() {
        return values.cpuLimit;
    }

    /** Returns a copy with another value of {@link #cpuLimit}. */
    public ConfigDetails withCpuLimit(Optional<CpuLimit> other) {
        return with(copy -> copy.cpuLimit = other);
    }

    /** Returns {@code spec.overrides}. If it is absent, that of the base applies. */
    public Optional<AllowedOverrides> overrides() {
        return values.overrides;
    }

    /** Returns a copy with another value of {@link #overrides}. */
    public ConfigDetails withOverrides(Optional<AllowedOverrides> other) {
        return with(copy -> copy.overrides = other);
    }

    /** Returns when the ValkeyConfig was created, if it has the annotation {@link DefaultConfig#MARK}. */
    public Optional<Instant> defaultSince() {
        return values.defaultSince;
    }

    /** Returns a copy with another value of {@link #defaultSince}. */
    public ConfigDetails withDefaultSince(Optional<Instant> other) {
        return with(copy -> copy.defaultSince = other);
    }

    /** Returns {@code spec.authentication}. If it is absent, that of the base applies. */
    public Optional<Authentication> authentication() {
        return values.authentication;
    }

    /** Returns a copy with another value of {@link #authentication}. */
    public ConfigDetails withAuthentication(Optional<Authentication> other) {
        return with(copy -> copy.authentication = other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigDetails that && values.all().equals(that.values.all());
    }

    @Override
    public int hashCode() {
        return values.all().hashCode();
    }

    @Override
    public String toString() {
        return "ConfigDetails" + values.all();
    }
}
