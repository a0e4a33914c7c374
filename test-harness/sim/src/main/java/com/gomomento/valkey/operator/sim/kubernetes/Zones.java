package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The zones of the Kubernetes nodes, and the constraint that the adapter gives a pod for {@code zoneSpread: required}. Until {@link #divide}
 * is called, all Kubernetes nodes are in one zone, which has no label.
 */
final class Zones {
    private static final String LABEL = "topology.kubernetes.io/zone";

    private final ApiServer api;
    private final Map<String, String> zones = new TreeMap<>();

    /** The name of the pod that a pod replaces, by UID. */
    private final Map<String, String> replaced = new TreeMap<>();

    private ZoneSpread spread = ZoneSpread.BEST_EFFORT;

    Zones(ApiServer api) {
        this.api = api;
    }

    void divide(List<String> machines, int count, ZoneSpread forOperators) {
        spread = forOperators;
        for (int i = 0; i < machines.size(); i++) {
            zones.put(machines.get(i), "zone-" + (1 + i % count));
        }
        api.listen(change -> {
            Stored pod = change.object();
            if (pod.key().kind() == Kind.POD) {
                api.get(new ObjectKey(
                                Kind.NODE, pod.key().namespace(), pod.key().name()))
                        .flatMap(node -> node.node().replaces())
                        .ifPresent(name -> replaced.putIfAbsent(pod.uid(), name.value()));
            }
        });
    }

    /** A Kubernetes node that replaces a lost one is in the same zone. */
    void replace(String lost, String successor) {
        Optional.ofNullable(zones.get(lost)).ifPresent(zone -> zones.put(successor, zone));
    }

    ZoneSpread spread() {
        return spread;
    }

    String of(String machine) {
        return zones.getOrDefault(machine, "");
    }

    Map<String, String> labels(String machine) {
        return zones.containsKey(machine) ? Map.of(LABEL, of(machine)) : Map.of();
    }

    /**
     * Returns those Kubernetes nodes whose zones have the fewest pods of this pod's shard. A pod on an old volume has no such constraint.
     *
     * @param eligible the Kubernetes nodes that the pod's affinity and tolerations allow; only their pods and zones count
     */
    List<String> allowed(List<String> eligible, Stored pod) {
        if (zones.isEmpty() || pod.pod().annotations().containsKey(Start.ANNOTATION)) {
            return eligible;
        }
        Map<String, Integer> counts = new TreeMap<>();
        eligible.forEach(machine -> counts.put(of(machine), 0));
        api.list(Kind.POD).stream()
                .filter(other -> isCounted(other, pod))
                .flatMap(other -> other.pod().state().machine().filter(eligible::contains).stream())
                .forEach(machine -> counts.merge(of(machine), 1, Integer::sum));
        int fewest = counts.values().stream().min(Integer::compare).orElse(0);
        return eligible.stream()
                .filter(machine -> counts.getOrDefault(of(machine), 0) == fewest)
                .toList();
    }

    private boolean isCounted(Stored other, Stored pod) {
        return other.owner().equals(pod.owner())
                && other.pod().shard().equals(pod.pod().shard())
                && !other.terminating()
                && !other.pod().state().finished()
                && !other.key().name().equals(replaced.get(pod.uid()));
    }
}
