package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Writes and deletes about ten records a second, notes each in its {@link Ledger}, and reads them all back on demand. */
final class Application {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(1);
    private static final Duration READING = Duration.ofSeconds(10);
    private static final int BATCH = 200;

    private final Ledger ledger = new Ledger();
    private final Function<Duration, Router> routers;
    private final List<Write> writes;
    private final Random random;
    private Optional<CompletableFuture<Void>> writing = Optional.empty();
    private volatile boolean stopped;
    private int records;
    private int acknowledged;

    /** {@code routers} makes a router with a time-out, for the cluster that has the data now. */
    Application(Function<Duration, Router> routers, boolean withModule, long seed) {
        this.routers = routers;
        this.writes = Arrays.stream(Write.values())
                .filter(write -> withModule || write != Write.MODULE)
                .toList();
        this.random = new Random(seed);
    }

    Ledger ledger() {
        return ledger;
    }

    /** Returns how many changes were acknowledged. Ask only while it is stopped. */
    int acknowledged() {
        return acknowledged;
    }

    /** Makes so many changes at once. All must be acknowledged, because the cluster is said to be well. */
    void burst(int changes) {
        int goal = acknowledged + changes;
        try (Router router = routers.apply(READING)) {
            List<String> refusals = new ArrayList<>();
            for (int i = 0; i < changes; i++) {
                change(router).ifPresent(refusals::add);
            }
            if (acknowledged < goal) {
                throw new ScenarioFailure("STATE: an Active cluster refuses writes: " + refusals.getFirst());
            }
        }
    }

    void start() {
        stopped = false;
        writing = Optional.of(CompletableFuture.runAsync(this::writeUntilStopped, Thread::startVirtualThread));
    }

    private void writeUntilStopped() {
        try (Router router = routers.apply(ANSWER)) {
            while (!stopped) {
                change(router);
                Patience.pause(INTERVAL);
            }
        }
    }

    /** Waits for the last write. Throws what has ended the writing early, because a silent application would prove nothing. */
    void stop() {
        stopped = true;
        Optional<CompletableFuture<Void>> last = writing;
        writing = Optional.empty();
        last.ifPresent(CompletableFuture::join);
    }

    /** Writes a new record, or deletes an old one. Returns why that was not acknowledged. */
    private Optional<String> change(Router router) {
        Optional<Ledger.Entry> old = ledger.entry(random.nextInt(records + 1))
                .filter(entry -> entry.present() && entry.by().isPresent() && random.nextInt(3) == 0);
        int record = old.map(Ledger.Entry::record).orElseGet(() -> ++records);
        Write write = old.map(Ledger.Entry::write).orElseGet(() -> writes.get(random.nextInt(writes.size())));
        String host;
        try {
            host = router.host(Write.slot(record));
        } catch (IOException | KubernetesClientException e) {
            return Optional.of(e.toString());
        }
        Optional<String> by = Optional.empty();
        Optional<String> refusal;
        try {
            Router.Answer answer =
                    router.send(host, old.isPresent() ? List.of(write.deletion(record)) : write.commands(record));
            refusal = error(answer.replies());
            if (refusal.isEmpty()) {
                by = Optional.of(answer.by());
                acknowledged++;
            } else {
                router.forget(host);
            }
        } catch (IOException e) {
            refusal = Optional.of(e.toString());
        }
        ledger.note(new Ledger.Entry(record, write, old.isEmpty() && write != Write.EXPIRING, Instant.now(), by));
        return refusal;
    }

    private static Optional<String> error(List<Reply> replies) {
        return replies.stream()
                .flatMap(reply -> switch (reply) {
                    case Reply.Failure(String message) -> Stream.of(message);
                    case Reply.Items(List<Reply> values) -> error(values).stream();
                    default -> Stream.empty();
                })
                .findFirst();
    }

    /**
     * Reads every record of the ledger.
     *
     * @throws UncheckedIOException if a slot is not served
     */
    Map<Integer, Ledger.Found> readAll() {
        Map<Integer, Ledger.Found> found = new HashMap<>();
        try (Router router = routers.apply(READING)) {
            Map<String, List<Ledger.Entry>> byHost = new TreeMap<>();
            for (Ledger.Entry entry : ledger.entries()) {
                byHost.computeIfAbsent(router.host(Write.slot(entry.record())), _ -> new ArrayList<>())
                        .add(entry);
            }
            for (Map.Entry<String, List<Ledger.Entry>> host : byHost.entrySet()) {
                for (List<Ledger.Entry> batch : host.getValue().stream()
                        .gather(Gatherers.windowFixed(BATCH))
                        .toList()) {
                    read(router, host.getKey(), batch, found);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static void read(Router router, String host, List<Ledger.Entry> batch, Map<Integer, Ledger.Found> found)
            throws IOException {
        List<List<List<String>>> reads =
                batch.stream().map(entry -> entry.write().reads(entry.record())).toList();
        List<Reply> replies =
                router.send(host, reads.stream().flatMap(List::stream).toList()).replies();
        int next = 0;
        for (int i = 0; i < batch.size(); i++) {
            List<Reply> own = replies.subList(next, next + reads.get(i).size());
            next += own.size();
            // A stream that is gone has no group, which is an answer about the data. Other errors are none.
            Optional<String> refusal = error(own).filter(message -> !message.startsWith("NOGROUP"));
            if (refusal.isPresent()) {
                throw new IOException(host + " says " + refusal.get());
            }
            Ledger.Entry entry = batch.get(i);
            found.put(entry.record(), entry.write().judge(entry.record(), own));
        }
    }
}
