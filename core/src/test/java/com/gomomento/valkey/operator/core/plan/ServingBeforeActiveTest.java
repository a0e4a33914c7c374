package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster that has served all slots has data to lose, also if some replica has kept it from ever being Active. */
class ServingBeforeActiveTest {

    private static final PodView.Trouble NO_ROOM =
            new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory.");

    /** Plans with the status published that the plan before has told. */
    private static Plan again(Scene scene, Plan before) {
        scene.ledger = before.ledger();
        return scene.plan(before.status());
    }

    /** All slots are served, and one replica of a new cluster can't join. */
    @Test
    void noPodMayBeEvictedWhileACopyIsMissing() {
        Scene scene = Scene.active(3, 1);
        scene.published = Optional.of(ClusterState.CREATING);
        SceneNode replica = scene.node(1, 1);
        replica.linkUp = false;
        replica.copied = false;
        Plan plan = again(scene, scene.planAndRemember());
        assertThat(actions(plan, KubernetesAction.ApplyDisruptionBudget.class))
                .extracting(KubernetesAction.ApplyDisruptionBudget::minAvailable)
                .containsExactly(6);
    }

    @Test
    void lostSlotsComeBack() {
        for (ClusterState before : List.of(ClusterState.ACTIVE, ClusterState.CREATING)) {
            Scene scene = Scene.active(3, 1);
            scene.published = Optional.of(before);
            SceneNode lost = scene.node(1, 1);
            SceneNode pending = scene.add(1, 1).blocked(NO_ROOM);
            pending.replaces = Optional.of(lost.name);
            scene.nodes.remove(lost);
            Plan told = scene.planAndRemember();
            scene.node(2, 0).slots = SlotSet.EMPTY;
            boolean claimed = false;
            for (int step = 0; step < 40 && !claimed; step++) {
                scene.now = scene.now.plusSeconds(10);
                told = again(scene, told);
                claimed = !actions(told, ValkeyAction.ClaimSlots.class).isEmpty();
            }
            assertThat(claimed).as("after " + before).isTrue();
        }
    }

    @Test
    void theLossOfAllIsTold() {
        Scene scene = Scene.active(3, 1);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.node(1, 1).linkUp = false;
        scene.node(1, 1).copied = false;
        ClusterStatus told = scene.planAndRemember().status();
        Scene lost = Scene.of(3, 1).withFreshNodes();
        lost.formed = true;
        lost.ledger = scene.ledger;
        Plan plan = lost.plan(told);
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).hasSize(3);
        assertThat(plan.status().conditions())
                .anyMatch(condition -> condition.type().equals("DataLost"));
    }

    @Test
    void anOutageIsTold() {
        Scene scene = Scene.active(3, 1);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.node(1, 1).linkUp = false;
        scene.node(1, 1).copied = false;
        Plan told = scene.planAndRemember();
        scene.node(1, 0).hung();
        scene.now = scene.now.plusSeconds(60);
        assertThat(again(scene, again(scene, told)).status().message()).contains("no primary serves");
    }
}
