package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Restores;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S31: a cluster is created beside the objects of an earlier one, under two operators, of which one crashes at one of its first writes. */
class RestoresTest {

    private static final ClusterKey KEY = new ClusterKey("shop", "cache");
    private static final long AT_MILLIS = 25_000;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    @Tag("long")
    void serversThatOutliveTheirValkeyClusterGoOn(int variant) {
        World world = world(variant);
        Restores restores = world.api().installRestores();
        List<Roster.Instance> servers = new ArrayList<>();
        world.timeline().after(AT_MILLIS, () -> {
            servers.addAll(world.roster().existing(cluster(world).uid()));
            createAgainBeside(servers, restores, world);
            world.timeline().after(2_000, () -> world.operators().getFirst().crashInWrite(1 + variant, 500));
        });

        run(world);
        assertThat(servers).isNotEmpty().allMatch(Roster.Instance::exists);
        assertThat(loss(world)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    @Tag("long")
    void aClusterWhoseObjectsAreRestoredInAnyOrderHasItsDataOrSaysThatItIsLost(int variant) {
        World world = world(variant);
        Restores restores = world.api().installRestores();
        Dice dice = new Dice(variant);
        world.timeline().after(AT_MILLIS, () -> {
            List<Stored> objects = restores.backUp(cluster(world));
            world.invariants().faultAhead();
            world.api().delete(ObjectKey.cluster(KEY), 0);
            // In every third world, the operators do not wait long enough for the last objects.
            objects.forEach(object -> world.timeline()
                    .after(40_000 + dice.below(variant % 3 == 0 ? 100_000 : 8_000), () -> restores.restore(object)));
        });
        world.timeline()
                .after(AT_MILLIS + 40_000, () -> world.operators().getFirst().crashInWrite(1 + variant, 500));

        run(world);
        assertThat(loss(world).isEmpty())
                .isEqualTo(cluster(world).cluster().spec().data().storage().isPresent());
        assertThat(restores.backUp(cluster(world)))
                .containsAll(Stream.of(Kind.POD, Kind.NODE, Kind.SERVICE, Kind.SECRET, Kind.CONFIG_MAP)
                        .flatMap(kind -> world.api().list(kind).stream())
                        .toList());
    }

    /** The restore's status goes with the ValkeyCluster. Only the users of the servers still show that they have a part of the keys. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    @Tag("long")
    void serversThatWereLeftDuringARestoreOpenOnlyWithAReport(int variant) {
        BackupSpec backups = new BackupSpec(
                Bucket.STORE,
                Optional.empty(),
                BackupSpec.Retention.FOR_EVER,
                BackupSpec.OnShardLoss.EMPTY,
                Optional.empty(),
                false);
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                KEY, "9.1.2", 2, variant % 2, Reach.DEFAULT, new DataSpec(Optional.of(backups), Optional.empty(), 0));
        World world = new World(new Scenario(variant, 1 + variant / 2, 3, List.of(plan), List.of(), 90_000), false);
        Restores restores = world.api().installRestores();
        world.timeline()
                .after(15_000, () -> world.backups().orElseThrow().users().askForBackup(KEY));
        world.timeline().after(35_000, () -> new RestoreUsers(world).ask(cluster(world), "cache-manual-1"));
        List<Roster.Instance> servers = new ArrayList<>();
        world.invariants().add(new Invariant("a user who deletes the cluster", world.truth()) {
            @Override
            public void filling(Roster.Instance instance, boolean flush) {
                if (servers.isEmpty()) {
                    servers.addAll(world.roster().existing(instance.clusterUid()));
                    world.timeline().after(0, () -> createAgainBeside(servers, restores, world));
                }
            }
        });

        run(world);

        assertThat(loss(world))
                .get()
                .asString()
                .contains("the earlier cluster was deleted during a restore or a refill");
    }

    private static void createAgainBeside(List<Roster.Instance> servers, Restores restores, World world) {
        world.invariants().faultAhead();
        Content.Spec spec = cluster(world).cluster().spec();
        restores.orphan(cluster(world));
        world.timeline().after(2_000, () -> {
            world.api()
                    .create(ObjectKey.cluster(KEY), new Content.Cluster(spec, 1, Optional.empty(), Optional.empty()));
            // The checkers know a server by its cluster's UID.
            servers.forEach(old -> world.roster()
                    .started(new Roster.Instance(
                            old.pod(), old.podUid(), cluster(world).uid(), old.shard(), old.server())));
        });
    }

    private static World world(int variant) {
        boolean standalone = variant % 2 == 1;
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                KEY,
                "9.1.2",
                standalone ? 1 : 2,
                1,
                standalone
                        ? new Reach(ClusterMode.STANDALONE, Reach.DEFAULT.service(), Optional.empty())
                        : Reach.DEFAULT,
                DataSpec.NONE.withStorage(variant % 4 >= 2 ? Optional.of(Storage.of("1Gi")) : Optional.empty()));
        return new World(new Scenario(variant, 2, 3, List.of(plan), List.of(), 170_000), false);
    }

    private static void run(World world) {
        Course.run(world).violation().ifPresent(violation -> {
            throw violation;
        });
    }

    private static Stored cluster(World world) {
        return world.api().get(ObjectKey.cluster(KEY)).orElseThrow();
    }

    private static Optional<String> loss(World world) {
        return cluster(world).cluster().status().orElseThrow().loss();
    }
}
