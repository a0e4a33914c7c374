package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Tier;
import com.gomomento.valkey.operator.sim.kubernetes.Resizing;
import com.gomomento.valkey.operator.sim.valkey.Workload;
import com.gomomento.valkey.operator.sim.world.Happening.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Draws scenarios from seeds. Each seed allows only some kinds of happenings (swarm testing). A world with all of them
 * rarely gets far in anything.
 */
public final class Scenarios {

    /** Kinds that were added later. They are drawn separately, so that older seeds keep their histories. */
    private static final Set<Kind> ADDED = EnumSet.of(
            Kind.BY_HAND,
            Kind.FALSE_ALARM,
            Kind.WISH_USERS,
            Kind.TAMPER_WITH_USERS,
            Kind.DRAIN_MACHINE,
            Kind.DELETE_NODE,
            Kind.PARTITION);

    /** Kinds that matter only to full servers. */
    static final List<Kind> OF_MEMORY =
            List.of(Kind.NO_MEMORY, Kind.RESIZES_LATE, Kind.RESIZES_REFUSED, Kind.WISH_MEMORY);

    /** Kinds that matter only to clusters with backups. */
    static final List<Kind> OF_BACKUPS = List.of(
            Kind.WISH_BACKUP,
            Kind.WISH_RETENTION,
            Kind.END_MOVER,
            Kind.ZOMBIE_MOVER,
            Kind.KILL_UNDER_MOVER,
            Kind.STORE_DOWN,
            Kind.STORE_SLOW);

    /** Kinds that matter only to clusters with volumes. */
    static final Set<Kind> OF_VOLUMES =
            Collections.unmodifiableSet(EnumSet.range(Kind.DELETE_ALL_PODS, Kind.REWRITE_FILES));

    /** Kinds that only mixed worlds draw. */
    static final Set<Kind> OF_MIXED_WORLDS =
            Collections.unmodifiableSet(EnumSet.range(Kind.STARVE_OPERATOR, Kind.WISH_MODULE));

    /** Kinds that only the worlds of a tier draw. */
    static final Set<Kind> OF_TIERS =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.range(Kind.KILL_SERVER, Kind.WISH_MODULE)));

    /** Whether {@link #draw} fills servers, too. */
    private static final boolean WITH_FULL_SERVERS = Boolean.getBoolean("full-servers");

    private static final int FULL_PER_MILLE = 250;
    private static final long OF_REACH = 0x5eed;
    private static final long MEBIBYTE = 1 << 20;
    private static final int ALLOWED_PER_MILLE = 300;
    private static final int ADDED_PER_MILLE = 120;
    private static final long FIRST_MILLIS = 0;
    private static final long CHAOS_MILLIS = 60_000;
    static final List<String> VERSIONS = List.of("8.0.1", "8.1.1", "9.1.2");

    private Scenarios() {}

    /** Returns the scenario of a seed. Its servers hold little data, unless {@code -Dfull-servers=true} asks for more. */
    public static Scenario draw(long seed) {
        return WITH_FULL_SERVERS ? drawWithMemory(seed) : drawEmpty(seed);
    }

    /** Returns the scenario of a seed. In a quarter of them, servers are full and written to. */
    public static Scenario drawWithMemory(long seed) {
        // Separate dice leave the rest of the scenario as it is without full servers.
        Dice dice = new Dice(~seed);
        return dice.chance(FULL_PER_MILLE) ? fill(drawEmpty(seed), dice) : drawEmpty(seed);
    }

    /** Returns a scenario with the faults of a seed, and with standalone clusters. A quarter of them have full servers. */
    public static Scenario drawStandalone(long seed) {
        return reaching(
                drawWithMemory(seed),
                plan -> new Scenario.ClusterPlan(plan.key(), plan.version(), 1, plan.replicas(), Reach.STANDALONE));
    }

    /** Returns a scenario with the faults of a seed, and with sharded clusters that are open to clients outside of Kubernetes at first. */
    public static Scenario drawExternal(long seed) {
        return reaching(
                drawEmpty(seed),
                plan -> new Scenario.ClusterPlan(
                        plan.key(),
                        VERSIONS.getLast(),
                        Math.min(3, plan.shards()),
                        plan.replicas(),
                        Users.toggled(Reach.DEFAULT)));
    }

    /** Returns a scenario with the faults of a seed, and with clusters that take backups, lose shards, and may begin with data. */
    public static Scenario drawBackups(long seed) {
        return BackupScenarios.from(drawEmpty(seed));
    }

    /** Returns a scenario with some faults of a seed, and with a cluster whose volumes go through power cuts. */
    public static Scenario drawVolumes(long seed) {
        return VolumeScenarios.from(drawEmpty(seed));
    }

    /** Returns a scenario with the faults of a seed, and with four or five clusters whose shared ValkeyConfig changes. */
    public static Scenario drawRollouts(long seed) {
        return RolloutScenarios.from(drawEmpty(seed));
    }

    /** Returns a small scenario with any mix of all features, and with the faults of each. */
    public static Scenario drawMixed(long seed) {
        return MixedScenarios.from(drawEmpty(seed));
    }

    /**
     * Returns a small scenario with any mix of all features, in which the faults of a tier fall into a change. Only a server that
     * runs out of memory can lift it above that tier. It stays below if its faults don't overlap.
     */
    public static Scenario drawInTier(long seed, Tier tier) {
        return TierScenarios.from(drawEmpty(seed), tier);
    }

    /** Same, with a tier that the seed chooses: of 100 scenarios, 45 are of tier 1 and 35 of tier 2. */
    public static Scenario drawInAnyTier(long seed) {
        return drawInTier(seed, TierScenarios.tierOf(seed));
    }

    /**
     * Returns a drawn scenario as one line of words.
     *
     * @throws IllegalArgumentException if it has something that no seed draws, such as a probe
     */
    public static String write(Scenario scenario) {
        return WorldText.write(scenario);
    }

    /**
     * Returns the scenario that {@link #write} has written. Later builds read the same one, whatever they draw from its seed.
     *
     * @throws IllegalArgumentException if a word is unknown
     */
    public static Scenario read(String words) {
        return WorldText.read(words);
    }

    private static Scenario reaching(Scenario scenario, UnaryOperator<Scenario.ClusterPlan> how) {
        Dice dice = new Dice(scenario.seed() ^ OF_REACH);
        List<Happening> happenings = new ArrayList<>(scenario.happenings());
        for (Kind kind : List.of(
                Kind.WISH_OUTSIDE, Kind.WISH_OUTSIDE, Kind.KILL_SERVER, Kind.WISH_TEMPLATE, Kind.CRASH_IN_WRITE)) {
            if (dice.chance(ALLOWED_PER_MILLE)) {
                happenings.add(new Happening(scenario.healMillis() - dice.between(1, CHAOS_MILLIS), kind, dice.next()));
            }
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return new Scenario(
                scenario.seed(),
                scenario.operators(),
                scenario.machines(),
                scenario.clusters().stream().map(how).toList(),
                happenings,
                scenario.healMillis(),
                scenario.probe(),
                scenario.memory());
    }

    /** Fills the servers of a scenario, and adds what can happen to their memory. */
    static Scenario fill(Scenario scenario, Dice dice) {
        boolean evicts = dice.chance(500);
        long bytes = (evicts ? 2_000 : dice.between(60, 180)) * MEBIBYTE;
        Workload perShard = dice.pick(List.of(
                new Workload(bytes, 0, 0),
                new Workload(bytes, 500, 3_500),
                new Workload(bytes, 5_000, 500),
                new Workload(bytes, 40_000, 100)));
        Resizing resizing = dice.pick(List.of(Resizing.values()));
        List<Happening> happenings = new ArrayList<>(scenario.happenings());
        int count = dice.below(5);
        for (int i = 0; i < count; i++) {
            long at = scenario.healMillis() - dice.between(1, CHAOS_MILLIS);
            happenings.add(new Happening(at, dice.pick(OF_MEMORY), dice.next()));
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return scenario.with(happenings).with(new MemoryPlan(perShard, evicts, resizing));
    }

    private static Scenario drawEmpty(long seed) {
        Dice dice = new Dice(seed);
        int clusterCount = dice.chance(250) ? 2 : 1;
        List<Scenario.ClusterPlan> clusters = new ArrayList<>();
        for (int i = 0; i < clusterCount; i++) {
            clusters.add(new Scenario.ClusterPlan(
                    new ClusterKey("shop", i == 0 ? "cache" : "queue"),
                    dice.pick(VERSIONS),
                    1 + dice.below(clusterCount == 1 ? 5 : 3),
                    dice.below(3)));
        }
        int operators = dice.chance(250) ? 2 : 1;
        int machines = 2 + dice.below(3);
        // In half of the worlds, faults begin only when the clusters have formed.
        long from = dice.chance(500) ? FIRST_MILLIS : 20_000;
        List<Happening> happenings = happenings(dice, from);
        return new Scenario(seed, operators, machines, clusters, happenings, from + CHAOS_MILLIS);
    }

    private static List<Happening> happenings(Dice dice, long from) {
        // Use separate dice, so that a new kind changes nothing else about a seed.
        Dice swarm = dice.split();
        List<Kind> allowed = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (!ADDED.contains(kind)
                    && !OF_MEMORY.contains(kind)
                    && !OF_BACKUPS.contains(kind)
                    && !OF_VOLUMES.contains(kind)
                    && kind != Kind.WISH_OUTSIDE
                    && !OF_MIXED_WORLDS.contains(kind)
                    && !OF_TIERS.contains(kind)
                    && swarm.chance(ALLOWED_PER_MILLE)) {
                allowed.add(kind);
            }
        }
        List<Happening> happenings = new ArrayList<>();
        int count = allowed.isEmpty() ? 0 : dice.below(13);
        for (int i = 0; i < count; i++) {
            happenings.add(new Happening(from + dice.below((int) CHAOS_MILLIS), dice.pick(allowed), dice.next()));
        }
        for (Kind kind : ADDED) {
            int times = swarm.chance(ADDED_PER_MILLE) ? 1 + swarm.below(3) : 0;
            for (int i = 0; i < times; i++) {
                happenings.add(new Happening(from + swarm.below((int) CHAOS_MILLIS), kind, swarm.next()));
            }
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return happenings;
    }
}
