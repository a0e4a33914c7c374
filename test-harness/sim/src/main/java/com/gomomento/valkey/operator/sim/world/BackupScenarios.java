package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Schedule;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Adds backups, restores and imports to a scenario. */
final class BackupScenarios {

    private static final long SALT = 0xbacc;
    private static final long MINUTE_MILLIS = 60_000;

    /** A cluster needs this long to form and to take a first backup. */
    private static final long BACKED_UP_MILLIS = 25_000;

    private static final List<BackupSpec.OnShardLoss> WRITTEN =
            List.of(BackupSpec.OnShardLoss.EMPTY, BackupSpec.OnShardLoss.RESTORE, BackupSpec.OnShardLoss.WAIT);

    private BackupScenarios() {}

    /** The names of scheduled backups allow one a minute at most. */
    record EveryMinute(int second) implements Schedule {
        @Override
        public Optional<Instant> after(Instant instant) {
            Instant due = instant.truncatedTo(ChronoUnit.MINUTES).plusSeconds(second);
            return Optional.of(due.isAfter(instant) ? due : due.plusMillis(MINUTE_MILLIS));
        }
    }

    static Scenario from(Scenario plain) {
        Dice dice = new Dice(plain.seed() ^ SALT).split();
        long heal = plain.healMillis() + BACKED_UP_MILLIS;
        List<Happening> happenings = new ArrayList<>();
        plain.happenings()
                .forEach(fault -> happenings.add(
                        new Happening(fault.atMillis() * heal / plain.healMillis(), fault.kind(), fault.salt())));
        add(happenings, Happening.Kind.WISH_BACKUP, dice.below(7), 0, heal, dice);
        add(happenings, Happening.Kind.KILL_SHARD, dice.below(3), BACKED_UP_MILLIS, heal, dice);
        List<Happening.Kind> kinds = new ArrayList<>(Scenarios.OF_BACKUPS);
        kinds.addAll(List.of(Happening.Kind.CRASH_IN_WRITE, Happening.Kind.WATCH_DEAF));
        for (Happening.Kind kind : kinds) {
            add(happenings, kind, dice.chance(350) ? 1 + dice.below(3) : 0, 0, heal, dice);
            if (Scenarios.OF_BACKUPS.contains(kind) && dice.chance(150)) {
                // Hits the mover that brings the first data.
                happenings.add(new Happening(0, kind, dice.next()));
            }
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return new Scenario(
                plain.seed(),
                plain.operators(),
                plain.machines(),
                plain.clusters().stream().map(plan -> withData(plan, dice)).toList(),
                happenings,
                heal);
    }

    private static void add(List<Happening> to, Happening.Kind kind, int times, long from, long until, Dice dice) {
        for (int i = 0; i < times; i++) {
            to.add(new Happening(dice.between(from, until - 1), kind, dice.next()));
        }
    }

    static Scenario.ClusterPlan withData(Scenario.ClusterPlan plan, Dice dice) {
        BackupSpec backup = new BackupSpec(
                Bucket.STORE,
                dice.chance(800) ? Optional.of(new EveryMinute(10 + dice.below(15))) : Optional.empty(),
                retention(dice),
                unwrittenIfWait(onShardLoss(dice)),
                Optional.empty(),
                false);

        Optional<Bootstrap> bootstrap = switch (dice.below(8)) {
            case 0 -> fromBackup(plan.key());
            case 1 ->
                Optional.of(new Bootstrap.FromStore(
                        Bucket.STORE, plan.replicas() == 0 ? Bootstrap.FromStore.NEWEST : earlierBackup(plan.key())));
            case 2, 3 -> importing(dice.chance(200));
            default -> Optional.empty();
        };
        boolean standalone = dice.chance(300);
        return new Scenario.ClusterPlan(
                plan.key(),
                plan.version(),
                standalone ? 1 : Math.min(3, plan.shards()),
                plan.replicas(),
                standalone ? Reach.STANDALONE : Reach.DEFAULT,
                new DataSpec(Optional.of(backup), bootstrap, 0));
    }

    static Optional<Bootstrap> fromBackup(ClusterKey cluster) {
        return Optional.of(new Bootstrap.FromBackup(earlierBackup(cluster), Optional.empty()));
    }

    static Optional<Bootstrap> importing(boolean cutOver) {
        return Optional.of(new Bootstrap.Import(
                new Bootstrap.Source(
                        "old.example.com:6379",
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        3_600,
                        SecretText.PASSWORD_KEY),
                cutOver));
    }

    /** Returns the name of the ValkeyBackup that an earlier cluster of this name has left. */
    static String earlierBackup(ClusterKey cluster) {
        return cluster.name() + "-earlier";
    }

    static BackupSpec.Retention retention(Dice dice) {
        return new BackupSpec.Retention(
                dice.chance(700) ? Optional.of(1 + dice.below(2)) : Optional.empty(),
                dice.chance(300) ? Optional.of(Duration.ofSeconds(dice.between(5, 60))) : Optional.empty());
    }

    static BackupSpec.OnShardLoss onShardLoss(Dice dice) {
        return dice.chance(300) ? BackupSpec.OnShardLoss.RESTORE : dice.pick(WRITTEN);
    }

    /** Most clusters wait by default. Users write the word only when they change their minds. */
    private static BackupSpec.OnShardLoss unwrittenIfWait(BackupSpec.OnShardLoss choice) {
        return choice == BackupSpec.OnShardLoss.WAIT ? BackupSpec.OnShardLoss.DEFAULT : choice;
    }
}
