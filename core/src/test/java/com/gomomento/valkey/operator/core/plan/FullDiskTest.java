package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.GIB;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.rescue.Heir;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No change makes a disk do more than it can. The simulator's disks are never full. */
class FullDiskTest {

    private static final AppendOnlyFile FULL = new AppendOnlyFile(1000, 1000, false, false, true, 0);
    private static final AppendOnlyFile REWRITE_FAILED = new AppendOnlyFile(1000, 1000, false, true, false, 0);
    private static final AppendOnlyFile NEARLY_FULL = new AppendOnlyFile(GIB - 1000, GIB / 2, false, false, false, 0);

    private VolumeScene world = new VolumeScene(1, 1);
    private Scene scene = world.scene;

    @Test
    void aReshardingWaitsForAFullDisk() {
        Transcript transcript = new Transcript(
                "A shard is added while the disk of the only primary is full. A server that syncs each write would exit.",
                id -> scene.node(id).name.value());
        addShard();
        world.step();
        scene.node(0, 0).appendOnlyFile = Optional.of(FULL);
        transcript.add("The new pods are ready", world.step());
        scene.node(0, 0).appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        transcript.add("The disk has room again", world.step());
        scene.nodes.forEach(node -> node.tells.put(VolumeDirectives.FSYNC, "always"));
        transcript.add("All servers sync each write", world.step());
        transcript.compare("full-disk.txt");
    }

    @Test
    void anyServerOfEitherShardHoldsUpTheMoveAndIsNotToldToSyncEachWrite() {
        addShard();
        for (AppendOnlyFile file : List.of(FULL, REWRITE_FAILED, NEARLY_FULL)) {
            for (SceneNode node : scene.nodes) {
                node.appendOnlyFile = Optional.of(file);
                Plan plan = world.step();
                node.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);

                assertThat(toldToSync(plan)).isEmpty();
                assertThat(plan.status().message()).contains(volumeOf(node) + " of pod " + node.name + " has room");
            }
        }
    }

    @Test
    void slotsDoNotMoveToADiskThatTheyWouldFill() {
        world = new VolumeScene(2, 0);
        scene = world.scene;
        scene.shards = 1;
        scene.nodes.forEach(node -> node.tells.put(VolumeDirectives.FSYNC, "always"));
        scene.node(1, 0).usedBytes = GIB / 2;
        scene.node(0, 0).appendOnlyFile = Optional.of(new AppendOnlyFile(GIB / 2, GIB / 4, false, false, false, 0));

        Plan plan = world.step();

        assertThat(only(ValkeyAction.MoveSlots.class, plan)).isEmpty();
        assertThat(plan.status().message()).contains(volumeOf(scene.node(0, 0)) + " of pod");
    }

    @Test
    void theUsersFsyncAlwaysWaitsForAFullDiskAndIsNeverTakenBack() {
        Storage usual = Storage.of("1Gi");
        world.storage = Optional.of(usual.withFsync(Storage.Fsync.ALWAYS));
        SceneNode primary = scene.node(0, 0);
        primary.appendOnlyFile = Optional.of(REWRITE_FAILED);

        Plan plan = world.step();

        assertThat(toldToSync(plan)).containsExactly(scene.node(0, 1).name);
        assertThat(plan.status().message()).contains("pod " + primary.name + " begins to sync each write once");

        scene.nodes.forEach(node -> node.tells.put(VolumeDirectives.FSYNC, "always"));

        assertThat(only(ValkeyAction.SetDirectives.class, world.step())).isEmpty();
    }

    @Test
    void primariesAreNotSpreadToAFullDisk() {
        world = new VolumeScene(3, 1);
        scene = world.scene;
        scene.node(1, 0).machine = scene.node(0, 0).machine;
        scene.node(1, 1).machine = "machine-3";
        world.step();
        assertThat(only(ValkeyAction.Failover.class, world.step()))
                .extracting(ValkeyAction.Failover::node)
                .containsExactly(scene.node(0, 1).name);

        for (AppendOnlyFile file : List.of(REWRITE_FAILED, NEARLY_FULL)) {
            scene.node(0, 1).appendOnlyFile = Optional.of(file);

            assertThat(only(ValkeyAction.Failover.class, world.step()))
                    .extracting(ValkeyAction.Failover::node)
                    .containsExactly(scene.node(1, 1).name);
        }
    }

    @Test
    void noPodIsReplacedByOneWhoseVolumeIsSmallerThanTheData() {
        SceneNode primary = scene.node(0, 0);
        primary.usedBytes = 60 << 20;
        primary.appendOnlyFile = Optional.of(new AppendOnlyFile(40 << 20, 40 << 20, false, false, false, 0));
        scene.nodes.forEach(node -> node.template = Optional.of("0123456789abcdef"));
        world.storage = Optional.of(Storage.of("32Mi"));

        Plan plan = world.step();

        assertThat(only(KubernetesAction.CreateMember.class, plan)).isEmpty();
        assertThat(plan.status().message()).contains("32Mi is too small");

        world.storage = Optional.of(Storage.of("256Mi"));

        assertThat(only(KubernetesAction.CreateMember.class, world.step())).hasSize(1);
    }

    @Test
    void aPrimaryWhosePodIsDeletedPrefersAReplicaThatCanWrite() {
        scene = new VolumeScene(1, 2).scene;
        scene.node(0, 1).appendOnlyFile = Optional.of(REWRITE_FAILED);

        assertThat(Heir.of(
                        (NodeReport.Reachable) scene.node(0, 0).report(),
                        scene.observation().reports()))
                .map(ValkeyAction.Failover::node)
                .contains(scene.node(0, 2).name);
    }

    private void addShard() {
        scene.shards = 2;
        SceneNode lead = scene.addEmptyShard(1);
        world.giveVolume(lead);
        world.giveVolume(scene.add(1, 1).joinedUnder(lead));
    }

    private static List<NodeName> toldToSync(Plan plan) {
        return only(ValkeyAction.SetDirectives.class, plan).stream()
                .filter(set -> "always".equals(set.changes().get(VolumeDirectives.FSYNC)))
                .map(ValkeyAction.SetDirectives::node)
                .toList();
    }
}
