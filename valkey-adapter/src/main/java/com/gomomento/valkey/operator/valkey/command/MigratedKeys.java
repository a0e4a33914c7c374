package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.valkey.command.SlotMove.Stopped;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.read.InfoText;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the keys that the target has with those that the source has sent, for each slot and database.
 *
 * <p>Clients go on meanwhile, so a key may be missing for a good reason: it was gone before it was sent, or it was deleted, expired
 * or evicted afterwards. The counters of both servers say how often that can have happened at most. Only more than that is a loss.
 */
final class MigratedKeys {

    private final ValkeyCommands executor;
    private final Seen source;
    private final Seen target;
    private final Counters sourceBefore;
    private final Counters targetBefore;

    /** How many keys were sent, by database and slot. */
    private final SortedMap<Integer, SortedMap<Integer, Long>> sent = new TreeMap<>();

    /**
     * What a server has counted so far.
     *
     * @param commands falls only if somebody resets the statistics
     * @param saves each snapshot resets {@code changes}
     * @param changes writes, each deleted key among them
     * @param dropped keys and fields that have expired or were evicted
     * @param misses keys that a command did not find, as {@code MIGRATE} may
     */
    private record Counters(long commands, String saves, long changes, long dropped, long misses) {

        boolean follows(Counters before) {
            return commands >= before.commands && saves.equals(before.saves) && changes >= before.changes;
        }
    }

    /** Reads the counters, before the first key is sent. */
    MigratedKeys(ValkeyCommands executor, Seen source, Seen target) throws NoAnswer, Stopped {
        this.executor = executor;
        this.source = source;
        this.target = target;
        this.sourceBefore = counters(executor, source);
        this.targetBefore = counters(executor, target);
    }

    /** Notes keys that the source has called sent. */
    void add(int slot, int database, int keys) {
        sent.computeIfAbsent(database, _ -> new TreeMap<>()).merge(slot, (long) keys, Long::sum);
    }

    /** Returns the harm if keys are missing on the target without a reason. */
    Optional<MoveHarm> loss(SlotKeys onTarget) throws NoAnswer, Stopped {
        long all = 0;
        long missing = 0;
        for (Map.Entry<Integer, SortedMap<Integer, Long>> database : sent.entrySet()) {
            SortedMap<Integer, Long> there = onTarget.counts(
                    database.getKey(), List.copyOf(database.getValue().keySet()));
            for (Map.Entry<Integer, Long> slot : database.getValue().entrySet()) {
                all += slot.getValue();
                missing += Math.max(0, slot.getValue() - there.getOrDefault(slot.getKey(), 0L));
            }
        }
        if (missing == 0) {
            return Optional.empty();
        }
        Counters sourceNow = counters(executor, source);
        Counters targetNow = counters(executor, target);
        if (sourceNow.commands() < sourceBefore.commands() || !targetNow.follows(targetBefore)) {
            return Optional.empty();
        }
        long notSent = Math.min(all, sourceNow.misses() - sourceBefore.misses());
        // Each key that arrived is one change. All further changes may have been deletions.
        long deleted = Math.max(0, targetNow.changes() - targetBefore.changes() - (all - notSent));
        long lost = missing - notSent - deleted - (targetNow.dropped() - targetBefore.dropped());
        return lost <= 0
                ? Optional.empty()
                : Optional.of(MoveHarm.missing(
                        lost, all, source.target().name(), target.target().name()));
    }

    private static Counters counters(ValkeyCommands executor, Seen server) throws NoAnswer, Stopped {
        Reply reply = executor.ask(server, List.of(List.of("INFO", "stats", "persistence")), SlotKeys.BYTES)
                .getFirst();
        try {
            InfoText info = InfoText.parse("INFO", SlotMove.text(reply));
            return new Counters(
                    info.count("total_commands_processed"),
                    info.count("rdb_saves") + " " + info.count("rdb_bgsave_in_progress"),
                    info.count("rdb_changes_since_last_save"),
                    info.count("expired_keys") + info.orZero("expired_fields") + info.count("evicted_keys"),
                    info.count("keyspace_misses"));
        } catch (MalformedReply e) {
            throw new Stopped(e.sentence());
        }
    }
}
