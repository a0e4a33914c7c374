package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody has made a replica follow another shard. Neither it nor its volume stands in for its own shard's data (S29). */
class StrayVolumesTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aReplicaThatFollowsAnotherShardIsNoLiveCopy() {
        replica.follows = Optional.of(scene.node(1, 0));
        world.kill(List.of(primary));

        Plan plan = world.stepAfter(16);

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aVolumeThatHasCopiedAnotherShardDoesNotStartDespiteItsHigherEpoch() {
        replica.follows = Optional.of(scene.node(2, 0));
        world.kill(scene.nodes);

        Plan plan = world.step();

        assertThat(starts(plan).getFirst().volume()).isEqualTo(volumeOf(primary));
        assertThat(starts(plan).getFirst().position().slots()).isEqualTo(primary.slots);
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aVolumeWithoutSlotsDoesNotMakeItsShardLookDrained() {
        world.kill(scene.nodes);
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, 9, SlotSet.EMPTY));

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).contains(volumeOf(primary)).doesNotContain(volumeOf(replica));
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aVolumeThatHasCopiedAnotherShardDoesNotStartWhileTheShardsOwnIsOutOfReach() {
        replica.follows = Optional.of(scene.node(2, 0));
        world.kill(scene.nodes);
        world.away(primary);

        Plan plan = world.stepAfter(21);

        assertThat(startedVolumes(plan)).doesNotContain(volumeOf(replica));
        assertThat(said(plan)).contains("waits for volume " + volumeOf(primary));
    }

    @Test
    void aVolumeThatHasLedAnotherShardDoesNotStartAfterThatShardHasANewPrimary() {
        SceneNode other = scene.node(2, 0);
        other.epoch = 10;
        scene.node(2, 1).epoch = 10;
        world.kill(scene.nodes);
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, 9, other.slots));

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).contains(volumeOf(primary)).doesNotContain(volumeOf(replica));
        assertThat(plan.status().loss()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"9, true", "3, false"})
    void aPromotedReplicaWithOtherSlotsCountsUnlessAnotherShardHasTheSameSlotsAndEpoch(long epoch, boolean sameSlots) {
        SlotSet theirs = scene.node(2, 0).slots;
        world.kill(scene.nodes);
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, epoch, sameSlots ? theirs : theirs.first(5)));

        assertThat(startedVolumes(world.step())).contains(volumeOf(replica));
    }

    @Test
    void aStrayThatHasTakenOverIsWaitedForAndStartsInPlaceOfItsReplicas() {
        SlotSet theirs = scene.node(2, 0).slots;
        replica.follows = Optional.of(scene.node(2, 0));
        world.step();
        world.kill(scene.nodes);
        List<SceneNode> followers = List.of(scene.node(2, 0), scene.node(2, 1));
        followers.forEach(node -> world.reread(node, files -> files.stoodAt(Role.REPLICA, 9, theirs)));
        world.away(replica);

        Plan waiting = world.stepAfter(21);

        assertThat(starts(waiting)).noneMatch(start -> start.position().slots().intersects(theirs));
        assertThat(said(waiting)).contains("shard 2 has no live copy and waits for volume " + volumeOf(replica));

        world.read(replica, Reading.State.COMPLETE);
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, 9, theirs));

        assertThat(starts(world.step()))
                .filteredOn(start -> start.position().slots().intersects(theirs))
                .extracting(Start::volume)
                .containsExactly(volumeOf(replica));
    }

    @Test
    void aPrimarysVolumeStartsBesideAnOwnerOfItsShardThatHasOnlyOtherSlots() {
        SceneNode other = scene.node(2, 0);
        replica.succeeds(other, scene.nextEpoch());
        scene.node(2, 1).follows = Optional.empty();
        world.kill(List.of(primary));

        Plan plan = world.stepAfter(16);

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(VolumeScene.deletedPods(plan)).doesNotContain(replica.name);
        assertThat(VolumeNotes.standing(world.volume(primary))).isEqualTo(VolumeNotes.Standing.CURRENT);
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void twoPrimariesOfOneShardGoOnWithTheMoveBetweenThem() {
        SlotSet moved = primary.slots.first(5);
        SlotSet left = primary.slots.minus(moved);
        SlotSet ofStray = scene.node(2, 0).slots.plus(moved);
        OpenSlot incoming = new OpenSlot(5, false, primary.id);
        world.kill(scene.nodes);
        world.reread(primary, files -> files.stoodAt(Role.PRIMARY, primary.epoch, left));
        for (SceneNode node : List.of(replica, scene.node(2, 0), scene.node(2, 1))) {
            world.read(node, Reading.State.COMPLETE, incoming);
            world.reread(node, files -> files.stoodAt(node.equals(replica) ? Role.PRIMARY : Role.REPLICA, 9, ofStray));
        }
        assertThat(startedVolumes(world.step())).as("before the note").doesNotContain(volumeOf(replica));

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(replica), volumeOf(scene.node(1, 0)));
        assertThat(starts(plan).getFirst().openSlots()).containsExactly(incoming);
        assertThat(starts(plan).getFirst().foreign().containsAll(left)).isTrue();
        assertThat(VolumeNotes.position(world.volume(primary)).orElseThrow().slots())
                .isEqualTo(left);
    }

    @Test
    void aVolumeTakesNoSlotThatThePromotedStrayOfItsShardGivesAway() {
        replica.succeeds(scene.node(2, 0), scene.nextEpoch());
        scene.node(2, 1).follows = Optional.empty();
        Plans.open(scene.node(1, 0), new OpenSlot(16383, false, replica.id));
        world.kill(List.of(primary));

        assertThat(starts(world.stepAfter(16)).getFirst().position().slots()).isEqualTo(primary.slots);
    }
}
