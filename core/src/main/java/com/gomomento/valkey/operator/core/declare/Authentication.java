package com.gomomento.valkey.operator.core.declare;

/** {@code spec.authentication} of a ValkeyCluster or a ValkeyConfig. It counts only while neither of them names a user. */
public enum Authentication {
    /** The operator generates a password for the user {@code default}. */
    REQUIRED("Required"),
    /** Everybody who can reach the cluster may run every command. */
    NONE("None");

    private final String word;

    Authentication(String word) {
        this.word = word;
    }

    /** Returns the value of the field. */
    public String word() {
        return word;
    }
}
