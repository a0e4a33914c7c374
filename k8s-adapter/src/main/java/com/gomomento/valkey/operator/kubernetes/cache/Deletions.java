package com.gomomento.valkey.operator.kubernetes.cache;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The objects of one kind that were deleted lately, so that a late event or answer doesn't bring them back. Its {@link KindCache} synchronizes all
 * calls.
 */
final class Deletions {

    /** Longer than any answer or event can be late. By then the watch has listed all objects again. */
    private static final long REMEMBER_NANOS = Duration.ofMinutes(10).toNanos();

    /** Limits the memory that a flood of deletions takes. */
    private static final int MOST = 10_000;

    /**
     * A deleted object.
     *
     * @param at when we learned of the deletion, in {@link System#nanoTime}
     * @param confirmed true if the API server itself answered that the object is gone; false if a watch event said so
     */
    record Gone(long at, boolean confirmed) {}

    /** By UID, the oldest first. */
    private final SequencedMap<String, Gone> gone = new LinkedHashMap<>();

    void add(String uid, Gone deletion) {
        while (!gone.isEmpty()
                && (gone.size() >= MOST
                        || deletion.at() - gone.firstEntry().getValue().at() > REMEMBER_NANOS)) {
            gone.pollFirstEntry();
        }
        gone.putLast(uid, deletion);
    }

    Optional<Gone> of(String uid) {
        return Optional.ofNullable(gone.get(uid));
    }

    void remove(String uid) {
        gone.remove(uid);
    }
}
