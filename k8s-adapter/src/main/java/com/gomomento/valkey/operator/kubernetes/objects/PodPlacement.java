package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeAffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityBuilder;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PreferredSchedulingTerm;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Tells the scheduler where a member may run, and where it should. */
final class PodPlacement {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";

    /** A copy of the same data counts as much against a Kubernetes node as twenty other members of the cluster. */
    private static final int SHARD_WEIGHT = 100;

    private static final int CLUSTER_WEIGHT = 5;

    /**
     * A new replica on a Kubernetes node without primaries can be promoted later. Elsewhere, spreading the primaries would take another full sync.
     */
    private static final int PRIMARY_WEIGHT = 10;

    /**
     * Allows Kubernetes nodes that are tainted for ARM64. v0.6 set this too, and its users have no other way to reach such
     * Kubernetes nodes.
     */
    private static final Toleration ARM64 = new TolerationBuilder()
            .withKey("kubernetes.io/arch")
            .withOperator("Equal")
            .withValue("arm64")
            .withEffect("NoSchedule")
            .build();

    private PodPlacement() {}

    /** Returns these tolerations, followed by {@link #ARM64}. */
    static List<Toleration> tolerations(List<com.gomomento.valkey.operator.core.model.Toleration> wanted) {
        List<Toleration> tolerations = new ArrayList<>();
        for (var each : wanted) {
            TolerationBuilder toleration = new TolerationBuilder();
            each.key().ifPresent(toleration::withKey);
            each.operator().ifPresent(toleration::withOperator);
            each.value().ifPresent(toleration::withValue);
            each.effect().ifPresent(toleration::withEffect);
            each.tolerationSeconds().ifPresent(toleration::withTolerationSeconds);
            tolerations.add(toleration.build());
        }
        tolerations.add(ARM64);
        return tolerations;
    }

    /**
     * Keeps members apart by anti-affinity, too, because the scheduler ignores all soft spread on Kubernetes nodes without a zone label.
     */
    static Affinity affinity(ClusterKey key, CreateMember member) {
        SortedMap<String, String> primaries = Markers.selector(key);
        primaries.put(Markers.ROLE, "primary");
        PodAffinity near = podTerms(member, AffinityTerm.Kind.POD);
        PodAffinity far = podTerms(member, AffinityTerm.Kind.POD_ANTI);
        return new AffinityBuilder()
                .withNodeAffinity(machines(member.spec().placement(), member.avoids()))
                .withPodAffinity(near.equals(new PodAffinity()) ? null : near)
                .withNewPodAntiAffinity()
                .withRequiredDuringSchedulingIgnoredDuringExecution(
                        far.getRequiredDuringSchedulingIgnoredDuringExecution())
                .withPreferredDuringSchedulingIgnoredDuringExecution(
                        far.getPreferredDuringSchedulingIgnoredDuringExecution())
                .addToPreferredDuringSchedulingIgnoredDuringExecution(
                        weighted(SHARD_WEIGHT, pods(HOST, counted(Markers.labels(key, member.shard()), member))),
                        weighted(PRIMARY_WEIGHT, pods(HOST, counted(primaries, member))),
                        weighted(CLUSTER_WEIGHT, pods(HOST, counted(Markers.selector(key), member))))
                .endPodAntiAffinity()
                .build();
    }

    /** Returns the user's terms about other pods. Affinity and anti-affinity have the same two lists. */
    private static PodAffinity podTerms(CreateMember member, AffinityTerm.Kind kind) {
        PodAffinityBuilder terms = new PodAffinityBuilder();
        for (AffinityTerm term : ofKind(member.spec().placement(), kind)) {
            LabelSelectorBuilder selector = new LabelSelectorBuilder();
            term.requirements()
                    .forEach(wanted -> selector.addToMatchExpressions(
                            new LabelSelectorRequirement(wanted.key(), wanted.operator(), wanted.values())));
            PodAffinityTerm pods = pods(term.topologyKey(), selector.build());
            if (term.weight() != AffinityTerm.REQUIRED) {
                terms.addToPreferredDuringSchedulingIgnoredDuringExecution(weighted(term.weight(), pods));
            } else if (VolumePods.isOnOldVolume(member)) {
                // An old volume has fixed where its pod runs.
                // A required rule about other pods could only keep its shard down.
                terms.addToPreferredDuringSchedulingIgnoredDuringExecution(weighted(SHARD_WEIGHT, pods));
            } else {
                terms.addToRequiredDuringSchedulingIgnoredDuringExecution(pods);
            }
        }
        return terms.build();
    }

    private static List<AffinityTerm> ofKind(Placement placement, AffinityTerm.Kind kind) {
        return placement.affinity().stream().filter(term -> term.kind() == kind).toList();
    }

    private static PodAffinityTerm pods(String topology, LabelSelector selector) {
        return new PodAffinityTermBuilder()
                .withTopologyKey(topology)
                .withLabelSelector(selector)
                .build();
    }

    private static WeightedPodAffinityTerm weighted(int weight, PodAffinityTerm pods) {
        return new WeightedPodAffinityTerm(pods, weight);
    }

    /** A Kubernetes node has to meet only one required term, so each of the user's gets the operator's requirements, too. */
    private static NodeAffinity machines(Placement placement, List<String> avoids) {
        NodeAffinityBuilder affinity = new NodeAffinityBuilder();
        List<NodeSelectorTerm> required = new ArrayList<>();
        for (AffinityTerm term : ofKind(placement, AffinityTerm.Kind.NODE)) {
            NodeSelectorTermBuilder ofUser = new NodeSelectorTermBuilder();
            term.requirements()
                    .forEach(wanted -> ofUser.addToMatchExpressions(
                            new NodeSelectorRequirement(wanted.key(), wanted.operator(), wanted.values())));
            if (term.weight() == AffinityTerm.REQUIRED) {
                required.add(withOwnRequirements(ofUser, placement, avoids));
            } else {
                affinity.addToPreferredDuringSchedulingIgnoredDuringExecution(
                        new PreferredSchedulingTerm(ofUser.build(), term.weight()));
            }
        }
        if (required.isEmpty()) {
            required.add(withOwnRequirements(new NodeSelectorTermBuilder(), placement, avoids));
        }
        return affinity.withRequiredDuringSchedulingIgnoredDuringExecution(new NodeSelector(required))
                .build();
    }

    private static NodeSelectorTerm withOwnRequirements(
            NodeSelectorTermBuilder term, Placement placement, List<String> avoids) {
        if (!placement.zones().isEmpty()) {
            term.addToMatchExpressions(new NodeSelectorRequirement(ZONE, "In", placement.zones()));
        }
        return term.addToMatchExpressions(new NodeSelectorRequirement("kubernetes.io/os", "In", List.of("linux")))
                .withMatchFields(noneOf(avoids))
                .build();
    }

    /** The pod that reads a volume needs no anti-affinity. It runs only where the server may run, because it binds a restored claim. */
    static Affinity affinityOfReader(Placement placement) {
        return new AffinityBuilder()
                .withNodeAffinity(machines(placement, List.of()))
                .build();
    }

    /** A mover only prefers other Kubernetes nodes than {@code avoids}, because the store's volume may be tied to one of them. */
    static Affinity affinityOfMover(List<String> avoids) {
        Affinity anywhere = affinityOfReader(Placement.ANYWHERE);
        return avoids.isEmpty() ? anywhere : awayFrom(avoids, 100, anywhere);
    }

    /** Returns a copy of an affinity that prefers other Kubernetes nodes than these. */
    static Affinity awayFrom(List<String> machines, int weight, Affinity affinity) {
        NodeSelectorTerm others =
                new NodeSelectorTermBuilder().withMatchFields(noneOf(machines)).build();
        return affinity.edit()
                .editNodeAffinity()
                .addToPreferredDuringSchedulingIgnoredDuringExecution(new PreferredSchedulingTerm(others, weight))
                .endNodeAffinity()
                .build();
    }

    /** Kubernetes allows one value in each requirement on a field. */
    private static List<NodeSelectorRequirement> noneOf(List<String> machines) {
        return machines.stream()
                .map(machine -> new NodeSelectorRequirement("metadata.name", "NotIn", List.of(machine)))
                .toList();
    }

    /** The zones that a pod's spec requires, read back from its node affinity. */
    static List<String> zones(KubeObject spec) {
        KubeObject affinity = spec.at("affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution");
        return affinity.objects("nodeSelectorTerms").stream()
                .flatMap(term -> term.objects("matchExpressions").stream())
                .filter(expression -> expression.hasText("key", ZONE))
                .flatMap(expression -> expression.words("values").stream())
                .toList();
    }

    /**
     * Spreads a shard's members over zones, as strictly as the spec says, and over Kubernetes nodes where possible.
     *
     * <p>If the spec requires different zones for each shard, the whole cluster is also spread evenly where possible.
     * Otherwise all primaries could end up in one zone.
     *
     * <p>The member being replaced is not counted. It still runs while its replacement is scheduled, so the replacement
     * may use its zone.
     */
    static List<TopologySpreadConstraint> spread(ClusterKey key, CreateMember member) {
        LabelSelector cluster = counted(Markers.selector(key), member);
        SortedMap<String, String> labels = Markers.selector(key);
        labels.put(Markers.SHARD, Integer.toString(member.shard().index()));
        LabelSelector shard = counted(labels, member);
        List<TopologySpreadConstraint> constraints = new ArrayList<>();
        switch (VolumePods.isOnOldVolume(member)
                ? ZoneSpread.BEST_EFFORT
                : member.spec().placement().zoneSpread()) {
            case BEST_EFFORT -> constraints.add(constraint(ZONE, "ScheduleAnyway", shard));
            case REQUIRED -> {
                constraints.add(constraint(ZONE, "DoNotSchedule", shard));
                constraints.add(constraint(ZONE, "ScheduleAnyway", cluster));
            }
        }
        constraints.add(constraint(HOST, "ScheduleAnyway", shard));
        return constraints;
    }

    static LabelSelector matching(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(labels).build();
    }

    /** Selects the pods with these labels, except the member that {@code member} replaces. */
    private static LabelSelector counted(SortedMap<String, String> labels, CreateMember member) {
        LabelSelectorBuilder selector = new LabelSelectorBuilder().withMatchLabels(labels);
        member.replaces()
                .ifPresent(name -> selector.withMatchExpressions(
                        new LabelSelectorRequirement(Markers.NODE, "NotIn", List.of(name.value()))));
        return selector.build();
    }

    private static TopologySpreadConstraint constraint(
            String topology, String whenUnsatisfiable, LabelSelector selector) {
        return new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(topology)
                .withWhenUnsatisfiable(whenUnsatisfiable)
                // Ignore zones whose Kubernetes nodes are all tainted, because no member can run there.
                .withNodeTaintsPolicy("Honor")
                .withLabelSelector(selector)
                .build();
    }
}
