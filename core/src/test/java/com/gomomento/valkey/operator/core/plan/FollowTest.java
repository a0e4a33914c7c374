package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Who follows whom, and who believes it. */
class FollowTest {

    /** Peers take what a former primary says for old news if its config epoch was greater. */
    @Test
    void aPrimaryWhoseReplicaIsHeldForAPrimaryGetsAGreaterEpoch() {
        Scene scene = Scene.active(3, 1);
        SceneNode replica = scene.node(1, 1);
        SceneNode lead = scene.node(1, 0);
        replica.follows = Optional.empty();
        MemberBelief earlier = replica.line();
        replica.follows = Optional.of(lead);
        lead.delusions.put(replica.id, Optional.of(earlier));
        assertThat(actions(scene.planAndRemember(), ValkeyAction.BumpEpoch.class))
                .as("gossip may bring it yet")
                .isEmpty();

        scene.now = Scene.NOW.plusSeconds(20);
        assertThat(only(scene.plan(), ValkeyAction.BumpEpoch.class).node()).isEqualTo(lead.name);
    }

    /** A replica that knew the slots of one primary alone was elected by its vote. */
    @Test
    void withThreeShardsANewPodWaitsOnlyToHearFromItsOwnPrimary() {
        Scene scene = Scene.active(3, 0);
        scene.replicas = 1;
        SceneNode newcomer = scene.add(0, 1);
        newcomer.met = true;
        for (int shard = 0; shard < 3; shard++) {
            NodeId unheard = scene.node(shard, 0).id;
            newcomer.delusions.clear();
            newcomer.delusions.put(unheard, Optional.of(Plans.primaryLine(unheard, SlotSet.EMPTY, false)));
            assertThat(actions(scene.plan(), ValkeyAction.Replicate.class)).hasSize(shard == 0 ? 0 : 1);
        }
    }

    /** A replica that knew three of five primaries was elected by two, and erased its primary's writes. */
    @Test
    void aNewPodFollowsOnlyWhenItHasHeardFromEveryPrimary() {
        Scene scene = Scene.active(5, 0);
        scene.replicas = 1;
        SceneNode newcomer = scene.add(0, 1);
        newcomer.met = true;
        SceneNode voter = scene.node(3, 0);
        SlotSet slots = voter.slots;
        voter.slots = SlotSet.EMPTY;
        MemberBelief onlyFromGossip = voter.line();
        voter.hangs = true;
        MemberBelief givenUp = voter.line();
        voter.hangs = false;
        voter.slots = slots;

        newcomer.delusions.put(voter.id, Optional.of(onlyFromGossip));
        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.Replicate.class)).isEmpty();
        assertThat(plan.reasons()).anyMatch(reason -> reason.text().contains("has heard from all primaries"));

        newcomer.delusions.put(voter.id, Optional.of(givenUp));
        assertThat(only(scene.plan(), ValkeyAction.Replicate.class).node())
                .as("a primary that the pod can't reach does not keep the shard without a replica")
                .isEqualTo(newcomer.name);

        newcomer.delusions.clear();
        assertThat(only(scene.plan(), ValkeyAction.Replicate.class).node()).isEqualTo(newcomer.name);
    }

    /** The successor had the same config epoch, and no greater one to take. */
    @Test
    void whereADeadOwnerIsStillBelievedInAllTakeNewEpochs() {
        Scene scene = Scene.active(2, 1);
        SceneNode dead = scene.node(1, 0);
        SceneNode heir = scene.node(1, 1);
        MemberBelief earlier = dead.line();
        heir.succeeds(dead, dead.epoch);
        dead.vanished();
        scene.node(0, 0).delusions.put(dead.id, Optional.of(earlier));
        assertThat(actions(scene.planAndRemember(), ValkeyAction.BumpEpoch.class))
                .isEmpty();

        scene.now = Scene.NOW.plusSeconds(20);
        assertThat(actions(scene.plan(), ValkeyAction.BumpEpoch.class))
                .extracting(ValkeyAction.BumpEpoch::node)
                .containsExactly(scene.node(0, 0).name, heir.name);
    }

    /** The replacement of the dead primary waited for an owner, and the new epochs waited for the replacement. */
    @Test
    void aNewPodInTheShardDoesNotHoldUpTheNewEpochs() {
        Scene scene = Scene.active(2, 1);
        SceneNode dead = scene.node(1, 0);
        SceneNode heir = scene.node(1, 1);
        MemberBelief earlier = dead.line();
        heir.succeeds(dead, dead.epoch - 1);
        dead.vanished();
        scene.node(0, 0).delusions.put(dead.id, Optional.of(earlier));
        scene.add(1, 2).met = true;
        scene.planAndRemember();

        scene.now = Scene.NOW.plusSeconds(20);

        assertThat(actions(scene.plan(), ValkeyAction.BumpEpoch.class))
                .extracting(ValkeyAction.BumpEpoch::node)
                .contains(heir.name);
    }

    /**
     * A primary was cut off, the others elected a replica, that one died, and the first came back. Who
     * had followed the elected one was told to copy what the first had from before.
     */
    @Test
    void nobodyFollowsAPrimaryThatIsYetToHearOfItsSuccessor() {
        Scene scene = Scene.active(3, 2);
        SceneNode former = scene.node(1, 0);
        SceneNode elected = scene.node(1, 1);
        SceneNode replica = scene.node(1, 2);
        MemberBelief before = elected.line();
        elected.follows = Optional.empty();
        elected.slots = former.slots;
        elected.epoch = 100;
        elected.died("Error", 137, "");
        replica.follows = Optional.of(elected);
        replica.linkUp = false;
        former.delusions.put(elected.id, Optional.of(before));

        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.Replicate.class)).isEmpty();
        assertThat(plan.reasons())
                .anyMatch(reason -> reason.text().contains("shard 1 has no primary; waiting for the election"));

        former.delusions.put(elected.id, Optional.empty());
        assertThat(only(scene.plan(), ValkeyAction.Replicate.class).node())
                .as("nobody can tell it of a node that it does not know")
                .isEqualTo(replica.name);
    }

    /** Its bus port may be closed by a firewall: it answers the operator and never hears of anybody. */
    @Test
    void aNodeThatReachesNobodyHoldsUpNoOther() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.remove(scene.node(0, 1));
        scene.nodes.remove(scene.node(1, 1));
        SceneNode met = scene.add(0, 1);
        met.met = true;
        SceneNode stranger = scene.add(1, 1);
        stranger.createdAt = scene.now.minusSeconds(59);
        assertThat(actions(scene.plan(), ValkeyAction.Replicate.class))
                .as("it may be introduced yet")
                .isEmpty();

        stranger.createdAt = scene.now.minusSeconds(61);
        assertThat(only(scene.plan(), ValkeyAction.Replicate.class).node()).isEqualTo(met.name);
    }

    @Test
    void aDeadPrimarysReplicaFollowsTheNewOwnerAlthoughAPeerStillGivesItSlots() {
        Scene scene = Scene.active(3, 2);
        SceneNode dead = scene.node(1, 0);
        SceneNode former = scene.node(1, 1);
        SceneNode elected = scene.node(1, 2);
        elected.succeedsInPart(dead);
        dead.vanished();
        scene.node(0, 1).delusions.put(dead.id, Optional.empty());
        scene.node(0, 1).delusions.put(former.id, Optional.of(ChangedBelief.withSlots(former.line(), dead.slots)));

        assertThat(actions(scene.planAndRemember(), ValkeyAction.Replicate.class))
                .isEmpty();

        scene.now = Scene.NOW.plusSeconds(20);
        assertThat(only(scene.plan(), ValkeyAction.Replicate.class).node()).isEqualTo(former.name);
    }
}
