package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new cluster whose servers can't start is Failed, until an input changes. */
class FailedCreationTest {

    private static final String FATAL_LOG = """
            *** FATAL CONFIG FILE ERROR (Version 9.1.2) ***
            Reading the configuration file, at line 3
            >>> 'maxmemory lots'
            argument must be a memory value
            """;

    @Test
    void serversThatEndAtEveryStartFailTheCreationAndAnInputChangeStartsItAgain() {
        Scene scene = endedAtTheStart("Error", 1, FATAL_LOG);
        Plan failed = scene.plan();
        assertThat(failed.status().state()).isEqualTo(ClusterState.FAILED);
        assertThat(failed.status().message()).contains("maxmemory lots").contains("argument must be a memory value");
        assertThat(failed.actions()).noneMatch(KubernetesAction.CreateMember.class::isInstance);

        scene.nodes.forEach(node -> node.directives = Optional.of(""));
        scene.directives.put("maxmemory", "50mb");
        Plan again = scene.plan();
        assertThat(again.status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(actions(again, KubernetesAction.CreateMember.class)).hasSize(3);
        assertThat(actions(again, KubernetesAction.DeletePod.class)).hasSize(3);
    }

    /** Kubernetes calls such a pod Running while a container of a service mesh runs in it, and the budget then blocks the drain. */
    @Test
    void anEndedPodIsNotKeptOnADrainedKubernetesNode() {
        Scene scene = endedAtTheStart("Error", 1, FATAL_LOG);
        scene.node(0, 0).machine = "drained";
        scene.machines.put("drained", new Machine(Map.of(), List.of(Machine.Taint.CORDON)));

        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class))
                .extracting(KubernetesAction.DeletePod::name)
                .containsExactly(scene.node(0, 0).name);
    }

    /** The shutdown of a Kubernetes node ends all its servers at once, and each in good order. */
    @Test
    void serversThatWereToldToStopDoNotFailTheCreation() {
        Scene scene = endedAtTheStart("Completed", 0, "");

        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.CREATING);
    }

    /** From it follow arguments that another release does not start with. */
    @Test
    void soDoesTheReleaseThatTheImageIsSaidToHold() {
        Scene scene = failedAsItWasMade();
        scene.release = Optional.of("8.1.1");
        Plan again = scene.plan();
        assertThat(again.status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(actions(again, KubernetesAction.CreateMember.class)).hasSize(3);
    }

    /** One of them may be what keeps a sidecar from being injected that breaks the server. */
    @Test
    void soDoAnnotationsOfPods() {
        Scene scene = failedAsItWasMade();
        scene.podAnnotations.put("sidecar.istio.io/inject", "false");
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.CREATING);
    }

    private static Scene failedAsItWasMade() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        String origin = PodRecipe.of(scene.spec()).origin().hex();
        scene.nodes.forEach(node -> {
            node.origin = Optional.of(origin);
            node.createdAt = Scene.NOW;
            node.died("Error", 1, FATAL_LOG);
        });
        assertThat(scene.planAndRemember().status().state()).isEqualTo(ClusterState.FAILED);
        return scene;
    }

    /** Two operators may have defaults of their own; each would go on removing what the other has made. */
    @Test
    void butNoPodGoesForItThatRuns() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.nodes.forEach(node -> node.origin = Optional.of("00112233445566aa"));
        assertThat(scene.plan().actions()).noneMatch(KubernetesAction.DeletePod.class::isInstance);
    }

    private static Scene endedAtTheStart(String reason, int exitCode, String log) {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.nodes.forEach(node -> {
            node.noted = false;
            node.createdAt = Scene.NOW;
            node.died(reason, exitCode, log);
        });
        return scene;
    }
}
