package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.world.Happening.Kind;
import com.gomomento.valkey.operator.sim.world.Scenario.ClusterPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Draws small worlds in which all features meet. A seed chooses each feature independently of the others. Each feature has dice of
 * its own, so a change to one leaves the worlds without that feature as they are.
 */
final class MixedScenarios {
    private static final long SALT = 0x3ed;

    /** A cluster needs about this long to form and to get some keys. */
    private static final long FORMED_MILLIS = 14_000;

    private static final long HEAL_MILLIS = 60_000;
    private static final int MOST_GENERAL_FAULTS = 5;
    private static final int MOST_PODS = 8;

    /** What a world may have, and how many of 1000 worlds have it. Add new ones at the end. */
    enum Feature {
        STANDALONE(300),
        SECOND_CLUSTER(200),
        SECOND_OPERATOR(350),
        OUTSIDE(300),
        USERS(450),
        BACKUPS(400),
        VOLUMES(550),
        FULL_SERVERS(200),
        ROLLOUTS(500),
        STARVED_OPERATOR(80),
        ZONES(300),
        QUOTA(300),
        FULL_DISKS(250),
        VERSIONS(200),
        MODULES(150);

        private final int perMille;

        Feature(int perMille) {
            this.perMille = perMille;
        }
    }

    private final Scenario plain;
    private final Set<Feature> features = EnumSet.noneOf(Feature.class);
    private final List<Happening> happenings = new ArrayList<>();

    private MixedScenarios(Scenario plain) {
        this.plain = plain;
        Dice dice = new Dice(plain.seed() ^ SALT).split();
        for (Feature feature : Feature.values()) {
            if (dice.chance(feature.perMille)) {
                features.add(feature);
            }
        }
    }

    /** Returns a world with some faults of {@code plain}, and with the features of its seed. */
    static Scenario from(Scenario plain) {
        return new MixedScenarios(plain).draw();
    }

    static Set<Feature> featuresOf(Scenario plain) {
        return new MixedScenarios(plain).features;
    }

    private Scenario draw() {
        Dice dice = new Dice(~plain.seed() ^ SALT).split();
        List<ClusterPlan> clusters = clusters(dice.split());
        plain.happenings().stream()
                .limit(dice.below(MOST_GENERAL_FAULTS + 1))
                .forEach(fault ->
                        happenings.add(new Happening(dice.between(0, HEAL_MILLIS - 1), fault.kind(), fault.salt())));
        features.forEach(feature -> addHappenings(feature, clusters, diceOf(feature)));
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        Scenario scenario = new Scenario(
                plain.seed(),
                features.contains(Feature.SECOND_OPERATOR) ? 2 : 1,
                plain.machines(),
                clusters,
                happenings,
                HEAL_MILLIS,
                Optional.empty(),
                MemoryPlan.EMPTY,
                Trait.ofMixed(plain.seed()));
        return features.contains(Feature.FULL_SERVERS)
                ? Scenarios.fill(scenario, diceOf(Feature.FULL_SERVERS))
                : scenario;
    }

    private Dice diceOf(Feature feature) {
        return new Dice(new Dice(plain.seed() ^ SALT).next() ^ feature.name().hashCode()).split();
    }

    /** All clusters have the same version, so that they share a ValkeyConfig. */
    private List<ClusterPlan> clusters(Dice dice) {
        boolean standalone = features.contains(Feature.STANDALONE);
        // Servers before 9.0 can't announce a port for clients.
        String version = features.contains(Feature.OUTSIDE) && !standalone
                ? Scenarios.VERSIONS.getLast()
                : plain.clusters().getFirst().version();
        int shards = standalone ? 1 : dice.pick(List.of(1, 1, 2, 2, 2, 3, 3, 3, 4));
        int replicas = Math.min(dice.pick(List.of(0, 1, 1, 1, 2)), MOST_PODS / shards - 1);
        List<ClusterPlan> clusters = new ArrayList<>();
        clusters.add(equip(plan("cache", version, shards, replicas, standalone), dice.split()));
        if (features.contains(Feature.SECOND_CLUSTER)) {
            boolean alone = dice.chance(300) || (standalone && features.contains(Feature.OUTSIDE));
            clusters.add(equip(plan("queue", version, 1, dice.below(2), alone), dice.split()));
        }
        return clusters;
    }

    private static ClusterPlan plan(String name, String version, int shards, int replicas, boolean standalone) {
        return new ClusterPlan(
                new ClusterKey("shop", name), version, shards, replicas, standalone ? Reach.STANDALONE : Reach.DEFAULT);
    }

    /** Some clusters get their outside access or their volumes only later, by a happening. */
    private ClusterPlan equip(ClusterPlan plan, Dice dice) {
        DataSpec backups = BackupScenarios.withData(plan, dice.split()).data();
        DataSpec data = features.contains(Feature.BACKUPS) ? backups : DataSpec.NONE;
        boolean open = dice.chance(700) && features.contains(Feature.OUTSIDE);
        boolean stored = dice.chance(900) && features.contains(Feature.VOLUMES);
        return new ClusterPlan(
                plan.key(),
                plan.version(),
                plan.shards(),
                plan.replicas(),
                open ? Users.toggled(plan.reach()) : plan.reach(),
                stored ? data.withStorage(Optional.of(VolumeScenarios.storage(dice))) : data);
    }

    private void addHappenings(Feature feature, List<ClusterPlan> clusters, Dice dice) {
        switch (feature) {
            case OUTSIDE -> add(List.of(Kind.WISH_OUTSIDE), dice.below(3), dice);
            case USERS -> {
                happenings.add(new Happening(0, Kind.WISH_USERS, dice.next()));
                add(List.of(Kind.WISH_USERS, Kind.WISH_USERS, Kind.TAMPER_WITH_USERS), dice.below(3), dice);
            }
            case BACKUPS -> {
                add(List.of(Kind.WISH_BACKUP), dice.below(3), dice);
                add(List.of(Kind.KILL_SHARD), dice.below(2), dice);
                add(Scenarios.OF_BACKUPS, dice.below(3), dice);
                if (dice.chance(300)) {
                    // Hits the mover that brings the first data.
                    happenings.add(new Happening(0, dice.pick(Scenarios.OF_BACKUPS), dice.next()));
                }
            }
            case VOLUMES -> {
                if (clusters.getFirst().data().storage().isEmpty()) {
                    happenings.add(new Happening(FORMED_MILLIS - 2_000, Kind.WISH_STORAGE, dice.next()));
                }
                VolumeScenarios.addHappenings(happenings, features.contains(Feature.STANDALONE), dice);
            }
            case ROLLOUTS -> {
                happenings.add(new Happening(0, Kind.ROLLOUTS_IN_TURN, dice.next()));
                add(RolloutScenarios.CHANGES, dice.below(2) + clusters.size() - 1, dice);
            }
            case ZONES -> happenings.add(new Happening(0, Kind.ZONES_REQUIRED, dice.next()));
            case QUOTA -> happenings.add(new Happening(0, Kind.TIGHT_QUOTA, dice.next()));
            case FULL_DISKS ->
                add(List.of(Kind.FULL_DISK), features.contains(Feature.VOLUMES) ? 1 + dice.below(2) : 0, dice);
            case VERSIONS -> add(List.of(Kind.WISH_VERSION), 1 + dice.below(2), dice);
            case MODULES ->
                happenings.add(new Happening(
                        dice.chance(400) ? 0 : dice.below((int) HEAL_MILLIS), Kind.WISH_MODULE, dice.next()));
            case STARVED_OPERATOR -> add(List.of(Kind.STARVE_OPERATOR), 1, dice);
            case STANDALONE, SECOND_CLUSTER, SECOND_OPERATOR, FULL_SERVERS -> {}
        }
    }

    private void add(List<Kind> kinds, int times, Dice dice) {
        for (int i = 0; i < times; i++) {
            happenings.add(new Happening(dice.between(FORMED_MILLIS, HEAL_MILLIS - 1), dice.pick(kinds), dice.next()));
        }
    }
}
