package com.gomomento.valkey.operator.core.model;

/** {@code resources.cpuLimit}, which says whether {@code resources.cpu} is also the limit of a server. */
public enum CpuLimit {
    /** The request and the limit are equal. */
    SAME_AS_REQUEST("SameAsRequest"),
    /** The server may use all CPU that its Kubernetes node has to spare. */
    NONE("None");

    private final String word;

    CpuLimit(String word) {
        this.word = word;
    }

    /** Returns the word that custom resources use. */
    public String word() {
        return word;
    }
}
