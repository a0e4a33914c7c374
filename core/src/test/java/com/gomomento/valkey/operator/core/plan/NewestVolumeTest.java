package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which volume of a sharded cluster has the newest data, and whether one that is out of reach may have newer data (S29). */
class NewestVolumeTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aDeletedPrimaryGetsNoEpochThatWouldRankItsVolumeAboveThoseBeyondACut() {
        List.of(scene.node(1, 0), scene.node(2, 0)).forEach(lost -> lost.frozen().terminating = true);
        replica.frozen().ready = false;
        scene.node(1, 1).epoch = scene.nextEpoch();
        primary.clusterOk = false;
        assertThat(bumped()).contains(primary.name);

        primary.terminating = true;
        primary.deadline = scene.now;
        assertThat(bumped()).doesNotContain(primary.name);
    }

    private List<NodeName> bumped() {
        return VolumeScene.only(ValkeyAction.BumpEpoch.class, world.step()).stream()
                .map(ValkeyAction.BumpEpoch::node)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1, has no live copy; removing pod", "0, waiting for the election of its replica"})
    void aReplicaThatTurnsUpAfterItsPrimaryWasReplacedYieldsToALaterPrimarysVolume(long later, String said) {
        SceneNode forgotten = new SceneNode(scene, 0, 0, scene.add(0, 2).name);
        scene.nodes.removeLast();
        forgotten.epoch = primary.epoch - later;
        forgotten.slots = primary.slots;
        replica.joinedUnder(forgotten).linkUp = false;
        replica.delusions.put(forgotten.id, Optional.of(forgotten.line()));
        replica.delusions.put(primary.id, Optional.empty());
        world.kill(List.of(primary));

        Plan plan = world.stepAfter(60);

        assertThat(VolumeScene.only(ValkeyAction.Failover.class, plan)).isEmpty();
        assertThat(VolumeScene.said(plan)).contains(said);
    }

    @Test
    void aReplicaWithOlderDataStaysWhileTheNewerVolumeIsFull() {
        replica.copied = false;
        replica.linkUp = false;
        world.kill(List.of(primary));
        world.reread(primary, files -> files.freeBytes = 0);

        Plan plan = world.stepAfter(60);

        assertThat(VolumeScene.said(plan)).contains("because it is full");
        assertThat(VolumeScene.deletedPods(plan)).doesNotContain(replica.name);
    }

    @Test
    void aFormerPrimaryThatHasNotCopiedItsDeadSuccessorTakesOverOnlyIfThatVolumeIsSkipped() {
        replica.copied = false;
        replica.linkUp = false;
        world.kill(List.of(primary));

        Plan plan = world.stepAfter(60);
        assertThat(VolumeScene.only(ValkeyAction.Failover.class, plan)).isEmpty();
        assertThat(VolumeScene.deletedPods(plan)).contains(replica.name);

        world.away(primary);
        plan = world.step();
        assertThat(VolumeScene.only(ValkeyAction.Failover.class, plan)).isEmpty();
        assertThat(VolumeScene.deletedPods(plan)).doesNotContain(replica.name);
        plan = world.stepAfter(60);
        assertThat(VolumeScene.said(plan)).contains("to go on with the older data of pod " + replica.name);
        assertThat(plan.status().loss()).isEmpty();

        world.skip(primary);
        plan = world.step();
        assertThat(VolumeScene.only(ValkeyAction.Failover.class, plan)).hasSize(1);
        assertThat(plan.status().loss().orElseThrow())
                .startsWith("shard 0 goes on with the older data of pod " + replica.name
                        + ": the writes that only volume " + volumeOf(primary) + " has are gone");
        assertThat(VolumeScene.only(VolumeAction.Mark.class, plan))
                .filteredOn(mark -> mark.volume().name().equals(volumeOf(primary)))
                .singleElement()
                .satisfies(mark -> assertThat(mark.annotations()).containsEntry(VolumeNotes.STANDING, "SKIPPED"));
        assertThat(VolumeScene.deletedPods(plan)).doesNotContain(replica.name);
    }

    @Test
    void aReplicasVolumeIsWaitedForIfALivePrimaryHasSeenTheSlotsLeaveTheOldPrimary() {
        world.kill(List.of(primary, replica));
        world.away(replica);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));

        Optional<MemberBelief> deposed = Optional.of(Plans.primaryLine(primary.id, SlotSet.EMPTY, true));
        scene.node(1, 0).delusions.put(primary.id, deposed);
        assertThat(starts(world.step())).isEmpty();
    }

    /** The replica may outlive its pod, too, and another operator may promote it at this moment. */
    @Test
    void aPrimaryWhosePodIsBeingDeletedSupersedesNoVolume() {
        world.kill(List.of(replica));
        primary.terminating = true;
        primary.deadline = scene.now;
        assertThat(superseded()).isEmpty();

        primary.terminating = false;
        assertThat(superseded()).containsExactly(volumeOf(replica));
    }

    /** The watch may not have shown yet that the primary's pod is deleted, too. That primary hands over to the replica before both end. */
    @Test
    void aReplicaThatStillHasTimeToEndIsNotSuperseded() {
        assertSupersededOnlyAfterItsGracePeriod(replica);
    }

    /** The pod of its successor may be deleted, too. That server then hands the role back as it ends. */
    @Test
    void aPrimaryThatHasHandedOverAndStillHasTimeToEndIsNotSuperseded() {
        replica.succeeds(primary, scene.nextEpoch());
        assertSupersededOnlyAfterItsGracePeriod(primary);
    }

    private void assertSupersededOnlyAfterItsGracePeriod(SceneNode deleted) {
        deleted.terminating = true;
        deleted.answers = false;
        deleted.deadline = scene.now.plusSeconds(30);
        assertThat(superseded()).isEmpty();

        deleted.deadline = scene.now;
        assertThat(superseded()).containsExactly(volumeOf(deleted));
    }

    private List<String> superseded() {
        return VolumeScene.only(VolumeAction.Mark.class, world.step()).stream()
                .filter(mark -> mark.annotations().containsValue(VolumeNotes.Standing.SUPERSEDED.name()))
                .map(mark -> mark.volume().name())
                .toList();
    }

    @Test
    void primariesThatWerePromotedLaterCannotTellWhetherTheirPredecessorsHadVoted() {
        world.kill(List.of(primary, replica));
        world.away(replica);
        scene.node(1, 0).epoch = scene.nextEpoch();
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));

        scene.node(2, 0).epoch = scene.nextEpoch();
        assertThat(starts(world.step())).isEmpty();
    }

    @Test
    void aReplicasVolumeIsWaitedForIfThePrimaryHadHeardOfAnElectionWithoutAKnownWinner() {
        world.kill(List.of(primary, replica));
        world.away(replica);
        world.read(primary, Reading.State.COMPLETE, scene.nextEpoch());
        assertThat(starts(world.step())).isEmpty();

        scene.node(2, 0).epoch = scene.nextEpoch();
        assertThat(startedVolumes(world.step())).as("another shard has won it").containsExactly(volumeOf(primary));
    }

    @Test
    void aDamagedVolumeIsNotWaitedForIfItsOwnNodesFileSaysThatItWasAReplicas() {
        world.kill(List.of(primary, replica));
        world.read(primary, Reading.State.COMPLETE, scene.nextEpoch());
        world.read(replica, Reading.State.DAMAGED);

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(plan.status().loss()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 1, true", "3, 2, false", "4, 2, true", "4, 3, false"})
    void aReplicasVolumeIsWaitedForIfTheShardsThatAreOutOfReachCouldHaveElectedIt(
            int shards, int away, boolean starts) {
        VolumeScene large = new VolumeScene(shards, 1);
        large.kill(large.scene.nodes);
        large.away(large.scene.node(0, 1));
        large.scene.nodes.stream().filter(node -> node.shard >= shards - away).forEach(large::away);

        assertThat(startedVolumes(large.stepAfter(16)).contains(volumeOf(large.scene.node(0, 0))))
                .isEqualTo(starts);
    }

    @Test
    void shardsWithoutSlotsHadNoVote() {
        world.kill(scene.nodes);
        world.away(replica);
        scene.nodes.stream().filter(node -> node.shard > 0).forEach(node -> {
            world.note(node, Role.PRIMARY, 3, SlotSet.EMPTY);
            world.away(node);
        });

        assertThat(startedVolumes(world.stepAfter(16))).containsExactly(volumeOf(primary));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShardThatHasStartedStillTellsWhetherItHadVoted(boolean voted) {
        SceneNode voter = scene.node(1, 0);
        world.kill(scene.nodes);
        world.away(replica);
        world.read(voter, Reading.State.COMPLETE, scene.nextEpoch() - (voted ? 0 : 1));
        SceneNode started = world.pods.load(only(KubernetesAction.CreateMember.class, world.step()).stream()
                .filter(member -> member.shard().index() == 1)
                .findFirst()
                .orElseThrow());
        assertThat(startedVolumes(world.step()).contains(volumeOf(primary))).isEqualTo(!voted);

        world.pods.release(started);
        assertThat(startedVolumes(world.step()).contains(volumeOf(primary)))
                .as("after it has joined")
                .isEqualTo(!voted);
    }

    @ParameterizedTest
    @CsvSource({"COMPLETE, CURRENT, true", "OUTDATED, CURRENT, false", "COMPLETE, SUPERSEDED, false"})
    void aSupersededVolumeIsNotWaitedForBesideACompleteAndCurrentOne(
            Reading.State state, VolumeNotes.Standing standing, boolean starts) {
        world.kill(List.of(primary, replica));
        world.note(primary, VolumeNotes.Standing.SUPERSEDED);
        world.away(primary);
        world.note(replica, standing);
        world.read(replica, state);

        assertThat(startedVolumes(world.stepAfter(16)).contains(volumeOf(replica)))
                .isEqualTo(starts);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0})
    void aSuccessorThatNobodySawStartsWhateverItsNoteAndItsClockSay(int writtenAfterSeconds) {
        world.kill(List.of(primary, replica));
        world.reread(replica, files -> {
            files.stoodAt(Role.PRIMARY, 9, primary.slots);
            files.writtenAt = Scene.NOW.plusSeconds(writtenAfterSeconds);
        });
        world.note(replica, VolumeNotes.Standing.SUPERSEDED);

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(replica));
        assertThat(plan.status().loss()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void theRaisedEpochOfAnOldPrimaryDoesNotClearTheVolumeOfItsSuccessor(Role noted) {
        world.kill(List.of(primary, replica));
        world.note(replica, noted, primary.epoch, primary.slots);
        world.reread(primary, files -> files.stoodAt(Role.PRIMARY, 13, primary.slots));
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, 7, primary.slots));

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
        assertThat(Finding.of(world.volume(replica))).isEmpty();
    }

    @Test
    void ofTwoReplicasTheOneThatWroteLastStarts() {
        SceneNode second = scene.add(0, 2).joinedUnder(primary);
        world.giveVolume(second);
        world.kill(List.of(primary, replica, second));
        world.skip(primary);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(second));

        world.reread(replica, files -> files.writtenAt = Scene.NOW.plusSeconds(9));
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
    }

    @Test
    void skippingAReplicaThatMayHaveBeenPromotedIsReportedAsALossOnce() {
        world.kill(List.of(primary, replica));
        world.readers.remove(volumeOf(replica));
        world.note(replica, Role.PRIMARY, scene.nextEpoch(), primary.slots);
        world.skip(replica);

        assertThat(world.step().status().loss().orElseThrow())
                .contains("starts from the older volume " + volumeOf(primary));
        assertThat(world.step().status().loss())
                .as("the volume is noted as skipped")
                .isEmpty();
    }

    @Test
    void aSkippedReplicaMayHaveSyncedWhatAPowerCutHasTakenFromThePrimary() {
        world.kill(List.of(primary, replica));
        world.skip(replica);

        assertThat(world.step().status().loss().orElseThrow()).contains("may lack the last second of a skipped volume");
    }

    @Test
    void anOutdatedVolumeOfNoLaterPrimaryIsNoLoss() {
        world.kill(List.of(primary, replica));
        world.reread(replica, files -> {
            files.state = Reading.State.OUTDATED;
            files.stoodAt(Role.PRIMARY, primary.epoch, primary.slots);
        });

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aShardToWhichNobodyHasWrittenStartsFromItsBlankVolumeWithoutALoss() {
        world.kill(List.of(primary, replica));
        world.read(primary, Reading.State.BLANK);

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aVolumeThatHasLostItsFilesDoesNotCountAsACopy() {
        world.kill(List.of(primary, replica));
        world.read(primary, Reading.State.BLANK);
        world.readWithoutNodes(primary);
        world.reread(primary, files -> files.writtenAt = Instant.EPOCH);

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(replica));
        assertThat(plan.status().loss()).isPresent();
    }
}
