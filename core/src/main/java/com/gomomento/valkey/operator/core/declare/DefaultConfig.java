package com.gomomento.valkey.operator.core.declare;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses the ValkeyConfig of a cluster without {@code spec.configRef}. The choice is noted in an annotation of the ValkeyCluster, because
 * backup tools restore annotations and drop the status. An adapter reads that annotation as {@link ClusterDeclaration#configRef}.
 */
public final class DefaultConfig {

    /** A ValkeyConfig is a default if this annotation is {@code true}. */
    public static final String MARK = SpecResolver.RESERVED_PREFIX + "default";

    /** This annotation of a ValkeyCluster names the ValkeyConfig that it keeps. */
    public static final String CHOICE = SpecResolver.RESERVED_PREFIX + "config";

    static final String MISSING = "spec.configRef is not set, and no ValkeyConfig has the annotation " + MARK
            + ": \"true\"; set spec.configRef, or ask an administrator of the Kubernetes cluster to apply catalog.yaml";

    private DefaultConfig() {}

    /**
     * Returns the name that the annotation {@link #CHOICE} has to get. The result is empty if nothing needs to be written.
     *
     * @param stored the cluster's last valid spec. {@code kubectl replace} removes the annotation, and must not move the cluster to a new default.
     */
    public static Optional<String> toNote(ClusterDeclaration cluster, Catalog catalog, Optional<StoredSpec> stored) {
        if (cluster.configRef().isEmpty()) {
            return stored.map(spec -> spec.declaration().configRef()).or(() -> newest(catalog));
        }
        // The user has named another ValkeyConfig. If that field is removed later, the cluster must not jump back.
        String noted = cluster.requests().getOrDefault(CHOICE, cluster.configRef());
        return noted.equals(cluster.configRef()) || !catalog.configs().containsKey(cluster.configRef())
                ? Optional.empty()
                : Optional.of(cluster.configRef());
    }

    /** Of several defaults, the one that was created last wins. Kubernetes treats StorageClasses in the same way. */
    static Optional<String> newest(Catalog catalog) {
        SortedMap<Instant, String> defaults = new TreeMap<>();
        for (String name : catalog.configs().keySet()) {
            References.config(catalog, name)
                    .flatMap(config -> config.defaultSince())
                    .ifPresent(created -> defaults.putIfAbsent(created, name));
        }
        return Optional.ofNullable(defaults.lastEntry()).map(Map.Entry::getValue);
    }
}
