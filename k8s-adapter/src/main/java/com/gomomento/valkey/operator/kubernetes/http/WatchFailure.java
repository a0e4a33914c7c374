package com.gomomento.valkey.operator.kubernetes.http;

/** Thrown if a list or watch is refused or breaks off. Only one case is handled differently: an expired version. */
public final class WatchFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean expired;

    public WatchFailure(String reason, boolean expired) {
        super(reason);
        this.expired = expired;
    }

    /** True if the API server no longer has the version to watch from. Then a new list is needed. */
    public boolean expired() {
        return expired;
    }

    /** The reason, in the API server's own words if it gave one. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
