package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica is elected with only some slots of its dead primary. The others come back from that primary's volume (S29, S30). */
class PartialFailoverTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadPrimarysVolumeStartsWithTheSlotsThatItsSuccessorHasNotTaken(boolean electedUnseen) {
        SlotSet all = primary.slots;
        if (electedUnseen) {
            world.note(primary, Role.REPLICA, 0, all);
            world.note(primary, VolumeNotes.Standing.HEIR);
        }
        world.kill(List.of(primary));
        replica.succeedsInPart(primary);

        Plan plan = world.step();

        assertThat(plan.status().loss()).isEmpty();
        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(starts(plan).getFirst().position().slots()).isEqualTo(all.minus(replica.slots));
        assertThat(starts(plan).getFirst().foreign().containsAll(replica.slots)).isTrue();
        assertThat(VolumeNotes.position(world.volume(primary)))
                .contains(new Position(primary.id, Role.PRIMARY, primary.epoch, primary.slots));
        assertThat(VolumeNotes.standing(world.volume(primary))).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void theVolumeIsNotSupersededWhileAnotherReplicaStillFollowsItsServer() {
        VolumeScene three = new VolumeScene(3, 2);
        SceneNode dead = three.scene.node(0, 0);
        three.kill(List.of(dead));
        three.scene.node(0, 1).succeedsInPart(dead);

        assertThat(startedVolumes(three.step())).isEmpty();
        assertThat(VolumeNotes.standing(three.volume(dead))).isEqualTo(VolumeNotes.Standing.CURRENT);

        three.scene.node(0, 2).follows = Optional.of(three.scene.node(0, 1));
        assertThat(startedVolumes(three.step())).containsExactly(volumeOf(dead));
    }

    @Test
    void onePeerThatHasMissedAMoveDoesNotBringAnOldPrimarysVolumeBack() {
        SceneNode target = scene.node(1, 0);
        world.kill(List.of(primary));
        replica.succeedsInPart(primary);
        scene.node(2, 1).delusions.put(primary.id, Optional.of(primary.line()));
        scene.node(2, 1).delusions.put(target.id, Optional.of(target.line()));
        target.slots = target.slots.plus(primary.slots);
        primary.slots = SlotSet.EMPTY;
        world.kill(List.of(target, scene.node(1, 1)));

        assertThat(startedVolumes(world.stepAfter(16))).containsExactly(volumeOf(target));
        assertThat(VolumeNotes.standing(world.volume(primary)))
                .as("until the slots are served")
                .isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void aPeerThatStillBelievesInAnEarlierOwnerDoesNotKeepTheVolumeFromStarting() {
        SceneNode earlier = scene.node(1, 0);
        primary.epoch = 9;
        world.kill(List.of(primary));
        replica.succeedsInPart(primary);
        replica.delusions.put(primary.id, Optional.empty());
        replica.delusions.put(
                earlier.id, Optional.of(ChangedBelief.withSlots(earlier.line(), earlier.slots.plus(primary.slots))));
        world.kill(List.of(earlier, scene.node(1, 1)));

        assertThat(startedVolumes(world.stepAfter(16))).contains(volumeOf(primary));
    }

    @Test
    void theVolumeStartsUnderANewIdAndWithoutTheMovesThatItsSuccessorHas() {
        SceneNode other = scene.node(1, 0);
        OpenSlot leaving = new OpenSlot(9, true, other.id);
        OpenSlot arriving = new OpenSlot(6000, false, other.id);
        OpenSlot takenOver = new OpenSlot(6001, false, other.id);
        world.kill(List.of(primary));
        world.read(primary, Reading.State.COMPLETE, new OpenSlot(0, true, other.id), leaving, arriving, takenOver);
        replica.succeedsInPart(primary);
        Plans.open(replica, takenOver);

        assertThat(starts(world.step())).singleElement().satisfies(start -> {
            assertThat(start.openSlots()).containsExactly(leaving, arriving);
            assertThat(start.position().id()).isNotEqualTo(primary.id);
        });
    }

    @Test
    void theVolumeTakesNoSlotFromEitherOfTwoSuccessors() {
        VolumeScene three = new VolumeScene(3, 2);
        SceneNode dead = three.scene.node(0, 0);
        three.kill(List.of(dead));
        three.scene.node(0, 1).succeedsInPart(dead);
        three.scene.node(0, 2).succeedsInPart(dead);
        three.scene.node(0, 2).epoch++;

        assertThat(starts(three.step()).getFirst().position().slots()).isEqualTo(dead.slots);
    }

    @Test
    void aSkipOfTheVolumeIsNotedBeforeItsSlotsComeBackEmpty() {
        world.kill(List.of(primary));
        world.away(primary);
        replica.succeedsInPart(primary);
        world.skip(primary);

        assertThat(world.step().status().loss()).isPresent();
        assertThat(VolumeNotes.standing(world.volume(primary))).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }
}
