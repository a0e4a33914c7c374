package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Restores;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster loses all its pods and volumes before its first backup. It is refilled from the backups of the data that it continues. */
@Tag("long")
class InheritedBackupsTest {

    private static final ClusterKey KEY = new ClusterKey("shop", "cache");
    private static final String EARLIER = BackupScenarios.earlierBackup(KEY);
    private static final DataSpec REFILLS = new DataSpec(
            Optional.of(new BackupSpec(
                    Bucket.STORE,
                    Optional.empty(),
                    new BackupSpec.Retention(Optional.of(1), Optional.empty()),
                    BackupSpec.OnShardLoss.RESTORE,
                    Optional.empty(),
                    false)),
            Optional.empty(),
            0);
    private static final DataSpec WITH_VOLUMES = REFILLS.withStorage(Optional.of(Storage.of("1Gi")));
    private static final Bootstrap BY_REFERENCE = new Bootstrap.FromBackup(EARLIER, Optional.empty());
    private static final long STAGE_MILLIS = 40_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theBackupThatAClusterCameFromCountsAfterTheBootstrapIsRemoved(boolean byStore) {
        World world = world(REFILLS.with(byStore ? new Bootstrap.FromStore(Bucket.STORE, EARLIER) : BY_REFERENCE), 2);
        world.api().installRestores();
        if (byStore) {
            world.timeline().after(0, () -> world.api().delete(ObjectKey.backup(KEY, EARLIER), 0));
        }
        at(1, world, () -> {
            Stored cluster = cluster(world);
            world.api()
                    .change(
                            cluster.key(),
                            cluster.uid(),
                            _ -> cluster.cluster()
                                    .withSpec(cluster.cluster().spec().with(REFILLS)));
        });
        at(2, world, () -> loseEverything(world));

        assertRefilled(world, EARLIER);
    }

    @Test
    void theBackupOutlivesTwoReturnsFromVolumesAndARestoreByVelero() {
        World world = world(WITH_VOLUMES.with(BY_REFERENCE), 5);
        Restores restores = world.api().installRestores();
        at(1, world, () -> createAgain(world, WITH_VOLUMES));
        at(2, world, () -> createAgain(world, WITH_VOLUMES));
        at(3, world, () -> {
            List<Stored> objects = restores.backUp(cluster(world));
            world.api().delete(ObjectKey.cluster(KEY), 0);
            world.timeline().after(35_000, () -> objects.forEach(restores::restore));
        });
        at(5, world, () -> loseEverything(world));

        assertRefilled(world, EARLIER);
    }

    @Test
    void aClusterOnRetainedVolumesUsesTheNewestBackupOfItsPredecessor() {
        World world = world(WITH_VOLUMES.with(BY_REFERENCE), 3);
        world.api().installRestores();
        at(1, world, () -> world.backups().orElseThrow().users().askForBackup(KEY));
        at(2, world, () -> createAgain(world, WITH_VOLUMES));
        at(3, world, () -> loseEverything(world));

        assertRefilled(world, "cache-manual-1");
    }

    @Test
    void aBackupThatIsDeletedIsFollowedByThoseOfItsAncestors() {
        World world = world(REFILLS.with(BY_REFERENCE), 4);
        world.api().installRestores();
        at(1, world, () -> world.backups().orElseThrow().users().askForBackup(KEY));
        at(
                2,
                world,
                () -> createAgain(world, REFILLS.with(new Bootstrap.FromBackup("cache-manual-1", Optional.empty()))));
        at(3, world, () -> world.api().delete(ObjectKey.backup(KEY, "cache-manual-1"), 0));
        at(4, world, () -> loseEverything(world));

        assertRefilled(world, EARLIER);
    }

    @Test
    void theBackupsAfterTheRestoredOneHoldOtherData() {
        World world = world(REFILLS.with(BY_REFERENCE), 4);
        world.api().installRestores();
        at(1, world, () -> {
            ObjectKey good = world.backups().orElseThrow().users().askForBackup(KEY);
            Stored asked = world.api().get(good).orElseThrow();
            world.api()
                    .change(
                            good,
                            asked.uid(),
                            _ -> new Content.ValkeyBackup(
                                    KEY.name(),
                                    false,
                                    Optional.of(true),
                                    asked.backup().status()));
            world.timeline()
                    .after(20_000, () -> world.backups().orElseThrow().users().askForBackup(KEY));
        });
        at(
                2,
                world,
                () -> createAgain(world, REFILLS.with(new Bootstrap.FromBackup("cache-manual-1", Optional.empty()))));
        at(4, world, () -> loseEverything(world));

        assertRefilled(world, "cache-manual-1");
        assertThat(isGood(world, "cache-manual-2")).isTrue();
    }

    @Test
    void aClusterThatBeganEmptyNeitherUsesNorExpiresTheBackupsOfItsName() {
        World world = world(REFILLS, 2);
        world.api().installRestores();
        at(1, world, () -> loseEverything(world));

        run(world);

        assertThat(loss(world)).contains("come back empty");
        assertThat(keys(world))
                .doesNotContainAnyElementsOf(ImportSource.someKeys().keySet());
        assertThat(isGood(world, EARLIER)).isTrue();
    }

    private static World world(DataSpec data, int stages) {
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(KEY, "9.1.2", 2, 0, Reach.DEFAULT, data);
        return new World(new Scenario(7, 1, 3, List.of(plan), List.of(), stages * STAGE_MILLIS + 1_000), false);
    }

    private static void at(int stage, World world, Runnable deed) {
        world.timeline().after(stage * STAGE_MILLIS, () -> {
            world.invariants().faultAhead();
            deed.run();
        });
    }

    private static void createAgain(World world, DataSpec data) {
        Content.Spec spec = cluster(world).cluster().spec().with(data);
        world.api().delete(ObjectKey.cluster(KEY), 0);
        world.timeline()
                .after(
                        15_000,
                        () -> world.api()
                                .create(
                                        ObjectKey.cluster(KEY),
                                        new Content.Cluster(spec, 1, Optional.empty(), Optional.empty())));
    }

    private static void loseEverything(World world) {
        Stream.of(Kind.CLAIM, Kind.POD)
                .flatMap(kind -> world.api().list(kind).stream())
                .toList()
                .forEach(object -> world.api().delete(object.key(), 0));
    }

    private static void assertRefilled(World world, String backup) {
        run(world);
        assertThat(loss(world)).containsPattern("get the data of backup " + backup + "[,;]");
        assertThat(keys(world)).containsAll(ImportSource.someKeys().keySet());
    }

    private static void run(World world) {
        Course.run(world).violation().ifPresent(violation -> {
            throw violation;
        });
    }

    private static Stored cluster(World world) {
        return world.api().get(ObjectKey.cluster(KEY)).orElseThrow();
    }

    private static String loss(World world) {
        return cluster(world).cluster().status().orElseThrow().loss().orElse("");
    }

    private static Set<Long> keys(World world) {
        return world.roster().existing(cluster(world).uid()).stream()
                .flatMap(process -> process.server().keys().keySet().stream())
                .collect(Collectors.toSet());
    }

    private static boolean isGood(World world, String backup) {
        return world.api()
                .get(ObjectKey.backup(KEY, backup))
                .filter(stored -> stored.backup().isGood())
                .isPresent();
    }
}
