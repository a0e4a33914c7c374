package com.gomomento.valkey.operator.harness.scenario.memory;

import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Fills a cluster with values of 3.5 KB and goes on to change them at a bounded rate. It remembers the last acknowledged value of each
 * key. Values only grow, as those of {@link Writer}.
 */
final class CacheWriter implements AutoCloseable {

    private static final String PADDING = "x".repeat(3500);

    /** What a key takes up in a server, with its value. */
    private static final int BYTES_PER_KEY = 3700;

    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int BATCH = 200;

    private final ClusterClient client;
    private final Random random = new Random(1);
    private final long[] acknowledged;
    private final int batch;
    private final List<String> failures = new ArrayList<>();
    private final Thread thread;
    private int keys;
    private long counter;
    private long longestNanos;
    private int present;
    private volatile boolean stopped;

    private CacheWriter(Supplier<List<String>> seeds, long bytes, int writesPerSecond) {
        this.client = new ClusterClient(seeds);
        this.acknowledged = new long[(int) (bytes / BYTES_PER_KEY)];
        this.batch = (int) (writesPerSecond * INTERVAL.toMillis() / 1000);
        this.thread = Thread.ofPlatform().name("cache-writer").daemon().unstarted(this::change);
    }

    /**
     * Returns once the data is there. From then on it changes.
     *
     * @param seeds addresses through which the cluster is found
     * @param bytes how much data at most
     * @param enough ends the filling earlier
     */
    static CacheWriter fill(Supplier<List<String>> seeds, long bytes, BooleanSupplier enough, int writesPerSecond) {
        CacheWriter writer = new CacheWriter(seeds, bytes, writesPerSecond);
        while (writer.keys + BATCH <= writer.acknowledged.length && !enough.getAsBoolean()) {
            writer.write(
                    IntStream.range(writer.keys, writer.keys + BATCH).boxed().toList());
            writer.keys += BATCH;
        }
        if (!writer.failures.isEmpty()) {
            throw new ScenarioFailure("can't fill the cache: " + writer.failures.getFirst());
        }
        writer.thread.start();
        return writer;
    }

    private void change() {
        long next = System.nanoTime();
        while (!stopped) {
            write(random.ints(batch, 0, keys).distinct().boxed().toList());
            // A late batch is not made up for, so that the rate stays bounded.
            next = Math.max(next + INTERVAL.toNanos(), System.nanoTime());
            Patience.pause(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
        }
    }

    private synchronized void write(List<Integer> chosen) {
        counter++;
        SortedMap<String, List<String>> commands = new TreeMap<>();
        chosen.forEach(key -> commands.put(name(key), List.of("SET", name(key), counter + ":" + PADDING)));
        long begin = System.nanoTime();
        try {
            Map<String, Reply> replies = client.callAll(PATIENCE, commands);
            for (int key : chosen) {
                if (replies.get(name(key)) instanceof Reply.Text) {
                    acknowledged[key] = counter;
                } else {
                    failures.add(name(key) + ": " + replies.get(name(key)));
                }
            }
        } catch (IOException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
        longestNanos = Math.max(longestNanos, System.nanoTime() - begin);
    }

    private static String name(int key) {
        return "cache:" + key;
    }

    /** Returns what could not be written within the patience of a client. */
    synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns how clients fared since the last call, for the reader of a run. */
    synchronized String tell() {
        String told = String.format(
                "longest batch %.1f s, %d failures%s",
                longestNanos / 1e9, failures.size(), failures.isEmpty() ? "" : ", as " + failures.getLast());
        longestNanos = 0;
        return told;
    }

    /** Ends the writing. */
    void stop() {
        stopped = true;
        try {
            thread.join(PATIENCE.multipliedBy(3));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * After {@link #stop}: keys that have an older value than the last acknowledged one, or none.
     *
     * @param evicts whether keys may be missing
     */
    synchronized List<String> lost(boolean evicts) throws IOException {
        List<String> lost = new ArrayList<>();
        present = 0;
        for (int first = 0; first < keys; first += BATCH) {
            SortedMap<String, List<String>> commands = new TreeMap<>();
            int end = first + BATCH;
            for (int key = first; key < end; key++) {
                commands.put(name(key), List.of("GETRANGE", name(key), "0", "19"));
            }
            Map<String, Reply> replies = client.callAll(PATIENCE, commands);
            for (int key = first; key < end; key++) {
                String value = String.valueOf(replies.get(name(key)) instanceof Reply.Text(String text) ? text : "");
                present += value.isEmpty() ? 0 : 1;
                long found = value.isEmpty() ? -1 : Long.parseLong(value.substring(0, value.indexOf(':')));
                if (found < acknowledged[key] && !(evicts && value.isEmpty())) {
                    lost.add(name(key) + " was " + acknowledged[key] + ", reads " + found);
                }
            }
        }
        return lost;
    }

    /** After {@link #lost}: how many of all keys are there. */
    synchronized int percentPresent() {
        return present * 100 / keys;
    }

    @Override
    public void close() {
        stop();
        client.close();
    }
}
