package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the operator notes on the claims of a running cluster, for the day on which a volume can't be read. */
class ClaimNotesTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aClaimNotesItsServersRoleWithTheEpochAndSlotsOfThePrimary() {
        assertThat(VolumeNotes.position(world.volume(primary)))
                .contains(new Position(primary.id, Role.PRIMARY, 1, primary.slots));
        assertThat(VolumeNotes.position(world.volume(replica)))
                .contains(new Position(replica.id, Role.REPLICA, 1, primary.slots));
    }

    @Test
    void aNewServerCountsAsAReplicaOfNobodyUnlessItIsToLeadANewShard() {
        scene.shards = 4;
        SceneNode lead = scene.add(3, 0);
        SceneNode empty = scene.add(0, 2);
        empty.epoch = 7;
        world.giveVolume(lead);
        world.giveVolume(empty);

        world.step();

        assertThat(VolumeNotes.position(world.volume(lead)).map(Position::role)).contains(Role.PRIMARY);
        assertThat(VolumeNotes.position(world.volume(empty)))
                .contains(new Position(empty.id, Role.REPLICA, 0, SlotSet.EMPTY));
    }

    @Test
    void aClaimIsCompleteOnlyOnceItsReplicaIsInSyncAndHasWrittenItsFile() {
        SceneNode added = scene.add(0, 2).joinedUnder(primary);
        world.giveVolume(added);
        added.linkUp = false;
        assertThat(isComplete(added)).isFalse();

        added.linkUp = true;
        added.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        assertThat(isComplete(added)).isFalse();

        added.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(isComplete(added)).isTrue();
        assertThat(isComplete(primary)).isTrue();
    }

    @Test
    void onlyTheReplicaThatIsToldToTakeOverIsNotedAsAnHeir() {
        primary.template = Optional.of("0".repeat(16));
        SceneNode successor = scene.add(0, 0).joinedUnder(primary);
        world.giveVolume(successor);

        NodeName told =
                only(ValkeyAction.Failover.class, world.step()).getFirst().node();

        assertThat(scene.nodes)
                .filteredOn(node -> VolumeNotes.standing(world.volume(node)) == VolumeNotes.Standing.HEIR)
                .containsExactly(scene.node(told));
    }

    @Test
    void theClaimOfAnEndedPrimaryIsSupersededOnceItsReplicaLeads() {
        primary.died("Error", 137, "");
        assertThat(standingAfterAStep(primary)).isEqualTo(VolumeNotes.Standing.CURRENT);

        replica.succeeds(primary, scene.nextEpoch());
        assertThat(standingAfterAStep(primary)).isEqualTo(VolumeNotes.Standing.SUPERSEDED);
    }

    @Test
    void theClaimOfASilentReplicaIsNotSuperseded() {
        replica.frozen();

        assertThat(standingAfterAStep(replica)).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void theClaimOfADeletedReplicaIsSupersededOnlyWhileMostPrimariesAnswer() {
        List<SceneNode> others = List.of(scene.node(1, 0), scene.node(2, 0));
        others.forEach(SceneNode::frozen);
        replica.vanished();
        assertThat(standingAfterAStep(replica)).isEqualTo(VolumeNotes.Standing.CURRENT);

        others.forEach(other -> other.answers = true);
        assertThat(standingAfterAStep(replica)).isEqualTo(VolumeNotes.Standing.SUPERSEDED);
    }

    @Test
    void aSkippedClaimStaysSkippedWhenItsShardHasAPrimaryAgain() {
        scene.nodes.remove(replica);
        world.note(replica, VolumeNotes.Standing.SKIPPED);

        assertThat(standingAfterAStep(replica)).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    @Test
    void theClusterOwnsItsClaimsOnlyWithWhenDeletedDelete() {
        world.storage = Optional.of(Storage.of("1Gi").withWhenDeleted(Storage.WhenDeleted.DELETE));
        world.step();
        assertThat(world.volumes.values()).allMatch(volume -> volume.owner().isPresent());

        world.storage = Optional.of(Storage.of("1Gi"));
        world.step();
        assertThat(world.volumes.values()).allMatch(volume -> volume.owner().isEmpty());
    }

    @Test
    void aClusterToWhichNoClientCanHaveWrittenKeepsOwningItsClaimsDespiteRetain() {
        world.change(primary, volume -> volume.owner = Optional.of(scene.uid));
        scene.formed = false;
        scene.published = Optional.empty();
        primary.slots = SlotSet.EMPTY;
        scene.nodes.retainAll(List.of(primary, replica));

        world.step();

        assertThat(world.volume(primary).owner()).contains(scene.uid);
        assertThat(world.volume(replica).owner()).isEmpty();
    }

    private boolean isComplete(SceneNode node) {
        world.step();
        return VolumeNotes.has(world.volume(node), VolumeNotes.COMPLETE);
    }

    private VolumeNotes.Standing standingAfterAStep(SceneNode node) {
        world.step();
        return VolumeNotes.standing(world.volume(node));
    }
}
