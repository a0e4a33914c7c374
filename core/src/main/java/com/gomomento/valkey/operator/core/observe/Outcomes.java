package com.gomomento.valkey.operator.core.observe;

import java.util.List;
import java.util.Optional;

/**
 * How a server has served its clients. In a {@link LoadSample}, the figures count since the start of the server. In a {@link Utilization},
 * they count since the sample before.
 *
 * @param hits lookups that have found their key
 * @param misses lookups that have not
 * @param refusedConnections connections above {@code maxclients}
 * @param refusedWrites commands that have failed for lack of memory, disk space or replicas
 * @param calls the commands of applications
 * @param callMicros the time that the server has spent on those commands
 * @param slowCommands the newest of those commands that are in the slow log
 */
public record Outcomes(
        long evictedKeys,
        long hits,
        long misses,
        long refusedConnections,
        long refusedWrites,
        long calls,
        long callMicros,
        List<SlowCommand> slowCommands) {

    /** Nothing was counted. */
    public static final Outcomes NONE = new Outcomes(0, 0, 0, 0, 0, 0, 0, List.of());

    /** Copies the list. */
    public Outcomes {
        slowCommands = List.copyOf(slowCommands);
    }

    /** Returns what has happened since an earlier sample of the same process. A count that somebody has reset gives 0. */
    public Outcomes since(Outcomes earlier) {
        long known =
                earlier.slowCommands.stream().mapToLong(SlowCommand::id).max().orElse(-1);
        return new Outcomes(
                Math.max(0, evictedKeys - earlier.evictedKeys),
                Math.max(0, hits - earlier.hits),
                Math.max(0, misses - earlier.misses),
                Math.max(0, refusedConnections - earlier.refusedConnections),
                Math.max(0, refusedWrites - earlier.refusedWrites),
                Math.max(0, calls - earlier.calls),
                Math.max(0, callMicros - earlier.callMicros),
                slowCommands.stream().filter(command -> command.id() > known).toList());
    }

    /** Returns the share of lookups that have found their key; empty without lookups. */
    public Optional<Double> hitPercent() {
        return hits == 0 && misses == 0 ? Optional.empty() : Optional.of(100.0 * hits / ((double) hits + misses));
    }

    /** Returns the mean time of a command in microseconds; empty without commands. */
    public Optional<Double> meanMicros() {
        return calls == 0 ? Optional.empty() : Optional.of((double) callMicros / calls);
    }

    /** Returns the time of the slowest command in microseconds, or 0 if none was slow. */
    public long slowestMicros() {
        return slowCommands.stream().mapToLong(SlowCommand::micros).max().orElse(0);
    }
}
