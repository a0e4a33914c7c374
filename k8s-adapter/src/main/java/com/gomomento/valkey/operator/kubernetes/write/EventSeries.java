package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Events of one cluster that have one reason. They are aggregated with the limits of Kubernetes' own controllers:
 *
 * <ol>
 *   <li>The same message again raises the count of its Event.
 *   <li>After ten different messages without a pause of 10 min, further ones share one Event.
 *   <li>After a burst of 25 writes, one is made every 5 min.
 * </ol>
 */
final class EventSeries {

    private static final String COMBINED = "(combined from similar events): ";
    private static final int DIFFERENT = 10;
    private static final Duration PAUSE = Duration.ofMinutes(10);
    private static final int BURST = 25;
    private static final Duration REFILL = Duration.ofMinutes(5);

    private final Map<String, Entry> byMessage = new HashMap<>();
    private Instant lastAt = Instant.EPOCH;

    /** When a whole burst is allowed again. */
    private Instant restedAt = Instant.EPOCH;

    /** What one Event object should say. {@code id} tells it from all others of its cluster. */
    record Entry(String id, String message, int count, Instant firstAt) {}

    /** Counts a message. Returns what to write; empty if too much was written lately. */
    Optional<Entry> add(String reason, String message, Instant now) {
        if (lastAt.plus(PAUSE).isBefore(now)) {
            byMessage.keySet().retainAll(Set.of(message));
        }
        lastAt = now;
        boolean own = byMessage.containsKey(message) || byMessage.size() < DIFFERENT;
        Entry first = new Entry(
                Fingerprint.of(reason, message, now.toString()).hex(), own ? message : COMBINED + message, 1, now);
        Entry entry = byMessage.merge(
                own ? message : COMBINED,
                first,
                (known, next) -> new Entry(known.id(), next.message(), known.count() + 1, known.firstAt()));
        Instant rested = (restedAt.isAfter(now) ? restedAt : now).plus(REFILL);
        if (rested.isAfter(now.plus(REFILL.multipliedBy(BURST)))) {
            return Optional.empty();
        }
        restedAt = rested;
        return Optional.of(entry);
    }
}
