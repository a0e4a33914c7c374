package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Knows which pods each Kubernetes node has, and on which of them a new pod fits. */
final class Scheduler {
    private final ApiServer api;
    private int podsPerMachine = 1_000;
    private long memoryPerMachine = Long.MAX_VALUE;

    Scheduler(ApiServer api) {
        this.api = api;
    }

    void limitPods(int perMachine) {
        podsPerMachine = perMachine;
    }

    void limitMemory(long perMachineBytes) {
        memoryPerMachine = perMachineBytes;
    }

    List<String> fitting(Collection<String> up, Stored pod) {
        List<String> eligible =
                up.stream().filter(machine -> api.nodes.admits(machine, pod)).toList();
        return api.zones.allowed(eligible, pod).stream()
                .filter(machine -> podsOf(machine).size() < podsPerMachine && hasRoom(machine, pod))
                .toList();
    }

    /** Returns what the scheduler says about a pod that fits nowhere. */
    PodView.Unschedulable refusal(Collection<String> up) {
        boolean manyPods = up.stream().allMatch(machine -> podsOf(machine).size() >= podsPerMachine);
        return new PodView.Unschedulable("0/" + up.size() + " nodes are available: " + up.size()
                + (manyPods ? " Too many pods." : " Insufficient memory."));
    }

    /** Returns what the scheduler adds about the full Kubernetes nodes, if the others do not fit either. */
    String crowding(Collection<String> up) {
        long full = up.stream()
                .filter(machine -> podsOf(machine).size() >= podsPerMachine)
                .count();
        return full == 0 ? "" : ", " + full + " Too many pods";
    }

    List<Stored> podsOf(String machine) {
        return api.list(Kind.POD).stream()
                .filter(pod -> pod.pod().state().machine().equals(Optional.of(machine)))
                .toList();
    }

    /** A pod counts with what it asks for and with what it has, whichever is more. */
    long askedMemory(String machine) {
        return podsOf(machine).stream()
                .map(Stored::pod)
                .filter(pod -> !pod.state().finished())
                .mapToLong(pod -> Math.max(
                        pod.limits().memoryBytes(),
                        pod.state().inForce().map(PodView.Limits::memoryBytes).orElse(0L)))
                .sum();
    }

    private boolean hasRoom(String machine, Stored pod) {
        return memoryPerMachine == Long.MAX_VALUE
                || askedMemory(machine) + pod.pod().limits().memoryBytes() <= memoryPerMachine;
    }

    /** Returns the memory of a Kubernetes node that none of its pods has in force. */
    long spareMemory(String machine) {
        return memoryPerMachine
                - podsOf(machine).stream()
                        .map(pod -> pod.pod().state())
                        .filter(state -> !state.finished())
                        .mapToLong(state ->
                                state.inForce().map(PodView.Limits::memoryBytes).orElse(0L))
                        .sum();
    }
}
