package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Resizing;
import com.gomomento.valkey.operator.sim.valkey.Workload;
import com.gomomento.valkey.operator.sim.world.Happening;
import com.gomomento.valkey.operator.sim.world.Journeys;
import com.gomomento.valkey.operator.sim.world.MemoryPlan;
import com.gomomento.valkey.operator.sim.world.Probe;
import com.gomomento.valkey.operator.sim.world.Scenario;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;

/** Histories by seed: drawn with all that may happen, or made so that one kind of thing does happen. */
final class Histories {

    private static final ClusterKey CACHE = new ClusterKey("shop", "cache");
    private static final ClusterKey QUEUE = new ClusterKey("shop", "queue");
    private static final long STANDS_MILLIS = 20_000;

    private Histories() {}

    /** Any world of the simulator. */
    static LongFunction<Scenario> drawn() {
        return Scenarios::draw;
    }

    /** Four shards without replicas get another configuration. */
    static LongFunction<Scenario> rollOfFourShards() {
        return seed -> world(seed, 4, 0, new Happening(STANDS_MILLIS, Happening.Kind.WISH_TEMPLATE, 1));
    }

    /** A full server that takes many writes gets a replica, and Kubernetes can't give it more memory for the copy. */
    static LongFunction<Scenario> replicaOfAFullServer() {
        return seed -> world(seed, 1, 0, new Happening(STANDS_MILLIS, Happening.Kind.WISH_REPLICAS, saltFor(1, 3)))
                .with(new MemoryPlan(new Workload(175L << 20, 40_000, 100), false, Resizing.UNKNOWN));
    }

    /** New replicas start while the operator is down, and shards are to leave. The new servers know of no slots when it is back. */
    static LongFunction<Scenario> newcomersBeforeAScaleIn() {
        return seed -> world(
                seed,
                3,
                1,
                new Happening(STANDS_MILLIS, Happening.Kind.WISH_REPLICAS, saltFor(2, 3)),
                new Happening(STANDS_MILLIS + 300, Happening.Kind.CRASH_OPERATOR, seed),
                new Happening(STANDS_MILLIS + 400, Happening.Kind.WISH_SHARDS, saltFor(0, 5)));
    }

    /** Returns a salt with which the user of a single cluster takes this one of so many choices. */
    private static long saltFor(int choice, int choices) {
        for (long salt = 1; ; salt++) {
            Dice dice = new Dice(salt);
            dice.below(1);
            if (dice.below(choices) == choice) {
                return salt;
            }
        }
    }

    private static Scenario world(long seed, int shards, int replicas, Happening... happenings) {
        return new Scenario(
                seed,
                1,
                3,
                List.of(new Scenario.ClusterPlan(CACHE, "9.1.2", shards, replicas)),
                List.of(happenings),
                2 * STANDS_MILLIS);
    }

    /** One great change, with all chance anew for each seed. */
    static LongFunction<Scenario> journey(String name) {
        Scenario journey = Objects.requireNonNull(Journeys.all().get(name));
        return seed -> new Scenario(
                seed,
                journey.operators(),
                journey.machines(),
                journey.clusters(),
                journey.happenings(),
                journey.healMillis());
    }

    /** One great change in which the operator ends after so many of its writes. */
    static LongFunction<Scenario> crashes(String name) {
        Scenario journey = Objects.requireNonNull(Journeys.all().get(name));
        return step -> journey.with(new Probe(Probe.Kind.CRASH_AT_WRITE, step));
    }

    /** Servers of one cluster die, and a minute later another cluster needs addresses. */
    static LongFunction<Scenario> reusedAddresses() {
        return seed -> new Scenario(
                seed,
                1,
                3,
                List.of(new Scenario.ClusterPlan(CACHE, "9.1.2", 3, 1), new Scenario.ClusterPlan(QUEUE, "9.1.2", 1, 0)),
                List.of(
                        new Happening(STANDS_MILLIS, Happening.Kind.KILL_SERVER, seed),
                        new Happening(STANDS_MILLIS + 100, Happening.Kind.KILL_SERVER, seed + 1),
                        new Happening(STANDS_MILLIS + 200, Happening.Kind.KILL_SERVER, seed + 2),
                        new Happening(60_000, Happening.Kind.WISH_SHARDS, seed),
                        new Happening(60_000, Happening.Kind.WISH_REPLICAS, seed),
                        new Happening(70_000, Happening.Kind.WISH_REPLICAS, seed + 1)),
                80_000);
    }

    /** Users ask for another number of shards and for another configuration at about the same time. */
    static LongFunction<Scenario> rollAndScale() {
        return seed -> new Scenario(
                seed,
                1,
                3,
                List.of(new Scenario.ClusterPlan(CACHE, "9.1.2", 3, 1)),
                List.of(
                        new Happening(STANDS_MILLIS, Happening.Kind.WISH_TEMPLATE, seed),
                        new Happening(STANDS_MILLIS + 500, Happening.Kind.WISH_SHARDS, seed)),
                STANDS_MILLIS + 1_000);
    }

    /** A primary without replicas ends while a restore writes to it, or just when that is done. */
    static LongFunction<Scenario> deathDuringRestore() {
        return seed ->
                journey("restore").apply(seed).with(List.of(new Happening(0, Happening.Kind.KILL_UNDER_MOVER, seed)));
    }
}
