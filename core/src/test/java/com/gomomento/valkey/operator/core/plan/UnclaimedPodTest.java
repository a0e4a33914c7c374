package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A pod was placed on a Kubernetes node whose kubelet takes no notice of it. */
class UnclaimedPodTest {

    private static SceneNode unclaimed(Scene scene) {
        SceneNode pod = scene.add(0, 1);
        pod.phase = PodView.Phase.PENDING;
        pod.noted = false;
        pod.trouble = Optional.of(new PodView.Unclaimed("the kubelet of node3 is silent"));
        return pod;
    }

    /** Kubernetes may place a pod on a machine that has just died, and evicts it only six minutes later. */
    @Test
    void aPodThatNoKubeletTakesNoticeOfIsMadeAnew() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.remove(scene.node(0, 1));
        SceneNode pod = unclaimed(scene);
        // It was placed long ago by the API server's clock, which differs from ours.
        pod.createdAt = scene.now.minusSeconds(300);
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(49);
        assertThat(actions(scene.planAndRemember(), KubernetesAction.DeletePod.class))
                .isEmpty();
        assertThat(scene.plan().status().message()).contains("the kubelet of node3 is silent");

        scene.now = scene.now.plusSeconds(1);
        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(pod.name);
    }

    @Test
    void kubeletsThatAreMerelySlowGetTheirTimeInTheEnd() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.remove(scene.node(0, 1));
        unclaimed(scene);
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(120);
        scene.nodes.removeLast();
        scene.planAndRemember();
        unclaimed(scene);
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(55);

        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class)).isEmpty();
    }

    /** Another operator may have made it a member long ago, and only our news of it be old. */
    @Test
    void aPodThatMayOwnSlotsIsNotGivenUp() {
        Scene scene = Scene.active(3, 1);
        SceneNode unknown = scene.node(0, 0);
        unknown.blocked(new PodView.Unclaimed("no news"));
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(60);

        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class)).isEmpty();
    }
}
