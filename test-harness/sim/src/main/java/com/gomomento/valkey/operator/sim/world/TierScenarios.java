package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Tier;
import com.gomomento.valkey.operator.sim.world.Happening.Kind;
import com.gomomento.valkey.operator.sim.world.MixedScenarios.Feature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Draws worlds of one tier. They have the clusters and features of the mixed worlds. The user usually begins a change, and as many
 * faults as the tier has fall into it.
 */
final class TierScenarios {
    private static final long SALT = 0x71e4;

    /** A cluster needs about this long to form and to get some keys. */
    private static final long FORMED_MILLIS = 14_000;

    /** The faults of a primary last longer than any default of {@code silenceSeconds}, and nothing may cut them short. */
    private static final long LONG_MILLIS = PrimaryFaults.LONGEST_MILLIS + 1_000;

    private static final List<Kind> CHANGES = List.of(
            Kind.WISH_TEMPLATE,
            Kind.WISH_TEMPLATE,
            Kind.WISH_TEMPLATE,
            Kind.WISH_TEMPLATE,
            Kind.WISH_REPLICAS,
            Kind.WISH_REPLICAS,
            Kind.WISH_POISON);

    /** These take no time, or do nothing but wait. So they come beside another change. */
    private static final List<Kind> SMALL_CHANGES =
            List.of(Kind.WISH_DIRECTIVE, Kind.WISH_INVALID, Kind.WISH_PAUSE, Kind.WISH_ANNOTATION, Kind.WISH_DELETE);

    private static final List<Kind> OF_SERVERS = List.of(
            Kind.KILL_SERVER,
            Kind.FREEZE_SERVER,
            Kind.DELETE_POD,
            Kind.EVICT_POD,
            Kind.KILL_MACHINE,
            Kind.CUT_MACHINE,
            Kind.CUT_LINK,
            Kind.KILL_ALL_SERVERS,
            Kind.KILL_MAJORITY,
            Kind.KILL_SHARD,
            Kind.FALSE_ALARM,
            Kind.DRAIN_MACHINE,
            Kind.DELETE_NODE,
            Kind.PARTITION,
            Kind.SHUT_DOWN_MACHINE);

    private static final List<Kind> OF_CONTROL = List.of(
            Kind.CRASH_OPERATOR,
            Kind.CRASH_IN_WRITE,
            Kind.CRASH_IN_WRITE,
            Kind.API_LOSSES,
            Kind.API_REFUSALS,
            Kind.API_SLOW,
            Kind.WATCH_DEAF,
            Kind.WATCH_ANEW,
            Kind.COMMAND_LOSSES,
            Kind.STARVE_OPERATOR,
            Kind.POD_QUOTA,
            Kind.NO_ROOM,
            Kind.NO_IMAGES,
            Kind.TAINT_MACHINES,
            Kind.DELETE_SUPPORT,
            Kind.DELETE_RECORD);

    private static final List<Kind> OF_VOLUMES = List.of(
            Kind.POWER_CUT,
            Kind.POWER_CUT,
            Kind.CUT_IN_ROLL,
            Kind.DELETE_ALL_PODS,
            Kind.FULL_DISK,
            Kind.FULL_DISK,
            Kind.NO_VOLUMES);

    /** Each of these is two faults. */
    private static final List<Kind> PAIRS = List.of(Kind.CUT_IN_FAILOVER, Kind.MACHINE_AWAY);

    private static final List<Kind> OF_MOVERS =
            List.of(Kind.END_MOVER, Kind.ZOMBIE_MOVER, Kind.KILL_UNDER_MOVER, Kind.STORE_DOWN, Kind.STORE_SLOW);

    private static final List<Kind> OF_MEMORY = List.of(Kind.NO_MEMORY, Kind.RESIZES_LATE, Kind.RESIZES_REFUSED);

    private final Scenario mixed;
    private final Set<Feature> features;
    private final Tier tier;
    private final Dice dice;
    private final List<Happening> happenings = new ArrayList<>();
    private long healMillis;

    private TierScenarios(Scenario plain, Tier tier) {
        this.mixed = MixedScenarios.from(plain);
        this.features = MixedScenarios.featuresOf(plain);
        this.tier = tier;
        this.dice = new Dice(new Dice(plain.seed() ^ SALT).next() + tier.number()).split();
    }

    /** Returns a world of this tier, with the features of the seed of {@code plain}. */
    static Scenario from(Scenario plain, Tier tier) {
        return new TierScenarios(plain, tier).draw();
    }

    /** Returns the tier that a seed has if nobody asks for one. */
    static Tier tierOf(long seed) {
        int percent = new Dice(~seed ^ SALT).below(100);
        if (percent < 45) {
            return Tier.ONE;
        }
        return percent < 80 ? Tier.TWO : Tier.THREE;
    }

    private Scenario draw() {
        begin();
        long at = dice.chance(100) ? creation() : change(FORMED_MILLIS + dice.below(6_000));
        strike(at);
        if (dice.chance(150)) {
            // The same again, probably after the clusters have recovered.
            strike(change(at + dice.between(25_000, 50_000)));
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return mixed.with(happenings).with(traits()).healingAt(healMillis);
    }

    /** Takes over the happenings with which a mixed world sets up its features. */
    private void begin() {
        Set<Kind> setUp = EnumSet.of(
                Kind.WISH_USERS, Kind.ROLLOUTS_IN_TURN, Kind.ZONES_REQUIRED, Kind.TIGHT_QUOTA, Kind.WISH_MODULE);
        mixed.happenings().stream()
                .filter(happening -> happening.atMillis() == 0 && setUp.contains(happening.kind()))
                .forEach(happenings::add);
    }

    private Set<Trait> traits() {
        Set<Trait> traits = EnumSet.of(Trait.NOTES);
        addSometimes(traits, Trait.WAIT_FOR_KUBERNETES, 90);
        addSometimes(traits, Trait.SLOW_WHEN_IDLE, 830);
        addSometimes(traits, Trait.REPLICA_NO_FAILOVER, 80);
        addSometimes(traits, Trait.FULL_COVERAGE, 140);
        addSometimes(traits, Trait.RESTORES, features.contains(Feature.BACKUPS) ? 500 : 0);
        addSometimes(traits, Trait.TRIALS, features.contains(Feature.VOLUMES) ? 500 : 0);
        addSometimes(traits, Trait.TRIALS_FAIL, traits.contains(Trait.TRIALS) ? 500 : 0);
        Trait.OF_SEED.stream().filter(mixed::has).forEach(traits::add);
        if (mixed.has(Trait.AUTOSCALING)) {
            traits.add(Trait.AUTOSCALING);
        }
        switch (tier) {
            case ONE -> traits.add(Trait.AT_MOST_TIER_1);
            case TWO -> traits.add(Trait.AT_MOST_TIER_2);
            case THREE -> {}
        }
        return traits;
    }

    private void addSometimes(Set<Trait> traits, Trait trait, int perMille) {
        if (dice.chance(perMille)) {
            traits.add(trait);
        }
    }

    /** Returns a moment at which the clusters are being formed, or get their first data. */
    private long creation() {
        return dice.below(8_000);
    }

    /** Usually begins a change. Returns the moment for the first fault, which is soon after that. */
    private long change(long at) {
        if (dice.chance(80)) {
            return at;
        }
        add(at, dice.pick(changes()));
        if (dice.chance(250)) {
            add(at + dice.between(-2_000, 4_000), dice.pick(dice.chance(600) ? SMALL_CHANGES : changes()));
        }
        return at + 50 + dice.below(dice.pick(List.of(1_000, 3_000, 5_000, 12_000)));
    }

    private List<Kind> changes() {
        List<Kind> kinds = new ArrayList<>(CHANGES);
        if (!features.contains(Feature.STANDALONE)) {
            kinds.addAll(Collections.nCopies(5, Kind.WISH_SHARDS));
        }
        for (Feature feature : features) {
            kinds.addAll(
                    switch (feature) {
                        case OUTSIDE -> Collections.nCopies(3, Kind.WISH_OUTSIDE);
                        case USERS -> List.of(Kind.WISH_USERS);
                        case BACKUPS ->
                            List.of(
                                    Kind.WISH_BACKUP,
                                    Kind.WISH_BACKUP,
                                    Kind.WISH_BACKUP,
                                    Kind.WISH_RESTORE,
                                    Kind.WISH_RESTORE,
                                    Kind.WISH_RESTORE,
                                    Kind.WISH_RETENTION);
                        case VOLUMES ->
                            List.of(Kind.WISH_STORAGE, Kind.WISH_STORAGE, Kind.WISH_AGAIN, Kind.REWRITE_FILES);
                        case FULL_SERVERS -> Collections.nCopies(4, Kind.WISH_MEMORY);
                        case ROLLOUTS -> List.of(Kind.WISH_MEMORY);
                        case VERSIONS -> Collections.nCopies(8, Kind.WISH_VERSION);
                        case MODULES -> Collections.nCopies(4, Kind.WISH_MODULE);
                        case STANDALONE, SECOND_CLUSTER, SECOND_OPERATOR, STARVED_OPERATOR, ZONES, QUOTA, FULL_DISKS ->
                            List.of();
                    });
        }
        return kinds;
    }

    /** Adds the faults of the tier. Each comes so soon after the last that they probably overlap. */
    private void strike(long first) {
        int left = tier == Tier.THREE ? 3 + dice.below(3) : tier.number();
        long at = first;
        if (tier == Tier.THREE && dice.chance(400)) {
            Kind deletion = features.contains(Feature.VOLUMES) ? Kind.WISH_AGAIN : Kind.WISH_DELETE;
            Kind kind = dice.pick(List.of(Kind.BY_HAND, Kind.BY_HAND, Kind.TAMPER_WITH_USERS, deletion));
            add(kind == deletion ? at + dice.below(3_000) : Math.max(0, at - dice.below(4_000)), kind);
            left -= 2;
        }
        while (left > 0) {
            Kind kind = left > 1 && features.contains(Feature.VOLUMES) && dice.chance(150) ? dice.pick(PAIRS) : fault();
            add(at, kind);
            left -= PAIRS.contains(kind) ? 2 : 1;
            at += dice.below(dice.pick(List.of(500, 3_000, 6_000)));
        }
    }

    private Kind fault() {
        if (mixed.has(Trait.LEASE) && mixed.operators() > 1 && dice.chance(300)) {
            return dice.pick(LeadFaults.KINDS);
        }
        if (dice.chance(features.contains(Feature.VOLUMES) ? 400 : 150)) {
            return dice.pick(PrimaryFaults.KINDS);
        }
        List<List<Kind>> groups = new ArrayList<>(List.of(OF_SERVERS, OF_SERVERS, OF_CONTROL));
        if (features.contains(Feature.VOLUMES)) {
            groups.add(OF_VOLUMES);
            groups.add(features.contains(Feature.STANDALONE) ? OF_VOLUMES : List.of(Kind.CUT_IN_RESHARDING));
        }
        if (features.contains(Feature.BACKUPS)) {
            groups.add(OF_MOVERS);
        }
        if (features.contains(Feature.FULL_SERVERS)) {
            groups.add(OF_MEMORY);
        }
        return dice.pick(dice.pick(groups));
    }

    private void add(long at, Kind kind) {
        happenings.add(new Happening(at, kind, dice.next()));
        if (OF_MOVERS.contains(kind)) {
            // Without a mover, the fault would hit nothing.
            happenings.add(new Happening(at + 1, Kind.WISH_BACKUP, dice.next()));
        }
        long lasts = PrimaryFaults.KINDS.contains(kind) || LeadFaults.KINDS.contains(kind)
                ? LONG_MILLIS
                : dice.between(10_000, 45_000);
        healMillis = Math.max(healMillis, at + lasts);
    }
}
