package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects the warnings that the user should see before the cut-over. Any thread may call it. */
final class Warnings {
    private static final int MOST_NAMES = 8;

    /** A Sentinel greets the others every 2 s. */
    private static final Duration SENTINEL_SILENCE = Duration.ofSeconds(10);

    private final Map<String, Long> crossSlots = new TreeMap<>();
    private final Set<String> others = new TreeSet<>();
    private List<String> differences = List.of();
    private Deadline sentinelGone = Deadline.in(Duration.ZERO);

    /** Counts a command that a cluster would refuse, because its keys are in several slots. */
    synchronized void crossSlot(String command) {
        crossSlots.merge(command, 1L, Long::sum);
    }

    synchronized void sawSentinel() {
        sentinelGone = Deadline.in(SENTINEL_SILENCE);
    }

    synchronized void add(String warning) {
        others.add(warning);
    }

    /** Replaces the sentences about what applications would miss after the cut-over. */
    synchronized void differences(List<String> sentences) {
        differences = List.copyOf(sentences);
    }

    /** Reports all warnings. They follow {@code state}, a sentence that may be empty. */
    synchronized void report(Progress progress, String state) {
        List<String> parts = new ArrayList<>(state.isEmpty() ? List.of() : List.of(state));
        if (!crossSlots.isEmpty()) {
            parts.add("the source ran commands with keys of several slots (" + mostFrequent()
                    + "), which this cluster refuses; give such keys one hash tag, or use mode Standalone");
        }
        if (!sentinelGone.hasPassed()) {
            parts.add("Sentinel watches the source, and promotes a replica when writes are paused;"
                    + " stop the Sentinels before the cut-over");
        }
        parts.addAll(others);
        parts.addAll(differences);
        progress.crossSlotCommands(
                crossSlots.values().stream().mapToLong(Long::longValue).sum());
        progress.message(String.join("; ", parts));
    }

    private String mostFrequent() {
        return crossSlots.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(MOST_NAMES)
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .collect(Collectors.joining(", "))
                + (crossSlots.size() > MOST_NAMES ? " and others" : "");
    }
}
