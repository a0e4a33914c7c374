package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Slots that come back empty wait for whoever may have them, and for nobody else. */
class ClaimTest {

    /** Shard 0 was lost with its data, and what replaces it owns nothing yet. */
    private static Scene lostShard() {
        Scene scene = Scene.active(5, 0);
        scene.node(0, 0).slots = SlotSet.EMPTY;
        return scene;
    }

    private static String waits(SceneNode node) {
        return "3276 slots have no owner; waiting to hear from " + node.name + ", which may have them";
    }

    @Test
    void aServerThatHangsHoldsUpTheSlotsOfAnotherShardForHalfAMinute() {
        Scene scene = lostShard();
        SceneNode hung = scene.node(1, 0).hung();
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
        assertThat(plan.status().message()).contains(waits(hung));

        scene.now = scene.now.plusSeconds(29);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();
        scene.now = scene.now.plusSeconds(1);
        ValkeyAction.ClaimSlots claim = only(scene.plan(), ValkeyAction.ClaimSlots.class);
        assertThat(claim.node()).isEqualTo(scene.node(0, 0).name);
        assertThat(claim.slots().intersects(hung.slots)).isFalse();
    }

    @Test
    void oneThatHisPeersDoNotKnowIsWaitedForAsLongAsItTakes() {
        Scene scene = lostShard();
        scene.node(1, 0).hung().met = false;
        scene.node(1, 0).slots = SlotSet.EMPTY;
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(300);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();
    }

    /** Whoever knew its slots was lost. It may wake up with all its data. */
    @Test
    void oneOfWhomAllPeersAreYoungerIsWaitedForAsLongAsItTakes() {
        Scene scene = lostShard();
        scene.node(1, 0).hung();
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(300);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isNotEmpty();
        scene.nodes.forEach(node -> node.createdAt = scene.now.minusSeconds(100));
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();
    }

    @Test
    void aNewClusterSaysThatItsFirstClaimWaits() {
        Scene scene = Scene.active(1, 0);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.node(0, 0).slots = SlotSet.EMPTY;
        scene.node(0, 0).recorded = false;

        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(plan.status().message()).contains("assigning the slots");
    }

    @Test
    void aServerThatLoadsIsAReplicaAndHasNoSlots() {
        Scene scene = lostShard();
        SceneNode loading = scene.add(2, 0);
        loading.loads = true;
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).hasSize(1);

        loading.loads = false;
        loading.answers = false;
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();
    }

    /** Its primary died while it was being filled, and it may have all of it. */
    @Test
    void aReplicaThatLoadsIsWaitedForWhereItsShardHasNoOwner() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).met = false;
        scene.node(0, 0).slots = SlotSet.EMPTY;
        SceneNode loading = scene.node(0, 1);
        loading.loads = true;
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();
    }

    /** Between two starts nobody is there of whom Kubernetes could say anything. */
    @Test
    void lostSlotsComeBackThoughTheServersOfANewShardEndAgainAndAgain() {
        Scene scene = Scene.active(3, 0);
        scene.node(1, 0).slots = SlotSet.EMPTY;
        scene.shards = 4;
        for (int death = 0; death < 3; death++) {
            SceneNode dying = scene.add(3, 0).died("Error", 1, "exec format error");
            dying.noted = false;
            dying.createdAt = scene.now;
            scene.planAndRemember();
            scene.nodes.remove(dying);
        }
        scene.now = scene.now.plusSeconds(60);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).hasSize(1);
    }

    @Test
    void aSeatOfANewClusterLosesItsSecondMemberBeforeSlotsAreAssigned() {
        Scene scene = Scene.of(1, 0);
        SceneNode first = scene.add(0, 0);
        SceneNode second = scene.add(0, 0);
        second.replaces = Optional.of(first.name);

        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class)).hasSize(1);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();

        second.vanished().noted = false;
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).isEmpty();
        assertThat(only(scene.plan(), KubernetesAction.DeleteRecord.class).name())
                .isEqualTo(second.name);
    }
}
