package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An inquiry has found a Kubernetes node lost, while Kubernetes calls its pods Ready and the other servers believe in their links. */
class NodeLossTest {

    private static SceneNode lose(SceneNode node) {
        node.answers = false;
        node.nodeSilence = Optional.of(Duration.ofSeconds(4));
        node.mates().forEach(mate -> mate.pingOverdueSeconds = 3);
        return node;
    }

    private static void assertNobodyIsGivenUp(Scene scene) {
        assertThat(scene.plan().actions())
                .noneMatch(action ->
                        action instanceof KubernetesAction.DeletePod || action instanceof ValkeyAction.Failover);
    }

    @Test
    void thePodIsDeletedFirstAndThenTheReplicaTakesOver() {
        Scene scene = Scene.active(2, 1);
        SceneNode lost = lose(scene.node(0, 0));

        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(lost.name);
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class)).isEmpty();

        lost.terminating = true;
        ValkeyAction.Failover takeover = only(scene.plan(), ValkeyAction.Failover.class);
        assertThat(takeover.node()).isEqualTo(scene.node(0, 1).name);
        assertThat(Guards.check(takeover, (Reachable) scene.node(0, 1).report()))
                .isEqualTo(new Guards.Go());

        scene.node(0, 1).pingOverdueSeconds = 0;
        assertThat(Guards.check(takeover, (Reachable) scene.node(0, 1).report()))
                .isInstanceOf(Guards.No.class);
        assertNobodyIsGivenUp(scene);
    }

    @Test
    void oneReplicaThatHearsFromThePrimaryPreventsIt() {
        Scene scene = Scene.active(1, 2);
        lose(scene.node(0, 0));
        scene.node(0, 2).pingOverdueSeconds = 0;

        assertNobodyIsGivenUp(scene);
    }

    @Test
    void aReplicaThatFellBehindBeforeTheSilenceIsNoHeir() {
        Scene scene = Scene.active(1, 1);
        lose(scene.node(0, 0));
        scene.node(0, 1).pingOverdueSeconds = 8;
        assertNobodyIsGivenUp(scene);

        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).downSeconds = 8;
        assertNobodyIsGivenUp(scene);
    }

    @Test
    void aSilentReplicaIsWaitedForAlsoIfItIsOnTheLostNode() {
        Scene scene = Scene.active(1, 2);
        lose(scene.node(0, 0));
        scene.node(0, 2).answers = false;
        assertNobodyIsGivenUp(scene);

        lose(scene.node(0, 2));
        assertNobodyIsGivenUp(scene);
    }

    @Test
    void aNewOperatorDoesNotCountAnewAfterTheReplicasLinkToADeadNodeHasTimedOut() {
        Scene scene = Scene.active(1, 1);
        SceneNode lost = scene.node(0, 0);
        SceneNode replica = scene.node(0, 1);
        lost.frozen().ready = false;
        lost.unreadySince = Optional.of(scene.now.minusSeconds(15));
        replica.linkUp = false;
        replica.downSeconds = 4;
        assertNobodyIsGivenUp(scene);

        scene.machines.put(
                lost.machine,
                new Machine(Map.of(), List.of(new Machine.Taint("node.kubernetes.io/unreachable", "", "NoExecute"))));
        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(lost.name);

        replica.downSeconds = 3;
        assertNobodyIsGivenUp(scene);
    }

    @Test
    void aNewOperatorDoesNotCountAnewIfKubernetesAndTheReplicaHaveLongMissedThePrimary() {
        Scene scene = Scene.active(1, 1);
        SceneNode lost = scene.node(0, 0);
        SceneNode replica = scene.node(0, 1);
        lost.frozen().ready = false;
        lost.unreadySince = Optional.of(scene.now.minusSeconds(10));
        replica.linkUp = false;
        replica.downSeconds = 34;
        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(lost.name);

        replica.downSeconds = 33;
        assertNobodyIsGivenUp(scene);

        replica.downSeconds = 34;
        lost.unreadySince = Optional.of(scene.now.minusSeconds(3));
        assertNobodyIsGivenUp(scene);
    }

    @Test
    void anOperatorThatHasHeardThePrimaryCountsItsSilence() {
        Scene scene = Scene.active(1, 1);
        scene.planAndRemember();
        SceneNode lost = scene.node(0, 0);
        lost.frozen().ready = false;
        lost.unreadySince = Optional.of(scene.now.minusSeconds(10));
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).downSeconds = 34;

        assertNobodyIsGivenUp(scene);
    }

    @Test
    void podsAreDeletedOnlyIfTooFewPrimariesAreLeftToVote() {
        Scene scene = Scene.active(3, 1);
        lose(scene.node(0, 0));
        assertNobodyIsGivenUp(scene);

        lose(scene.node(1, 0));
        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class))
                .extracting(KubernetesAction.DeletePod::name)
                .containsExactly(scene.node(0, 0).name, scene.node(1, 0).name);
    }

    @Test
    void aPrimaryThatIsNotReadyIsGivenUpBeforeItsReplicaCallsItFailed() {
        Scene scene = Scene.active(2, 1);
        SceneNode hung = scene.node(0, 0);
        SceneNode replica = scene.node(0, 1);
        hung.answers = false;
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(4);
        replica.pingOverdueSeconds = 4;
        assertNobodyIsGivenUp(scene);

        hung.ready = false;
        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(hung.name);

        replica.pingOverdueSeconds = 3;
        assertNobodyIsGivenUp(scene);
    }
}
