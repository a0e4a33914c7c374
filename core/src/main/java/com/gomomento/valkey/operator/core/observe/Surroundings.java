package com.gomomento.valkey.operator.core.observe;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Kubernetes nodes, PodDisruptionBudgets and finalizers that affect a cluster but are not its own.
 *
 * @param machines all Nodes by name; none if the operator may not read them
 * @param otherBudgets names of other people's PodDisruptionBudgets that select pods of the cluster
 * @param heldByFinalizer true if the cluster is being deleted, and Kubernetes leaves its objects alone until somebody's finalizer is gone
 */
public record Surroundings(Map<String, Machine> machines, List<String> otherBudgets, boolean heldByFinalizer) {

    /** For adapters that know nothing of this. Then no member leaves its Kubernetes node by itself. */
    public static final Surroundings UNKNOWN = new Surroundings(Map.of(), List.of(), false);

    /** Copies the collections, unless they are immutable. */
    public Surroundings {
        machines = Map.copyOf(machines);
        otherBudgets = List.copyOf(otherBudgets);
    }

    /** True if a Kubernetes node is known to be gone or not ready. */
    public boolean isAway(String machine) {
        Machine node = machines.get(machine);
        return node == null ? !machines.isEmpty() : node.isUnready();
    }

    /** Returns the Kubernetes node that a pod was placed on, if it is known. */
    public Optional<Machine> machineOf(PodView pod) {
        return pod.machine().map(machines::get);
    }
}
