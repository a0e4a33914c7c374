package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The status of a ValkeyConfig. It covers the clusters that use it directly or through {@code baseRef}. Each list is in the order of their
 * turns.
 *
 * @param generation of the ValkeyConfig that this describes
 * @param updated clusters that have all changes
 * @param updating clusters that are getting a change
 * @param waiting clusters that have not begun, or that are held up by something else
 * @param failed clusters that can't run with a change
 */
public record Report(
        long generation,
        List<ClusterKey> updated,
        List<ClusterKey> updating,
        List<ClusterKey> waiting,
        List<ClusterKey> failed) {

    /** Copies the lists. */
    public Report {
        updated = List.copyOf(updated);
        updating = List.copyOf(updating);
        waiting = List.copyOf(waiting);
        failed = List.copyOf(failed);
    }

    private enum Place {
        UPDATED,
        UPDATING,
        WAITING,
        FAILED
    }

    /** Returns the number of all its clusters. */
    public int clusters() {
        return updated.size() + updating.size() + waiting.size() + failed.size();
    }

    /** True if all its clusters have all changes. */
    public boolean isComplete() {
        return updated.size() == clusters();
    }

    /** Returns {@code Complete}, {@code Updating}, {@code Waiting} or {@code Failed}. */
    public String state() {
        if (!failed.isEmpty()) {
            return "Failed";
        }
        if (!updating.isEmpty()) {
            return "Updating";
        }
        return waiting.isEmpty() ? "Complete" : "Waiting";
    }

    /** Returns a sentence for people that names the first cluster to look at; empty if all is done. */
    public String message() {
        if (!failed.isEmpty()) {
            return first(failed)
                    + " failed with the change; read its status.message, then correct or revert the change";
        }
        if (!updating.isEmpty()) {
            return "updating " + first(updating);
        }
        return waiting.isEmpty() ? "" : "waiting for " + first(waiting) + "; its conditions say why";
    }

    private static String first(List<ClusterKey> clusters) {
        return clusters.getFirst() + (clusters.size() > 1 ? " (and " + (clusters.size() - 1) + " more)" : "");
    }

    static SortedMap<String, Report> all(List<Participant> clusters, Catalog catalog) {
        Map<String, List<String>> chains = new HashMap<>();
        Map<String, Map<Place, List<ClusterKey>>> places = new HashMap<>();
        for (Participant cluster : clusters) {
            Place place = place(cluster);
            List<String> configs = chains.computeIfAbsent(
                    cluster.cluster().configRef(), _ -> References.configs(cluster.cluster(), catalog));
            for (String config : cluster.withFormerConfigs(configs)) {
                places.computeIfAbsent(config, _ -> new EnumMap<>(Place.class))
                        .computeIfAbsent(place, _ -> new ArrayList<>())
                        .add(cluster.key());
            }
        }
        SortedMap<String, Report> reports = new TreeMap<>();
        catalog.configs().forEach((name, entry) -> {
            Map<Place, List<ClusterKey>> its = places.getOrDefault(name, Map.of());
            reports.put(
                    name,
                    new Report(
                            entry instanceof Catalog.Usable<Catalog.Config>(Catalog.Config config)
                                    ? config.generation()
                                    : 0,
                            its.getOrDefault(Place.UPDATED, List.of()),
                            its.getOrDefault(Place.UPDATING, List.of()),
                            its.getOrDefault(Place.WAITING, List.of()),
                            its.getOrDefault(Place.FAILED, List.of())));
        });
        return reports;
    }

    private static Place place(Participant cluster) {
        if (cluster.waits()) {
            return Place.WAITING;
        }
        boolean invalid = cluster.status()
                .filter(status -> status.state() == ClusterState.INVALID)
                .isPresent();
        if (cluster.wanted().isEmpty()) {
            return invalid ? Place.FAILED : Place.UPDATED;
        }
        Optional<AppliedConfig> applied = cluster.applied();
        if (applied.isEmpty()) {
            return invalid ? Place.WAITING : Place.UPDATED;
        }
        if (!applied.get().config().equals(cluster.wanted().get())) {
            return Place.UPDATING;
        }
        return switch (applied.get().phase()) {
            case STARTING, UPDATING -> Place.UPDATING;
            case FAILED -> Place.FAILED;
            case SKIPPED -> Place.WAITING;
            case DONE -> Place.UPDATED;
        };
    }
}
