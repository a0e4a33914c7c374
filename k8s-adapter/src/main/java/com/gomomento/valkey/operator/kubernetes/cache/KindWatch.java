package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.WatchHealth;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.JsonReader;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Lists;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.http.WatchStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps the mirror of one kind up to date: lists all objects, then watches from there.
 *
 * <p>It goes on after every failure, for instance a missing CRD, a revoked right or a server that is down. The pause
 * before the next attempt grows up to {@link #LONGEST_PAUSE}. Failures are logged at most once a minute.
 *
 * <p>Objects are read one by one, so an unreadable object doesn't affect the others.
 */
public final class KindWatch<T> implements Runnable {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LOG_AGAIN = Duration.ofMinutes(1);
    private static final int TRIES_UNTIL_LIST = 3;

    private final ResourceKind kind;
    private final ApiServer api;
    private final KindCache<T> cache;
    private final Consumer<KindCache.Change<T>> changes;
    private final Predicate<Cached<T>> keeps;
    private final Journal journal;
    private final InstantSource clock;
    private final CallTimeouts timeouts;
    private final Lists lists;
    private final CountDownLatch synced = new CountDownLatch(1);
    private volatile Trouble trouble = Trouble.NONE;
    private volatile boolean ended;
    private int failures;

    /** True if the last watch was opened but broke before it brought an event. */
    private boolean brokeBeforeEvent;

    /** The current failure, when it began, and when it was last logged. All empty while the watch works. */
    private record Trouble(Optional<String> reason, Optional<Instant> since, Optional<Instant> logged) {

        private static final Trouble NONE = new Trouble(Optional.empty(), Optional.empty(), Optional.empty());

        /**
         * True if the failure should be logged now. A single failure is not logged, because the next attempt usually
         * works.
         */
        boolean due(int failures, Instant now) {
            return failures > 1
                    && logged.map(last -> last.plus(LOG_AGAIN).isBefore(now)).orElse(true);
        }
    }

    /**
     * Creates the watch; there is one for each kind.
     *
     * @param changes receives every change that the watch makes in the mirror
     * @param keeps is called with an object that is no longer in the watch but may still exist. True keeps it in the
     *     mirror; the callee then checks whether it exists
     */
    public KindWatch(
            ApiServer api,
            KindCache<T> cache,
            Consumer<KindCache.Change<T>> changes,
            Predicate<Cached<T>> keeps,
            Journal journal,
            InstantSource clock,
            CallTimeouts timeouts) {
        this.kind = cache.kind();
        this.api = api;
        this.cache = cache;
        this.changes = changes;
        this.keeps = keeps;
        this.journal = journal;
        this.clock = clock;
        this.timeouts = timeouts;
        this.lists = new Lists(api, cache.limits(), timeouts.list());
    }

    /** Reaches zero when the first list is in the mirror. */
    public CountDownLatch synced() {
        return synced;
    }

    public WatchHealth health() {
        Trouble now = trouble;
        return new WatchHealth(kind.kind(), synced.getCount() == 0, now.reason(), now.since(), ended);
    }

    /** Runs until its thread is interrupted. */
    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    follow(list());
                } catch (WatchFailure e) {
                    pauseAfter(e);
                } catch (RuntimeException e) {
                    // The exception's message may quote a credential, so only its class is logged.
                    pauseAfter(
                            Journal.Level.ERROR,
                            "broken invariant: " + e.getClass().getName());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended = true;
        }
    }

    /** Lists all objects and returns the version to watch from. This also finds everything that a watch has missed. */
    private String list() throws InterruptedException, WatchFailure {
        KindCache<T>.Listing listing = cache.new Listing(System.nanoTime());
        String version =
                lists.read(cache.path(), item -> listing.add(cache.read(item)).ifPresent(changes));
        listing.finish(version, keeps).forEach(changes);
        synced.countDown();
        return version;
    }

    /**
     * Watches from {@code version} on, one watch after another. Returns when a new list is needed: (1) the API server
     * no longer has the version (410), or (2) three watches in a row have failed.
     *
     * <p>The API server is asked to end each watch after 60 to 90 s. If it doesn't, this side closes the connection. So
     * a connection that died unnoticed hides changes only for that long. The next watch continues from the last version
     * received, which bookmarks keep recent.
     *
     * <p>Lists are expensive for the API server, and a list that works doesn't mean that a watch will. So the pauses
     * keep growing until a watch works.
     */
    private void follow(String version) throws InterruptedException {
        String heard = version;
        int tries = 0;
        while (tries < TRIES_UNTIL_LIST) {
            long seconds = timeouts.watch().toSeconds();
            seconds += ThreadLocalRandom.current().nextLong(1 + seconds / 2);
            long opened = System.nanoTime();
            try (WatchStream stream = api.stream(watchPath(heard, seconds), timeouts.call())) {
                if (!brokeBeforeEvent) {
                    clearTrouble();
                }
                brokeBeforeEvent = true;
                long deadline = opened
                        + Duration.ofSeconds(seconds).plus(timeouts.slack()).toNanos();
                while (stream.hasMore(deadline)) {
                    heard = take(stream.line(deadline), heard);
                    markWorking();
                    tries = 0;
                }
                markWorking();
                tries = 0;
            } catch (WatchFailure e) {
                if (System.nanoTime() - opened > LONGEST_PAUSE.toNanos()) {
                    // A watch without events for a while is normal, so this counts as the first failure.
                    failures = 0;
                }
                pauseAfter(e);
                if (e.expired()) {
                    return;
                }
                // A list would only add to the load of an API server that throttles.
                tries += e.retryAfter().isPresent() ? 0 : 1;
                continue;
            }
            if (System.nanoTime() - opened < FIRST_PAUSE.toNanos()) {
                // A server that ends each watch at once would otherwise be called in a tight loop.
                Thread.sleep(FIRST_PAUSE);
            }
        }
    }

    private String watchPath(String version, long seconds) {
        return cache.path(
                "watch=true&allowWatchBookmarks=true",
                "timeoutSeconds=" + seconds,
                "resourceVersion=" + encode(version));
    }

    /** Stores one event and returns the version to continue from. */
    private String take(InputStream line, String heard) throws WatchFailure {
        KubeObject event;
        try {
            event = JsonReader.event(line, cache.limits());
        } catch (IOException e) {
            throw new WatchFailure(String.valueOf(e.getMessage()), false);
        }
        KubeObject object = event.at("object");
        switch (event.text("type").orElse("")) {
            case "ADDED", "MODIFIED" -> cache.observed(cache.read(object)).ifPresent(changes);
            case "DELETED" -> {
                if (!kept(object)) {
                    cache.observedGone(object.objectName(), object.uid(), System.nanoTime())
                            .ifPresent(changes);
                }
            }
            case "BOOKMARK" -> {
                // A bookmark has no content but its version.
            }
            default -> {
                Answer.Reply status =
                        new Answer.Reply(object.number("code").orElse(0L).intValue(), object);
                throw new WatchFailure(status.message(), status.expired());
            }
        }
        return object.metadata().text("resourceVersion").orElse(heard);
    }

    /**
     * True if the object stays in the mirror after a "deleted" event, because it may only have lost the label for the
     * watch. False if the object was already being deleted, or is no longer in the mirror.
     */
    private boolean kept(KubeObject object) {
        return !object.terminating()
                && cache.get(object.objectName())
                        .filter(known -> known.uid().equals(object.uid()))
                        .filter(keeps)
                        .isPresent();
    }

    private void markWorking() {
        failures = 0;
        brokeBeforeEvent = false;
        clearTrouble();
    }

    private void clearTrouble() {
        Trouble before = trouble;
        trouble = Trouble.NONE;
        if (before.logged().isPresent()) {
            log(Journal.Level.INFO, "watch restored", Optional.empty());
        }
    }

    private void pauseAfter(WatchFailure failure) throws InterruptedException {
        pauseAfter(Journal.Level.WARN, failure.reason());
        Thread.sleep(failure.retryAfter().orElse(Duration.ZERO));
    }

    private void pauseAfter(Journal.Level level, String reason) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        failures++;
        Instant now = clock.instant();
        Optional<Instant> since = trouble.since().or(() -> Optional.of(now));
        boolean due = trouble.due(failures, now);
        trouble = new Trouble(Optional.of(reason), since, due ? Optional.of(now) : trouble.logged());
        if (due) {
            log(level, "watch failed, will retry", Optional.of(reason));
        }
        long longest = Backoff.after(failures, FIRST_PAUSE, LONGEST_PAUSE).toMillis();
        Thread.sleep(longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2));
    }

    private void log(Journal.Level level, String message, Optional<String> reason) {
        LinkedHashMap<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", kind.kind());
        reason.ifPresent(text -> fields.put("error", text));
        journal.record(new Journal.Entry(level, Mirror.TARGET, message, fields));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
