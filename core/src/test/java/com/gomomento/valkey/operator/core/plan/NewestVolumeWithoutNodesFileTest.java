package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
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
import org.junit.jupiter.params.provider.EnumSource;

/** Which volume has the newest data if a power cut has emptied a {@code nodes.conf} (S29). */
class NewestVolumeWithoutNodesFileTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @ParameterizedTest
    @CsvSource({
        "HEIR, COMPLETE, 1, true",
        "HEIR, COMPLETE, 0, false",
        "HEIR, OUTDATED, 1, false",
        "CURRENT, COMPLETE, 1, false"
    })
    void anHeirWithAnEmptyNodesFileStartsIfItIsCompleteAndWroteAfterThePrimary(
            VolumeNotes.Standing standing, Reading.State state, int secondsLater, boolean wins) {
        world.kill(List.of(primary, replica));
        world.note(replica, standing);
        world.reread(replica, files -> {
            files.nodes = Optional.empty();
            files.state = state;
            files.writtenAt = Scene.NOW.plusSeconds(secondsLater);
        });

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(wins ? replica : primary));
    }

    @Test
    void aReplicaWhoseClaimCouldNeverBeAnnotatedCountsAsAnHeir() {
        world.kill(List.of(primary, replica));
        world.reread(replica, files -> {
            files.nodes = Optional.empty();
            files.writtenAt = Scene.NOW.plusSeconds(1);
        });
        world.change(replica, volume -> volume.notes.remove(VolumeNotes.POSITION));

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
    }

    @ParameterizedTest
    @EnumSource(names = {"SUPERSEDED", "SKIPPED"})
    void noElectionMakesASupersededOrSkippedVolumeTheNewest(VolumeNotes.Standing standing) {
        world.kill(List.of(primary, replica));
        world.read(primary, Reading.State.COMPLETE, scene.nextEpoch());
        world.readWithoutNodes(replica);
        world.note(replica, standing);

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void aVolumeWithAnEmptyNodesFileStartsIfItWroteAfterAPrimaryThatSaysThatItWasReplaced() {
        world.kill(scene.nodes);
        world.reread(primary, files -> files.stoodAt(Role.REPLICA, 9, primary.slots));
        world.reread(replica, files -> {
            files.nodes = Optional.empty();
            files.writtenAt = Scene.NOW.plusSeconds(1);
        });

        assertThat(startedVolumes(world.step())).contains(volumeOf(replica)).doesNotContain(volumeOf(primary));
    }

    @Test
    void theChosenVolumesPositionIsNotedBeforeAnotherPowerCutCanEmptyItsNodesFile() {
        world.kill(List.of(primary, replica));
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, 9, primary.slots));
        world.step();

        world.readWithoutNodes(replica);

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
    # The replica's file has new slots, its epoch was noted, it wrote so many seconds later; the primary's volume starts.
    true,  false, 1, true
    true,  false, 2, false
    false, false, 0, true
    false, false, 1, false
    true,  true,  0, true
    true,  true,  1, false
    """)
    void aPrimaryWithoutItsNodesFileMayHaveHadTheEpochThatItsReplicaNames(
            boolean gained, boolean noted, int later, boolean starts) {
        SlotSet slots = primary.slots.plus(scene.node(1, 0).slots.first(gained ? 10 : 0));
        world.kill(scene.nodes);
        List.of(primary, scene.node(1, 0)).forEach(world::readWithoutNodes);
        world.reread(replica, files -> files.stoodAt(Role.REPLICA, 9, slots));
        world.reread(primary, files -> files.writtenAt = Scene.NOW.plusSeconds(1L - later));
        world.note(replica, Role.REPLICA, noted ? 9 : primary.epoch, primary.slots);

        Start start = VolumeScene.starts(world.step()).getFirst();

        assertThat(start.volume()).isEqualTo(VolumeScene.volumeOf(starts ? primary : replica));
        assertThat(start.position().slots()).isEqualTo(slots);
    }

    @Test
    void aPrimaryWithoutItsNodesFileYieldsToTheReplicaOfALaterPrimary() {
        SceneNode later = scene.add(0, 2).joinedUnder(primary);
        world.giveVolume(later);
        world.kill(scene.nodes);
        world.readWithoutNodes(primary);
        world.reread(primary, files -> files.writtenAt = Scene.NOW.plusSeconds(9));
        world.reread(replica, files -> files.stoodAt(Role.REPLICA, 9, primary.slots));
        world.reread(later, files -> files.stoodAt(Role.PRIMARY, 9, primary.slots));
        world.skip(later);

        assertThat(VolumeScene.startedVolumes(world.step())).startsWith(VolumeScene.volumeOf(replica));
    }
}
