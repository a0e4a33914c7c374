package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * 20 writes a second with a ledger of those that were acknowledged. Each key's values only grow, so that a lost write shows
 * as a smaller value, and one that was carried out without an acknowledgement does no harm.
 */
public final class Writer implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration READING = Duration.ofSeconds(20);
    private static final int KEYS = 400;

    /** Clients notice it, and no planned handover takes as long. */
    private static final Duration GAP = Duration.ofSeconds(1);

    private final Supplier<ClusterClient> clients;
    private final Consumer<String> diary;
    private final SortedMap<String, List<Acknowledged>> ledger = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Map<String, Instant> deaths = new HashMap<>();
    private final Thread thread;
    private long acknowledged;
    private Instant last = Instant.now();
    private volatile boolean stopped;

    /**
     * Begins at once.
     *
     * @param clients makes clients of the cluster
     * @param diary is told whenever clients had to wait for long
     */
    Writer(Supplier<ClusterClient> clients, Consumer<String> diary) {
        this.clients = clients;
        this.diary = diary;
        this.thread = Thread.ofVirtual().name("writer").start(this::write);
    }

    /**
     * A write that the cluster promised to have done.
     *
     * @param value that the key has since then, or a higher one
     * @param at when the promise came
     * @param by the address of the server that gave it
     */
    public record Acknowledged(long value, Instant at, String by) {}

    private void write() {
        // So that a later writer to the same cluster begins above all that this one wrote.
        long counter = System.currentTimeMillis();
        try (ClusterClient client = clients.get()) {
            while (!stopped) {
                counter++;
                String key = "ledger:" + counter % KEYS;
                try {
                    Reply reply = client.call(PATIENCE, key, "SET", key, Long.toString(counter));
                    note(key, counter, reply, client.answeredBy());
                } catch (IOException e) {
                    note(String.valueOf(e.getMessage()));
                }
                Patience.pause(INTERVAL);
            }
        } catch (ScenarioFailure e) {
            note(String.valueOf(e.getMessage()));
        }
        noteGap(Instant.now());
    }

    private synchronized void note(String key, long value, Reply reply, String by) {
        if (reply instanceof Reply.Failure(String error)) {
            failures.add(error);
        } else {
            Instant now = Instant.now();
            ledger.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Acknowledged(value, now, by));
            acknowledged++;
            noteGap(now);
            last = now;
        }
    }

    private synchronized void noteGap(Instant until) {
        Duration gap = Duration.between(last, until);
        if (gap.compareTo(GAP) > 0) {
            diary.accept("no write was acknowledged for " + gap.toMillis() + " ms");
        }
    }

    private synchronized void note(String failure) {
        failures.add(failure);
    }

    /**
     * To be called just before a primary is killed. Replication is asynchronous: what it acknowledges from now on may be lost
     * with it, and nothing else.
     */
    public synchronized void excuse(Pod dying) {
        deaths.put(dying.getStatus().getPodIP(), Instant.now());
    }

    private boolean isExcused(Acknowledged write) {
        return write.at().isAfter(deaths.getOrDefault(write.by(), Instant.MAX));
    }

    /** How many writes were acknowledged so far. */
    public synchronized long acknowledged() {
        return acknowledged;
    }

    /** What could not be written, in the servers' and the network's words. */
    public synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        stop();
    }

    /** Ends the writing and waits for its last write. */
    public void stop() {
        stopped = true;
        try {
            thread.join(PATIENCE.plus(PATIENCE));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * After {@link #stop}: the acknowledged writes that are not there any more. Of each key the last one counts that is not
     * excused.
     *
     * @param excused replication is asynchronous, so that what a primary acknowledged when it was already cut off from its
     *     replicas, or just before its death, may be lost
     */
    public synchronized List<String> lost(Predicate<Acknowledged> excused) throws IOException {
        List<String> lost = new ArrayList<>();
        try (ClusterClient client = clients.get()) {
            for (var entry : ledger.entrySet()) {
                Optional<Acknowledged> last =
                        entry.getValue().stream().filter(excused.negate()).reduce((_, later) -> later);
                if (last.isEmpty()) {
                    continue;
                }
                Acknowledged promised = last.get();
                Reply reply = client.call(READING, entry.getKey(), "GET", entry.getKey());
                long found = reply instanceof Reply.Text(String value) ? Long.parseLong(value) : -1;
                if (found < promised.value()) {
                    lost.add(entry.getKey() + " was " + promised + ", reads " + reply);
                }
            }
        }
        return lost;
    }

    /** What this server acknowledged from a moment on. */
    public synchronized List<Acknowledged> acknowledgedBy(String address, Instant since) {
        return ledger.values().stream()
                .flatMap(List::stream)
                .filter(write -> write.by().equals(address) && !write.at().isBefore(since))
                .sorted(Comparator.comparing(Acknowledged::at))
                .toList();
    }

    /** After {@link #stop}: DATA, no acknowledged write may be lost, but for what {@link #excuse} allows. */
    public void assertNothingLost() throws IOException {
        assertNothingLostBut(this::isExcused);
    }

    /** As {@link #assertNothingLost}, but for what {@link #lost} excuses. */
    public void assertNothingLostBut(Predicate<Acknowledged> excused) throws IOException {
        List<String> lost = lost(excused);
        if (!lost.isEmpty()) {
            throw new ScenarioFailure("DATA: acknowledged writes are lost: " + String.join("; ", lost));
        }
    }
}
