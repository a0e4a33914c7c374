package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What counts as the death of a primary, and what is said while nobody knows. */
class TakeoverTest {

    private static final Duration NOTICE_POLL = Duration.ofMillis(200);

    private static List<String> reasons(Plan plan) {
        return plan.reasons().stream().map(Reason::text).toList();
    }

    private static boolean takesOver(Plan plan) {
        return !actions(plan, ValkeyAction.Failover.class).isEmpty();
    }

    private static MemberBelief livingLine(SceneNode node) {
        boolean existed = node.podExists;
        PodView.Phase phase = node.phase;
        node.podExists = true;
        node.phase = PodView.Phase.RUNNING;
        MemberBelief line = node.line();
        node.podExists = existed;
        node.phase = phase;
        return line;
    }

    @Test
    void theElectionIsWaitedForInWords() {
        Scene scene = Scene.active(3, 2);
        scene.node(0, 0).died("Error", 137, "");
        assertThat(reasons(scene.plan()))
                .contains("shard 0 has no primary; waiting for the election of one of its 2 replicas");
    }

    @Test
    void aReplicaThatMayHoldMoreIsWaitedForInWordsAndNotLong() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).answers = false;
        Plan plan = scene.planAndRemember();
        assertThat(takesOver(plan)).isFalse();
        assertThat(reasons(plan))
                .contains("shard 0 has no primary and no other shard can elect one;"
                        + " waiting a moment for a replica that may have newer data");
        assertThat(plan.requeueAfter()).isLessThanOrEqualTo(NOTICE_POLL);
    }

    /**
     * A machine was back in touch and told of the primary's end; its other server, which had more data than
     * the one that took over, answered two seconds later.
     */
    @Test
    void aReplicaThatWasSilentForLongIsWaitedForOnceMoreWhenThePrimaryIsKnownToBeDead() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 1).answers = false;
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(20);
        scene.node(0, 0).died("Error", 137, "");
        assertThat(takesOver(scene.planAndRemember())).isFalse();

        scene.now = Scene.NOW.plusSeconds(29);
        assertThat(takesOver(scene.planAndRemember())).isFalse();
        scene.now = Scene.NOW.plusSeconds(30);
        assertThat(takesOver(scene.plan())).isTrue();
    }

    @Test
    void aReplicaThatHasNotNoticedIsWaitedForInWordsAndNotLong() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).delusions.put(scene.node(0, 0).id, Optional.of(livingLine(scene.node(0, 0))));
        Plan plan = scene.plan();
        assertThat(takesOver(plan)).isFalse();
        assertThat(reasons(plan))
                .contains("shard 0 has no primary; waiting until replica " + scene.node(0, 1).name + " notices it");
        assertThat(plan.requeueAfter()).isLessThanOrEqualTo(NOTICE_POLL);
    }

    @Test
    void aTakeOverIsToldInWords() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).died("Error", 137, "");
        Plan plan = scene.plan();
        assertThat(only(plan, ValkeyAction.Failover.class).node()).isEqualTo(scene.node(0, 1).name);
        assertThat(reasons(plan))
                .contains("shard 0 has no primary and no other shard can elect one; replica " + scene.node(0, 1).name
                        + " takes over");
    }

    /** Caches of two kinds of objects are not equally fresh, so a pod that is missing may be new. */
    @Test
    void aPodThatIsMerelyMissingIsAliveWhileTheReplicaHasALinkToIt() {
        Scene scene = Scene.active(1, 1);
        SceneNode primary = scene.node(0, 0).vanished();
        SceneNode replica = scene.node(0, 1);
        replica.linkUp = false;
        replica.delusions.put(primary.id, Optional.of(livingLine(primary)));
        assertThat(takesOver(scene.plan())).isFalse();

        replica.delusions.clear();
        assertThat(takesOver(scene.plan())).isTrue();
    }

    @Test
    void aPrimaryOfWhomNothingIsLeftMayBeAPodThatHasNotToldItsId() {
        Scene scene = Scene.active(1, 1);
        SceneNode primary = scene.node(0, 0).vanished();
        primary.recorded = false;
        scene.node(0, 1).linkUp = false;
        assertThat(takesOver(scene.plan())).isTrue();

        SceneNode unheard = scene.add(0, 0);
        unheard.noted = false;
        unheard.answers = false;
        assertThat(takesOver(scene.plan())).isFalse();

        unheard.podExists = false;
        assertThat(takesOver(scene.plan())).isTrue();
    }

    /** By old news its pod had none yet, and its replica took over from it. */
    @Test
    void aPodWithoutAnAddressMayBeThePrimaryOfWhomNothingIsLeft() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 0).vanished().recorded = false;
        scene.node(0, 1).linkUp = false;
        SceneNode young = scene.add(0, 0);
        young.noted = false;
        young.phase = PodView.Phase.PENDING;
        assertThat(takesOver(scene.plan())).isFalse();
    }

    /** It had not heard yet that its primary owned slots; its sibling, which had their data, was silent for a moment. */
    @Test
    void nobodyIsAnOrphanWhileASiblingIsSilentThatMayKnowMore() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 0).vanished();
        scene.node(0, 1).answers = false;
        SceneNode fresh = scene.node(0, 2);
        fresh.linkUp = false;
        fresh.offset = 0;
        scene.node(0, 0).slots = SlotSet.EMPTY;
        assertThat(takesOver(scene.plan())).isFalse();
        scene.node(0, 1).answers = true;
        assertThat(takesOver(scene.plan())).isTrue();
    }

    @Test
    void anOrphanOfAPrimaryWithoutSlotsIsNamed() {
        Scene scene = Scene.active(2, 1);
        scene.shards = 3;
        SceneNode lead = scene.add(2, 0);
        lead.met = true;
        scene.add(2, 1).joinedUnder(lead).linkUp = false;
        lead.died("Error", 137, "");
        assertThat(reasons(scene.plan()))
                .contains(scene.node(2, 1).name
                        + " replicates from a dead primary without slots; it becomes the primary of shard 2");
    }

    /**
     * A majority was missing for more than a minute. Afterwards nobody stood for election any more, and
     * the shard stayed without a primary for ever.
     */
    @Test
    void replicasThatWaitedTooLongToBeElectedAreHelped() {
        Scene scene = Scene.active(3, 2);
        scene.node(0, 0).died("Error", 137, "");
        for (int ordinal : List.of(1, 2)) {
            scene.node(0, ordinal).linkUp = false;
            scene.node(0, ordinal).downSeconds = 67;
        }
        scene.node(0, 2).offset = 7;
        ValkeyAction.Failover failover = only(scene.plan(), ValkeyAction.Failover.class);
        assertThat(failover.mode()).isEqualTo(ValkeyAction.Failover.Mode.TAKEOVER);
        assertThat(failover.node()).isEqualTo(scene.node(0, 2).name);
        assertThat(scene.plan().status().message()).contains("for too long to be elected; replica " + failover.node());

        scene.node(0, 1).downSeconds = 66;
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class))
                .as("one is still electable")
                .isEmpty();
    }

    /** With a factor of 0 no replica is ever too old, which once was reckoned with as a time longer than any that there is. */
    @Test
    void aReplicaThatAlwaysStandsForElectionIsLeftToItHoweverLongItWaits() {
        Scene scene = Scene.active(3, 1);
        scene.directives.put("cluster-replica-validity-factor", "0");
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).downSeconds = 86_400;
        assertThat(reasons(scene.plan())).contains("shard 0 has no primary; waiting for the election of its replica");
    }

    /** No election would ever come, and a dead primary's shard would be down until somebody noticed. */
    @Test
    void aReplicaThatMustNotStandForElectionTakesOverOnceItsPrimaryIsDead() {
        Scene scene = Scene.active(3, 1);
        scene.directives.put("cluster-replica-no-failover", "yes");
        scene.node(0, 1).linkUp = false;
        scene.node(0, 1).downSeconds = 3;
        scene.node(0, 0).died("Error", 137, "");
        assertThat(takesOver(scene.plan())).isTrue();
        assertThat(scene.plan().status().message()).contains("cluster-replica-no-failover keeps its replicas from");
    }

    /** Somebody deleted the dead primary's ValkeyNode, and the new pod finds no room. */
    @Test
    void aPodThatNeverStartedIsNotTakenForALostPrimaryThatMayLive() {
        Scene scene = Scene.active(1, 1);
        SceneNode dead = scene.node(0, 0).vanished();
        dead.recorded = false;
        scene.node(0, 1).linkUp = false;
        SceneNode successor = scene.add(0, 0);
        successor.blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient cpu."));
        assertThat(takesOver(scene.plan())).isTrue();
    }
}
