package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;

/**
 * What clients ask of servers, split by whether more shards would divide it. In a {@link LoadSample}, the figures count since the start of
 * the server. Everywhere else they are per second.
 *
 * @param commands the commands on keys. Each goes to one shard.
 * @param publishes the calls of {@code PUBLISH}. Each reaches every server.
 * @param evicts true if a full server makes room by evicting keys, and false if it may refuse writes
 */
public record Work(double commands, double publishes, boolean evicts) {

    /** No commands, and a server that refuses writes when it is full. */
    public static final Work NONE = new Work(0, 0, false);

    /** Refuses amounts that are out of range. */
    public Work {
        Check.that(commands >= 0 && publishes >= 0, "a number of commands is negative");
    }

    /** Returns a copy with these commands on keys, 0 or more. */
    public Work withCommands(double count) {
        return new Work(count, publishes, evicts);
    }

    /** Returns a copy with these calls of {@code PUBLISH}, 0 or more. */
    public Work withPublishes(double count) {
        return new Work(commands, count, evicts);
    }

    /** Returns a copy that says whether a full server makes room by evicting keys. */
    public Work withEviction(boolean possible) {
        return new Work(commands, publishes, possible);
    }

    /** Returns the sum of both. The result {@link #evicts} only if both do. */
    public Work plus(Work other) {
        return new Work(commands + other.commands, publishes + other.publishes, evicts && other.evicts);
    }

    /** Returns the work per second between two samples that {@link Utilization#between} can compare. */
    public static Work between(LoadSample earlier, LoadSample later) {
        double seconds = (later.serverTimeMicros() - earlier.serverTimeMicros()) / 1e6;
        return new Work(
                Math.max(0, later.work().commands - earlier.work().commands) / seconds,
                Math.max(0, later.work().publishes - earlier.work().publishes) / seconds,
                later.work().evicts);
    }
}
