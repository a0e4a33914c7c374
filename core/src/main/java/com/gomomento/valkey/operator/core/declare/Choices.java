package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.FirstFew;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a team which ValkeyConfigs and ValkeyRoles it may name. It can't list them itself, because they are cluster-scoped, and a
 * ValkeyConfig may have password hashes.
 */
final class Choices {

    private static final int SHOWN = 30;

    private Choices() {}

    /** True if the cluster names no ValkeyConfig that exists, so that its message has the {@link #configs}. */
    static boolean lacksConfig(ClusterDeclaration cluster, Catalog catalog) {
        return !catalog.configs().containsKey(cluster.configRef());
    }

    static Optional<String> configs(ClusterDeclaration cluster, Catalog catalog) {
        return words(catalog.configs().keySet().stream()
                        .filter(name -> Restrictions.allow(cluster.withConfigRef(name), catalog)))
                .map(names -> "this cluster may use these ValkeyConfigs: " + names);
    }

    static Optional<String> roles(Catalog catalog) {
        return words(catalog.roles().keySet().stream()).map(names -> "there are these ValkeyRoles: " + names);
    }

    private static Optional<String> words(Stream<String> names) {
        return Optional.of(FirstFew.of(names, SHOWN)).filter(text -> !text.isEmpty());
    }
}
