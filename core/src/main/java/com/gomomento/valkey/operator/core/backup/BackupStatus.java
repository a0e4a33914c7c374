package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@code status} of a ValkeyBackup.
 *
 * @param origin known from when it begins to run
 * @param content known once it is Completed
 * @param failures how many movers in a row have failed to take it, or to delete its files
 * @param retryAt no mover starts earlier
 * @param leftovers true if the store may hold files of it that are to be deleted
 */
public record BackupStatus(
        State state,
        String message,
        Optional<Origin> origin,
        Optional<Content> content,
        int failures,
        Optional<Instant> retryAt,
        boolean leftovers) {
    /** The status of a ValkeyBackup that no operator has seen. */
    public static final BackupStatus NEW =
            new BackupStatus(State.PENDING, "", Optional.empty(), Optional.empty(), 0, Optional.empty(), false);

    /** {@code status.state}. */
    public enum State {
        PENDING,
        RUNNING,
        COMPLETED,
        FAILED
    }

    /**
     * The cluster that was backed up, and the store that has the files.
     *
     * @param ancestors those of that cluster. A cluster that is restored from the backup inherits them.
     */
    public record Origin(String clusterUid, Store store, List<Ancestry.Ancestor> ancestors) {

        /** Copies the list. */
        public Origin {
            ancestors = List.copyOf(ancestors);
        }
    }

    /** The time and the size of the backup's data. */
    public record Content(Instant takenAt, long keys, long bytes) {}

    /** Returns a copy with another message. */
    public BackupStatus saying(String words) {
        return new BackupStatus(state, words, origin, content, failures, retryAt, leftovers);
    }

    /** Returns a copy in another state, in which nothing has failed yet. */
    public BackupStatus in(State next, String words, boolean hasLeftovers) {
        return new BackupStatus(next, words, origin, content, 0, Optional.empty(), hasLeftovers);
    }

    /** Returns a copy with one more failure. */
    public BackupStatus failedOnce(String words, Instant nextTry, boolean hasLeftovers) {
        return new BackupStatus(state, words, origin, content, failures + 1, Optional.of(nextTry), hasLeftovers);
    }
}
