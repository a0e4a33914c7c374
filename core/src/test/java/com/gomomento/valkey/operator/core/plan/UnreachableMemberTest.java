package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Nodes that run and do not answer: the operator, their peers, or anybody. */
class UnreachableMemberTest {

    /** Plans, and once more after the patience with who is silent. */
    private static Plan afterPatience(Scene scene) {
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(5);
        return scene.plan();
    }

    @Test
    void aHangingNodeIsReplacedOnceItsShardIsServedAndMostHoldItFailed() {
        Scene scene = Scene.active(3, 1);
        SceneNode hanging = scene.node(0, 0).frozen();
        assertThat(actions(afterPatience(scene), KubernetesAction.DeletePod.class))
                .isEmpty();

        SceneNode elected = scene.node(0, 1);
        elected.succeeds(hanging, 9);
        scene.now = Scene.NOW;
        scene.ledger = Ledger.EMPTY;
        assertThat(only(afterPatience(scene), KubernetesAction.DeletePod.class).name())
                .isEqualTo(hanging.name);
    }

    /** Each successor makes the primary copy its data again, so these must not follow each other without a pause. */
    @Test
    void aReplicaThatIsGivenUpBeforeItHasJoinedCountsAsACrash() {
        Scene scene = Scene.active(3, 1);
        SceneNode young = scene.node(0, 1).frozen();
        young.joined = false;
        assertThat(only(afterPatience(scene), KubernetesAction.DeletePod.class).name())
                .isEqualTo(young.name);
        young.terminating = true;
        scene.now = scene.now.plusMillis(10);
        assertThat(scene.plan().ledger().crashes().values())
                .singleElement()
                .extracting(Ledger.Crashes::lastWords)
                .isEqualTo("it stopped answering before it had joined");
    }

    @Test
    void aNodeThatOnlyTheOperatorCantReachIsLeftAlone() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 1).answers = false;

        Plan plan = afterPatience(scene);
        assertThat(plan.actions()).noneMatch(KubernetesAction.DeletePod.class::isInstance);
        assertThat(plan.status().message()).contains("has not answered the operator");
    }

    @Test
    void aNodeThatOnlyItsPeersCantReachIsNamed() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 1).hangs = true;

        Plan plan = afterPatience(scene);
        assertThat(plan.actions()).noneMatch(KubernetesAction.DeletePod.class::isInstance);
        assertThat(plan.status().message())
                .contains(scene.node(0, 1).name + " answers the operator, but most other pods");
    }

    /** Nobody who is woken by this message is to look for an outage that there is not. */
    @Test
    void primariesThatOnlyTheOperatorCantReachAreNotCalledMissing() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).answers = false;
        scene.node(1, 0).answers = false;

        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(11);
        Plan plan = scene.plan();
        assertThat(plan.status().message())
                .startsWith("pod " + scene.node(0, 0).name + " has not answered the operator since ")
                .contains("the other pods reach it")
                .doesNotContain("primary");
        assertThat(messages(plan)).doesNotContain("primary unhealthy but replicas exist, waiting for auto-failover");
        assertThat(plan.status().slotsAssigned()).isEqualTo(SlotSet.COUNT);
        assertThat(plan.status().shards()).isEqualTo(3);
    }

    @Test
    void aHangingPrimaryWithoutACopyIsWaitedFor() {
        Scene scene = Scene.active(3, 0);
        scene.node(0, 0).frozen();

        assertThat(actions(afterPatience(scene), KubernetesAction.DeletePod.class))
                .isEmpty();
    }

    /** Others wait for machines, which takes an hour; meanwhile one process hangs. */
    @Test
    void aServerThatHangsBeforeTheFirstSlotIsReplaced() {
        Scene scene = Scene.of(3, 1).withFreshNodes();
        scene.published = Optional.of(ClusterState.CREATING);
        SceneNode hung = scene.node(1, 1).hung();
        assertThat(Plans.comesTo(scene, Plans.deletionOf(hung).or(KubernetesAction.MarkFormed.class::isInstance)))
                .isTrue();
    }
}
