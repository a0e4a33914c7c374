package com.gomomento.valkey.operator.core.model;

/** {@code spec.mode}: how the servers of a cluster work together. It never changes. */
public enum ClusterMode {
    /** Valkey Cluster: the data is divided among shards, and clients connect to each of them. */
    CLUSTER("Cluster"),
    /** One primary with its replicas, which clients reach through a Service. */
    STANDALONE("Standalone");

    private final String word;

    ClusterMode(String word) {
        this.word = word;
    }

    /** Returns the word in the custom resource. */
    public String word() {
        return word;
    }
}
