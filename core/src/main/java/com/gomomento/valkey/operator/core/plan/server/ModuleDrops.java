package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the modules that a spec would take away from a cluster.
 *
 * <p>No server tells whether a module is in use. Its data may be in any key or outside of keys, and it may have commands without any
 * data. So a module that a primary has loaded counts as in use until the user names it in {@link #ANNOTATION}. Even then, each new pod
 * has to prove that it can hold the data without it (see {@code ModuleFit}).
 */
public final class ModuleDrops {

    /** Annotation of a ValkeyCluster: the names of modules that no client uses any more, separated by commas. */
    public static final String ANNOTATION = SpecResolver.RESERVED_PREFIX + "drop-modules";

    private ModuleDrops() {}

    /** Returns the names in {@link #ANNOTATION}, in lower case. */
    public static Set<String> allowed(ClusterDeclaration declaration) {
        return Stream.of(declaration
                        .requests()
                        .getOrDefault(ANNOTATION, "")
                        .toLowerCase(Locale.ROOT)
                        .split("[,\\s]+"))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    /**
     * Returns why a spec must not be used; empty if it drops no module without the user's consent.
     *
     * @param before the last usable spec, unless pods have failed with it. Its list tells what volumes may hold when all pods are gone.
     */
    public static Optional<String> refusal(
            ClusterSpec spec, ClusterDeclaration declaration, Observation observation, Optional<ClusterSpec> before) {
        if (declaration.formedAt().isEmpty()) {
            return Optional.empty();
        }
        List<ModuleLine> wanted = ModuleLine.in(spec.server().directives());
        SortedSet<String> dropped = new TreeSet<>();
        List<PodView> holders = holders(observation);
        for (PodView pod : holders) {
            dropped.addAll(dropped(ServerConfig.modules(pod), loaded(observation.report(pod.name())), wanted));
        }
        if (before.isPresent() && holders.isEmpty() && declaration.storage().isPresent()) {
            List<ModuleLine> named = ModuleLine.in(before.get().server().directives()).stream()
                    .filter(line -> line.name().isPresent())
                    .toList();
            dropped.addAll(dropped(named, Optional.empty(), wanted));
        }
        Set<String> allowed = allowed(declaration);
        // While a primary is silent, only the path of its loadmodule is known, and the annotation has the name.
        if (dropped.stream().allMatch(name -> allowed.contains(name) || (name.contains("/") && !allowed.isEmpty()))) {
            return Optional.empty();
        }
        String names = String.join(",", dropped);
        return Optional.of("the new spec would drop the module " + names
                + ", which may be in use; list it in the ValkeyImage, or delete its data and annotate the ValkeyCluster with "
                + ANNOTATION + "=" + names);
    }

    /**
     * Returns the modules of a server that these lines are known not to load: their names or, if no name is known, their paths.
     *
     * @param runs what the server was started with
     * @param loaded what it reports, if it does
     */
    public static SortedSet<String> dropped(
            List<ModuleLine> runs, Optional<LoadedModules> loaded, List<ModuleLine> wanted) {
        SortedSet<String> dropped = new TreeSet<>();
        // Only a server that has started tells which module is in a new loadmodule.
        if (wanted.stream().anyMatch(line -> line.name().isEmpty() && !line.isAmong(runs))) {
            return dropped;
        }
        for (ModuleLine line : runs) {
            if (line.isAmong(wanted)) {
                continue;
            }
            if (loaded.isEmpty()
                    || line.name()
                            .filter(name -> loaded.get().names().contains(name))
                            .isPresent()) {
                dropped.add(line.name().orElseGet(line::path));
            } else {
                SortedSet<String> unlisted = loaded.get().added();
                unlisted.removeAll(ModuleLine.names(runs));
                unlisted.removeAll(ModuleLine.names(wanted));
                dropped.addAll(unlisted);
            }
        }
        return dropped;
    }

    /** Returns the modules that a server reports; empty if it does not. */
    public static Optional<LoadedModules> loaded(NodeReport report) {
        return report instanceof NodeReport.Reachable answer
                ? answer.load().details().modules()
                : Optional.empty();
    }

    /** Returns the primaries or, without any, all pods that have ever answered. A module that only replicas have has no data. */
    private static List<PodView> holders(Observation observation) {
        List<PodView> primaries = new ArrayList<>();
        List<PodView> known = new ArrayList<>();
        for (PodView pod : observation.kubernetes().pods().values()) {
            Optional<NodeRecord.Status> status = Optional.ofNullable(
                            observation.kubernetes().records().get(pod.name()))
                    .map(NodeRecord::status)
                    .filter(recorded -> recorded.nodeId().isPresent());
            status.ifPresent(_ -> known.add(pod));
            if (observation.report(pod.name()) instanceof NodeReport.Reachable answer
                    ? !answer.self().slots().isEmpty()
                    : status.filter(recorded -> recorded.lifecycle() != Lifecycle.JOINING
                                    && recorded.role().equals(Optional.of(Role.PRIMARY)))
                            .isPresent()) {
                primaries.add(pod);
            }
        }
        return primaries.isEmpty() ? known : primaries;
    }
}
