package com.gomomento.valkey.operator.sim.run;

import com.gomomento.valkey.operator.sim.world.Course;
import com.gomomento.valkey.operator.sim.world.Sometimes;
import java.io.PrintStream;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sums up the results of many worlds. Shows which rare cases were reached, and how long clusters took to heal. */
final class Tally {

    private static final int MANY_FAULTS = 4;

    private final SortedMap<String, Long> sizes = new TreeMap<>();
    private final SortedMap<String, Long> reached = new TreeMap<>();
    private final SortedMap<String, Long> looks = new TreeMap<>();
    private final SortedMap<String, Long> failures = new TreeMap<>();
    private long seeds;
    private long failed;
    private long longestMillis;

    void add(Course.Result result) {
        seeds++;
        sizes.merge(result.tier().toString(), 1L, Long::sum);
        sizes.merge(
                "with " + (result.faults() < MANY_FAULTS ? result.faults() : MANY_FAULTS + " or more") + " faults",
                1L,
                Long::sum);
        result.counters().forEach((what, times) -> reached.merge(what, times, Long::sum));
        result.looks().forEach((what, times) -> looks.merge(what, times, Long::sum));
        longestMillis = Math.max(longestMillis, result.convergedMillis());
        result.violation().ifPresent(violation -> {
            failed++;
            failures.merge(violation.invariant() + " in " + result.tier(), 1L, Long::sum);
        });
    }

    long seeds() {
        return seeds;
    }

    long failed() {
        return failed;
    }

    /**
     * Returns everything that should have happened in so many worlds but did not. Returns nothing after fewer than 2000
     * worlds.
     */
    SortedSet<String> neverReached() {
        SortedSet<String> missing = new TreeSet<>();
        if (seeds >= Sometimes.WORLDS) {
            missing.addAll(Sometimes.required());
            missing.removeAll(reached.keySet());
        }
        return missing;
    }

    void print(PrintStream out) {
        print(out, "Reached:", reached);
        print(out, "Checked:", looks);
        print(out, "Worlds:", sizes);
        if (failed > 0) {
            print(out, "Failed:", failures);
        }
        out.println("Longest time from the end of all faults until every cluster matched its spec: "
                + longestMillis / 1000 + " s");
    }

    private static void print(PrintStream out, String title, SortedMap<String, Long> numbers) {
        out.println(title);
        for (Map.Entry<String, Long> entry : numbers.entrySet()) {
            out.println("  " + entry.getValue() + "  " + entry.getKey());
        }
    }
}
