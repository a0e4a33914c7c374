package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A restore or an import: {@code status.restore} or {@code status.import}. Until it is Completed, its shards are closed: their servers
 * have the mover's user, and refuse clients every key (invariant S26).
 *
 * @param lost which slots are refilled; empty if all slots are filled
 * @param backup the name of the backup or of the {@link JournalTime} that is read
 * @param inPlace present if it replaces the data of a cluster that has served clients
 */
public record Fill(
        MoverUser user,
        Optional<Lost> lost,
        State state,
        String message,
        Optional<String> backup,
        Attempt attempt,
        MoverReport.Progress progress,
        Optional<InPlace> inPlace) {
    /** Creates the first fill of a new cluster, or a refill. */
    public Fill(
            MoverUser user,
            Optional<Lost> lost,
            State state,
            String message,
            Optional<String> backup,
            Attempt attempt,
            MoverReport.Progress progress) {
        this(user, lost, state, message, backup, attempt, progress, Optional.empty());
    }

    /** Each new value of this annotation repeats a restore or an import that was refused. */
    public static final String RETRY = "valkey.gomomento.com/retry";

    /** {@code state}. */
    public enum State {
        PENDING,
        RUNNING,
        /** An import or a standby has copied its source, and waits for the cut-over or the promotion. */
        FOLLOWING,
        /** An import has read all keys once, gets no later writes, and waits for the cut-over. */
        SCANNED,
        COMPLETED,
        /** It was refused, and is repeated only when an input changes. */
        FAILED;

        /** True while an import waits for its cut-over, which may take days. */
        public boolean hasFirstCopy() {
            return this == FOLLOWING || this == SCANNED;
        }
    }

    /** Slots whose every copy was lost, and the shards that have or get them. */
    public record Lost(SlotSet slots, List<ShardId> shards) {
        /** Orders the shards. */
        public Lost {
            shards = shards.stream().distinct().sorted().toList();
        }

        /** Returns a copy with further slots and shards. */
        public Lost plus(SlotSet moreSlots, Collection<ShardId> moreShards) {
            return new Lost(
                    slots.plus(moreSlots),
                    Stream.concat(shards.stream(), moreShards.stream()).toList());
        }
    }

    /**
     * What a restore into a running cluster needs to go on, whatever becomes of the {@link RestoreRequest} and of the ValkeyBackup.
     *
     * @param id the UID under which the backup's files were written; empty if it has no ValkeyBackup
     * @param undoBackup the ValkeyBackup that has the data from before
     */
    public record InPlace(Store store, Optional<String> id, String undoBackup, Optional<Instant> completedAt) {}

    /**
     * One run of the mover.
     *
     * @param number grows over the life of the cluster
     * @param inputs a digest of what the mover reads and of the servers that it writes to; empty until a mover is to start
     * @param failures how many movers in a row have failed
     * @param retryAt no mover starts earlier
     */
    public record Attempt(int number, String inputs, int failures, Optional<Instant> retryAt) {}

    /** Returns a Pending restore or import. */
    public static Fill begin(MoverUser user, Optional<Lost> lost, int attemptsBefore) {
        return new Fill(
                user,
                lost,
                State.PENDING,
                "",
                Optional.empty(),
                new Attempt(attemptsBefore, "", 0, Optional.empty()),
                MoverReport.Progress.NONE);
    }

    /** True until clients may be served. */
    public boolean isUnfinished() {
        return state != State.COMPLETED;
    }

    /** True while the first data of a new cluster has not all arrived. */
    public boolean isBootstrapping() {
        return replacesAllKeys() && inPlace.isEmpty();
    }

    /** True while the whole cluster is closed. Each attempt begins by deleting all keys, so none can be lost meanwhile. */
    public boolean replacesAllKeys() {
        return isUnfinished() && lost.isEmpty();
    }

    /** True if a mover runs, or is to be started. */
    public boolean needsMover() {
        return isUnfinished() && state != State.FAILED && !attempt.inputs().isEmpty();
    }

    /** True while a standby has whole data, and follows its journal. That may last for years, so no change waits for it. */
    public boolean isStandingBy() {
        return user == MoverUser.RESTORE && state == State.FOLLOWING;
    }

    /** True if it reads a journal. */
    public boolean replaysJournal() {
        return backup.flatMap(JournalTime::named).isPresent();
    }

    /** True if clients must get no keys from this shard. */
    public boolean closes(ShardId shard) {
        return isUnfinished() && lost.map(part -> part.shards().contains(shard)).orElse(true);
    }

    /** Returns the token of the present attempt's mover. */
    public String token() {
        return "attempt-" + attempt.number();
    }

    /** Returns a copy in this state. */
    public Fill in(State next, String words) {
        return new Fill(user, lost, next, words, backup, attempt, progress, inPlace);
    }

    /** Returns a copy with other lost slots. */
    public Fill with(Lost other) {
        return new Fill(user, Optional.of(other), state, message, backup, attempt, progress, inPlace);
    }

    /** Returns a copy with another attempt. */
    public Fill with(Attempt other) {
        return new Fill(user, lost, state, message, backup, other, progress, inPlace);
    }

    /** Returns a copy with other counts. */
    public Fill with(MoverReport.Progress other) {
        return new Fill(user, lost, state, message, backup, attempt, other, inPlace);
    }

    /** Returns a copy that reads another backup. */
    public Fill from(Optional<String> other) {
        return new Fill(user, lost, state, message, other, attempt, progress, inPlace);
    }

    /** Returns a copy that restores into a running cluster. */
    public Fill with(InPlace other) {
        return new Fill(user, lost, state, message, backup, attempt, progress, Optional.of(other));
    }
}
