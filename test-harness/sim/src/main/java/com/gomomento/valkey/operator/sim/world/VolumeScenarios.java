package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.StorageClass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Makes a short scenario with volumes and power cuts of another one. */
final class VolumeScenarios {

    private static final long SALT = 0xd15c;

    /** A cluster needs about this long to form and to get some keys. */
    private static final long FORMED_MILLIS = 14_000;

    private static final long HEAL_MILLIS = 55_000;
    private static final int MOST_OTHER_FAULTS = 4;

    private static final List<Happening.Kind> LOSSES = List.of(
            Happening.Kind.KILL_ALL_SERVERS,
            Happening.Kind.KILL_SHARD,
            Happening.Kind.DELETE_ALL_PODS,
            Happening.Kind.POWER_CUT,
            Happening.Kind.POWER_CUT,
            Happening.Kind.CUT_IN_RESHARDING,
            Happening.Kind.CUT_IN_RESHARDING,
            Happening.Kind.CUT_IN_ROLL,
            Happening.Kind.CUT_IN_FAILOVER,
            Happening.Kind.MACHINE_AWAY,
            Happening.Kind.WISH_AGAIN);

    /** Shortly before a loss, these make the volumes of a shard differ. */
    private static final List<Happening.Kind> PRELUDES = List.of(
            Happening.Kind.KILL_SERVER,
            Happening.Kind.KILL_MAJORITY,
            Happening.Kind.FREEZE_SERVER,
            Happening.Kind.CUT_LINK,
            Happening.Kind.PARTITION,
            Happening.Kind.CUT_MACHINE,
            Happening.Kind.BY_HAND);

    private static final List<Happening.Kind> OTHERS = List.of(
            Happening.Kind.WISH_STORAGE,
            Happening.Kind.WISH_STORAGE,
            Happening.Kind.NO_VOLUMES,
            Happening.Kind.REWRITE_FILES,
            Happening.Kind.CRASH_IN_WRITE,
            Happening.Kind.WATCH_DEAF);

    private VolumeScenarios() {}

    static Scenario from(Scenario plain) {
        Dice dice = new Dice(plain.seed() ^ SALT).split();
        List<Happening> happenings = new ArrayList<>();
        plain.happenings().stream()
                .limit(dice.below(MOST_OTHER_FAULTS + 1))
                .forEach(fault ->
                        happenings.add(new Happening(dice.between(0, HEAL_MILLIS - 1), fault.kind(), fault.salt())));
        boolean standalone = dice.chance(300);
        addHappenings(happenings, standalone, dice);
        Scenario.ClusterPlan first = plain.clusters().getFirst();
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                first.key(),
                first.version(),
                standalone ? 1 : 1 + dice.below(3),
                dice.pick(List.of(0, 0, 1, 1, 1, 2)),
                standalone ? Reach.STANDALONE : Reach.DEFAULT);
        DataSpec data = dice.chance(150) ? BackupScenarios.withData(plan, dice).data() : DataSpec.NONE;
        if (dice.chance(100)) {
            happenings.add(new Happening(FORMED_MILLIS - 2_000, Happening.Kind.WISH_STORAGE, dice.next()));
        } else {
            data = data.withStorage(Optional.of(storage(dice)));
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return new Scenario(
                plain.seed(),
                plain.operators(),
                plain.machines(),
                List.of(new Scenario.ClusterPlan(
                        plan.key(), plan.version(), plan.shards(), plan.replicas(), plan.reach(), data)),
                happenings,
                HEAL_MILLIS);
    }

    /** Adds one or two losses of all servers of a shard, and other things that happen to volumes. */
    static void addHappenings(List<Happening> to, boolean standalone, Dice dice) {
        addLosses(to, standalone, dice);
        add(to, OTHERS, dice.below(3), dice);
    }

    private static void addLosses(List<Happening> to, boolean standalone, Dice dice) {
        List<Happening.Kind> kinds = LOSSES.stream()
                .filter(kind -> !standalone || kind != Happening.Kind.CUT_IN_RESHARDING)
                .toList();
        for (int left = 1 + dice.below(2); left > 0; left--) {
            long at = dice.between(FORMED_MILLIS, HEAL_MILLIS - 10_000);
            to.add(new Happening(at, dice.pick(kinds), dice.next()));
            if (dice.chance(600)) {
                to.add(new Happening(at - dice.below(10_000), dice.pick(PRELUDES), dice.next()));
            }
        }
    }

    private static void add(List<Happening> to, List<Happening.Kind> kinds, int times, Dice dice) {
        for (int i = 0; i < times; i++) {
            to.add(new Happening(dice.between(FORMED_MILLIS, HEAL_MILLIS - 10_000), dice.pick(kinds), dice.next()));
        }
    }

    static Storage storage(Dice dice) {
        Storage storage = new Storage(
                "1Gi",
                dice.chance(400) ? Optional.of(StorageClass.NETWORK.objectName()) : Optional.empty(),
                dice.chance(250) ? Storage.Fsync.ALWAYS : Storage.Fsync.EVERY_SECOND,
                dice.chance(200) ? Storage.WhenDeleted.DELETE : Storage.WhenDeleted.RETAIN,
                Storage.KEEP_UNUSED);
        // Where the time is short, volumes expire within the world.
        return storage.fsync() == Storage.Fsync.ALWAYS ? storage.withKeepUnused(Duration.ofSeconds(20)) : storage;
    }
}
