package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Where the pods may run that read an old volume or start on it. The volume may be tied to a place that new pods must avoid by now. */
final class StartPlacement {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";
    private static final int STRONGEST = 100;

    private StartPlacement() {}

    /** Returns the placement of the spec. If the volume's last pod had another, both are allowed, and a rolling update moves the shard later. */
    static Placement of(Volume volume, Situation situation) {
        ClusterSpec spec = situation.spec().resolved();
        return LastPod.placement(volume, situation)
                .filter(last -> volume.bound() && !PodRecipe.haveSameTemplate(spec.withPlacement(last), spec))
                .map(last -> either(spec.placement(), last))
                .orElse(spec.placement());
    }

    private static Placement either(Placement wanted, Placement last) {
        List<AffinityTerm> terms = new ArrayList<>(wanted.affinity());
        terms.removeAll(wanted.requiredOfMachines());
        Stream.concat(machines(wanted), machines(last)).distinct().forEach(terms::add);
        return new Placement(
                List.of(),
                wanted.zoneSpread(),
                new TreeMap<>(),
                Stream.concat(wanted.tolerations().stream(), last.tolerations().stream())
                        .distinct()
                        .toList(),
                terms);
    }

    /** Returns all that a placement requires of a Kubernetes node as terms, of which one is enough. */
    private static Stream<AffinityTerm> machines(Placement placement) {
        List<AffinityTerm.Requirement> common = new ArrayList<>();
        if (!placement.zones().isEmpty()) {
            common.add(new AffinityTerm.Requirement(ZONE, "In", placement.zones()));
        }
        placement
                .nodeSelector()
                .forEach((label, value) -> common.add(new AffinityTerm.Requirement(label, "In", List.of(value))));
        Stream<List<AffinityTerm.Requirement>> choices =
                placement.requiredOfMachines().isEmpty()
                        ? Stream.of(List.of())
                        : placement.requiredOfMachines().stream().map(AffinityTerm::requirements);
        return choices.map(choice -> new AffinityTerm(
                AffinityTerm.Kind.NODE,
                AffinityTerm.REQUIRED,
                "",
                Stream.concat(choice.stream(), common.stream()).toList()));
    }

    /**
     * Also allows the volume's last Kubernetes node if that is cordoned or drained, as the last choice. A volume that can be attached
     * elsewhere is then read elsewhere, and so its server gets no such toleration.
     */
    static Placement despiteDrain(Placement placement, Volume volume, Situation situation) {
        Map<String, Machine> all = situation.inputs().surroundings().machines();
        // An earlier release has not noted the Kubernetes node.
        List<Machine> possible = LastPod.machine(volume, situation)
                .map(name -> Stream.ofNullable(all.get(name)))
                .orElseGet(() -> all.values().stream())
                .toList();
        List<Toleration> more = possible.stream()
                .flatMap(machine -> drains(machine, placement))
                .distinct()
                .sorted(Comparator.comparing(Machine.Taint::key))
                .map(taint -> new Toleration(
                        Optional.of(taint.key()),
                        Optional.of("Exists"),
                        Optional.empty(),
                        Optional.of(taint.effect()),
                        OptionalLong.empty()))
                .toList();
        if (more.isEmpty() || !volume.bound()) {
            return placement;
        }
        List<String> drained = all.values().stream()
                .filter(machine -> drains(machine, placement).findAny().isPresent())
                .flatMap(machine -> Stream.ofNullable(machine.labels().get(HOST)))
                .sorted()
                .toList();
        List<AffinityTerm> terms = new ArrayList<>(placement.affinity());
        if (!drained.isEmpty()) {
            AffinityTerm.Requirement elsewhere = new AffinityTerm.Requirement(HOST, "NotIn", drained);
            terms.add(new AffinityTerm(AffinityTerm.Kind.NODE, STRONGEST, "", List.of(elsewhere)));
        }
        return new Placement(
                placement.zones(),
                placement.zoneSpread(),
                placement.nodeSelector(),
                Stream.concat(placement.tolerations().stream(), more.stream()).toList(),
                terms);
    }

    /** Returns the taints that keep new pods away because of a drain, and that let a pod run until it is evicted. */
    private static Stream<Machine.Taint> drains(Machine machine, Placement placement) {
        return machine.taints().stream()
                .filter(taint -> taint.effect().equals("NoSchedule")
                        && !machine.isShuttingDown()
                        && !taint.isToleratedBy(placement.tolerations())
                        && new Machine(Map.of(), List.of(taint))
                                .notice(List.of())
                                .isPresent());
    }
}
