package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Everything that decides how a world runs. Equal scenarios give equal histories.
 *
 * @param seed source of all randomness
 * @param operators number of operators that run at once, 1 or more
 * @param machines number of Kubernetes nodes for pods
 * @param clusters clusters that users ask for at the beginning
 * @param happenings faults and changed specs, ordered by time
 * @param healMillis when all faults end for good
 * @param probe a disturbance at an exact step; usually empty
 * @param memory how full the servers are
 * @param traits what holds for the whole world; the constructors without it take them from the seed
 */
public record Scenario(
        long seed,
        int operators,
        int machines,
        List<ClusterPlan> clusters,
        List<Happening> happenings,
        long healMillis,
        Optional<Probe> probe,
        MemoryPlan memory,
        Set<Trait> traits) {

    /** Copies the collections. */
    public Scenario {
        clusters = List.copyOf(clusters);
        happenings = List.copyOf(happenings);
        traits = Collections.unmodifiableSet(new TreeSet<>(traits));
    }

    /**
     * A cluster as the user first asks for it.
     *
     * @param key namespace and name
     * @param version version of its servers
     * @param shards {@code spec.shards}
     * @param replicas {@code spec.replicasPerShard}
     * @param reach its mode, and its Services
     * @param data its backups, and its first data
     */
    public record ClusterPlan(ClusterKey key, String version, int shards, int replicas, Reach reach, DataSpec data) {

        /** Creates the plan of a cluster that begins empty, and has no backups. */
        public ClusterPlan(ClusterKey key, String version, int shards, int replicas, Reach reach) {
            this(key, version, shards, replicas, reach, DataSpec.NONE);
        }

        /** Creates the plan of a sharded cluster that only pods reach. */
        public ClusterPlan(ClusterKey key, String version, int shards, int replicas) {
            this(key, version, shards, replicas, Reach.DEFAULT);
        }
    }

    /** Creates a scenario without a probe, and with servers that are nearly empty. */
    public Scenario(
            long seed,
            int operators,
            int machines,
            List<ClusterPlan> clusters,
            List<Happening> happenings,
            long healMillis) {
        this(seed, operators, machines, clusters, happenings, healMillis, Optional.empty(), MemoryPlan.EMPTY);
    }

    /** Creates a scenario with servers that are nearly empty. */
    public Scenario(
            long seed,
            int operators,
            int machines,
            List<ClusterPlan> clusters,
            List<Happening> happenings,
            long healMillis,
            Optional<Probe> probe) {
        this(seed, operators, machines, clusters, happenings, healMillis, probe, MemoryPlan.EMPTY);
    }

    /** Creates a scenario with the traits of its seed. */
    public Scenario(
            long seed,
            int operators,
            int machines,
            List<ClusterPlan> clusters,
            List<Happening> happenings,
            long healMillis,
            Optional<Probe> probe,
            MemoryPlan memory) {
        this(seed, operators, machines, clusters, happenings, healMillis, probe, memory, Trait.of(seed));
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean has(Happening.Kind kind) {
        return happenings.stream().anyMatch(happening -> happening.kind() == kind);
    }

    /** Returns a copy with other happenings. */
    public Scenario with(List<Happening> others) {
        return new Scenario(seed, operators, machines, clusters, others, healMillis, probe, memory, traits);
    }

    /** Returns a copy with a probe. */
    public Scenario with(Probe other) {
        return new Scenario(
                seed, operators, machines, clusters, happenings, healMillis, Optional.of(other), memory, traits);
    }

    /** Returns a copy with servers that are as full as this. */
    public Scenario with(MemoryPlan other) {
        return new Scenario(seed, operators, machines, clusters, happenings, healMillis, probe, other, traits);
    }

    /** Returns a copy with other traits. */
    public Scenario with(Set<Trait> others) {
        return new Scenario(seed, operators, machines, clusters, happenings, healMillis, probe, memory, others);
    }

    Scenario healingAt(long millis) {
        return new Scenario(seed, operators, machines, clusters, happenings, millis, probe, memory, traits);
    }
}
