package com.gomomento.valkey.operator.core.observe;

import java.util.Optional;

/** Further objects that a cluster owns. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class ViewDetails {
    /** Nothing further. */
    public static final ViewDetails NONE = new ViewDetails(Optional.empty());

    private final Optional<ClientObjects> clientObjects;

    private ViewDetails(Optional<ClientObjects> clientObjects) {
        this.clientObjects = clientObjects;
    }

    /** Returns the objects by which clients find the cluster; empty if the adapter can't write such objects. */
    public Optional<ClientObjects> clientObjects() {
        return clientObjects;
    }

    /** Returns a copy with another {@link #clientObjects}. */
    public ViewDetails withClientObjects(Optional<ClientObjects> other) {
        return new ViewDetails(other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ViewDetails that && clientObjects.equals(that.clientObjects);
    }

    @Override
    public int hashCode() {
        return clientObjects.hashCode();
    }

    @Override
    public String toString() {
        return "ViewDetails[clientObjects=" + clientObjects + "]";
    }
}
