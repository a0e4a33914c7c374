package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * {@code spec.rollout} of a ValkeyConfig: how fast a shared change reaches the clusters that use it.
 *
 * @param maxClusters how many clusters may update at a time: a whole number, or a percentage such as {@code 10%}
 * @param maxFailed how many clusters may fail with a change before it stops
 */
public record RolloutLimits(Optional<String> maxClusters, Optional<Integer> maxFailed) {

    /** Nothing is set, so the limits of the base apply, or the defaults. */
    public static final RolloutLimits NONE = new RolloutLimits(Optional.empty(), Optional.empty());

    private static final String DEFAULT_MAX_CLUSTERS = "10%";
    private static final Pattern MAX_CLUSTERS = Pattern.compile("[0-9]{1,6}|(100|[0-9]{1,2}) ?%");

    /** Throws {@link IllegalArgumentException} for a value that is not allowed. */
    public RolloutLimits {
        maxClusters.ifPresent(text -> Check.that(
                MAX_CLUSTERS.matcher(text).matches(),
                "spec.rollout.maxClusters is '" + text + "', allowed is 0 to 999999, or 0% to 100%"));
        maxFailed.ifPresent(most -> Check.atLeast("spec.rollout.maxFailed", 0, most));
    }

    /** Returns the limits of a cluster: each from the nearest ValkeyConfig that sets it. */
    public static RolloutLimits of(ClusterDeclaration cluster, Catalog catalog) {
        return References.configs(cluster, catalog).stream()
                .flatMap(name -> References.config(catalog, name).stream())
                .map(config -> config.rollout())
                .reduce(
                        NONE,
                        (own, base) -> new RolloutLimits(
                                own.maxClusters.or(base::maxClusters), own.maxFailed.or(base::maxFailed)));
    }

    /** Returns how many of these {@code clusters} may update at a time. A percentage is rounded up. */
    public int atATime(int clusters) {
        String text = maxClusters.orElse(DEFAULT_MAX_CLUSTERS);
        int number = Integer.parseInt(text.replace("%", "").strip());
        return text.endsWith("%") ? Math.ceilDiv(clusters * number, 100) : number;
    }
}
