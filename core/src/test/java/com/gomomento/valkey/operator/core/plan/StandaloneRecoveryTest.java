package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a standalone cluster starts from a volume. Its servers have no {@code nodes.conf}, so notes and the EndpointSlice decide. */
class StandaloneRecoveryTest {
    private final VolumeScene world = new VolumeScene(1, 1, Reach.STANDALONE);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @BeforeEach
    void cutThePower() {
        world.routed = Optional.of(new Term(1, primary.id));
        world.kill(scene.nodes);
    }

    @Test
    void anHeirsVolumeThatWasWrittenLastCountsOnlyWithoutAnEndpointSlice() {
        world.note(replica, VolumeNotes.Standing.HEIR);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));

        world.routed = Optional.empty();
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
    }

    @Test
    void theServerOnThePrimarysVolumeIsPromotedInANewTerm() {
        Plan first = world.step();
        assertThat(startedVolumes(first)).containsExactly(volumeOf(primary));
        SceneNode started = world.pods.load(created(first));

        assertThat(only(ValkeyAction.ClaimSlots.class, world.step()))
                .containsExactly(
                        new ValkeyAction.ClaimSlots(started.name, started.id, SlotSet.ALL, new ConfigEpoch(2)));

        world.pods.release(started);
        started.slots = SlotSet.ALL;
        started.epoch = 2;
        Plan plan = world.step();
        assertThat(deletedPods(plan)).isEmpty();
        assertThat(VolumeNotes.position(world.volume(primary)))
                .contains(new Position(started.id, Role.PRIMARY, 2, SlotSet.ALL));
    }

    @Test
    void theServerIsNotPromotedWhileTheOldPrimaryCountsAsThePrimary() {
        world.pods.load(created(world.step())).met = true;

        Plan plan = world.step();

        assertThat(only(ValkeyAction.ClaimSlots.class, plan)).isEmpty();
        assertThat(said(plan)).contains("once the old primary is known to have stopped");
    }

    @Test
    void theNewTermIsAboveThatOfAPrimaryWhoseVolumeIsGone() {
        world.routed = Optional.of(new Term(7, new NodeId("e".repeat(40))));

        assertThat(starts(world.step()).getFirst().position().epoch()).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"its note", "its ValkeyNode"})
    void aFailoverThatOnlyTheEndpointSliceTellsOfIsNotedBeforeTheNewPrimarysVolumeStarts(String knownBy) {
        world.routed = Optional.of(new Term(2, replica.id));
        if (knownBy.equals("its note")) {
            scene.nodes.remove(replica);
        } else {
            world.change(replica, volume -> volume.notes.remove(VolumeNotes.POSITION));
        }

        Plan plan = world.step();

        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan))
                .contains("from volume " + volumeOf(replica)
                        + " once the PersistentVolumeClaims say which was the last primary's");
        assertThat(VolumeNotes.position(world.volume(replica)))
                .contains(new Position(replica.id, Role.PRIMARY, 2, SlotSet.ALL));
        assertThat(VolumeNotes.position(world.volume(primary)))
                .contains(new Position(primary.id, Role.PRIMARY, 1, SlotSet.ALL));
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
    }

    @Test
    void ofTwoPrimariesOfOneTermTheOneThatClientsReachedStarts() {
        world.note(replica, Role.PRIMARY, 1, SlotSet.ALL);

        assertThat(startedVolumes(world.stepAfter(1))).containsExactly(volumeOf(primary));
        assertThat(VolumeNotes.position(world.volume(replica)).map(Position::role))
                .contains(Role.REPLICA);
    }

    @Test
    void anEndpointSliceThatIsBehindTheNotesChangesNone() {
        world.note(primary, Role.PRIMARY, 5, SlotSet.ALL);

        assertThat(starts(world.step()).getFirst().position().epoch()).isEqualTo(6);
        assertThat(VolumeNotes.position(world.volume(primary)).map(Position::epoch))
                .contains(5L);
    }

    @Test
    void aVolumeThatIsOutOfReachIsWaitedForOnlyIfClientsWereLastSentToItsServer() {
        world.note(replica, VolumeNotes.Standing.HEIR);
        world.away(replica);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));

        world.routed = Optional.of(new Term(2, replica.id));
        Plan plan = world.stepAfter(21);
        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan)).contains("waits for volume " + volumeOf(replica));
    }

    @Test
    void withoutTheEndpointSliceOnlyAnHeirsVolumeIsWaitedFor() {
        world.routed = Optional.empty();
        world.away(replica);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));

        world.note(replica, VolumeNotes.Standing.HEIR);
        assertThat(starts(world.step())).isEmpty();
    }

    @Test
    void anHeirThatWroteLastButWasNeverPromotedDoesNotStart() {
        world.note(replica, VolumeNotes.Standing.HEIR);

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }
}
