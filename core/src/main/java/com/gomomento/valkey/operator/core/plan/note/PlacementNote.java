package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where a pod was allowed to run, as text in its annotation {@code Markers.PLACEMENT}: a line for each zone, label,
 * toleration and term of affinity. The spread over zones is left out, because it never replaces a pod. Somebody may change the text without harm: it
 * counts only if the pod's fingerprint agrees.
 */
public final class PlacementNote {

    private static final String ZONE = "zone";
    private static final String NODE = "node";
    private static final String TOLERATION = "toleration";
    private static final String AFFINITY = "affinity";

    private PlacementNote() {}

    /** Returns the text; empty for a pod that may run anywhere. */
    public static String text(Placement placement) {
        StringBuilder lines = new StringBuilder();
        placement.zones().forEach(zone -> line(ZONE, zone, lines));
        placement.nodeSelector().forEach((label, value) -> line(NODE, label + "=" + value, lines));
        placement.tolerations().forEach(toleration -> line(TOLERATION, words(toleration), lines));
        placement.affinity().forEach(term -> line(AFFINITY, words(term), lines));
        return lines.toString();
    }

    private static void line(String kind, String words, StringBuilder lines) {
        lines.append(kind).append(' ').append(words).append('\n');
    }

    static String words(AffinityTerm term) {
        StringBuilder words = new StringBuilder(term.kind().field() + " " + term.weight() + " " + term.topologyKey());
        for (AffinityTerm.Requirement requirement : term.requirements()) {
            words.append(' ').append(requirement.key()).append(',').append(requirement.operator());
            requirement.values().forEach(value -> words.append(',').append(value));
        }
        return words.toString();
    }

    private static String words(Toleration toleration) {
        List<String> words = new ArrayList<>();
        toleration.key().ifPresent(key -> words.add("key=" + key));
        toleration.operator().ifPresent(operator -> words.add("operator=" + operator));
        toleration.value().ifPresent(value -> words.add("value=" + value));
        toleration.effect().ifPresent(effect -> words.add("effect=" + effect));
        toleration.tolerationSeconds().ifPresent(seconds -> words.add("seconds=" + seconds));
        return String.join(" ", words);
    }

    /**
     * Returns the placement that {@link #text} was made from.
     *
     * @param spread the spread over zones, which the text does not have
     */
    public static Placement parse(String text, ZoneSpread spread) {
        List<String> zones = new ArrayList<>();
        SortedMap<String, String> nodeSelector = new TreeMap<>();
        List<Toleration> tolerations = new ArrayList<>();
        List<AffinityTerm> affinity = new ArrayList<>();
        text.lines().forEach(line -> {
            String words = after(line, ' ');
            switch (before(line, ' ')) {
                case ZONE -> zones.add(words);
                case NODE -> nodeSelector.put(before(words, '='), after(words, '='));
                case TOLERATION -> tolerations.add(toleration(words));
                case AFFINITY -> term(List.of(words.split(" ", -1))).ifPresent(affinity::add);
                default -> {
                    // A later release wrote this line. The fingerprint won't agree.
                }
            }
        });
        return new Placement(zones, spread, nodeSelector, tolerations, affinity);
    }

    private static Optional<AffinityTerm> term(List<String> words) {
        List<AffinityTerm.Requirement> requirements = words.stream()
                .skip(3)
                .map(word -> List.of(word.split(",", -1)))
                .filter(parts -> parts.size() > 1)
                .map(parts -> new AffinityTerm.Requirement(parts.get(0), parts.get(1), parts.subList(2, parts.size())))
                .toList();
        return Stream.of(AffinityTerm.Kind.values())
                .filter(kind -> kind.field().equals(words.get(0))
                        && words.size() > 2
                        && words.get(1).matches("\\d{1,3}"))
                .map(kind -> new AffinityTerm(kind, Integer.parseInt(words.get(1)), words.get(2), requirements))
                .findFirst();
    }

    private static Toleration toleration(String words) {
        Map<String, String> fields = new TreeMap<>();
        for (String word : words.split(" ", -1)) {
            fields.put(before(word, '='), after(word, '='));
        }
        String seconds = fields.getOrDefault("seconds", "");
        return new Toleration(
                Optional.ofNullable(fields.get("key")),
                Optional.ofNullable(fields.get("operator")),
                Optional.ofNullable(fields.get("value")),
                Optional.ofNullable(fields.get("effect")),
                seconds.matches("-?\\d{1,18}") ? OptionalLong.of(Long.parseLong(seconds)) : OptionalLong.empty());
    }

    private static String before(String text, char mark) {
        int end = text.indexOf(mark);
        return end < 0 ? text : text.substring(0, end);
    }

    private static String after(String text, char mark) {
        int end = text.indexOf(mark);
        return end < 0 ? "" : text.substring(end + 1);
    }
}
