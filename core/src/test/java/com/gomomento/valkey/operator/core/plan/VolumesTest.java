package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The volumes of a cluster that runs: when they count as copies, grow, are deleted, and are reported. */
class VolumesTest {

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aQuietClusterWritesNothing() {
        primary.appendOnlyFile = Optional.of(VolumeScene.REWRITING);

        Plan plan = world.step();

        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    /** The primary could not write its nodes.conf when it forgot the replica, and exited. */
    @Test
    void noReplicaIsRemovedWhileAnotherServerCannotWriteToItsDisk() {
        primary.appendOnlyFile = Optional.of(new AppendOnlyFile(1000, 1000, false, false, true, 0));
        scene.replicas = 0;

        Plan plan = world.step();

        assertThat(only(KubernetesAction.DeletePod.class, plan)).isEmpty();
        assertThat(plan.reasons())
                .anyMatch(reason -> reason.text().contains("once volume " + volumeOf(primary) + " of pod"));

        primary.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(only(KubernetesAction.DeletePod.class, world.step())).isNotEmpty();
    }

    @Test
    void aRollingUpdateWaitsForADiskWithoutRoomUnlessItMayBringLargerOnes() {
        primary.appendOnlyFile = Optional.of(new AppendOnlyFile(1000, 1000, false, false, true, 0));
        scene.nodes.forEach(node -> node.template = Optional.of("0123456789abcdef"));

        Plan plan = world.step();

        assertThat(only(KubernetesAction.CreateMember.class, plan)).isEmpty();
        assertThat(plan.reasons())
                .anyMatch(reason -> reason.text().contains("once volume " + volumeOf(primary) + " of pod"));

        world.storage = Optional.empty();
        world.step();
        assertThat(only(KubernetesAction.CreateMember.class, world.step())).isEmpty();

        world.storage = Optional.of(Storage.of("2Gi"));
        assertThat(only(KubernetesAction.CreateMember.class, world.step())).hasSize(1);
    }

    @Test
    void addedReplicasAndShardsWaitForADiskWithoutRoomAndRepairsDoNot() {
        primary.appendOnlyFile = Optional.of(new AppendOnlyFile(1000, 1000, false, false, true, 0));
        scene.shards = 4;
        scene.replicas = 2;
        SceneNode dead = scene.node(1, 1).died("Error", 137, "");

        Plan plan = world.step();

        assertThat(only(KubernetesAction.CreateMember.class, plan))
                .extracting(KubernetesAction.CreateMember::replaces)
                .containsExactly(Optional.of(dead.name));
        assertThat(plan.reasons()).anyMatch(reason -> reason.text().startsWith("shard 3 gets new pods once volume"));

        primary.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(only(KubernetesAction.CreateMember.class, world.step())).hasSize(7);
    }

    @Test
    void unsuitedStorageIsToldWhileTheClusterIsActiveAndUntilAnotherClassIsChosen() {
        world.drawbacks.put(volumeOf(primary), VolumeView.Drawback.MADE_BY_HAND);
        world.drawbacks.put(volumeOf(replica), VolumeView.Drawback.RETAINED);

        ClusterStatus status = world.step().status();

        assertThat(status.state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(status.condition("NeedsAttention").orElseThrow().message())
                .contains("each replaced pod uses one up", "StorageClass standard has reclaimPolicy Retain");

        world.storage = Optional.of(Storage.of("1Gi").withClassName("fast"));

        assertThat(world.step().status().condition("NeedsAttention")).isEmpty();
    }

    /** If its primary crashed now, it would lack the writes of up to a second. */
    @Test
    void aNewReplicaIsInSyncOnlyOnceNewWritesReachIt() {
        replica.joined = false;
        replica.history = Optional.of(new ReplicationHistory("stream", "", 0, false, true, 0));
        assertThat(world.step().status().message()).contains(replica.name + " is not in sync");

        replica.history = Optional.of(new ReplicationHistory("stream", "", 0, false, false, 0));
        assertThat(world.step().status().message()).isEmpty();
    }

    @Test
    void anOldVolumeStaysUntilThePrimaryAndAReplicaHaveWrittenTheirFiles() {
        SceneNode successor = scene.add(0, 1).joinedUnder(primary);
        world.retire(replica);
        scene.nodes.remove(replica);
        world.giveVolume(successor);
        world.change(world.volume(successor), volume -> {
            volume.name = "lost";
            volume.notes.put(VolumeNotes.MEMBER, "gone");
            volume.notes.put(Finding.ANNOTATION, Finding.RETIRED.name());
        });
        successor.joined = false;
        successor.appendOnlyFile = Optional.of(VolumeScene.REWRITING);

        primary.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        assertThat(deleted()).isEmpty();
        assertThat(world.step().status().message())
                .contains(successor.name + " has not written its append-only file yet");

        primary.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(deleted()).as("one that never had the data").containsExactly("lost");

        successor.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(deleted()).contains("lost", volumeOf(replica));
    }

    @Test
    void aSkippedVolumeAndOneWithAHigherEpochAreNeverDeleted() {
        replica.succeeds(primary, scene.nextEpoch());
        world.step();
        primary.slots = replica.slots;
        scene.nodes.remove(replica);
        SceneNode other = scene.node(1, 1);
        world.retire(other);
        scene.nodes.remove(other);
        scene.replicas = 0;
        world.skip(other);

        assertThat(deleted()).isEmpty();
        assertThat(world.step()
                        .status()
                        .condition("NeedsAttention")
                        .orElseThrow()
                        .message())
                .contains("the skipped volume " + volumeOf(other));
        world.requests.clear();
        assertThat(deleted()).containsExactly(volumeOf(other));
    }

    @Test
    void aPrimaryHandsOverOnlyToAReplicaWhoseFileIsWritten() {
        primary.template = Optional.of("0".repeat(16));
        SceneNode successor = scene.add(0, 0).joinedUnder(primary);
        world.giveVolume(successor);
        successor.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        assertThat(only(ValkeyAction.Failover.class, world.step())).isEmpty();

        successor.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(only(ValkeyAction.Failover.class, world.step())).hasSize(1);
    }

    @Test
    void slotsMoveOnlyBetweenServersThatSyncEachWrite() {
        scene.shards = 2;
        Plan first = world.step();
        assertThat(only(ValkeyAction.MoveSlots.class, first)).isEmpty();
        assertThat(only(ValkeyAction.SetDirectives.class, first))
                .hasSize(6)
                .allSatisfy(set -> assertThat(set.changes()).containsEntry("appendfsync", "always"));

        scene.nodes.forEach(node -> node.tells.put("appendfsync", "always"));
        assertThat(only(ValkeyAction.MoveSlots.class, world.step())).isNotEmpty();

        scene.shards = 3;
        assertThat(only(ValkeyAction.SetDirectives.class, world.step()))
                .hasSize(6)
                .allSatisfy(set -> assertThat(set.changes()).containsEntry("appendfsync", "everysec"));
    }

    @Test
    void volumesGrowInPlaceAndOnlyAfterARefusalByARollingUpdate() {
        world.storage = Optional.of(Storage.of("2Gi"));
        Plan growing = world.step();
        assertThat(only(VolumeAction.Grow.class, growing)).hasSize(6);
        assertThat(only(KubernetesAction.CreateMember.class, growing)).isEmpty();

        Ledger.Refusal refusal = new Ledger.Refusal(
                "only dynamically provisioned pvc can be resized", true, 2, scene.now.plusSeconds(5));
        scene.ledger = scene.ledger.withResults(
                new TreeMap<>(Map.of(VolumeAction.Grow.key(volumeOf(replica), "2Gi"), refusal)),
                scene.ledger.pending(),
                scene.ledger.directives());
        assertThat(only(KubernetesAction.CreateMember.class, world.step()))
                .extracting(KubernetesAction.CreateMember::replaces)
                .containsExactly(Optional.of(replica.name));
    }

    @Test
    void aSmallerSizeOrTheNameOfTheDefaultClassReplacesNoPod() {
        world.storage = Optional.of(Storage.of("512Mi").withClassName("standard"));

        assertThat(world.step().actions()).isEmpty();
    }

    @Test
    void aRewriteThatDoesNotFitIntoTheMemoryIsPutOff() {
        primary.tells.put(VolumeDirectives.REWRITE_FROM, Long.toString(VolumeDirectives.USUAL_REWRITE_FROM));
        primary.usedBytes = 90 << 20;
        primary.commands = 50_000;
        primary.appendOnlyFile = Optional.of(new AppendOnlyFile(200 << 20, 90 << 20, false, false, false, 0));

        Plan plan = world.stepAfter(2);

        assertThat(only(ValkeyAction.SetDirectives.class, plan))
                .extracting(ValkeyAction.SetDirectives::changes)
                .contains(new TreeMap<>(Map.of(VolumeDirectives.REWRITE_FROM, Long.toString(VolumeScene.GIB / 2))));
        assertThat(plan.status().message())
                .as("at most a second copy of the data, and no buffer for a replica")
                .containsPattern("lacks [1-7]\\d MiB of memory for a rewrite of its append-only file");
    }

    @Test
    void aDiskIsReportedWhenItIsSlowAboutToFillOrFull() {
        assertThat(risk(new AppendOnlyFile(1000, 1000, false, false, false, 3))).contains("DiskSlow");
        scene.now = scene.now.plusSeconds(601);
        assertThat(risk(new AppendOnlyFile(1000, 1000, false, false, false, 3))).isEmpty();
        assertThat(risk(new AppendOnlyFile(500 << 20, 470 << 20, false, false, false, 3)))
                .contains("DiskFilling");
        assertThat(risk(new AppendOnlyFile(500 << 20, 470 << 20, false, false, true, 3)))
                .contains("DiskFull");
    }

    @Test
    void aServerThatHasExitedOnAFullDiskIsReportedThoughItsReplicaTakesOver() {
        primary.died(
                "Error",
                1,
                "# Error writing to the AOF file: No space left on device\n# Can't recover from AOF write error. Exiting...");
        replica.succeeds(primary, scene.nextEpoch());

        assertThat(world.step().reasons())
                .contains(new Reason(
                        Reason.Kind.BLOCKED,
                        "pod " + primary.name + " has exited, because volume " + volumeOf(primary)
                                + " is full; raise spec.storage.size to 2Gi or more"));
    }

    private Optional<String> risk(AppendOnlyFile file) {
        primary.appendOnlyFile = Optional.of(file);
        return world.step().status().condition("VolumeAtRisk").map(ClusterStatus.Condition::reason);
    }

    private List<String> deleted() {
        return deletedVolumes(world.step());
    }
}
