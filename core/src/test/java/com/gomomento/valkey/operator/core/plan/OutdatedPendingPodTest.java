package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A pod that never came up goes as soon as the wish asks for another, so that a correction heals by itself. */
class OutdatedPendingPodTest {

    private final Scene scene = Scene.active(3, 1);
    private final SceneNode waiting = inPlaceOf(scene, scene.node(1, 1));

    /** The successor of a lost member, which the scheduler can't place. */
    private static SceneNode inPlaceOf(Scene scene, SceneNode lost) {
        SceneNode node = beside(scene, lost);
        scene.nodes.remove(lost);
        return node;
    }

    private static SceneNode beside(Scene scene, SceneNode lost) {
        SceneNode node = scene.add(lost.shard, lost.ordinal);
        node.replaces = Optional.of(lost.name);
        node.blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory"));
        node.createdAt = scene.now.minusSeconds(3);
        return node;
    }

    /** As though image, resources or placement had been others when its pod was made. */
    private static void outdate(Scene scene, SceneNode node) {
        String now = scene.version;
        scene.version = "9.1.1";
        node.template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
        scene.version = now;
    }

    @Test
    void aClusterThatHasLostAllItsPodsSaysWhyTheNewOnesCannotStart() {
        Scene lost = Scene.active(1, 0);
        SceneNode successor = inPlaceOf(lost, lost.node(0, 0));
        lost.nodes.retainAll(List.of(successor));
        successor.trouble = Optional.of(new PodView.Waiting("ErrImagePull", "not found"));

        assertThat(lost.plan().status().message())
                .contains("all pods were lost", "cannot start: ErrImagePull")
                .doesNotContain("assigning");
    }

    @Test
    void aPodThatCantBePlacedIsWaitedForAsLongAsItIsWished() {
        assertThat(actions(scene.plan(), DeletePod.class)).isEmpty();
    }

    @Test
    void itGoesOnceTheWishAsksForAnotherAndIsReplaced() {
        outdate(scene, waiting);
        Plan plan = scene.planAndRemember();
        assertThat(only(plan, DeletePod.class)).isEqualTo(new DeletePod(waiting.name, waiting.podUid, "1", 0));
        assertThat(plan.status().message()).contains("replacing pod " + waiting.name + ", which never started");

        waiting.noted = true;
        waiting.vanished();
        assertThat(only(scene.planAndRemember(), CreateMember.class).replaces()).isEqualTo(Optional.of(waiting.name));
    }

    @Test
    void itStaysUntilASecondOperatorHasSeenWhyItWaits() {
        outdate(scene, waiting);
        waiting.createdAt = scene.now.minusSeconds(2);
        assertThat(Plans.actions(scene.plan(), DeletePod.class)).isEmpty();
    }

    @Test
    void soDoesTheOnlyPodOfACluster() {
        Scene single = Scene.active(1, 0);
        SceneNode only = inPlaceOf(single, single.node(0, 0));
        outdate(single, only);
        assertThat(only(single.plan(), DeletePod.class).name()).isEqualTo(only.name);
    }

    @Test
    void besideAMemberThatRunsItLeavesAsASuccessorThatIsNoLongerAskedFor() {
        Scene rolling = Scene.active(3, 1);
        SceneNode successor = beside(rolling, rolling.node(0, 1));
        outdate(rolling, successor);
        assertThat(only(rolling.plan(), DeletePod.class).name()).isEqualTo(successor.name);
    }

    /** Otherwise a pod that can't start would keep its seat, and the roll would stand still. */
    @Test
    void soItDoesThoughOnlyItHasTheDirectivesThatAreWished() {
        Scene rolling = Scene.active(3, 1);
        SceneNode old = rolling.node(0, 1);
        String before = Directives.of(new TreeMap<>()).text();
        rolling.nodes.forEach(node -> {
            outdate(rolling, node);
            node.directives = Optional.of(before);
        });
        rolling.directives.put("databases", "4");
        SceneNode successor = beside(rolling, old);
        outdate(rolling, successor);
        assertThat(only(rolling.plan(), DeletePod.class).name()).isEqualTo(successor.name);
    }

    /** Its image may hold something that runs and is no valkey-server, or one that the operator can't log in to. */
    @Test
    void aPodThatRunsUnheardGoesOnlyAfterAWhileAndIfItCanHoldNothing() {
        waiting.phase = PodView.Phase.RUNNING;
        waiting.trouble = Optional.empty();
        waiting.answers = false;
        outdate(scene, waiting);
        assertThat(actions(scene.plan(), DeletePod.class)).isEmpty();

        scene.now = scene.now.plus(Duration.ofSeconds(61));
        assertThat(only(scene.plan(), DeletePod.class).name()).isEqualTo(waiting.name);

        scene.node(1, 0).frozen();
        assertThat(actions(scene.plan(), DeletePod.class)).isEmpty();
    }

    /** What fails now is not what has failed before: the lost member comes back from what the others run with. */
    @Test
    void aSuccessorThatCantStartGivesItsSeatUpWhenTheOldMemberDiesToo() {
        Scene doubted = Scene.active(3, 1);
        String earlier = PodRecipe.of(doubted.spec()).template().hex();
        doubted.nodes.forEach(node -> node.template = Optional.of(earlier));
        doubted.version = "9.1.3";
        SceneNode successor = inPlaceOf(doubted, doubted.node(0, 1));
        successor.trouble = Optional.of(new PodView.Waiting("ErrImagePull", "not found"));

        assertThat(only(doubted.planAndRemember(), DeletePod.class).name()).isEqualTo(successor.name);
        successor.noted = true;
        successor.vanished();
        assertThat(only(doubted.planAndRemember(), CreateMember.class)
                        .spec()
                        .server()
                        .image())
                .endsWith(":9.1.2");
    }
}
