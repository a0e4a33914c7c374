package com.gomomento.valkey.operator.core.objects;

/**
 * One object in a cluster's namespace.
 *
 * @param version {@code metadata.resourceVersion}
 */
public record ObjectRef(Kind kind, String name, String uid, String version) {

    /** The kinds of objects that the operator writes. */
    public enum Kind {
        CLUSTER("ValkeyCluster"),
        NODE("ValkeyNode"),
        BACKUP("ValkeyBackup"),
        /** The pod of a server. */
        POD("Pod"),
        /** The pod of a mover, or one that reads a volume. */
        MOVER("Pod"),
        CLAIM("PersistentVolumeClaim"),
        SERVICE("Service"),
        ENDPOINT_SLICE("EndpointSlice"),
        CONFIG_MAP("ConfigMap"),
        SECRET("Secret"),
        DISRUPTION_BUDGET("PodDisruptionBudget"),
        NETWORK_POLICY("NetworkPolicy");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /** True for both kinds of pods. */
        public boolean isPod() {
            return this == POD || this == MOVER;
        }
    }

    /** Returns kind and name, for people to read. */
    public String words() {
        return kind.word + " " + name;
    }
}
