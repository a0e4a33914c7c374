package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Tells whether a user's {@code maxmemory} leaves a server the memory that it needs beside its data. {@link MemoryBudget} has the
 * figures.
 */
public final class MemoryRisk {

    private static final String MAXMEMORY = "maxmemory";

    private MemoryRisk() {}

    /**
     * Returns why servers must not get this {@code maxmemory}: they would be killed as soon as they are full. Empty if pods run with
     * it, or with a worse one, because an upgrade of the operator must not stop them.
     */
    public static Optional<String> refusal(ClusterSpec spec, ClusterDeclaration declaration, Observation observation) {
        if (!isDeadly(spec)) {
            return Optional.empty();
        }
        Collection<PodView> pods = observation.kubernetes().pods().values();
        List<Double> running = pods.stream().flatMap(pod -> share(pod).stream()).toList();
        // Pods of early releases don't tell what they run with. Nor does a cluster that has lost all its pods.
        boolean unknown = running.size() < pods.size()
                || (pods.isEmpty() && declaration.formedAt().isPresent());
        boolean runs = running.stream().anyMatch(share -> share >= share(spec));
        return !unknown && !runs ? warning(spec) : Optional.empty();
    }

    /** Returns what is wrong with the {@code maxmemory} of a spec, and the largest safe value; empty if it is safe. */
    public static Optional<String> warning(ClusterSpec spec) {
        Resources resources = spec.server().resources();
        long safe = MemoryBudget.safeMaxmemory(resources.memoryBytes());
        String text = spec.server().directives().get(MAXMEMORY);
        if (text == null || !resources.limitsMemory() || ServerConfig.maxmemory(spec) <= safe) {
            return Optional.empty();
        }
        return Optional.of("maxmemory is " + text + " in a container of " + resources.memory()
                + (isDeadly(spec)
                        ? ", so the kernel kills each server as soon as it is full"
                        : ", so a full server lacks memory during a full sync")
                + "; lower maxmemory to " + MemorySize.inMegabytes(safe) + " or raise resources.memory");
    }

    private static boolean isDeadly(ClusterSpec spec) {
        return spec.server().directives().containsKey(MAXMEMORY)
                && ServerConfig.maxmemory(spec)
                        > MemoryBudget.largestMaxmemory(
                                spec.server().resources().memoryBytes());
    }

    private static double share(ClusterSpec spec) {
        return (double) ServerConfig.maxmemory(spec) / spec.server().resources().memoryBytes();
    }

    /** Returns which part of its memory a pod's server may use for data; 0 if its user has not said so. */
    private static Optional<Double> share(PodView pod) {
        Optional<Resources> resources = PodRecipe.resources(pod);
        String directives = pod.annotations().get(Markers.DIRECTIVES);
        if (resources.isEmpty() || directives == null) {
            return Optional.empty();
        }
        if (!resources.get().limitsMemory()) {
            return Optional.of(0.0);
        }
        long maxmemory = Optional.ofNullable(
                        Directives.parse(directives).values().get(MAXMEMORY))
                .flatMap(MemorySize::parseBytes)
                .orElse(0L);
        return Optional.of(maxmemory / (double) Math.max(1, resources.get().memoryBytes()));
    }
}
