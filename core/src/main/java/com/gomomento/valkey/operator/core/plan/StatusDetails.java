package com.gomomento.valkey.operator.core.plan;

import java.util.Optional;

/** Further fields of the status of a ValkeyCluster. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class StatusDetails {
    /** Nothing further. */
    public static final StatusDetails NONE = new StatusDetails(Optional.empty());

    private final Optional<ExternalAddress> external;

    private StatusDetails(Optional<ExternalAddress> external) {
        this.external = external;
    }

    /** Returns {@code status.external}; empty while no Service can be reached from outside of Kubernetes. */
    public Optional<ExternalAddress> external() {
        return external;
    }

    /** Returns a copy with another {@link #external}. */
    public StatusDetails withExternal(Optional<ExternalAddress> other) {
        return new StatusDetails(other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StatusDetails that && external.equals(that.external);
    }

    @Override
    public int hashCode() {
        return external.hashCode();
    }

    @Override
    public String toString() {
        return "StatusDetails[external=" + external + "]";
    }
}
