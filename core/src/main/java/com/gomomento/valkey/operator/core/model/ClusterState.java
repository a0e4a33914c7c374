package com.gomomento.valkey.operator.core.model;

/** The state of a cluster in one word, as {@code status.state} shows it. */
public enum ClusterState {
    /** The cluster is being formed and has never served. */
    CREATING("Creating"),
    /** The observed cluster matches the spec of the current generation. */
    ACTIVE("Active"),
    /** The cluster was active before. The operator is applying a change or repairing a member. */
    UPDATING("Updating"),
    /** An input is invalid. No change begins, but repairs go on with the last valid spec. */
    INVALID("Invalid"),
    /** The cluster never formed, and can't form with the current input. */
    FAILED("Failed");

    private final String word;

    ClusterState(String word) {
        this.word = word;
    }

    /** Returns the word that {@code status.state} uses. */
    public String word() {
        return word;
    }
}
