package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A power cut in the middle of a move can leave {@code nodes.conf} empty on both ends. The giver's claim then tells of the move. */
class LostNodesFilesTest {
    private final VolumeScene world = new VolumeScene(2, 0);
    private final Scene scene = world.scene;
    private final SceneNode taker = scene.node(0, 0);
    private final SceneNode giver = scene.node(1, 0);
    private SlotSet moved = SlotSet.EMPTY;

    @BeforeEach
    void beginAMove() {
        scene.shards = 1;
        scene.nodes.forEach(node -> node.tells.put("appendfsync", "always"));
        Plan plan = world.step();
        moved = only(ValkeyAction.MoveSlots.class, plan).getFirst().slots();
        assertThat(note(plan)).isPresent();
    }

    @Test
    void theSlotsOfTheMoveAreOpenedOnBothEnds() {
        world.kill(scene.nodes);
        scene.nodes.forEach(world::readWithoutNodes);

        List<Start> starts = starts(world.step());

        assertThat(open(starts.get(0), false)).isEqualTo(moved);
        assertThat(open(starts.get(1), true)).isEqualTo(moved);
    }

    @Test
    void theTakerKeepsTheirKeysWhileTheGiversVolumeIsOutOfReach() {
        world.kill(scene.nodes);
        world.readWithoutNodes(taker);
        world.away(giver);

        assertThat(open(starts(world.stepAfter(16)).getFirst(), false)).isEqualTo(moved);
    }

    @Test
    void theGiverSendsClientsOnWhileTheTakersVolumeIsOutOfReach() {
        world.kill(scene.nodes);
        world.readWithoutNodes(giver);
        world.away(taker);

        assertThat(open(starts(world.stepAfter(16)).getFirst(), true)).isEqualTo(moved);
    }

    @Test
    void theFileOfOneEndIsEnough() {
        for (SceneNode end : scene.nodes) {
            world.kill(scene.nodes);
            world.readWithoutNodes(end);

            assertThat(starts(world.step()))
                    .hasSize(2)
                    .allSatisfy(start -> assertThat(start.openSlots()).isEmpty());
        }
    }

    @Test
    void theNoteStaysUntilNoSlotsAreLeftToMove() {
        scene.nodes.forEach(node -> node.tells.put("appendfsync", "everysec"));
        assertThat(note(world.step())).isEmpty();

        scene.shards = 2;
        assertThat(note(world.step())).contains("");
    }

    @Test
    void aGiverTakesBackTheSlotsThatAStartedTakerOnlyImports() {
        world.kill(scene.nodes);
        world.readWithoutNodes(taker);
        world.away(giver);
        world.pods.load(VolumeScene.created(world.stepAfter(16)));
        world.read(giver, Reading.State.COMPLETE);
        world.reread(giver, files -> files.stoodAt(Role.PRIMARY, giver.epoch, giver.slots.minus(moved)));

        assertThat(open(starts(world.step()).getLast(), true)).isEqualTo(moved);
    }

    /** Returns what a plan writes into the giver's note. */
    private Optional<String> note(Plan plan) {
        return only(VolumeAction.Mark.class, plan).stream()
                .filter(mark -> mark.volume().name().equals(volumeOf(giver)))
                .flatMap(mark -> Optional.ofNullable(mark.annotations().get(VolumeNotes.LEAVING)).stream())
                .findFirst();
    }

    private static SlotSet open(Start start, boolean outgoing) {
        return SlotSet.union(start.openSlots().stream()
                .filter(open -> open.outgoing() == outgoing)
                .map(OpenSlot::slot)
                .map(SlotSet::of)
                .toList());
    }
}
