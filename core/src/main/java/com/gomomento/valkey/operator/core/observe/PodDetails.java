package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.Objects;
import java.util.Optional;

/** Further facts about a pod. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class PodDetails {

    /** None of these facts is known. */
    public static final PodDetails NONE = new PodDetails(Optional.empty(), false, Optional.empty());

    private final Optional<Limits> limits;
    private final boolean asCreated;
    private final Optional<String> volume;

    private PodDetails(Optional<Limits> limits, boolean asCreated, Optional<String> volume) {
        this.limits = limits;
        this.asCreated = asCreated;
        this.volume = volume;
    }

    /**
     * Returns the limits of the server's container, whoever set them. An amount of 0 means no limit. Unlike {@link PodView#sizing}, they are
     * known on every Kubernetes, and also if only one of them is set.
     */
    public Optional<Limits> limits() {
        return limits;
    }

    /** Returns a copy with another {@link #limits}. */
    public PodDetails withLimits(Limits other) {
        return new PodDetails(Optional.of(other), asCreated, volume);
    }

    /** True if it is known that nobody has changed the pod's spec since admission. */
    public boolean asCreated() {
        return asCreated;
    }

    /** Returns a copy with another {@link #asCreated}. */
    public PodDetails withAsCreated(boolean other) {
        return new PodDetails(limits, other, volume);
    }

    /** Returns the name of the PersistentVolumeClaim that has the server's files. */
    public Optional<String> volume() {
        return volume;
    }

    /** Returns a copy with another {@link #volume}. */
    public PodDetails withVolume(Optional<String> other) {
        return new PodDetails(limits, asCreated, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PodDetails that
                && limits.equals(that.limits)
                && asCreated == that.asCreated
                && volume.equals(that.volume);
    }

    @Override
    public int hashCode() {
        return Objects.hash(limits, asCreated, volume);
    }

    @Override
    public String toString() {
        return "PodDetails[limits=" + limits + ", asCreated=" + asCreated + ", volume=" + volume + "]";
    }
}
