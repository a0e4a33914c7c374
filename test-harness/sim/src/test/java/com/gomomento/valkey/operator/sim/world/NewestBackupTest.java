package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing empty or old takes the place of good data. The user of these clusters has not allowed them to share a folder. */
@Tag("long")
class NewestBackupTest {

    private static final ClusterKey KEY = new ClusterKey("shop", "cache");
    private static final DataSpec PLAIN = new DataSpec(Optional.of(BackupSpec.of(Bucket.STORE)), Optional.empty(), 0)
            .annotated(BackupFolder.SHARE, "nobody");
    private static final DataSpec FROM_NEWEST =
            PLAIN.with(new Bootstrap.FromStore(Bucket.STORE, Bootstrap.FromStore.NEWEST));
    private static final long STAGE_MILLIS = 30_000;

    private final Set<String> messages = new LinkedHashSet<>();

    @Test
    void aLostShardWaitsByDefault() {
        World world = world(FROM_NEWEST, 2);
        at(1, world, () -> losePods(world));

        run(world);

        assertThat(messages).anyMatch(message -> message.contains("onShardLoss is Wait; to give them the data of"));
    }

    @Test
    void aBackupFromUnderALossIsNotTheNewest() {
        World world = world(
                FROM_NEWEST.withBackup(spec -> new BackupSpec(
                        spec.store(),
                        spec.schedule(),
                        spec.retention(),
                        BackupSpec.OnShardLoss.EMPTY,
                        spec.fault(),
                        false)),
                4);
        at(1, world, () -> backUp(world));
        at(2, world, () -> {
            losePods(world);
            world.timeline().after(1_000, () -> backUp(world));
        });
        at(3, world, () -> createAgain(world, FROM_NEWEST));

        run(world);

        assertThat(status("cache-manual-2", world).state()).isEqualTo(BackupStatus.State.COMPLETED);
        assertThat(restored(world)).contains("cache-manual-1");
    }

    @Test
    void anUndoBackupIsNotTheNewest() {
        World world = world(FROM_NEWEST, 4);
        at(1, world, () -> backUp(world));
        at(2, world, () -> new RestoreUsers(world).ask(cluster(world), "cache-manual-1"));
        at(3, world, () -> createAgain(world, FROM_NEWEST));

        run(world);

        assertThat(world.api().list(Kind.BACKUP))
                .anyMatch(stored -> stored.key().name().contains("before-restore")
                        && stored.backup().isGood());
        assertThat(restored(world)).contains("cache-manual-1");
    }

    @Test
    void aClusterOnRetainedVolumesKeepsItsFolder() {
        DataSpec volumes = PLAIN.withStorage(Optional.of(Storage.of("1Gi")));
        World world = world(volumes.with(FROM_NEWEST.bootstrap().orElseThrow()), 4);
        at(1, world, () -> backUp(world));
        at(2, world, () -> createAgain(world, volumes));
        at(3, world, () -> backUp(world));

        run(world);

        assertThat(status("cache-manual-2", world).state()).isEqualTo(BackupStatus.State.COMPLETED);
    }

    @Test
    void aClusterThatBeganEmptyWritesOnlyWhenAllowedAndNewestThenAsks() {
        World world = world(PLAIN, 4);
        at(1, world, () -> backUp(world));
        at(2, world, () -> {
            Stored cluster = cluster(world);
            Content.Spec allowed = cluster.cluster().spec().with(PLAIN.annotated(BackupFolder.SHARE, "shop/cache"));
            world.api()
                    .change(cluster.key(), cluster.uid(), _ -> cluster.cluster().withSpec(allowed));
            world.timeline().after(2_000, () -> backUp(world));
        });
        at(3, world, () -> createAgain(world, FROM_NEWEST));

        run(world);

        assertThat(status("cache-manual-1", world).message()).contains("has the backups of another cluster");
        assertThat(status("cache-manual-2", world).state()).isEqualTo(BackupStatus.State.COMPLETED);
        assertThat(messages).anyMatch(message -> message.contains("several clusters have written"));
    }

    private World world(DataSpec data, int stages) {
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(KEY, "9.1.2", 1, 0, Reach.DEFAULT, data);
        World world = new World(new Scenario(7, 1, 3, List.of(plan), List.of(), stages * STAGE_MILLIS + 1_000), false);
        world.api().installRestores();
        world.api().listen(change -> {
            if (change.object().content() instanceof Content.Cluster cluster) {
                cluster.status().ifPresent(status -> messages.add(status.message()));
            }
        });
        return world;
    }

    private static void at(int stage, World world, Runnable deed) {
        world.timeline().after(stage * STAGE_MILLIS, () -> {
            world.invariants().faultAhead();
            deed.run();
        });
    }

    private static void backUp(World world) {
        world.backups().orElseThrow().users().askForBackup(KEY);
    }

    private static void losePods(World world) {
        world.api().list(Kind.POD).forEach(pod -> world.api().delete(pod.key(), 0));
    }

    private static void createAgain(World world, DataSpec data) {
        Content.Cluster next =
                new Content.Cluster(cluster(world).cluster().spec().with(data), 1, Optional.empty(), Optional.empty());
        world.api().delete(ObjectKey.cluster(KEY), 0);
        world.timeline().after(15_000, () -> world.api().create(ObjectKey.cluster(KEY), next));
    }

    /** Each world ends with a backup that must be Completed, so the last cluster has to be at home in the folder. */
    private static void run(World world) {
        Course.run(world).violation().ifPresent(violation -> {
            throw violation;
        });
    }

    private static Stored cluster(World world) {
        return world.api().get(ObjectKey.cluster(KEY)).orElseThrow();
    }

    private static BackupStatus status(String backup, World world) {
        return world.api()
                .get(ObjectKey.backup(KEY, backup))
                .orElseThrow()
                .backup()
                .status();
    }

    private static Optional<String> restored(World world) {
        return cluster(world).cluster().status().orElseThrow().fill().flatMap(Fill::backup);
    }
}
