package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Reach;

/** Further fields of a ValkeyCluster. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class DeclarationDetails {
    /** Nothing further. */
    public static final DeclarationDetails NONE = new DeclarationDetails(Reach.DEFAULT);

    private final Reach reach;

    private DeclarationDetails(Reach reach) {
        this.reach = reach;
    }

    /** Returns {@code spec.mode}, {@code spec.service} and {@code spec.external}. */
    public Reach reach() {
        return reach;
    }

    /** Returns a copy with another {@link #reach}. */
    public DeclarationDetails withReach(Reach other) {
        return new DeclarationDetails(other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DeclarationDetails that && reach.equals(that.reach);
    }

    @Override
    public int hashCode() {
        return reach.hashCode();
    }

    @Override
    public String toString() {
        return "DeclarationDetails[reach=" + reach + "]";
    }
}
