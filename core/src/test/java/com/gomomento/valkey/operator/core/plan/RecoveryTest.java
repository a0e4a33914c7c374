package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From which volume a shard without a live copy starts, with which slots, and when it waits. */
class RecoveryTest {

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aReplicaThatWasInSyncTakesOverBeforeAnOutvotedPrimaryWithAHigherOffset() {
        Scene single = Scene.active(1, 2);
        single.node(0, 0).died("Error", 137, "");
        SceneNode synced = single.node(0, 1);
        SceneNode outvoted = single.node(0, 2);
        synced.linkUp = false;
        synced.offset = 1_000;
        outvoted.linkUp = false;
        outvoted.copied = false;
        outvoted.offset = 2_000;
        assertThat(Plans.only(single.plan(), ValkeyAction.Failover.class).node())
                .isEqualTo(synced.name);

        synced.downSeconds = 3_600;
        assertThat(Plans.only(single.plan(), ValkeyAction.Failover.class).node())
                .isEqualTo(outvoted.name);
    }

    @Test
    void noVolumeStartsBesideALiveReplica() {
        world.kill(List.of(primary));

        Plan plan = world.stepAfter(40);

        assertThat(starts(plan)).isEmpty();
        assertThat(only(KubernetesAction.CreateMember.class, plan))
                .singleElement()
                .satisfies(member -> assertThat(member.volume().orElseThrow()).isInstanceOf(MemberVolume.Empty.class));
    }

    @Test
    void nothingIsGivenUpOrCreatedWhileVolumesAreRead() {
        primary.died("Error", 137, "");
        replica.died("Error", 137, "");

        Plan plan = world.step();

        assertThat(only(VolumeAction.Read.class, plan))
                .extracting(read -> read.volume().name())
                .containsExactlyInAnyOrder(volumeOf(primary), volumeOf(replica));
        assertThat(plan.actions())
                .noneMatch(action ->
                        action instanceof KubernetesAction.CreateMember || action instanceof ValkeyAction.Forget);
        assertThat(plan.status().loss()).isEmpty();
        assertThat(plan.status().message()).contains("reading the volumes").doesNotContain("skip-volumes");
    }

    /** The peers kept their links to a pod that was deleted by force, and the shard was given up beside its volume. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingIsGivenUpWhileOnlyThePeersStillReachADeletedPod(boolean podExists) {
        world.kill(List.of(primary));
        world.deleteEmptyPodThatPeersStillReach(replica, podExists);

        Plan plan = world.stepAfter(15);

        assertThat(plan.status().loss()).isEmpty();
        assertThat(only(ValkeyAction.Forget.class, plan)).isEmpty();

        replica.runsOn = false;
        world.kill(List.of(replica));
        assertThat(starts(world.step())).extracting(Start::volume).containsExactly(volumeOf(primary));
    }

    @Test
    void eachShardStartsFromItsPrimaryAboveAllEpochs() {
        world.kill(scene.nodes);

        Plan plan = world.step();

        assertThat(starts(plan))
                .extracting(Start::volume)
                .containsExactly(volumeOf(primary), volumeOf(scene.node(1, 0)), volumeOf(scene.node(2, 0)));
        assertThat(starts(plan)).extracting(start -> start.position().epoch()).containsExactly(4L, 5L, 6L);
        assertThat(starts(plan).getFirst().foreign()).isEqualTo(SlotSet.ALL.minus(primary.slots));
        assertThat(starts(plan).getFirst().position().id()).isNotEqualTo(primary.id);
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aReplicaThatWasPromotedUnseenOutranksThePrimary() {
        promoteReplica();
        world.kill(scene.nodes);

        assertThat(starts(world.step()).getFirst().volume()).isEqualTo(volumeOf(replica));
    }

    @Test
    void aReplicaThatWasPromotedBeforeItsFileWasWrittenDoesNot() {
        promoteReplica();
        world.kill(scene.nodes);
        world.read(replica, Reading.State.OUTDATED);

        Plan plan = world.step();

        assertThat(starts(plan).getFirst().volume()).isEqualTo(volumeOf(primary));
        assertThat(plan.status().loss().orElseThrow())
                .contains("shard 0 starts from the older volume " + volumeOf(primary));
    }

    @Test
    void aShardWaitsForItsPrimarysVolumeUntilTheUserSkipsIt() {
        world.kill(scene.nodes);
        world.away(primary);

        Plan waiting = world.stepAfter(25);
        assertThat(starts(waiting))
                .extracting(Start::volume)
                .containsExactly(volumeOf(scene.node(1, 0)), volumeOf(scene.node(2, 0)));
        assertThat(waiting.status().message())
                .contains(
                        "waits for volume " + volumeOf(primary),
                        "node affinity conflict",
                        "to go on from volume " + volumeOf(replica),
                        "skip-volumes=" + volumeOf(primary));
        assertThat(waiting.status().loss()).isEmpty();

        world.skip(primary);
        Plan skipped = world.step();
        assertThat(starts(skipped).getFirst().volume()).isEqualTo(volumeOf(replica));
        assertThat(skipped.status().loss()).isPresent();
        assertThat(VolumeNotes.standing(world.volume(primary))).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    @Test
    void aReplicasVolumeIsWaitedForOnlyIfAnElectionMayHaveTakenPlace() {
        world.kill(scene.nodes);
        world.away(replica);
        assertThat(starts(world.step())).hasSize(3);

        world.read(scene.node(1, 0), Reading.State.COMPLETE, scene.nextEpoch());
        assertThat(starts(world.step())).extracting(Start::volume).doesNotContain(volumeOf(primary));
    }

    @Test
    void aReplicasVolumeIsWaitedForIfTheOperatorMayHavePromotedIt() {
        primary.died("Error", 137, "");
        world.step();
        world.kill(scene.nodes);
        world.away(replica);

        assertThat(starts(world.step())).extracting(Start::volume).hasSize(2).doesNotContain(volumeOf(primary));
    }

    @Test
    void aSilentReplicaIsWaitedForUnlessItsKubernetesNodeIsAwayForAMinute() {
        world.kill(List.of(primary));
        replica.frozen().ready = false;
        assertThat(starts(world.stepAfter(70))).isEmpty();

        scene.machines.put(
                replica.machine,
                new Machine(Map.of(), List.of(new Machine.Taint("node.kubernetes.io/unreachable", "", "NoExecute"))));
        assertThat(starts(world.step())).extracting(Start::volume).containsExactly(volumeOf(primary));
    }

    @Test
    void aSlotThatTwoVolumesClaimGoesToTheHigherEpochAndAnOpenOneStaysOpen() {
        SceneNode taker = scene.node(1, 0);
        taker.slots = taker.slots.plus(SlotSet.of(0));
        taker.epoch = scene.nextEpoch();
        world.kill(scene.nodes);
        world.read(primary, Reading.State.COMPLETE, new OpenSlot(0, true, taker.id), new OpenSlot(1, true, taker.id));

        List<Start> starts = starts(world.step());

        assertThat(starts.get(0).position().slots()).isEqualTo(primary.slots.minus(SlotSet.of(0)));
        assertThat(starts.get(0).openSlots()).containsExactly(new OpenSlot(1, true, taker.id));
        assertThat(starts.get(1).position().slots()).isEqualTo(taker.slots);
        assertThat(starts.get(1).openSlots()).containsExactly(new OpenSlot(1, false, primary.id));
        assertThat(starts).extracting(start -> start.position().id()).startsWith(primary.id, taker.id);
    }

    @Test
    void aLiveOwnerKeepsItsSlotsWhateverEpochAVolumeHas() {
        SceneNode last = scene.node(2, 0);
        primary.slots = primary.slots.plus(last.slots.first(5));
        world.kill(List.of(last, scene.node(2, 1)));

        Start start = starts(world.step()).getFirst();

        assertThat(start.position().slots()).isEqualTo(last.slots.minus(primary.slots));
        assertThat(start.foreign().containsAll(primary.slots)).isTrue();
    }

    @Test
    void aReadingFromBeforeTheLastStartDoesNotCount() {
        world.kill(List.of(primary, replica));
        primary.createdAt = scene.now.plusSeconds(1);

        Plan plan = world.step();

        assertThat(starts(plan)).isEmpty();
        assertThat(only(VolumeAction.DeleteReader.class, plan))
                .extracting(delete -> delete.reader().volume())
                .containsExactly(volumeOf(primary));
    }

    @Test
    void aNewClusterOfTheSameNameTakesTheVolumesOverBeforeItCreatesPods() {
        world.kill(scene.nodes);
        scene.nodes.clear();
        scene.uid = "uid-2";
        scene.shards = 1;
        scene.formed = false;
        scene.published = Optional.empty();

        assertThat(world.step().actions()).noneMatch(KubernetesAction.CreateMember.class::isInstance);
        assertThat(starts(world.step()))
                .as("also the shards that have to be drained")
                .hasSize(3);
    }

    @Test
    void aNewClusterWithoutStorageLeavesOldVolumesAlone() {
        scene.nodes.clear();
        scene.uid = "uid-2";
        scene.formed = false;
        world.storage = Optional.empty();

        Plan plan = world.step();

        assertThat(plan.actions())
                .noneMatch(VolumeAction.class::isInstance)
                .anyMatch(KubernetesAction.CreateMember.class::isInstance);
        assertThat(plan.status().condition("NeedsAttention").orElseThrow().message())
                .contains("which this cluster does not use");
    }

    /** The old primary has not heard of it. */
    private void promoteReplica() {
        replica.follows = Optional.empty();
        replica.slots = primary.slots;
        replica.epoch = scene.nextEpoch();
    }

    @Test
    void aMemberThatHearsOfThePlaceholderByGossipStaysAMember() {
        MemberBelief heard = new MemberBelief(
                Start.PLACEHOLDER,
                Optional.empty(),
                Optional.empty(),
                Role.PRIMARY,
                Optional.empty(),
                MemberBelief.Health.SUSPECTED,
                false,
                false,
                new ConfigEpoch(0),
                SlotSet.EMPTY,
                List.of());
        primary.delusions.put(Start.PLACEHOLDER, Optional.of(heard));

        Plan plan = world.step();

        assertThat(plan.status().slotsAssigned()).isEqualTo(SlotSet.COUNT);
        assertThat(only(ValkeyAction.Forget.class, plan))
                .extracting(ValkeyAction.Forget::forgotten)
                .containsExactly(Start.PLACEHOLDER);
    }

    @Test
    void noReshardingIsPlannedForAShardThatIsNotBackYet() {
        world.kill(List.of(primary, replica));
        primary.met = false;
        replica.met = false;

        Plan plan = world.step();

        assertThat(plan.ledger().moving()).isEmpty();
        assertThat(plan.actions()).noneMatch(ValkeyAction.class::isInstance);
    }

    /** Clients can write as soon as there are slots. */
    @Test
    void aClusterThatWasNeverActiveReportsTheLossOfASkippedShard() {
        Plan plan = skippedBeforeItWasActive().stepAfter(60);

        assertThat(only(ValkeyAction.ClaimSlots.class, plan)).hasSize(1);
        assertThat(plan.status().loss()).isPresent();
    }

    @Test
    void itsSlotsGetNoOwnerThatIsOpenToClientsIfTheyAreToBeRefilled() {
        VolumeScene single = skippedBeforeItWasActive();
        single.onShardLoss(BackupSpec.OnShardLoss.RESTORE);

        Plan plan = single.step();

        assertThat(only(ValkeyAction.ClaimSlots.class, plan)).isEmpty();
        assertThat(plan.status().unfinishedFill().orElseThrow().closes(Scene.shard(0)))
                .isTrue();
    }

    private static VolumeScene skippedBeforeItWasActive() {
        VolumeScene single = new VolumeScene(1, 0);
        SceneNode lost = single.scene.node(0, 0);
        single.scene.published = Optional.of(ClusterState.CREATING);
        single.kill(List.of(lost));
        single.away(lost);
        single.skip(lost);
        single.giveVolume(single.scene.add(0, 0));
        single.scene.nodes.remove(lost);
        return single;
    }

    @Test
    void anAnnotationThatCameTooLateDoesNotSkipTheVolumeInTheNextOutage() {
        String annotation = "valkey.gomomento.com/skip-volumes";
        world.requests.put(annotation, volumeOf(primary));
        world.step();
        world.kill(scene.nodes);
        assertThat(starts(world.step()).getFirst().volume()).isEqualTo(volumeOf(primary));

        world.away(primary);
        assertThat(world.stepAfter(25).status().message()).contains(annotation + "=" + volumeOf(primary) + ",");
        world.requests.put(annotation, volumeOf(primary) + ",");
        assertThat(starts(world.step()).getFirst().volume()).isEqualTo(volumeOf(replica));
    }
}
