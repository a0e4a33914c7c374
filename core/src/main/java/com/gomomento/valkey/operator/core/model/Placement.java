package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Where members may run.
 *
 * @param zones allowed values of {@code topology.kubernetes.io/zone}; empty allows every zone
 * @param zoneSpread how the members of a shard spread over zones; a change affects only pods that are created later
 * @param nodeSelector labels that a Kubernetes node must have, unchanged from the spec
 * @param tolerations tolerations of every pod, unchanged from the spec
 * @param affinity the user's terms, which come on top of the operator's
 */
public record Placement(
        List<String> zones,
        ZoneSpread zoneSpread,
        SortedMap<String, String> nodeSelector,
        List<Toleration> tolerations,
        List<AffinityTerm> affinity) {

    /** Members may run on every node. The scheduler prefers different zones. */
    public static final Placement ANYWHERE = new Placement(List.of(), ZoneSpread.BEST_EFFORT, Map.of(), List.of());

    /** Copies the collections. */
    public Placement {
        zones = List.copyOf(zones);
        nodeSelector = Check.sortedCopy(nodeSelector);
        tolerations = List.copyOf(tolerations);
        affinity = List.copyOf(affinity);
    }

    /** Creates a placement without affinity. */
    public Placement(
            List<String> zones,
            ZoneSpread zoneSpread,
            SortedMap<String, String> nodeSelector,
            List<Toleration> tolerations) {
        this(zones, zoneSpread, nodeSelector, tolerations, List.of());
    }

    /** Accepts the node selector in any order. */
    public Placement(
            List<String> zones, ZoneSpread zoneSpread, Map<String, String> nodeSelector, List<Toleration> tolerations) {
        this(zones, zoneSpread, Check.sortedCopy(nodeSelector), tolerations);
    }

    /** Returns the terms of which a Kubernetes node must meet one; empty if any Kubernetes node will do. */
    public List<AffinityTerm> requiredOfMachines() {
        return affinity.stream()
                .filter(term -> term.kind() == AffinityTerm.Kind.NODE && term.weight() == AffinityTerm.REQUIRED)
                .toList();
    }
}
