package com.gomomento.valkey.operator.harness.week;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the pairs of two features, and of an operation and a fault, that have met on some day. */
final class Coverage {

    private final Map<List<Enum<?>>, Integer> met = new HashMap<>();

    /** Returns all pairs that can meet. */
    static Set<List<Enum<?>>> allowed() {
        Set<List<Enum<?>>> pairs = new LinkedHashSet<>(pairsOf(EnumSet.allOf(Feature.class)));
        for (Operation operation : Operation.values()) {
            Arrays.stream(Fault.values())
                    .filter(fault -> fault.goesWith(operation))
                    .forEach(fault -> pairs.add(List.of(operation, fault)));
        }
        return pairs;
    }

    /** Returns the pairs that meet on one day. */
    static List<List<Enum<?>>> pairsOf(Day day) {
        List<List<Enum<?>>> pairs = pairsOf(day.before().features());
        day.fault()
                .filter(fault -> fault.suits(day.before(), day.operation()))
                .ifPresent(fault -> pairs.add(List.of(day.operation(), fault)));
        return pairs;
    }

    private static List<List<Enum<?>>> pairsOf(Set<Feature> features) {
        List<List<Enum<?>>> pairs = new ArrayList<>();
        for (Feature one : features) {
            features.stream()
                    .filter(other -> one.compareTo(other) < 0 && one.goesWith(other))
                    .forEach(other -> pairs.add(List.of(one, other)));
        }
        return pairs;
    }

    synchronized void add(Day day) {
        pairsOf(day).forEach(pair -> met.merge(pair, 1, Integer::sum));
    }

    synchronized List<List<Enum<?>>> missing() {
        return allowed().stream().filter(pair -> !met.containsKey(pair)).toList();
    }

    /** Returns one line for each kind of pair. */
    synchronized String summary() {
        return count(Feature.class, "two features") + "\n" + count(Operation.class, "an operation and a fault");
    }

    private String count(Class<?> first, String what) {
        List<List<Enum<?>>> pairs = allowed().stream()
                .filter(pair -> first.isInstance(pair.getFirst()))
                .toList();
        return pairs.stream().filter(met::containsKey).count() + " of " + pairs.size() + " pairs of " + what
                + " have passed";
    }

    /** Returns two tables in Markdown. A cell has the number of days, or a dash for a pair that can't meet. */
    synchronized String report() {
        return summary() + "\n\n" + table(Operation.values(), Fault.values()) + "\n"
                + table(Feature.values(), Feature.values());
    }

    private String table(Enum<?>[] rows, Enum<?>[] columns) {
        Set<List<Enum<?>>> allowed = allowed();
        StringBuilder text = new StringBuilder("| |");
        Arrays.stream(columns).forEach(column -> text.append(' ').append(column).append(" |"));
        text.append("\n|").append("---|".repeat(columns.length + 1)).append('\n');
        for (Enum<?> row : rows) {
            text.append("| ").append(row).append(" |");
            for (Enum<?> column : columns) {
                String cell = Stream.<List<Enum<?>>>of(List.of(row, column), List.of(column, row))
                        .filter(allowed::contains)
                        .findFirst()
                        .map(pair -> met.getOrDefault(pair, 0).toString())
                        .orElse("-");
                text.append(' ').append(cell).append(" |");
            }
            text.append('\n');
        }
        return text.toString();
    }
}
