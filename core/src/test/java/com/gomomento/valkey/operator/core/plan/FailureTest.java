package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Primaries die, nodes hang, shards are lost. */
class FailureTest {

    /** Somebody's finalizer may keep it for ever. */
    @Test
    void aDeadNodeWhosePodIsHeldIsForgottenAndNotWaitedFor() {
        Scene scene = Scene.active(3, 1);
        SceneNode dead = scene.node(0, 1).died("Error", 1, "");
        dead.terminating = true;
        SceneNode heir = scene.add(0, 1).joinedUnder(scene.node(0, 0));
        heir.replaces = Optional.of(dead.name);
        dead.deadline = Scene.NOW.minusSeconds(5);
        assertThat(scene.plan().status().message()).contains(dead.name.value());

        dead.deadline = Scene.NOW.minusSeconds(11);
        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.Forget.class))
                .extracting(ValkeyAction.Forget::forgotten)
                .containsOnly(dead.id);
        assertThat(messages(plan))
                .contains("pod of a replaced node has ended and is not gone, a finalizer may hold it");
        dead.met = false;
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    private static ValkeyAction.Failover.Mode[] modes(Plan plan) {
        return actions(plan, ValkeyAction.Failover.class).stream()
                .map(ValkeyAction.Failover::mode)
                .toArray(ValkeyAction.Failover.Mode[]::new);
    }

    @Test
    void whileAMajorityLivesTheEngineElects() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).died("Error", 137, "");
        Plan plan = scene.plan();

        assertThat(modes(plan)).isEmpty();
        assertThat(messages(plan)).contains("primary unhealthy but replicas exist, waiting for auto-failover");
    }

    @Test
    void withoutAMajorityTheBestReplicaOfEachTakesOver() {
        Scene scene = Scene.active(3, 2);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(1, 0).vanished();
        scene.nodes.forEach(node -> node.linkUp = node.shard == 2);
        scene.node(0, 1).offset = 10;
        scene.node(0, 2).offset = 20;
        scene.node(1, 1).offset = 20;
        Plan plan = Plans.afterBumps(scene);

        assertThat(actions(plan, ValkeyAction.Failover.class))
                .extracting(ValkeyAction.Failover::node)
                .containsExactly(scene.node(0, 2).name, scene.node(1, 1).name);
        assertThat(modes(plan)).containsOnly(ValkeyAction.Failover.Mode.TAKEOVER);
    }

    @Test
    void primariesThatMerelyDoNotAnswerAreNoEvidence() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(1, 0).answers = false;
        scene.node(2, 0).answers = false;

        assertThat(modes(scene.plan())).isEmpty();
    }

    @Test
    void aSilentSiblingIsWaitedForBeforeATakeover() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).answers = false;
        assertThat(modes(scene.planAndRemember())).isEmpty();

        scene.now = Scene.NOW.plusSeconds(10);
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(scene.node(0, 2).name);
    }

    @Test
    void aReplicaThatNeverSyncedTakesNothingOver() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).syncing = true;
        scene.node(0, 1).copied = false;
        scene.node(0, 1).joined = false;

        assertThat(modes(scene.plan())).isEmpty();
    }

    /** A server that never was in sync tells offset 1, which is no sign of data. */
    @Test
    void aReplicaWithoutACopyTakesNothingOverThoughItTellsAnOffset() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).died("Error", 137, "");
        SceneNode empty = scene.node(0, 1);
        empty.linkUp = false;
        empty.copied = false;
        empty.joined = false;
        empty.offset = 1;

        assertThat(modes(scene.plan())).isEmpty();
        assertThat(scene.plan().status().message()).contains("every copy of shard 0 was lost");
    }

    /** It had led the shard, was cut off, and has not been in sync with the one that was elected. */
    @Test
    void aFormerPrimaryHoldsACopyThoughItNeverWasInSync() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).copied = false;

        assertThat(modes(scene.plan())).containsExactly(ValkeyAction.Failover.Mode.TAKEOVER);

        // It was to leave before it was ever written down as a full member.
        scene.node(0, 1).joined = false;
        assertThat(modes(scene.plan())).isEmpty();
        scene.node(0, 1).offset = 4_000;
        assertThat(modes(scene.plan())).containsExactly(ValkeyAction.Failover.Mode.TAKEOVER);
    }

    /**
     * A replica goes on looking at the address of its dead primary, and
     * copies the emptiness of whoever has it next.
     */
    @Test
    void noNewNodeIsStartedWhileAReplicaLooksForItsDeadPrimary() {
        Scene scene = Scene.active(3, 1);
        SceneNode dead = scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).linkUp = false;
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, KubernetesAction.CreateMember.class)).isEmpty();
        assertThat(plan.reasons()).anyMatch(reason -> reason.text().contains("a new pod could get its IP address"));

        SceneNode another = scene.node(1, 1);
        another.ip = dead.ip;
        assertThat(modes(scene.plan()))
                .as("it has been given away all the same")
                .containsExactly(ValkeyAction.Failover.Mode.TAKEOVER);

        another.ip = "10.0.9.9";
        scene.now = Scene.NOW.plusSeconds(30);
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).hasSize(1);
    }

    /** Such a replica is elected, and was deleted just then. */
    @Test
    void aReplicaThatHasCopiedAnEmptyPrimaryHoldsACopyThoughItTellsNoOffset() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).died("Error", 137, "");
        SceneNode replica = scene.node(0, 1);
        replica.linkUp = false;
        replica.offset = 0;

        Plan plan = scene.plan();
        assertThat(actions(plan, KubernetesAction.DeletePod.class))
                .noneMatch(delete -> delete.name().equals(replica.name));
        assertThat(plan.status().message()).contains("waiting for the election of its replica");
    }

    /**
     * A broken link is notice enough. After the node time-out, the other primaries would refuse clients for 5 s more.
     */
    @Test
    void aReplicaThatHasNotNoticedIsWaitedFor() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).delusions.put(scene.node(0, 0).id, Optional.of(livingLine(scene.node(0, 0))));
        assertThat(modes(scene.plan())).isEmpty();

        scene.node(0, 1).linkUp = false;
        assertThat(modes(scene.plan())).containsExactly(ValkeyAction.Failover.Mode.TAKEOVER);
    }

    private static MemberBelief livingLine(SceneNode node) {
        node.phase = PodView.Phase.RUNNING;
        MemberBelief line = node.line();
        node.phase = PodView.Phase.FAILED;
        return line;
    }

    /** Nobody is elected for it, and its seat is filled, so that no newcomer would lead either. */
    @Test
    void aReplicaOfADeadPrimaryWithoutSlotsBecomesThePrimary() {
        Scene scene = Scene.active(2, 1);
        scene.shards = 3;
        SceneNode lead = scene.add(2, 0);
        lead.met = true;
        scene.add(2, 1).joinedUnder(lead).linkUp = false;
        lead.died("Error", 137, "");

        ValkeyAction.Failover failover = only(scene.plan(), ValkeyAction.Failover.class);
        assertThat(failover.node()).isEqualTo(scene.node(2, 1).name);
    }

    /** Slots travel by gossip, data by replication: a new replica may have all keys and not know yet whose slots they are in. */
    @Test
    void theOnlyCopyTakesTheSlotsThatNobodyKnewOfAndNoEmptyServer() {
        Scene scene = Scene.active(1, 1);
        SceneNode dead = scene.node(0, 0);
        SceneNode copy = scene.node(0, 1);
        copy.linkUp = false;
        copy.offset = 500;
        dead.slots = SlotSet.EMPTY;
        dead.died("Error", 137, "");
        SceneNode newcomer = scene.add(0, 0);

        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
        assertThat(only(plan, ValkeyAction.Failover.class).node()).isEqualTo(copy.name);

        copy.follows = Optional.empty();
        scene.nodes.remove(dead);
        newcomer.met = true;
        assertThat(only(scene.plan(), ValkeyAction.ClaimSlots.class).node()).isEqualTo(copy.name);
    }

    @Test
    void aShardWithoutACopyIsForgottenEverywhereAndThenClaimedEmpty() {
        Scene scene = Scene.active(3, 1);
        SceneNode primary = scene.node(0, 0).vanished();
        scene.node(0, 1).vanished();
        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.Forget.class))
                .filteredOn(ValkeyAction.Forget::withSlots)
                .hasSize(4)
                .allMatch(forget -> forget.forgotten().equals(primary.id));
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isEmpty();
        assertThat(plan.status().conditions())
                .anyMatch(condition -> condition.type().equals("DataLost"));
        assertThat(messages(plan)).contains("every copy of a shard was lost, its slots come back empty");

        SlotSet lost = primary.slots;
        scene.nodes.remove(primary);
        SceneNode fresh = scene.add(0, 0);
        fresh.met = true;
        ValkeyAction.ClaimSlots claim = only(scene.plan(), ValkeyAction.ClaimSlots.class);
        assertThat(claim.node()).isEqualTo(fresh.name);
        assertThat(claim.slots()).isEqualTo(lost);
    }

    /** It waits for its image, beside the member that it is to replace; it has an address, and nobody behind it. */
    @Test
    void aPodThatHasNotStartedHoldsNothingUp() {
        Scene scene = Scene.active(3, 1);
        SceneNode waiting = scene.add(1, 1);
        waiting.blocked(new PodView.Waiting("ErrImagePull", "not found"));
        SceneNode primary = scene.node(0, 0).vanished();
        scene.node(0, 1).vanished();
        scene.nodes.remove(primary);
        SceneNode fresh = scene.add(0, 0);
        fresh.met = true;

        assertThat(only(scene.plan(), ValkeyAction.ClaimSlots.class).node()).isEqualTo(fresh.name);
    }

    /** A primary died, and somebody deleted its ValkeyNode. */
    @Test
    void aDeadOwnerOfWhomNothingIsLeftIsForgottenToo() {
        Scene scene = Scene.active(2, 0);
        SceneNode gone = scene.node(1, 0).vanished();
        gone.recorded = false;
        SceneNode fresh = scene.add(1, 0);
        fresh.met = true;

        assertThat(actions(scene.plan(), ValkeyAction.Forget.class))
                .filteredOn(ValkeyAction.Forget::withSlots)
                .hasSize(2)
                .allMatch(forget -> forget.forgotten().equals(gone.id));
        fresh.answers = false;
        assertThat(actions(scene.plan(), ValkeyAction.Forget.class)).noneMatch(ValkeyAction.Forget::withSlots);
    }

    /** The news of a pod came late to one of two operators. */
    @Test
    void anOwnerOfWhomNothingIsKnownIsNotLostWhileItsPeersReachIt() {
        Scene scene = Scene.active(3, 1);
        SceneNode unheard = scene.node(1, 0);
        MemberBelief alive = unheard.line();
        scene.nodes.forEach(peer -> peer.delusions.put(unheard.id, Optional.of(alive)));
        unheard.recorded = false;
        unheard.podExists = false;
        scene.node(1, 1).linkUp = false;
        scene.node(1, 1).copied = false;

        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.Forget.class)).isEmpty();
        assertThat(actions(plan, KubernetesAction.DeletePod.class)).isEmpty();
        assertThat(plan.status().message()).doesNotContain("lost");
    }

    @Test
    void aMemberThatMayHoldTheDataIsWaitedFor() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).vanished();
        scene.node(0, 1).answers = false;
        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.Forget.class)).noneMatch(ValkeyAction.Forget::withSlots);
        assertThat(plan.status().message()).contains("may hold its data");
    }

    /** The cluster was called Active while the last pod of a leaving shard was still ending. */
    @Test
    void aLostMemberOfAShardThatLeavesIsToldAlsoAfterCrashes() {
        Scene scene = Scene.active(1, 0);
        SceneNode leaving = scene.add(1, 0);
        leaving.createdAt = Scene.NOW;
        for (int death = 0; death < 2; death++) {
            leaving.podUid = "pod-of-try-" + death;
            leaving.died("Error", 137, "");
            scene.planAndRemember();
        }
        assertThat(scene.ledger.crashes()).isNotEmpty();
        leaving.terminating = true;

        Plan plan = scene.plan();
        assertThat(plan.status().state()).isNotEqualTo(ClusterState.ACTIVE);
        assertThat(plan.status().message()).contains("removing pod " + leaving.name);
    }
}
