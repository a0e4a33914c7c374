package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.Objects;
import java.util.Optional;

/** Further facts about a pod. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class PodDetails {

    /** Nothing further is known. */
    public static final PodDetails NONE = new PodDetails(Optional.empty(), false);

    private final Optional<Limits> limits;
    private final boolean asCreated;

    private PodDetails(Optional<Limits> limits, boolean asCreated) {
        this.limits = limits;
        this.asCreated = asCreated;
    }

    /**
     * Returns the limits of the server's container, whoever set them. An amount of 0 means no limit. Unlike {@link PodView#sizing}, they
     * are known on every Kubernetes, and also if only one of them is set.
     */
    public Optional<Limits> limits() {
        return limits;
    }

    /** Returns a copy with these limits. */
    public PodDetails withLimits(Limits other) {
        return new PodDetails(Optional.of(other), asCreated);
    }

    /** True if it is known that nobody has changed the pod's spec since admission. */
    public boolean asCreated() {
        return asCreated;
    }

    /** Returns a copy that says whether the pod's spec is as admission left it. */
    public PodDetails withAsCreated(boolean unchanged) {
        return new PodDetails(limits, unchanged);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PodDetails that && limits.equals(that.limits) && asCreated == that.asCreated;
    }

    @Override
    public int hashCode() {
        return Objects.hash(limits, asCreated);
    }

    @Override
    public String toString() {
        return "PodDetails[limits=" + limits + ", asCreated=" + asCreated + "]";
    }
}
