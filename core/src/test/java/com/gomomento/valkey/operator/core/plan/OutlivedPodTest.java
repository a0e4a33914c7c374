package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A machine's kubelet is stuck or cut off: Kubernetes marks its pods for deletion, and their servers run on. What lives is not
 * given up, nor is an empty server put beside it.
 */
class OutlivedPodTest {

    /** Told to end long ago; whether the server answers is up to the test. */
    private static SceneNode toldToEnd(SceneNode node) {
        node.terminating = true;
        node.ready = false;
        node.deadline = Scene.NOW.minusSeconds(60);
        return node;
    }

    private static SceneNode successor(Scene scene, SceneNode old) {
        SceneNode fresh = scene.add(old.shard, old.ordinal);
        fresh.replaces = Optional.of(old.name);
        return fresh;
    }

    /** Somebody deleted the pod by force, or the Node of its machine. */
    private static SceneNode leftBehind(SceneNode node) {
        node.podExists = false;
        node.runsOn = true;
        return node;
    }

    @Test
    void theSuccessorOfTheOnlyPrimaryCopiesItAndThenTakesOver() {
        Scene scene = Scene.active(1, 0);
        successorTakesOver(scene, toldToEnd(scene.node(0, 0)));
    }

    /** Somebody deleted the pod by force while the kubelet was stuck. */
    @Test
    void soItDoesWhereThePodIsGoneAndItsServerIsNot() {
        Scene scene = Scene.active(1, 0);
        successorTakesOver(scene, leftBehind(scene.node(0, 0)));
    }

    private static void successorTakesOver(Scene scene, SceneNode old) {
        assertThat(only(scene.plan(), KubernetesAction.CreateMember.class).replaces())
                .contains(old.name);

        SceneNode fresh = successor(scene, old);
        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
        assertThat(only(plan, ValkeyAction.Meet.class).node()).isEqualTo(old.name);

        fresh.met = true;
        assertThat(only(scene.plan(), ValkeyAction.Replicate.class).node()).isEqualTo(fresh.name);

        fresh.joinedUnder(old);
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(fresh.name);

        fresh.succeeds(old, 9);
        old.follows = Optional.of(fresh);
        Plan after = scene.plan();
        assertThat(after.actions()).noneMatch(KubernetesAction.DeletePod.class::isInstance);
        assertThat(after.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(after.status().nodes()).hasSize(1);
    }

    /** It was cut off while all other pods were lost, and their successors hold new data. */
    @Test
    void aPrimaryOfTheEarlierClusterIsNotIntroducedToTheOwnerOfItsSlots() {
        Scene scene = Scene.active(1, 0);
        SceneNode old = toldToEnd(scene.node(0, 0));
        old.met = false;
        old.epoch = 5;
        SceneNode fresh = successor(scene, old);
        fresh.met = true;
        fresh.joined = true;
        fresh.slots = old.slots;
        fresh.epoch = 1;

        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.Meet.class)).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    /** One answer that is lost must not cost all of its data. */
    @Test
    void whatAServerWithoutAPodHadIsNotGivenAwayAtOnce() {
        Scene scene = Scene.active(1, 0);
        SceneNode old = leftBehind(scene.node(0, 0));
        successor(scene, old);
        old.answers = false;
        assertThat(actions(scene.planAndRemember(), ValkeyAction.ClaimSlots.class))
                .isEmpty();
        scene.now = scene.now.plusSeconds(3);
        assertThat(actions(scene.planAndRemember(), ValkeyAction.ClaimSlots.class))
                .hasSize(1);
        assertThat(scene.ledger.endings()).containsEntry(old.name, new Ledger.End(old.podUid, true));
    }

    /** Its peers reach it, and the operator has not asked it yet. */
    @Test
    void noLossIsToldOfAPrimaryThatItsPeersReach() {
        Scene scene = Scene.active(3, 0);
        SceneNode old = leftBehind(scene.node(0, 0));
        old.asked = false;
        Plan plan = scene.plan();
        assertThat(plan.status().message())
                .doesNotContain("data")
                .contains("shard 0 has no primary; waiting until the other pods report the failure, too");
        assertThat(actions(plan, ValkeyAction.Forget.class)).isEmpty();
    }

    @Test
    void nothingIsClaimedUntilItWasSilentForAWhile() {
        Scene scene = Scene.active(1, 0);
        SceneNode old = toldToEnd(scene.node(0, 0));
        successor(scene, old);
        for (boolean due : new boolean[] {false, true}) {
            old.answers = false;
            old.deadline = due ? Scene.NOW.minusSeconds(60) : Scene.NOW.plusSeconds(20);
            scene.ledger = Ledger.EMPTY;
            scene.now = Scene.NOW;
            Plan plan = scene.planAndRemember();
            assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
            assertThat(plan.status().message())
                    .contains("16384 slots have no owner; waiting to hear from " + old.name + ", which may have them");

            scene.now = scene.now.plusSeconds(11);
            assertThat(actions(scene.planAndRemember(), ValkeyAction.ClaimSlots.class))
                    .hasSize(due ? 1 : 0);
        }
    }

    @Test
    void aReplicaIsKeptWhenItsPrimaryDies() {
        Scene scene = Scene.active(3, 1);
        SceneNode copy = toldToEnd(scene.node(0, 1));
        successor(scene, copy).met = true;
        SceneNode dead = scene.node(0, 0).died("OOMKilled", 137, "");
        copy.linkUp = false;

        assertThat(actions(scene.plan(), ValkeyAction.Forget.class))
                .noneMatch(forget -> forget.forgotten().equals(dead.id));

        // Before it was asked, nobody knows.
        copy.deadline = Scene.NOW.plusSeconds(20);
        assertThat(actions(scene.plan(), ValkeyAction.Forget.class))
                .noneMatch(forget -> forget.forgotten().equals(dead.id));
    }

    @Test
    void aReplicaWhosePrimaryLivesIsReplacedAndForgottenAbout() {
        Scene scene = Scene.active(3, 1);
        SceneNode old = toldToEnd(scene.node(0, 1));
        assertThat(only(scene.plan(), KubernetesAction.CreateMember.class).replaces())
                .contains(old.name);

        successor(scene, old).joinedUnder(scene.node(0, 0));
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void aReplicaThatMissedOneLookIsNotDeadForGood() {
        Scene scene = Scene.active(3, 1);
        SceneNode copy = toldToEnd(scene.node(0, 1));
        copy.answers = false;
        scene.planAndRemember();
        assertThat(scene.ledger.silentSince()).containsKey(copy.name);

        copy.answers = true;
        scene.planAndRemember();
        assertThat(scene.ledger.silentSince()).isEmpty();
    }

    @Test
    void aPrimaryHandsOverToAnyReplicaThatCanAndKeepsThemAllUntilThen() {
        Scene scene = Scene.active(3, 1);
        SceneNode old = toldToEnd(scene.node(0, 0));
        SceneNode replica = scene.node(0, 1);
        successor(scene, old).blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory"));
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(replica.name);

        scene.replicas = 0;
        Plan plan = scene.plan();
        assertThat(actions(plan, KubernetesAction.DeletePod.class))
                .extracting(KubernetesAction.DeletePod::name)
                .doesNotContain(replica.name);
        assertThat(only(plan, ValkeyAction.Failover.class).node()).isEqualTo(replica.name);
    }

    /** It is not asked yet, and its peers know that it serves. */
    @Test
    void nobodyIsToldOfAnOutageBeforeItsTimeIsOver() {
        Scene scene = Scene.active(3, 1);
        SceneNode old = toldToEnd(scene.node(0, 0));
        old.deadline = Scene.NOW.plusSeconds(20);
        ClusterStatus status = scene.plan().status();
        assertThat(status.slotsAssigned()).isEqualTo(SlotSet.COUNT);
        assertThat(status.message()).doesNotContain("no primary serves").doesNotContain("no primary");
    }

    /** It answers all the time, and says that it has nothing. */
    @Test
    void whatItNoLongerHasIsNotWaitedFor() {
        Scene scene = Scene.active(3, 0);
        SceneNode useless = toldToEnd(scene.node(0, 0));
        SceneNode heir = successor(scene, useless).joinedUnder(useless).succeeds(useless, 9);
        useless.follows = Optional.of(heir);
        scene.node(1, 0).slots = SlotSet.EMPTY;
        for (int i = 0; i < 3; i++) {
            scene.now = scene.now.plusSeconds(30);
            assertThat(only(scene.planAndRemember(), ValkeyAction.ClaimSlots.class)
                            .node())
                    .isEqualTo(scene.node(1, 0).name);
        }
    }

    @Test
    void whatGoesWithItIsTold() {
        Scene scene = Scene.active(3, 0);
        SceneNode old = toldToEnd(scene.node(0, 0));
        assertThat(scene.plan().status().message())
                .contains("pod " + old.name
                        + " is being deleted, but its server still runs; its data is lost once the kubelet of "
                        + old.machine + " recovers");
    }

    /** Its replica has lost it for a moment, and one primary is its own majority. */
    @Test
    void aPrimaryThatServesIsNotTakenOver() {
        Scene scene = Scene.active(1, 1);
        SceneNode primary = toldToEnd(scene.node(0, 0));
        scene.node(0, 1).linkUp = false;
        scene.planAndRemember();
        primary.answers = false;
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class)).isEmpty();
        assertThat(SlotSet.ALL).isEqualTo(primary.slots);
    }

    /** A pod deleted by force, whose kubelet is stuck, in a cluster whose way back to 8.1 is refused. */
    @Test
    void aShardThatKeepsItsReleaseIsRepairedThoughThePodOfItsPrimaryIsGone() {
        Scene scene = Scene.active(3, 1);
        scene.version = "8.1.1";
        SceneNode primary = scene.node(0, 0);
        primary.podExists = false;
        primary.runsOn = true;
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, KubernetesAction.CreateMember.class))
                .allSatisfy(member -> assertThat(member.spec().server().image()).isNotBlank());
    }

    /** A primary whose pod should have ended a minute ago. */
    private static SceneNode toldToEnd(Scene scene) {
        SceneNode dying = scene.node(0, 0);
        dying.terminating = true;
        dying.runsOn = true;
        dying.deadline = scene.now.minusSeconds(60);
        return dying;
    }

    /** The kubelet of a drained machine is stuck: what is moved there goes when it is back. */
    @Test
    void noSlotsMoveToAServerThatWasToldToEnd() {
        Scene scene = Scene.active(4, 0);
        scene.shards = 3;
        SceneNode dying = toldToEnd(scene);
        assertThat(actions(scene.planAndRemember(), ValkeyAction.MoveSlots.class))
                .extracting(move -> move.target().name())
                .doesNotContain(dying.name);
    }

    /** As long as that takes. */
    @Test
    void norWhileItsSuccessorFindsNoPlace() {
        Scene scene = Scene.active(4, 0);
        scene.shards = 3;
        SceneNode dying = toldToEnd(scene);
        scene.add(0, 0).blocked(new PodView.Unschedulable("0/3 nodes are available.")).replaces =
                Optional.of(dying.name);
        assertThat(actions(scene.planAndRemember(), ValkeyAction.MoveSlots.class))
                .extracting(move -> move.target().name())
                .doesNotContain(dying.name);
    }

    /** Clients would write to slots that go with it. */
    @Test
    void noLostSlotsGoToAServerThatWasToldToEnd() {
        Scene scene = Scene.active(3, 0);
        toldToEnd(scene);
        scene.nodes.remove(scene.node(2, 0));
        scene.add(2, 0).blocked(new PodView.Unschedulable("0/3 nodes are available."));
        assertThat(comesTo(scene, ValkeyAction.ClaimSlots.class::isInstance)).isTrue();
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .extracting(ValkeyAction.ClaimSlots::node)
                .containsExactly(scene.node(1, 0).name);
    }

    /** Who leaves in good order hands its slots on; who was told to end takes them with it. */
    @Test
    void lostSlotsRatherGoToAShardThatLeavesThanToAServerThatWasToldToEnd() {
        Scene scene = Scene.active(3, 0);
        scene.shards = 2;
        toldToEnd(scene);
        scene.nodes.remove(scene.node(1, 0));
        scene.add(1, 0).blocked(new PodView.Unschedulable("0/3 nodes are available."));
        assertThat(comesTo(scene, ValkeyAction.ClaimSlots.class::isInstance)).isTrue();
        assertThat(only(scene.plan(), ValkeyAction.ClaimSlots.class).node()).isEqualTo(scene.node(2, 0).name);
    }
}
