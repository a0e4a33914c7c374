package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With which slots, and in which seat, a shard starts from its volume. */
class StartSlotsTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);
    private final SceneNode second = scene.node(1, 0);
    private final SceneNode third = scene.node(2, 0);

    @Test
    void theBlankVolumeOfANewServerDoesNotHideTheSlotsOfItsShard() {
        VolumeScene cut = new VolumeScene(2, 1);
        SceneNode newcomer = cut.scene.node(0, 1);
        cut.kill(cut.scene.nodes);
        cut.change(newcomer, volume -> volume.notes.remove(VolumeNotes.COMPLETE));
        cut.read(newcomer, Reading.State.BLANK);
        cut.reread(newcomer, files -> files.stoodAt(Role.PRIMARY, 9, SlotSet.EMPTY));

        assertThat(VolumeScene.starts(cut.step()).getLast().foreign()).isEqualTo(cut.scene.node(0, 0).slots);
    }

    @Test
    void aSlotThatTheGiverHasLetGoBelongsToTheTakerWhichHadNotWrittenThatDown() {
        primary.slots = primary.slots.minus(SlotSet.of(0));
        world.kill(scene.nodes);
        world.read(second, Reading.State.COMPLETE, new OpenSlot(0, false, primary.id));

        List<Start> starts = starts(world.step());

        assertThat(starts.get(0).position().slots()).isEqualTo(primary.slots);
        assertThat(starts.get(1).position().slots()).isEqualTo(second.slots.plus(SlotSet.of(0)));
        assertThat(starts).allSatisfy(start -> assertThat(start.openSlots()).isEmpty());
    }

    @Test
    void aSlotThatALiveShardHasOpenTowardsTheVolumeIsOpenOnThatEndToo() {
        world.kill(List.of(primary, replica));
        int ofThird = third.slots.ranges().getFirst().first();
        Plans.open(
                second,
                new OpenSlot(1, false, primary.id),
                new OpenSlot(2, false, third.id),
                new OpenSlot(ofThird, false, third.id));

        assertThat(start().openSlots()).containsExactly(new OpenSlot(1, true, second.id));
    }

    @Test
    void theEndOfAMoveIsRecognizedByAnyVolumeOfTheShardWhenItsValkeyNodesAreGone() {
        world.kill(List.of(primary, replica));
        scene.nodes.removeAll(List.of(primary, replica));
        Plans.open(second, new OpenSlot(1, false, replica.id));

        assertThat(start().openSlots()).containsExactly(new OpenSlot(1, true, second.id));
    }

    @Test
    void anOpenSlotLeadsToThePrimaryThatTheOtherShardHasByNow() {
        world.kill(List.of(primary, replica));
        world.read(primary, Reading.State.COMPLETE, new OpenSlot(1, true, second.id));
        SceneNode heir = scene.node(1, 1).succeeds(second.died("Error", 137, ""), scene.nextEpoch());

        assertThat(start().openSlots()).containsExactly(new OpenSlot(1, true, heir.id));
    }

    @Test
    void anOpenSlotLeadsToTheVolumeFromWhichTheOtherShardStarts() {
        world.kill(scene.nodes);
        world.read(primary, Reading.State.COMPLETE, new OpenSlot(1, true, second.id));
        world.skip(second);

        List<Start> starts = starts(world.step());

        assertThat(starts.get(1).volume()).isEqualTo(volumeOf(scene.node(1, 1)));
        assertThat(starts.get(0).openSlots())
                .containsExactly(new OpenSlot(1, true, starts.get(1).position().id()));
    }

    @Test
    void aNewShardWithTheFirstKeysOfAMoveStartsAlthoughAllSlotsAreServed() {
        second.slots = second.slots.plus(primary.slots);
        primary.slots = SlotSet.EMPTY;
        world.kill(List.of(primary, replica));
        Map<String, Volume> unjudged = Map.copyOf(world.volumes);
        Plan without = world.step();
        assertThat(starts(without)).as("without a move").isEmpty();
        assertThat(without.status().loss()).isEmpty();
        world.volumes.putAll(unjudged);

        Plans.open(second, new OpenSlot(1, true, primary.id));
        Start start = start();

        assertThat(start.position().slots()).isEqualTo(SlotSet.EMPTY);
        assertThat(start.openSlots()).containsExactly(new OpenSlot(1, false, second.id));
    }

    @Test
    void noVolumeIsReadWhileAllSlotsAreServedAndMoveBetweenLiveShards() {
        second.slots = second.slots.plus(primary.slots);
        primary.slots = SlotSet.EMPTY;
        world.step();
        world.kill(List.of(primary, replica));
        world.readers.clear();
        Plans.open(second, new OpenSlot(1, true, third.id));

        assertThat(only(VolumeAction.Read.class, world.step())).isEmpty();
    }

    @Test
    void aVolumeWhoseSlotsAreAllServedElsewhereStartsOnlyIfItsNodesFileIsUnreadable() {
        world.kill(List.of(primary, replica, third, scene.node(2, 1)));
        second.slots = second.slots.plus(third.slots);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));

        world.readWithoutNodes(third);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary), volumeOf(third));
    }

    @Test
    void aReplicaThatHadNotHeardOfItsSlotsGetsThoseThatAnotherVolumeOfItsShardNames() {
        world.kill(scene.nodes);
        world.skip(primary);
        world.reread(replica, files -> files.stoodAt(Role.REPLICA, 9, SlotSet.EMPTY));

        assertThat(start().volume()).isEqualTo(volumeOf(replica));
        assertThat(start().position().slots()).isEqualTo(primary.slots);
    }

    @Test
    void aReplicaDoesNotClaimSlotsThatItsPrimaryGotLater() {
        SlotSet earlier = primary.slots.first(100);
        world.kill(scene.nodes);
        world.skip(primary);
        world.reread(replica, files -> files.stoodAt(Role.REPLICA, primary.epoch, earlier));

        assertThat(start().position().slots()).isEqualTo(earlier);
    }

    @Test
    void aPrimaryThatHadGivenAllSlotsAwayOutranksItsReplicaWhichStillNamesThem() {
        world.kill(scene.nodes);
        world.reread(third, files -> files.stoodAt(Role.PRIMARY, third.epoch, SlotSet.EMPTY));
        world.reread(primary, files -> files.stoodAt(Role.PRIMARY, primary.epoch, primary.slots.plus(third.slots)));

        assertThat(start().position().slots()).isEqualTo(primary.slots.plus(third.slots));
    }

    @Test
    void aReplicaKeepsASlotThatItsPrimaryHadWonBeforeTheSourceSavedThat() {
        SlotSet won = third.slots.plus(SlotSet.of(0));
        world.kill(scene.nodes);
        world.read(primary, Reading.State.COMPLETE, new OpenSlot(0, true, third.id));
        world.reread(third, files -> files.stoodAt(Role.PRIMARY, 9, won));
        world.note(third, Role.PRIMARY, 9, won);
        world.skip(third);
        world.reread(scene.node(2, 1), files -> files.stoodAt(Role.REPLICA, 9, won));

        assertThat(starts(world.step()))
                .extracting(start -> start.position().slots())
                .containsExactly(primary.slots.minus(won), second.slots, won);
    }

    @Test
    void aPrimarysVolumeKeepsASlotThatAReplicaWithANewerEpochStillNames() {
        SceneNode behind = scene.node(2, 1);
        world.kill(scene.nodes);
        world.skip(third);
        world.reread(behind, files -> files.stoodAt(Role.REPLICA, 9, third.slots.plus(SlotSet.of(0))));

        assertThat(starts(world.step()))
                .extracting(start -> start.position().slots())
                .containsExactly(primary.slots, second.slots, third.slots);
    }

    @Test
    void theNotesOfAPrimaryKeepNoSlotThatAReplicaWithANewerEpochNames() {
        SlotSet moved = SlotSet.of(0);
        world.kill(scene.nodes);
        world.readWithoutNodes(primary);
        world.skip(third);
        world.reread(scene.node(2, 1), files -> files.stoodAt(Role.REPLICA, 9, third.slots.plus(moved)));

        assertThat(starts(world.step()))
                .extracting(start -> start.position().slots())
                .containsExactly(primary.slots.minus(moved), second.slots, third.slots.plus(moved));
    }

    @Test
    void theOldViewOfALiveReplicaTakesNoSlotFromAVolume() {
        world.kill(List.of(primary, replica));
        scene.node(1, 1)
                .delusions
                .put(second.id, Optional.of(Plans.primaryLine(second.id, second.slots.plus(SlotSet.of(0)), false)));

        assertThat(start().position().slots()).isEqualTo(primary.slots);
    }

    @Test
    void aShardStartsOnlyOnceNoReplicaLooksForADeadPrimaryWhoseSlotsItLeavesAlone() {
        world.kill(List.of(third, scene.node(2, 1)));
        world.reread(third, files -> files.stoodAt(Role.PRIMARY, third.epoch, third.slots.plus(SlotSet.of(0))));
        primary.died("Error", 137, "");

        Plan plan = world.step();
        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan)).contains("once no replica tries to reach a dead primary any more");

        Start start = starts(world.stepAfter(30)).getFirst();
        assertThat(start.position().slots()).isEqualTo(third.slots);
        assertThat(start.foreign()).isEqualTo(SlotSet.ALL.minus(third.slots));
    }

    @Test
    void theSlotsOfAPrimaryThatOnlyItsPeersReachAreForeign() {
        world.kill(List.of(primary, replica));
        scene.nodes.remove(scene.node(1, 1));
        second.answers = false;

        assertThat(start().foreign()).isEqualTo(SlotSet.ALL.minus(primary.slots));
    }

    @Test
    void theNewMemberTakesTheFirstSeatThatIsVacant() {
        world.kill(List.of(primary, replica));
        assertThat(created(world.step()).replaces()).contains(primary.name);

        scene.add(0, 0).blocked(new PodView.Waiting("ContainerCreating", ""));
        KubernetesAction.CreateMember member = created(world.step());
        assertThat(member.ordinal()).isEqualTo(1);
        assertThat(member.replaces()).contains(replica.name);
    }

    @Test
    void theNewMemberGetsAFurtherSeatIfEmptyPodsHaveAllOthers() {
        world.kill(List.of(primary, replica));
        scene.add(0, 0).blocked(new PodView.Waiting("ContainerCreating", ""));
        scene.add(0, 1).blocked(new PodView.Waiting("ContainerCreating", ""));

        assertThat(created(world.step()).ordinal()).isEqualTo(2);
    }

    @Test
    void aValkeyNodeOfAnEarlierTryGetsItsPod() {
        world.kill(List.of(primary, replica));
        KubernetesAction.CreateMember member = created(world.step());
        world.pods.plan(member);

        assertThat(only(KubernetesAction.CreateMember.class, world.step())).containsExactly(member);
    }

    @Test
    void noPodStartsBeforeWhatItMountsExists() {
        world.kill(List.of(primary, replica));
        scene.support = false;

        Plan plan = world.step();

        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan))
                .contains("from volume " + volumeOf(primary) + " once the ConfigMap and the Secrets exist");
    }

    @Test
    void aReplicasNoteKeepsNoSlotThatItsPrimaryHadGivenAway() {
        SlotSet kept = third.slots.first(100);
        world.kill(scene.nodes);
        world.read(third, Reading.State.COMPLETE, 9);
        world.reread(third, files -> files.stoodAt(Role.PRIMARY, third.epoch, kept));
        List.of(primary, replica, scene.node(2, 1)).forEach(world::readWithoutNodes);

        assertThat(starts(world.step()).getLast().position().slots()).isEqualTo(kept);
    }

    private Start start() {
        return starts(world.step()).getFirst();
    }
}
