package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static com.gomomento.valkey.operator.core.plan.Plans.deletionOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members that never come to run, or can't leave: what depends on them goes on without them in the end. */
class HeldUpMembersTest {

    private static final PodView.Trouble NO_ROOM =
            new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory.");

    /** Shard 3 is to leave, and has lost a member. */
    private static Scene withAnOnlyCopyThatFitsNowhereElse() {
        Scene scene = Scene.active(4, 1);
        scene.shards = 3;
        scene.nodes.forEach(node -> {
            node.usedBytes = 900;
            node.maxBytes = 1000;
        });
        SceneNode dead = scene.node(3, 0);
        scene.node(3, 1).succeeds(dead, 9);
        scene.nodes.remove(dead);
        return scene;
    }

    /** Its data fits nowhere else, so the shard stays and needs its second copy. */
    @Test
    void aShardThatCantLeaveForWantOfRoomKeepsItsCopies() {
        Scene scene = withAnOnlyCopyThatFitsNowhereElse();
        assertThat(comesTo(scene, KubernetesAction.CreateMember.class::isInstance))
                .isTrue();
    }

    /** The pod stands on a machine whose pod network is broken. */
    @Test
    void aLostShardComesBackThoughOneOfItsNewPodsIsNeverHeard() {
        Scene scene = Scene.active(3, 1);
        scene.node(2, 0).died("Error", 1, "").vanished();
        scene.node(2, 1).died("Error", 1, "").vanished();
        scene.add(2, 0).met = true;
        mute(scene.add(2, 1));
        assertThat(comesTo(scene, ValkeyAction.Forget.class::isInstance)).isTrue();
    }

    @Test
    void aLostShardComesBackThoughANewReplicaElsewhereIsNeverHeard() {
        Scene scene = Scene.active(3, 1);
        for (int ordinal = 0; ordinal < 2; ordinal++) {
            SceneNode fresh = scene.node(2, ordinal);
            fresh.slots = SlotSet.EMPTY;
            fresh.follows = Optional.empty();
            fresh.epoch = 0;
        }
        SceneNode mute = scene.node(0, 1);
        mute(mute);
        mute.met = false;
        assertThat(comesTo(scene, ValkeyAction.ClaimSlots.class::isInstance)).isTrue();
    }

    private static void mute(SceneNode node) {
        node.noted = false;
        node.answers = false;
    }

    /** A quota, say, had room for the smaller cluster. */
    @Test
    void aNewClusterThatIsTooLargeIsMadeSmaller() {
        Scene scene = Scene.of(3, 2).withFreshNodes();
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            scene.node(2, ordinal).blocked(NO_ROOM);
        }
        scene.replicas = 1;
        Plan plan = scene.plan();
        assertThat(actions(plan, KubernetesAction.DeletePod.class))
                .extracting(KubernetesAction.DeletePod::name)
                .containsExactlyInAnyOrder(scene.node(0, 2).name, scene.node(1, 2).name, scene.node(2, 2).name);
    }

    @Test
    void aReplicaOfANewShardThatHangsIsReplaced() {
        Scene scene = Scene.active(3, 1);
        scene.shards = 4;
        SceneNode replica = scene.add(3, 1).joinedUnder(newLead(scene)).hung();
        assertThat(comesTo(scene, deletionOf(replica))).isTrue();
    }

    @Test
    void soIsTheOneThatWasToLeadIt() {
        Scene scene = Scene.active(3, 1);
        scene.shards = 4;
        SceneNode lead = newLead(scene);
        scene.add(3, 1).joinedUnder(lead).linkUp = false;
        lead.hung();
        assertThat(comesTo(scene, deletionOf(lead))).isTrue();
    }

    @Test
    void aServerThatHangsBeforeAnybodyHasMetItIsReplaced() {
        Scene scene = Scene.active(3, 1);
        SceneNode replica = scene.node(1, 1).hung();
        replica.met = false;
        replica.joined = false;
        replica.follows = Optional.empty();
        assertThat(comesTo(scene, deletionOf(replica))).isTrue();
    }

    @Test
    void aReplicaOfANewShardThatIsWishedNoMoreHoldsUpNoSlots() {
        Scene scene = Scene.active(3, 0);
        scene.shards = 4;
        newLead(scene);
        SceneNode replica = scene.add(3, 1).blocked(NO_ROOM);
        assertThat(comesTo(scene, deletionOf(replica))).isTrue();
    }

    private static SceneNode newLead(Scene scene) {
        return scene.addEmptyShard(3);
    }

    /** No machine has room, so that Kubernetes drops the pod in the moment in which it is deleted. */
    @Test
    void aSurplusPodThatWasNeverPlacedGoesForGood() {
        Scene scene = Scene.active(3, 1);
        SceneNode extra = scene.add(1, 2).blocked(NO_ROOM);
        extra.podExists = false;
        for (int step = 0; step < 20; step++) {
            if (!extra.recorded && !extra.podExists) {
                return;
            }
            Plan plan = scene.planAndRemember();
            for (Action action : plan.actions()) {
                switch (action) {
                    case KubernetesAction.CreateMember create -> {
                        extra.recorded = true;
                        extra.podExists = true;
                    }
                    case KubernetesAction.DeletePod delete -> extra.podExists = false;
                    case KubernetesAction.DeleteRecord delete -> extra.recorded = false;
                    default -> {}
                }
            }
            scene.now = scene.now.plusSeconds(1);
        }
        assertThat(extra.recorded || extra.podExists).isFalse();
    }

    /**
     * The ValkeyNode was written and its Pod refused, by a quota or a webhook, or the operator ended between the two. The shard's
     * data fits nowhere else, so it stays, and its primary is the only copy.
     */
    @Test
    void aCopyOfAShardThatCantLeaveGetsItsPodThoughTheFirstTryFailed() {
        Scene scene = withAnOnlyCopyThatFitsNowhereElse();
        SceneNode begun = scene.add(3, 0);
        begun.noted = false;
        begun.podExists = false;
        assertThat(comesTo(
                        scene,
                        action -> action instanceof KubernetesAction.CreateMember create
                                && create.shard().index() == 3))
                .isTrue();
    }

    @Test
    void aLeavingShardGetsTheReplicaWithoutWhichItsKeysCantMove() {
        Scene scene = Scene.active(4, 1);
        scene.shards = 3;
        scene.directives.put("min-replicas-to-write", "1");
        scene.nodes.forEach(node -> node.directives = Optional.of("min-replicas-to-write 1\n"));
        SceneNode source = scene.node(3, 0);
        SceneNode target = scene.node(0, 0);
        scene.nodes.remove(scene.node(3, 1));
        int slot = source.slots.ranges().getFirst().first();
        Plans.open(source, new OpenSlot(slot, true, target.id));
        Plans.open(target, new OpenSlot(slot, false, source.id));

        assertThat(comesTo(scene, KubernetesAction.CreateMember.class::isInstance))
                .isTrue();
    }
}
