package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the planner does and says when a cluster has lost all its pods. */
class TotalLossTest {

    @ParameterizedTest
    @EnumSource(names = {"UPDATING", "INVALID"})
    void whenAllIsLostAnEmptyClusterComesBackAndSaysSo(ClusterState before) {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(before);
        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).hasSize(2);
        assertThat(messages(plan)).contains("all nodes were lost with their data, forming an empty cluster");
    }

    /** Once the state is Invalid, the status no longer shows that the cluster was never Active. */
    @Test
    void aClusterWhoseWishBreaksBeforeItsFirstSlotHasLostNothing() {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.planAndRemember();
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        ClusterStatus told = scene.plan().status();
        assertThat(told.state()).isEqualTo(ClusterState.INVALID);
        scene.ledger = Ledger.EMPTY;
        ClusterStatus toldByAnother = scene.plan(told).status();

        scene.unusable = Optional.empty();
        scene.formed = true;
        for (ClusterStatus before : List.of(told, toldByAnother)) {
            Plan plan = scene.plan(before);
            assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).hasSize(2);
            assertThat(plan.status().conditions())
                    .noneMatch(condition -> condition.type().equals("DataLost"));
        }
    }

    @Test
    void aClusterThatGotItsSlotsWhileItsWishWasBrokenHasSomethingToLose() {
        Scene scene = Scene.active(2, 0);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.planAndRemember();
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        ClusterStatus told = scene.plan().status();

        Scene lost = Scene.of(2, 0).withFreshNodes();
        lost.formed = true;
        assertThat(messages(lost.plan(told))).contains("all nodes were lost with their data, forming an empty cluster");
    }

    /**
     * One of two operators chose a member before the other's choice had started. Both members
     * then claimed the same slots.
     */
    @Test
    void afterALossOfAllWhoIsJustStartingIsWaitedForAndNotForLong() {
        Scene scene = Scene.of(1, 1).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.UPDATING);
        SceneNode starting = scene.node(0, 0);
        starting.phase = PodView.Phase.PENDING;
        starting.noted = false;
        starting.createdAt = scene.now.minusSeconds(3);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();

        scene.now = starting.createdAt.plusSeconds(10);
        assertThat(only(scene.plan(), ValkeyAction.ClaimSlots.class).node()).isEqualTo(scene.node(0, 1).name);
        scene.now = starting.createdAt.minusSeconds(600);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).hasSize(1);
    }

    @Test
    void slotsComeBackThoughAPodOfAnotherShardCannotBePlaced() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.ACTIVE);
        SceneNode stuck = scene.node(2, 0);
        stuck.blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient cpu."));
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .extracting(ValkeyAction.ClaimSlots::slots)
                .containsExactly(SlotSet.share(0, 2), SlotSet.share(1, 2));

        stuck.trouble = Optional.empty();
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .as("it may have been told to claim them a moment ago")
                .isEmpty();
    }
}
