package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who may use a ValkeyConfig, and for how large a cluster. A cluster must meet the restrictions of its ValkeyConfig and of
 * all bases of it, so a ValkeyConfig can only narrow what its base allows.
 *
 * @param namespaceSelector the namespaces whose clusters may use it; all if empty
 * @param maxShards 1 or more
 * @param maxReplicasPerShard 0 or more
 */
public record Restrictions(
        Optional<Selector> namespaceSelector, Optional<Integer> maxShards, Optional<Integer> maxReplicasPerShard) {

    /** Every cluster may use the ValkeyConfig. */
    public static final Restrictions NONE = new Restrictions(Optional.empty(), Optional.empty(), Optional.empty());

    /** Kubernetes sets this label on every namespace, so it is known without reading the Namespace. */
    private static final String NAME = "kubernetes.io/metadata.name";

    /** Throws {@link IllegalArgumentException} for a number outside of its range. */
    public Restrictions {
        maxShards.ifPresent(most -> Check.atLeast("spec.maxShards", 1, most));
        maxReplicasPerShard.ifPresent(most -> Check.atLeast("spec.maxReplicasPerShard", 0, most));
    }

    /** True if the cluster meets the restrictions of its ValkeyConfig and of all bases. */
    public static boolean allow(ClusterDeclaration cluster, Catalog catalog) {
        return refusal(cluster, catalog).isEmpty();
    }

    /** True if {@link Tenant#withNamespaceLabels} is needed to decide whether the cluster may use its ValkeyConfig, or which it may use. */
    public static boolean needLabels(ClusterDeclaration cluster, Catalog catalog) {
        Stream<Restrictions> all = Choices.lacksConfig(cluster, catalog)
                ? catalog.configs().keySet().stream()
                        .flatMap(name -> References.config(catalog, name).stream())
                        .map(Catalog.Config::restrictions)
                : inForce(cluster, catalog).stream().map(ConfigChain.Sourced::value);
        return all.flatMap(Restrictions::requirements)
                .anyMatch(requirement -> !requirement.key().equals(NAME));
    }

    /**
     * Returns the first rule that the cluster breaks, as a sentence. Namespaces come first, so that a cluster learns nothing
     * else about a ValkeyConfig that it may not use.
     */
    static Optional<String> refusal(ClusterDeclaration cluster, Catalog catalog) {
        if (References.config(catalog, cluster.configRef())
                .filter(config ->
                        config.baseRef().isEmpty() && config.restrictions().equals(NONE))
                .isPresent()) {
            // Most ValkeyConfigs have no base and no restrictions, and every step comes here.
            return Optional.empty();
        }
        List<ConfigChain.Sourced<Restrictions>> chain = inForce(cluster, catalog);
        Tenant tenant = catalog.tenant();
        Stream<Optional<String>> byNamespace =
                chain.stream().map(config -> config.value().ofNamespace(named(config, cluster), cluster, tenant));
        Stream<Optional<String>> bySize =
                chain.stream().map(config -> config.value().ofSize(named(config, cluster), cluster, tenant));
        return Stream.concat(byNamespace, bySize).flatMap(Optional::stream).findFirst();
    }

    private static List<ConfigChain.Sourced<Restrictions>> inForce(ClusterDeclaration cluster, Catalog catalog) {
        List<ConfigChain.Sourced<Restrictions>> chain = new ArrayList<>();
        for (String name : References.configs(cluster, catalog)) {
            References.config(catalog, name)
                    .ifPresent(config -> chain.add(new ConfigChain.Sourced<>(config.restrictions(), name)));
        }
        return chain;
    }

    private static String named(ConfigChain.Sourced<Restrictions> config, ClusterDeclaration cluster) {
        return config.config().equals(cluster.configRef())
                ? config.where()
                : config.where() + ", a base of '" + cluster.configRef() + "',";
    }

    private Stream<Selector.Requirement> requirements() {
        return namespaceSelector.stream().flatMap(selector -> selector.requirements().stream());
    }

    private Optional<String> ofNamespace(String config, ClusterDeclaration cluster, Tenant tenant) {
        String namespace = cluster.key().namespace();
        for (Selector.Requirement requirement : requirements().toList()) {
            Optional<Map<String, String>> labels =
                    requirement.key().equals(NAME) ? Optional.of(Map.of(NAME, namespace)) : tenant.namespaceLabels();
            if (labels.isEmpty()) {
                return Optional.of(
                        config + " has a namespaceSelector, but the operator may not read the labels of namespace '"
                                + namespace + "', so ask an administrator to give it the right to get namespaces");
            }
            if (!requirement.holds(labels.get())) {
                return Optional.of(config + " may not be used in namespace '" + namespace
                        + "', whose labels don't match '" + requirement
                        + "' of its namespaceSelector, so choose another ValkeyConfig or ask an administrator");
            }
        }
        return Optional.empty();
    }

    private Optional<String> ofSize(String config, ClusterDeclaration cluster, Tenant tenant) {
        return tenant.autoscalingMaxShards()
                .flatMap(shards -> above("spec.autoscaling.maxShards", shards, maxShards, config))
                .or(() -> above("spec.shards", cluster.shards(), maxShards, config))
                .or(() -> above("spec.replicasPerShard", cluster.replicasPerShard(), maxReplicasPerShard, config));
    }

    private static Optional<String> above(String field, int value, Optional<Integer> cap, String config) {
        return cap.filter(most -> value > most)
                .map(most -> field + " is " + value + ", but " + config + " allows at most " + most
                        + ", so lower it or choose another ValkeyConfig");
    }
}
