package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code spec.resources} and {@code spec.valkey} of a ValkeyCluster. They win over its ValkeyConfig, as far as {@link AllowedOverrides} lets them.
 *
 * @param cpu Kubernetes quantity
 * @param memory Kubernetes quantity
 * @param cpuLimit whether {@code cpu} is also a limit
 * @param directives values as text, by name
 */
public record Overrides(
        Optional<String> cpu,
        Optional<String> memory,
        Optional<CpuLimit> cpuLimit,
        SortedMap<String, String> directives) {

    /** The cluster takes everything from its ValkeyConfig. */
    public static final Overrides NONE =
            new Overrides(Optional.empty(), Optional.empty(), Optional.empty(), new TreeMap<>());

    /** Copies the directives. */
    public Overrides {
        directives = Check.sortedCopy(directives);
    }
}
