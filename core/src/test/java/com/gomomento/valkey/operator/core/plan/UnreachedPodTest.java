package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static com.gomomento.valkey.operator.core.plan.Plans.deletionOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pods on machines whose pod network is broken or has no addresses left: made anew, elsewhere if Kubernetes likes. */
class UnreachedPodTest {

    /** After a power cut one of the new pods stands on a machine whose pod network is broken. */
    @Test
    void allSlotsComeBackWithoutAReplicaThatNobodyReaches() {
        Scene scene = Scene.of(3, 1).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.ACTIVE);
        SceneNode mute = scene.node(2, 1);
        mute.noted = false;
        mute.answers = false;
        assertThat(comesTo(scene, deletionOf(mute).or(ValkeyAction.ClaimSlots.class::isInstance)))
                .isTrue();
    }

    @Test
    void aLostShardComesBackWhileANewOneIsNeverCreated() {
        Scene scene = Scene.active(3, 0);
        scene.node(1, 0).slots = SlotSet.EMPTY;
        scene.shards = 4;
        SceneNode stuck = scene.add(3, 0);
        stuck.noted = false;
        stuck.phase = PodView.Phase.PENDING;
        assertThat(comesTo(scene, deletionOf(stuck).or(ValkeyAction.ClaimSlots.class::isInstance)))
                .isTrue();
    }

    /** On a machine whose pod network is broken. */
    @Test
    void aNewShardIsFilledWithoutAReplicaThatNobodyReaches() {
        Scene scene = Scene.active(3, 1);
        scene.shards = 4;
        scene.addEmptyShard(3);
        SceneNode mute = scene.add(3, 1);
        mute.noted = false;
        mute.answers = false;
        assertThat(comesTo(scene, deletionOf(mute).or(ValkeyAction.MoveSlots.class::isInstance)))
                .isTrue();
    }

    @Test
    void aSuccessorThatNobodyReachesIsMadeAnew() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> Plans.outdate(scene, node));
        SceneNode mute = scene.add(0, 1);
        mute.replaces = Optional.of(scene.node(0, 1).name);
        mute.noted = false;
        mute.answers = false;
        assertThat(comesTo(scene, deletionOf(mute))).isTrue();
    }

    /** The machine has no addresses left for pods: the kubelet says ContainerCreating for ever. */
    @Test
    void allSlotsComeBackThoughOnePodIsNeverCreated() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.ACTIVE);
        SceneNode stuck = scene.node(2, 0);
        stuck.noted = false;
        stuck.phase = PodView.Phase.PENDING;
        assertThat(comesTo(scene, deletionOf(stuck).or(ValkeyAction.ClaimSlots.class::isInstance)))
                .isTrue();
    }

    /** A large image may take that long to arrive. */
    @Test
    void eachOneIsGivenMoreTime() {
        Scene scene = Scene.active(3, 1);
        SceneNode mute = scene.add(0, 2);
        scene.replicas = 2;
        mute.noted = false;
        mute.answers = false;
        mute.createdAt = scene.now;
        scene.planAndRemember();
        scene.now = scene.now.plus(Duration.ofMinutes(5));
        assertThat(scene.planAndRemember().actions()).anyMatch(deletionOf(mute));

        mute.createdAt = scene.now.plus(Duration.ofMinutes(15));
        scene.now = scene.now.plus(Duration.ofMinutes(21));
        assertThat(scene.planAndRemember().actions()).noneMatch(deletionOf(mute));
    }

    /** Then it is the operator that is cut off. */
    @Test
    void nobodyIsMadeAnewWhileNobodyAnswers() {
        Scene scene = Scene.active(3, 1);
        SceneNode mute = scene.add(0, 1);
        mute.noted = false;
        scene.nodes.forEach(node -> node.answers = false);
        assertThat(comesTo(scene, deletionOf(mute))).isFalse();
    }

    /** Our clock is ahead of the API server's, by which the pod was made just now. */
    @Test
    void aPodThatWasJustMadeIsNotGivenUpByAClockThatIsAhead() {
        Scene scene = Scene.active(3, 1);
        SceneNode lost = scene.node(0, 1);
        SceneNode fresh = scene.add(0, 1);
        scene.nodes.remove(lost);
        fresh.replaces = Optional.of(lost.name);
        fresh.noted = false;
        fresh.answers = false;
        fresh.phase = PodView.Phase.PENDING;
        fresh.createdAt = scene.now.minus(Duration.ofMinutes(6));
        assertThat(scene.planAndRemember().actions()).noneMatch(deletionOf(fresh));

        scene.now = scene.now.plus(Duration.ofMinutes(4));
        assertThat(scene.planAndRemember().actions()).noneMatch(deletionOf(fresh));
        scene.now = scene.now.plus(Duration.ofMinutes(2));
        assertThat(scene.planAndRemember().actions()).anyMatch(deletionOf(fresh));
    }

    /** No scheduler ran for a while, as while a control plane is upgraded. Then the pod is placed; its kubelet needs a moment. */
    @Test
    void aPodThatWaitedForASchedulerIsNotGivenUpInTheMomentItIsPlaced() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.remove(scene.node(0, 1));
        SceneNode pod = scene.add(0, 1);
        pod.phase = PodView.Phase.PENDING;
        pod.noted = false;
        pod.createdAt = scene.now;
        pod.machine = "";
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(60);
        assertThat(scene.planAndRemember().actions()).noneMatch(deletionOf(pod));
        pod.machine = "machine-1";
        pod.trouble = Optional.of(new PodView.Unclaimed("the kubelet of machine-1 has not taken notice of it"));
        assertThat(scene.planAndRemember().actions()).noneMatch(deletionOf(pod));
    }

    /** Another operator has heard it first and written down its id. It is late with one answer to us. */
    @Test
    void aReplicaThatAnotherOperatorHasJustHeardGetsItsFiveSeconds() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.remove(scene.node(0, 1));
        SceneNode fresh = scene.add(0, 1);
        fresh.noted = false;
        fresh.phase = PodView.Phase.PENDING;
        fresh.createdAt = scene.now;
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(30);
        scene.planAndRemember();
        fresh.phase = PodView.Phase.RUNNING;
        fresh.noted = true;
        fresh.answers = false;
        assertThat(scene.planAndRemember().actions()).noneMatch(deletionOf(fresh));
    }
}
