package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells the scheduler where a member may run, and where it should. */
final class PodPlacement {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    /** A copy of the same data counts as much against a Kubernetes node as twenty other members of the cluster. */
    private static final int SHARD_WEIGHT = 100;

    private static final int CLUSTER_WEIGHT = 5;

    /**
     * A new replica on a Kubernetes node without primaries can be promoted later. Elsewhere, spreading the primaries would take another full sync.
     */
    private static final int PRIMARY_WEIGHT = 10;

    private PodPlacement() {}

    /**
     * Keeps members apart by anti-affinity, too, because the scheduler ignores all soft spread on Kubernetes nodes without a zone label.
     */
    static Map<String, Object> affinity(ClusterKey key, CreateMember member) {
        Placement placement = member.spec().placement();
        // An old volume has fixed where its pod runs. A required rule about other pods could only keep its shard down.
        boolean pinned = VolumePods.isOnOldVolume(member);
        SortedMap<String, String> primaries = Markers.selector(key);
        primaries.put(Markers.ROLE, "primary");
        Map<String, Map<String, Object>> affinity = new TreeMap<>();
        for (AffinityTerm.Kind kind : AffinityTerm.Kind.values()) {
            List<Map<String, Object>> required = new ArrayList<>();
            List<Map<String, Object>> preferred = new ArrayList<>();
            placement.affinity().stream()
                    .filter(term -> term.kind() == kind)
                    .map(term -> kind != AffinityTerm.Kind.NODE && pinned ? preferred(term) : term)
                    .forEach(term ->
                            (term.weight() == AffinityTerm.REQUIRED ? required : preferred).add(term(term, member)));
            if (kind == AffinityTerm.Kind.POD_ANTI) {
                preferred.add(apart(SHARD_WEIGHT, counted(Markers.labels(key, member.shard()), member)));
                preferred.add(apart(PRIMARY_WEIGHT, counted(primaries, member)));
                preferred.add(apart(CLUSTER_WEIGHT, counted(Markers.selector(key), member)));
            }
            Map<String, Object> terms = new TreeMap<>(Map.of(REQUIRED, required, PREFERRED, preferred));
            if (kind == AffinityTerm.Kind.NODE) {
                List<Map<String, Object>> nodeTerms =
                        required.isEmpty() ? List.of(machines(List.of(), member)) : required;
                terms.put(REQUIRED, Map.of("nodeSelectorTerms", nodeTerms));
            }
            terms.values().removeIf(List.of()::equals);
            affinity.put(kind.field(), terms);
        }
        affinity.values().removeIf(Map::isEmpty);
        return Map.copyOf(affinity);
    }

    private static AffinityTerm preferred(AffinityTerm term) {
        return term.weight() == AffinityTerm.REQUIRED
                ? new AffinityTerm(term.kind(), SHARD_WEIGHT, term.topologyKey(), term.requirements())
                : term;
    }

    private static List<Map<String, Object>> expressions(AffinityTerm term) {
        return term.requirements().stream()
                .map(wanted -> expression(wanted.key(), wanted.operator(), wanted.values()))
                .toList();
    }

    private static Map<String, Object> expression(String key, String operator, List<String> values) {
        return Map.of("key", key, "operator", operator, "values", values);
    }

    private static Map<String, Object> term(AffinityTerm term, CreateMember member) {
        List<Map<String, Object>> expressions = expressions(term);
        Map<String, Object> selector = Map.of("matchExpressions", expressions);
        boolean required = term.weight() == AffinityTerm.REQUIRED;
        if (term.kind() == AffinityTerm.Kind.NODE) {
            return required ? machines(expressions, member) : Map.of("weight", term.weight(), "preference", selector);
        }
        Map<String, Object> pods = Map.of("topologyKey", term.topologyKey(), "labelSelector", selector);
        return required ? pods : Map.of("weight", term.weight(), "podAffinityTerm", pods);
    }

    /** A Kubernetes node has to meet only one required term, so each of the user's gets the operator's requirements, too. */
    private static Map<String, Object> machines(List<Map<String, Object>> ofUser, CreateMember member) {
        SortedMap<String, Object> term = new TreeMap<>();
        List<Map<String, Object>> labels = new ArrayList<>(ofUser);
        labels.addAll(requirements(member.spec().placement()));
        term.put("matchExpressions", labels);
        if (!member.avoids().isEmpty()) {
            term.put("matchFields", noneOf(member.avoids()));
        }
        return term;
    }

    private static List<Map<String, Object>> requirements(Placement placement) {
        List<Map<String, Object>> labels = new ArrayList<>();
        if (!placement.zones().isEmpty()) {
            labels.add(expression(ZONE, "In", placement.zones()));
        }
        labels.add(expression("kubernetes.io/os", "In", List.of("linux")));
        return labels;
    }

    /** The pod that reads a volume needs no anti-affinity. It runs only where the server may run, because it binds a restored claim. */
    static Map<String, Object> affinityOfReader(Placement placement) {
        List<List<Map<String, Object>>> ofUser = placement.requiredOfMachines().isEmpty()
                ? List.of(List.of())
                : placement.requiredOfMachines().stream()
                        .map(PodPlacement::expressions)
                        .toList();
        List<?> required = ofUser.stream()
                .map(labels -> Map.of(
                        "matchExpressions",
                        Stream.concat(labels.stream(), requirements(placement).stream())
                                .toList()))
                .toList();
        List<?> preferred = placement.affinity().stream()
                .filter(term -> term.kind() == AffinityTerm.Kind.NODE && term.weight() != AffinityTerm.REQUIRED)
                .map(term ->
                        Map.of("weight", term.weight(), "preference", Map.of("matchExpressions", expressions(term))))
                .toList();
        Map<String, Object> terms =
                new TreeMap<>(Map.of(REQUIRED, Map.of("nodeSelectorTerms", required), PREFERRED, preferred));
        terms.values().removeIf(List.of()::equals);
        return Map.of("nodeAffinity", terms);
    }

    /** A mover only prefers other Kubernetes nodes than {@code avoids}, because the store's volume may be tied to one of them. */
    static Map<String, Object> affinityOfMover(List<String> avoids) {
        Map<String, Object> terms = new TreeMap<>(Map.of(
                REQUIRED,
                Map.of("nodeSelectorTerms", List.of(Map.of("matchExpressions", requirements(Placement.ANYWHERE))))));
        if (!avoids.isEmpty()) {
            terms.put(PREFERRED, List.of(Map.of("weight", 100, "preference", Map.of("matchFields", noneOf(avoids)))));
        }
        return Map.of("nodeAffinity", terms);
    }

    static Map<String, Object> awayFrom(String machine, Map<String, Object> pod) {
        Map<String, Object> term = Map.of("weight", 1, "preference", Map.of("matchFields", noneOf(List.of(machine))));
        return adding(pod, List.of("spec", "affinity", "nodeAffinity", PREFERRED), term);
    }

    /** Returns a copy of an object with one more item in the list at this path. */
    private static Map<String, Object> adding(Map<?, ?> object, List<String> path, Object item) {
        Map<String, Object> copy = new TreeMap<>();
        object.forEach((name, value) -> copy.put(name.toString(), value));
        String name = path.getFirst();
        if (path.size() > 1) {
            copy.put(name, adding((Map<?, ?>) copy.getOrDefault(name, Map.of()), path.subList(1, path.size()), item));
        } else {
            List<Object> items = new ArrayList<>((List<?>) copy.getOrDefault(name, List.of()));
            items.add(item);
            copy.put(name, items);
        }
        return copy;
    }

    /** Kubernetes allows one value in each requirement on a field. */
    private static List<Map<String, Object>> noneOf(List<String> machines) {
        return machines.stream()
                .map(machine -> expression("metadata.name", "NotIn", List.of(machine)))
                .toList();
    }

    private static Map<String, Object> apart(int weight, Map<String, Object> selector) {
        return Map.of("weight", weight, "podAffinityTerm", Map.of("topologyKey", HOST, "labelSelector", selector));
    }

    /** The zones that a pod's spec requires, read back from its node affinity. */
    static List<String> zones(KubeObject spec) {
        KubeObject affinity = spec.at("affinity", "nodeAffinity", REQUIRED);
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
    static List<Map<String, Object>> spread(ClusterKey key, CreateMember member) {
        Map<String, Object> cluster = counted(Markers.selector(key), member);
        SortedMap<String, String> labels = Markers.selector(key);
        labels.put(Markers.SHARD, Integer.toString(member.shard().index()));
        Map<String, Object> shard = counted(labels, member);
        List<Map<String, Object>> constraints = new ArrayList<>();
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

    /** Selects the pods with these labels, except the member that {@code member} replaces. */
    private static Map<String, Object> counted(SortedMap<String, String> labels, CreateMember member) {
        SortedMap<String, Object> selector = new TreeMap<>();
        selector.put("matchLabels", labels);
        member.replaces()
                .ifPresent(name -> selector.put(
                        "matchExpressions", List.of(expression(Markers.NODE, "NotIn", List.of(name.value())))));
        return selector;
    }

    private static Map<String, Object> constraint(
            String topology, String whenUnsatisfiable, Map<String, Object> selector) {
        return Map.of(
                "maxSkew",
                1,
                "topologyKey",
                topology,
                "whenUnsatisfiable",
                whenUnsatisfiable,
                // Ignore zones whose Kubernetes nodes are all tainted, because no member can run there.
                "nodeTaintsPolicy",
                "Honor",
                "labelSelector",
                selector);
    }
}
