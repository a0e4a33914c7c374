package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user asks for a backup and then for an upgrade, while the quota has no room for the mover. Later it has room for one pod. */
@Tag("long")
class BackupUnderQuotaTest {

    private static final ClusterKey KEY = new ClusterKey("shop", "cache");
    private static final int PODS = 4;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theBackupComesBeforeTheUpgrade(int operators) {
        DataSpec data = new DataSpec(Optional.of(BackupSpec.of(Bucket.STORE)), Optional.empty(), 0);
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(KEY, "8.1.1", 2, 1, Reach.DEFAULT, data);
        World world = new World(new Scenario(3, operators, 3, List.of(plan), List.of(), 100_000), false);
        ObjectKey backup = ObjectKey.backup(KEY, "cache-manual-1");
        List<BackupStatus.State> duringReplacements = new ArrayList<>();
        List<BackupStatus> waiting = new ArrayList<>();
        world.timeline().after(25_000, () -> {
            world.invariants().faultAhead();
            world.api().limitPods(PODS);
            world.backups().orElseThrow().users().askForBackup(KEY);
        });
        world.timeline().after(30_000, () -> {
            upgrade(world);
            world.api().listen(change -> {
                if (world.api().list(Kind.NODE).size() > PODS) {
                    duringReplacements.add(status(world, backup).state());
                }
            });
        });
        world.timeline().after(60_000, () -> {
            waiting.add(status(world, backup));
            world.api().limitPods(PODS + 1);
        });

        Course.run(world).violation().ifPresent(violation -> {
            throw violation;
        });

        assertThat(waiting.getFirst().state()).isEqualTo(BackupStatus.State.PENDING);
        assertThat(waiting.getFirst().message()).contains("exceeded quota");
        assertThat(duringReplacements).containsOnly(BackupStatus.State.COMPLETED);
    }

    private static void upgrade(World world) {
        Stored cluster = world.api().get(ObjectKey.cluster(KEY)).orElseThrow();
        Content.Spec old = cluster.cluster().spec();
        Content.Spec next = new Content.Spec(
                World.config("9.1.2"),
                old.shards(),
                old.replicasPerShard(),
                old.podAnnotations(),
                false,
                old.reach(),
                old.data());
        world.api().change(cluster.key(), cluster.uid(), _ -> cluster.cluster().withSpec(next));
    }

    private static BackupStatus status(World world, ObjectKey backup) {
        return world.api().get(backup).orElseThrow().backup().status();
    }
}
