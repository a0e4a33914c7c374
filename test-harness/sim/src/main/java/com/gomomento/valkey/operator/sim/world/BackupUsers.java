package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Users who ask for backups, and who answer when a status waits for them. They go on answering after all faults have ended. */
final class BackupUsers {

    private final World world;
    private final Bucket bucket;
    private final Dice dice;
    private final RestoreUsers restores;
    private int asked;

    BackupUsers(World world, Bucket bucket, Dice dice) {
        this.world = world;
        this.bucket = bucket;
        this.dice = dice;
        this.restores = new RestoreUsers(world);
    }

    void begin() {
        for (Scenario.ClusterPlan plan : world.scenario().clusters()) {
            ObjectKey key = ObjectKey.backup(plan.key(), BackupScenarios.earlierBackup(plan.key()));
            Instant takenAt = Timeline.BEGINNING.minus(Duration.ofDays(1));
            BackupStatus status = new BackupStatus(
                    BackupStatus.State.COMPLETED,
                    "",
                    Optional.of(new BackupStatus.Origin("earlier", Bucket.STORE, List.of())),
                    Optional.of(new BackupStatus.Content(
                            takenAt, ImportSource.someKeys().size(), 0)),
                    0,
                    Optional.empty(),
                    false);
            world.api().create(key, new Content.ValkeyBackup(plan.key().name(), false, Optional.empty(), status));
            String id = world.api().get(key).orElseThrow().uid();
            bucket.begin(id, "earlier");
            bucket.finish(
                    key.name(),
                    new Bucket.Manifest(
                            id,
                            key.namespace() + "/" + plan.key().name(),
                            Optional.empty(),
                            takenAt,
                            List.of(SlotSet.ALL),
                            ImportSource.someKeys()),
                    "earlier");
        }
        restores.begin();
        look();
    }

    /** Returns what a cluster is created with. One that was deleted may come back from a backup of its own. */
    DataSpec dataFor(Scenario.ClusterPlan plan) {
        Optional<Backup> newest = world.api().list(Kind.BACKUP).stream()
                .map(Stored::backup)
                .filter(backup ->
                        backup.isGood() && backup.clusterRef().equals(plan.key().name()))
                .max(Backup.BY_AGE);
        DataSpec data = plan.data();
        if (world.scenario().has(Trait.JOURNALS)) {
            data = data.withBackup(spec -> spec.withContinuous(true));
        }
        if (world.scenario().has(Trait.STANDBYS) && data.bootstrap().orElse(null) instanceof Bootstrap.Import running) {
            String latest = JournalTime.latest(Optional.empty()).name();
            data = data.with(new Bootstrap.Standby(new Bootstrap.FromStore(Bucket.STORE, latest), running.cutOver()));
        }
        if (newest.isPresent() && world.timeline().nowMillis() > 0 && dice.chance(600)) {
            data = data.with(new Bootstrap.FromBackup(newest.get().name(), Optional.empty()));
        }
        return world.timeline().nowMillis() < world.scenario().healMillis()
                ? data
                : data.withBackup(BackupUsers::resting);
    }

    private void look() {
        for (Stored cluster : world.truth().clusters()) {
            cluster.cluster().status().flatMap(ClusterStatus::unfinishedFill).ifPresent(fill -> answer(cluster, fill));
            if (cluster.cluster()
                    .status()
                    .filter(status -> status.message().contains("remove spec.bootstrap to start from the volumes"))
                    .isPresent()) {
                change(
                        cluster,
                        "the data of the volumes",
                        cluster.cluster().spec().data().withoutBootstrap());
            }
            restores.tidy(cluster);
        }
        world.timeline().after(dice.between(2_000, 15_000), this::look);
    }

    private void answer(Stored cluster, Fill fill) {
        DataSpec data = cluster.cluster().spec().data();
        if (fill.lost().isPresent()
                && data.onShardLoss(world.scenario().memory().evicts()) == BackupSpec.OnShardLoss.WAIT) {
            choose(cluster, dice.chance(700) ? BackupSpec.OnShardLoss.RESTORE : BackupSpec.OnShardLoss.EMPTY);
        } else if (fill.state() == Fill.State.FOLLOWING
                && data.bootstrap().orElseThrow() instanceof Bootstrap.Import wish) {
            change(cluster, "the cut-over", data.with(new Bootstrap.Import(wish.source(), true)));
        } else if (fill.isStandingBy() && data.bootstrap().orElseThrow() instanceof Bootstrap.Standby standby) {
            // A standby is meant to live through faults and changes.
            if (dice.chance(200)
                    || world.timeline().nowMillis() > world.scenario().healMillis()) {
                change(cluster, "the promotion", data.with(new Bootstrap.Standby(standby.source(), true)));
            }
        } else if (fill.isBootstrapping()
                && data.bootstrap().orElseThrow() instanceof Bootstrap.FromBackup named
                && !isGood(cluster, named.name())) {
            change(
                    cluster,
                    "another backup",
                    data.with(new Bootstrap.FromBackup(BackupScenarios.earlierBackup(key(cluster)), Optional.empty())));
        } else if (fill.state() == Fill.State.FAILED && fill.inPlace().isPresent() && dice.chance(500)) {
            restores.ask(cluster, fill.inPlace().get().undoBackup());
        } else if (fill.state() == Fill.State.FAILED && fill.message().contains("in place of newest")) {
            change(
                    cluster,
                    "a backup by its name",
                    data.with(new Bootstrap.FromStore(Bucket.STORE, BackupScenarios.earlierBackup(key(cluster)))));
        } else if (fill.state() == Fill.State.FAILED) {
            change(cluster, "a retry", data.retried());
        }
    }

    private boolean isGood(Stored cluster, String backup) {
        return world.api()
                .get(ObjectKey.backup(key(cluster), backup))
                .map(Stored::backup)
                .filter(Backup::isGood)
                .isPresent();
    }

    private static ClusterKey key(Stored cluster) {
        return new ClusterKey(cluster.key().namespace(), cluster.key().name());
    }

    /** Creates a ValkeyBackup for any cluster of the scenario, which need not exist now. */
    void askForBackup(Dice chance) {
        askForBackup(chance.pick(world.scenario().clusters()).key());
    }

    ObjectKey askForBackup(ClusterKey cluster) {
        asked++;
        ObjectKey key = ObjectKey.backup(cluster, cluster.name() + "-manual-" + asked);
        world.trace().tell("user", "asks for ValkeyBackup " + key.name());
        world.api().create(key, new Content.ValkeyBackup(cluster.name(), false, Optional.empty(), BackupStatus.NEW));
        return key;
    }

    void askForRestore(Dice chance) {
        restores.goBack(chance);
    }

    void changeMind(Dice chance) {
        List<Stored> clusters = world.truth().clusters();
        List<Stored> backups = world.api().list(Kind.BACKUP).stream()
                .filter(backup -> !backup.backup().isOf("earlier"))
                .toList();
        if (chance.chance(500) && !backups.isEmpty()) {
            edit(chance.pick(backups), chance);
        } else if (!clusters.isEmpty() && chance.chance(500)) {
            choose(chance.pick(clusters), BackupScenarios.onShardLoss(chance));
        } else if (!clusters.isEmpty()) {
            Stored cluster = chance.pick(clusters);
            BackupSpec.Retention retention = BackupScenarios.retention(chance);
            change(
                    cluster,
                    retention.toString(),
                    cluster.cluster().spec().data().withBackup(spec -> spec.withRetention(retention)));
        }
    }

    private void edit(Stored stored, Dice chance) {
        Backup backup = stored.backup();
        if ((backup.isGood() || backup.isUnfinished()) && chance.chance(400)) {
            world.trace().tell("user", "deletes " + stored.key());
            world.api().delete(stored.key(), 0);
        } else {
            boolean keep = chance.chance(500);
            world.trace().tell("user", "annotates " + stored.key() + " with keep: " + keep);
            world.api()
                    .change(
                            stored.key(),
                            stored.uid(),
                            _ -> new Content.ValkeyBackup(
                                    backup.clusterRef(), backup.scheduled(), Optional.of(keep), backup.status()));
        }
    }

    private void choose(Stored cluster, BackupSpec.OnShardLoss choice) {
        change(
                cluster,
                "onShardLoss " + choice,
                cluster.cluster().spec().data().withBackup(spec -> spec.withOnShardLoss(choice)));
    }

    /** Ends everything that time alone sets off, because no world would come to rest otherwise. */
    void settle() {
        for (Stored cluster : world.truth().clusters()) {
            change(
                    cluster,
                    "no schedule and no maxAge",
                    cluster.cluster().spec().data().withBackup(BackupUsers::resting));
        }
    }

    private static BackupSpec resting(BackupSpec spec) {
        return spec.withSchedule(Optional.empty())
                .withRetention(new BackupSpec.Retention(spec.retention().count(), Optional.empty()));
    }

    /** Turns off each journal that has healed, because its status never rests. Returns a sentence about one that has not. */
    Optional<String> endJournals() {
        Instant healed = Timeline.BEGINNING.plusMillis(world.scenario().healMillis());
        for (Stored cluster : world.truth().clusters()) {
            DataSpec data = cluster.cluster().spec().data();
            if (data.backup().filter(BackupSpec::continuous).isPresent()) {
                Optional<JournalStatus> journal = cluster.cluster()
                        .status()
                        .flatMap(status -> status.backup())
                        .flatMap(BackupSummary::continuous);
                if (journal.flatMap(JournalStatus::until)
                        .filter(healed::isBefore)
                        .isEmpty()) {
                    return Optional.of("the journal of " + cluster.key() + " has not healed: " + journal);
                }
                change(cluster, "no journal", data.withBackup(spec -> spec.withContinuous(false)));
            }
        }
        return Optional.empty();
    }

    private void change(Stored cluster, String what, DataSpec data) {
        world.trace().tell("user", "wishes for " + cluster.key().name() + ": " + what);
        world.api()
                .change(
                        cluster.key(),
                        cluster.uid(),
                        _ -> cluster.cluster().withSpec(cluster.cluster().spec().with(data)));
    }
}
