package com.gomomento.valkey.operator.harness.week;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** What the application was told about each of its records, and so what a cluster must have. It knows nothing of Kubernetes. */
final class Ledger {

    /** The last write or deletion of each record, by its number. */
    private final SortedMap<Integer, Entry> entries = new TreeMap<>();

    /**
     * A write or a deletion.
     *
     * @param present false for a deletion, and for a key that expires at once
     * @param by the address of the server that has acknowledged it; empty if none has, so that it may or may not have happened
     */
    record Entry(int record, Write write, boolean present, Instant at, Optional<String> by) {}

    /** What a cluster has of one record. */
    sealed interface Found {
        record Whole() implements Found {}

        record Absent() implements Found {}

        record Damaged(String how) implements Found {}
    }

    /** What a fault may cost. */
    sealed interface Excuse {
        boolean covers(Entry entry);

        /** Replication and fsync are asynchronous, so these servers may take with them what they acknowledged in this time. */
        record LastMoments(Set<String> addresses, Instant from, Instant until) implements Excuse {
            @Override
            public boolean covers(Entry entry) {
                return entry.by().filter(addresses::contains).isPresent()
                        && entry.at().isAfter(from)
                        && entry.at().isBefore(until);
            }
        }

        /** These slots have gone back to a backup, or are empty. */
        record Rollback(IntPredicate slots, Instant to) implements Excuse {
            @Override
            public boolean covers(Entry entry) {
                return slots.test(Write.slot(entry.record())) && entry.at().isAfter(to);
            }
        }
    }

    /**
     * The result of a check.
     *
     * @param problems a sentence for each record that is not as promised
     * @param excused how many acknowledged changes were lost to a fault that may cost them
     */
    record Verdict(List<String> problems, int excused) {}

    synchronized void note(Entry entry) {
        entries.put(entry.record(), entry);
    }

    synchronized List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    synchronized Optional<Entry> entry(int record) {
        return Optional.ofNullable(entries.get(record));
    }

    /** Compares all records with what was found. Whatever was uncertain counts as promised from now on, as it was found. */
    synchronized Verdict check(Map<Integer, Found> found, List<Excuse> excuses, Instant now) {
        List<String> problems = new ArrayList<>();
        int excused = 0;
        for (Entry entry : entries()) {
            Found state = requireNonNull(found.get(entry.record()));
            List<Excuse> covering =
                    excuses.stream().filter(excuse -> excuse.covers(entry)).toList();
            if (state instanceof Found.Damaged(String how)) {
                // Only the loss of a shard in the middle of a resharding can part the keys of one slot.
                if (covering.stream().noneMatch(Excuse.Rollback.class::isInstance)) {
                    problems.add(name(entry) + " " + how);
                }
                entries.remove(entry.record());
                continue;
            }
            boolean present = state instanceof Found.Whole;
            boolean broken = entry.by().isPresent() && present != entry.present();
            if (broken && covering.isEmpty()) {
                problems.add(name(entry) + (present ? " is back" : " is lost"));
            } else if (broken) {
                excused++;
            }
            if (broken || entry.by().isEmpty()) {
                note(new Entry(entry.record(), entry.write(), present, now, Optional.of("a check")));
            }
        }
        return new Verdict(problems, excused);
    }

    private static String name(Entry entry) {
        return "record " + entry.record() + " (" + entry.write() + ", slot " + Write.slot(entry.record()) + ", "
                + (entry.present() ? "written" : "removed") + " at " + entry.at() + " by "
                + entry.by().orElse("nobody") + ")";
    }
}
