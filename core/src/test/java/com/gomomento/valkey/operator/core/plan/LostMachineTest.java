package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A machine is gone, and nobody says of its pods that they have ended. */
class LostMachineTest {

    private static final String GONE = "pod of a replaced node is not known to have ended";

    /** A cluster whose replica in shard 0 stood on a lost machine, was told to go, and is replaced. */
    private static Scene replaced(Instant deadline) {
        Scene scene = Scene.active(3, 1);
        SceneNode old = scene.node(0, 1).frozen();
        old.terminating = true;
        old.deadline = deadline;
        old.ready = false;
        scene.add(0, 1).joinedUnder(scene.node(0, 0)).replaces = Optional.of(old.name);
        return scene;
    }

    /** Kubernetes never says that the pods of a lost machine have ended. */
    @Test
    void aPodWhoseEndNobodyConfirmsKeepsNoClusterFromBeingActive() {
        Plan plan = replaced(Scene.NOW.minusSeconds(60)).plan();

        assertThat(plan.status().message()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(plan.status().nodes()).hasSize(6);
        assertThat(messages(plan)).contains(GONE);
        assertThat(actions(plan, ValkeyAction.Forget.class)).isEmpty();
    }

    @Test
    void aPodThatIsEndingIsWaitedFor() {
        Plan plan = replaced(Scene.NOW.plusSeconds(1)).plan();

        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(messages(plan)).doesNotContain(GONE);
    }

    /** Only a person knows whether the machine, and with it the data, comes back. */
    @Test
    void whatOnlyTheLostMachineHasIsWaitedForWithAHint() {
        Scene scene = Scene.active(3, 0);
        SceneNode old = scene.node(0, 0).frozen();
        old.terminating = true;
        old.deadline = Scene.NOW.minusSeconds(60);
        scene.add(0, 0).met = true;
        Plan plan = scene.plan();

        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(plan.status().message())
                .contains("no primary serves 5461 slots of shard 0")
                .contains("Kubernetes node " + old.machine + " does not confirm it", "kubectl delete node");
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
        assertThat(actions(plan, ValkeyAction.Forget.class)).isEmpty();
    }

    /** A list of all shards would fill the message, and push out the cause. */
    @Test
    void onlyTheFirstOfManyUnservedShardsAreNamed() {
        Scene scene = Scene.active(9, 0);
        for (int shard = 0; shard < 4; shard++) {
            scene.node(shard, 0).frozen().ready = false;
        }

        assertThat(scene.plan().status().message()).contains("slots of shard 0, 1, 2, ...;");
    }

    /** Kubernetes takes minutes to give a machine up; until then its primaries may be alive, and serve whoever reaches them. */
    @Test
    void whereItHadMostPrimariesItIsSaidThatNobodyCanBeElected() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).frozen();
        scene.node(1, 0).frozen();
        Plan plan = scene.plan();

        assertThat(plan.status().message()).contains("too few other primaries are reachable to elect one");
        assertThat(actions(plan, ValkeyAction.Failover.class)).isEmpty();

        scene.node(0, 0).terminating = true;
        scene.node(1, 0).terminating = true;
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class)).hasSize(2);
    }

    /** The machine of one and of the only replica of the other's; one primary of three is left, and can elect nobody. */
    @Test
    void aPrimaryThatIsGivenUpIsNotThenWaitedForWithTheVoteOfAnotherThatIsAway() {
        Scene scene = Scene.active(3, 1);
        SceneNode givenUp = scene.node(0, 0).frozen();
        SceneNode away = scene.node(1, 0).frozen();
        scene.node(1, 1).frozen();
        scene.node(0, 1).linkUp = false;
        givenUp.ready = false;
        away.ready = false;
        assertThat(only(after(30, scene), KubernetesAction.DeletePod.class).name())
                .isEqualTo(givenUp.name);

        givenUp.terminating = true;
        assertThat(only(Plans.afterBumps(scene), ValkeyAction.Failover.class).node())
                .isEqualTo(scene.node(0, 1).name);
        scene.ledger = Ledger.EMPTY;
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class)).isEmpty();
    }

    /** Waits until somebody has been silent for {@code seconds}. */
    private static Plan after(int seconds, Scene scene) {
        scene.ledger = Ledger.EMPTY;
        scene.now = Scene.NOW;
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(seconds);
        return scene.plan();
    }

    private static void assertItIsGivenUpInTime(SceneNode primary, Scene scene) {
        assertItIsGivenUpAfter(4, primary, scene);
        scene.node(0, 1).ready = false;
        assertItIsGivenUpAfter(30, primary, scene);
        scene.node(0, 1).ready = true;
        scene.failover = new FailoverPolicy(FailoverPolicy.OnNodeLoss.FAST, Optional.of(10));
        assertItIsGivenUpAfter(10, primary, scene);
        scene.failover = new FailoverPolicy(FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES, Optional.of(10));
        assertItIsGivenUpAfter(30, primary, scene);
    }

    private static void assertItIsGivenUpAfter(int seconds, SceneNode primary, Scene scene) {
        assertThat(actions(after(seconds - 1, scene), KubernetesAction.DeletePod.class))
                .isEmpty();
        assertThat(only(after(seconds, scene), KubernetesAction.DeletePod.class).name())
                .isEqualTo(primary.name);
    }

    /** One primary is its own majority: nobody is left to elect its replica. */
    @Test
    void aPrimaryThatNobodyReachesIsGivenUpWhereNobodyCanBeElected() {
        Scene scene = Scene.active(1, 1);
        SceneNode lost = scene.node(0, 0).frozen();
        scene.node(0, 1).linkUp = false;
        assertThat(actions(after(60, scene), KubernetesAction.DeletePod.class))
                .as("while Kubernetes calls it Ready")
                .isEmpty();

        lost.ready = false;
        assertItIsGivenUpInTime(lost, scene);

        lost.terminating = true;
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(scene.node(0, 1).name);
    }

    /** To the operator and the replica, a network that passes no data looks like a process that hangs. */
    @Test
    void aPrimaryThatSeemsToHangIsGivenUpOnlyWhenItsKubeletMissesItToo() {
        Scene scene = Scene.active(1, 1);
        SceneNode hung = scene.node(0, 0).hung();
        scene.node(0, 1).linkUp = false;
        Plan plan = after(61, scene);
        assertThat(actions(plan, KubernetesAction.DeletePod.class)).isEmpty();
        assertThat(plan.status().message()).contains("repair the network, or delete the pod");
        hung.ready = false;
        assertItIsGivenUpInTime(hung, scene);
    }

    @Test
    void aPrimaryThatIsNotReadyBecauseOfItsSidecarIsNotGivenUp() {
        Scene scene = Scene.active(1, 1);
        SceneNode beyond = scene.node(0, 0).frozen();
        scene.node(0, 1).linkUp = false;
        beyond.ready = false;
        beyond.exit = Optional.of(new PodView.Exit(PodView.Exit.RESTARTING, Optional.empty(), "exporter"));
        assertThat(actions(after(60, scene), KubernetesAction.DeletePod.class)).isEmpty();
    }

    /** The operator and one replica are cut off, and the primary ends. The other replica has all that was written meanwhile. */
    @Test
    void aReplicaThatIsCutOffDoesNotTakeOverBesideASiblingThatRuns() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).linkUp = false;
        SceneNode beyond = scene.node(0, 2).frozen();
        Plan plan = after(300, scene);
        assertThat(actions(plan, ValkeyAction.Failover.class)).isEmpty();
        assertThat(plan.status().message()).contains("pod " + beyond.name + " runs and may have newer data");
        beyond.ready = false;
        assertThat(only(after(300, scene), ValkeyAction.Failover.class).node()).isEqualTo(scene.node(0, 1).name);
    }

    private static void assertItHangsOnlySinceNow(Scene scene) {
        assertThat(scene.ledger.hungSince()).isEmpty();
        assertThat(actions(scene.planAndRemember(), KubernetesAction.DeletePod.class))
                .isEmpty();
        assertThat(scene.ledger.hungSince()).containsOnly(Map.entry(scene.node(0, 0).name, scene.now));
    }

    /** It may have served clients whom we don't see as long as nobody knew more than that it can't be reached. */
    @Test
    void onlyTheTimeCountsInWhichItWasSeenToHang() {
        Scene scene = Scene.active(1, 1);
        SceneNode hung = scene.node(0, 0).frozen();
        scene.node(0, 1).linkUp = false;
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(60);
        hung.hung();

        assertItHangsOnlySinceNow(scene);
    }

    /** What the replica lacks would be gone with the primary, which may thaw. */
    @Test
    void aPrimaryWhoseReplicaHasLaggedForLongIsWaitedFor() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).hung().ready = false;
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).downSeconds = 3600;

        assertThat(actions(after(60, scene), KubernetesAction.DeletePod.class)).isEmpty();
    }

    /** The replica lost its primary when the machine was lost, and only then counts for how old its copy is. */
    @Test
    void anOperatorThatWasLostWithThePrimaryCountsFromWhenKubernetesMissedIt() {
        Scene scene = Scene.active(1, 1);
        SceneNode lost = scene.node(0, 0).frozen();
        lost.ready = false;
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).downSeconds = 110;

        assertThat(actions(after(30, scene), KubernetesAction.DeletePod.class)).isEmpty();

        lost.unreadySince = Optional.of(Scene.NOW.minusSeconds(20));
        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(lost.name);
    }

    /** It may have let the operator wait and served everybody else. */
    @Test
    void onlyTheTimeCountsInWhichItsReplicasMissedIt() {
        Scene scene = Scene.active(1, 1);
        SceneNode busy = scene.node(0, 0).hung();
        busy.hangs = false;
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(60);
        busy.hangs = true;
        scene.node(0, 1).linkUp = false;

        assertItHangsOnlySinceNow(scene);
    }

    @Test
    void aPrimaryWhoseReplicaHoldsNoCopyIsWaitedFor() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).frozen().ready = false;
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).copied = false;
        scene.node(0, 1).joined = false;

        assertThat(actions(after(60, scene), KubernetesAction.DeletePod.class)).isEmpty();
    }

    @Test
    void whereOthersCanElectNobodyIsGivenUp() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).frozen().ready = false;
        scene.node(0, 1).linkUp = false;

        assertThat(actions(after(60, scene), KubernetesAction.DeletePod.class)).isEmpty();
    }

    @Test
    void aLostShardDoesNotMakeTheSmallerSideOfACutTheMajority() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).clusterOk = false;
        List<SceneNode> beyond = List.of(scene.node(0, 1), scene.node(1, 0), scene.node(1, 1));
        beyond.forEach(SceneNode::frozen);
        scene.node(2, 0).died("Error", 137, "");
        scene.node(2, 1).died("Error", 137, "");

        Plan plan = scene.plan();
        assertThat(plan.actions()).noneMatch(ValkeyAction.class::isInstance);
        assertThat(plan.status().message())
                .contains("once pod " + scene.node(0, 1).name + " answers, which runs and may have been elected");

        beyond.forEach(node -> node.ready = false);
        scene.add(2, 0).met = true;
        assertThat(Plans.afterBumps(scene).actions()).anyMatch(ValkeyAction.Forget.class::isInstance);
    }

    @Test
    void aPodThatStaysReadyOnAnUnreachableKubernetesNodeIsGivenUp() {
        Scene scene = Scene.active(1, 1);
        SceneNode lost = scene.node(0, 0).frozen();
        scene.node(0, 1).linkUp = false;
        scene.machines.put(
                lost.machine,
                new Machine(Map.of(), List.of(new Machine.Taint("node.kubernetes.io/unreachable", "", "NoExecute"))));

        assertItIsGivenUpInTime(lost, scene);
    }

    @Test
    void noPrimaryIsGivenUpForAReplicaThatIsBeingDeleted() {
        Scene scene = Scene.active(1, 1);
        SceneNode lost = scene.node(0, 0).frozen();
        lost.ready = false;
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).terminating = true;
        scene.node(0, 1).deadline = Scene.NOW.minusSeconds(60);

        assertThat(actions(after(60, scene), KubernetesAction.DeletePod.class))
                .noneMatch(deletion -> deletion.name().equals(lost.name));
    }

    @Test
    void aPrimaryThatOnlyLacksFullCoverageIsNotInAMinority() {
        Scene scene = Scene.active(3, 1);
        scene.directives.put("cluster-require-full-coverage", "yes");
        scene.nodes.forEach(node -> node.clusterOk = false);
        scene.node(0, 1).frozen();
        scene.node(2, 0).died("Error", 137, "");
        scene.node(2, 1).died("Error", 137, "");

        assertThat(actions(scene.plan(), ValkeyAction.Forget.class))
                .anyMatch(forget -> forget.forgotten().equals(scene.node(2, 0).id));
    }

    @Test
    void aHungPrimaryIsGivenUpIfItsReplicaMustNotStandForElection() {
        Scene scene = Scene.active(3, 1);
        scene.directives.put("cluster-replica-no-failover", "yes");
        SceneNode hung = scene.node(0, 0).hung();
        assertThat(scene.plan().ledger().hungSince()).containsKey(hung.name);

        hung.ready = false;
        assertThat(only(after(60, scene), KubernetesAction.DeletePod.class).name())
                .isEqualTo(hung.name);

        hung.terminating = true;
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(scene.node(0, 1).name);
    }
}
