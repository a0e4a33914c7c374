package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.Surroundings;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.sim.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Node objects of the Kubernetes nodes, and those who drain them. Operators see Nodes without a delay. */
final class Nodes {

    static final List<Machine.Taint> OF_DRAINS = List.of(
            Machine.Taint.CORDON,
            Machine.Taint.KARPENTER,
            new Machine.Taint("ToBeDeletedByClusterAutoscaler", "1700000000", "NoSchedule"));
    static final Machine.Taint OF_START = new Machine.Taint("node.cilium.io/agent-not-ready", "", "NoSchedule");

    private static final long EVICT_AGAIN_MILLIS = 150;

    private static final Machine.Taint UNREACHABLE =
            new Machine.Taint("node.kubernetes.io/unreachable", "", "NoExecute");

    /** The Nodes whose kubelets Kubernetes misses. Only operators in a world with volumes see these. */
    final Set<String> unreachable = new TreeSet<>();

    OptionalLong reopenedMillis = OptionalLong.empty();

    /** For each Kubernetes node that is being drained, what removes its taint. */
    private final Map<String, Runnable> drains = new TreeMap<>();

    private final Map<String, List<Machine.Taint>> taints = new TreeMap<>();
    private final Zones zones;
    private boolean shown;

    /** Operators see no Nodes before the first drain. So the other worlds show that they do without that right. */
    private Supplier<List<String>> names = List::of;

    Nodes(Zones zones) {
        this.zones = zones;
    }

    Surroundings surroundings() {
        return new Surroundings(
                names.get().stream()
                        .collect(Collectors.toMap(name -> name, name -> new Machine(zones.labels(name), taints(name)))),
                List.of(),
                false);
    }

    private List<Machine.Taint> taints(String name) {
        if (shown && unreachable.contains(name)) {
            return List.of(UNREACHABLE);
        }
        return taints.getOrDefault(name, List.of());
    }

    /** Closes a Kubernetes node to new pods with a taint, and returns what opens it again. */
    Runnable close(String machine, Machine.Taint taint, Machines machines, Timeline timeline) {
        Runnable untaint = taint(machine, taint, machines);
        return () -> {
            boolean wasClosed = !isOpen(machine);
            untaint.run();
            if (wasClosed && isOpen(machine)) {
                reopenedMillis = OptionalLong.of(timeline.nowMillis());
            }
        };
    }

    private boolean isOpen(String machine) {
        return taints.getOrDefault(machine, List.of()).isEmpty();
    }

    /** Adds a taint, and returns what removes it. */
    private Runnable taint(String machine, Machine.Taint taint, Machines machines) {
        names = shown ? names : machines::up;
        List<Machine.Taint> present = taints.computeIfAbsent(machine, _ -> new ArrayList<>());
        present.add(taint);
        return () -> present.remove(taint);
    }

    /** True for one in four Nodes that become unreachable: Kubernetes leaves the pods Ready if the Node was not ready before. */
    boolean leavesPodsReady(Instant now) {
        return shown && now.toEpochMilli() % 4 == 0;
    }

    /** Lets operators see all Nodes from now on. */
    void show(Machines machines) {
        shown = true;
        names = () -> Stream.concat(machines.up().stream(), unreachable.stream())
                .distinct()
                .toList();
    }

    /** True if the scheduler may put the pod on this machine. */
    boolean admits(String machine, Stored pod) {
        return isOpen(machine)
                && !List.of(pod.pod()
                                .annotations()
                                .getOrDefault(Markers.AVOIDS, "")
                                .split(" "))
                        .contains(machine);
    }

    /** Begins a drain, and returns what calls it off. */
    Runnable drain(String machine, Machine.Taint taint, Machines machines, ApiServer api, Timeline timeline) {
        if (!drains.containsKey(machine)) {
            drains.put(machine, taint(machine, taint, machines));
            evict(machine, machines, api, timeline);
        }
        return () -> endDrain(machine);
    }

    private void endDrain(String machine) {
        Optional.ofNullable(drains.remove(machine)).ifPresent(Runnable::run);
    }

    private void evict(String machine, Machines machines, ApiServer api, Timeline timeline) {
        if (machines.scheduler.podsOf(machine).isEmpty()) {
            endDrain(machine);
        }
        if (!drains.containsKey(machine)) {
            return;
        }
        for (Stored pod : machines.scheduler.podsOf(machine)) {
            if (!pod.terminating() && mayEvict(pod, api)) {
                api.delete(pod.key(), 30);
            }
        }
        timeline.after(EVICT_AGAIN_MILLIS, () -> evict(machine, machines, api, timeline));
    }

    /** The API server's rule for a budget with {@code unhealthyPodEvictionPolicy: IfHealthyBudget}. It protects only Running pods. */
    private static boolean mayEvict(Stored pod, ApiServer api) {
        if (pod.pod().state().phase() != PodView.Phase.RUNNING) {
            return true;
        }
        String cluster = pod.owner().orElse("");
        long healthy = api.list(Kind.POD).stream()
                .filter(other -> other.ownedBy(cluster) && isHealthy(other))
                .count();
        return api.list(Kind.DISRUPTION_BUDGET).stream()
                .filter(budget -> budget.ownedBy(cluster))
                .allMatch(budget -> budget.content() instanceof Content.DisruptionBudget(int least)
                        && (healthy > least || (!isHealthy(pod) && healthy == least && least > 0)));
    }

    private static boolean isHealthy(Stored pod) {
        return pod.pod().state().ready() && !pod.terminating();
    }
}
