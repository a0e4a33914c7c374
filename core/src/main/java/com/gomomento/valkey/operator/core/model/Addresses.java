package com.gomomento.valkey.operator.core.model;

/** {@code spec.addresses}: to which addresses the servers of a sharded cluster send their clients. */
public enum Addresses {
    /** The names of Services, which outlive the pods. */
    STABLE("Stable"),
    /** The addresses of the pods, or with TLS their names. */
    POD("Pod");

    /**
     * The ValkeyCluster and its volumes have this annotation while it is to have stable addresses. So a cluster keeps what it has when the
     * field is not written.
     */
    public static final String NOTE = "valkey.gomomento.com/stable-addresses";

    private final String word;

    Addresses(String word) {
        this.word = word;
    }

    /** Returns the word in the custom resource. */
    public String word() {
        return word;
    }
}
