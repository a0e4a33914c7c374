package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover.Mode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a node that has changed since it was looked at is not told, command by command. */
class GuardsTest extends GuardsFixture {

    @Test
    void anotherNodeAtTheAddressIsToldNothing() {
        ValkeyAction action = new ValkeyAction.Meet(NAME, THIRD, List.of(MET));
        isRefused(action, "answers node " + ME + " instead of " + THIRD);
    }

    @Test
    void directivesAreSetOnWhoeverItIs() {
        goes(new ValkeyAction.SetDirectives(NAME, ME, new TreeMap<>(Map.of("maxclients", "100"))));
    }

    @Test
    void whoKnowsAllPeersAtTheirAddressesNeedsNoIntroduction() {
        ValkeyAction meet = new ValkeyAction.Meet(NAME, ME, List.of(MET));
        isDone(meet);
        goes(new ValkeyAction.Meet(NAME, ME, List.of(new ValkeyAction.Peer(PEER_NAME, PEER, "10.0.0.9"))));
        goes(new ValkeyAction.Meet(NAME, ME, List.of(MET, new ValkeyAction.Peer(PEER_NAME, id(4), "10.0.0.4"))));
        peer.handshake = true;
        goes(meet);
    }

    @Test
    void slotsAreClaimedOnlyByAPrimaryAndOnlyIfNobodyHasThem() {
        ValkeyAction claim = new ValkeyAction.ClaimSlots(NAME, ME, LOW, new ConfigEpoch(1));
        goes(claim);
        peer.slots = HIGH;
        goes(claim);
        peer.slots = SlotSet.of(5).plus(HIGH);
        isRefused(claim, "slots 5 are owned by " + PEER);
        me.slots = LOW;
        isDone(claim);
        me.slots = SlotSet.of(7);
        peer.slots = SlotSet.EMPTY;
        goes(claim);
        me.slots = SlotSet.EMPTY;
        me.follows = Optional.of(PEER);
        isRefused(claim, "is a replica and can't own slots");
    }

    @Test
    void whoOwnsSlotsFollowsNobody() {
        ValkeyAction replicate = new ValkeyAction.Replicate(NAME, ME, PEER);
        goes(replicate);
        me.slots = LOW;
        isRefused(replicate, "owns slots 0-8191 and can't become a replica");
        me.slots = SlotSet.EMPTY;
        me.follows = Optional.of(PEER);
        isDone(replicate);
        me.follows = Optional.of(THIRD);
        goes(replicate);
        lines.remove(peer);
        isRefused(replicate, "does not know node " + PEER + " yet");
    }

    private ValkeyAction forget(boolean named, boolean withSlots) {
        return new ValkeyAction.Forget(NAME, ME, PEER, named ? Optional.of(PEER_NAME) : Optional.empty(), withSlots);
    }

    @Test
    void aMemberWithoutSlotsIsForgottenAlsoWhileItSeemsAlive() {
        goes(forget(true, false));
        lines.remove(peer);
        isDone(forget(true, false));
    }

    @Test
    void aNodeOfWhichNothingIsKnownIsForgottenOnlyIfItIsSuspected() {
        isRefused(forget(false, false), "of which nothing is known, is alive");
        peer.health = Health.SUSPECTED;
        goes(forget(false, false));
    }

    @Test
    void nobodyForgetsAHandshakeOrWhomItFollows() {
        peer.handshake = true;
        isRefused(forget(true, false), "is being introduced");
        peer.handshake = false;
        me.follows = Optional.of(PEER);
        isRefused(forget(true, false), "follows node " + PEER);
        me.follows = Optional.of(THIRD);
        goes(forget(true, false));
    }

    /** It had been elected behind a cut, and its replica was heard before it. */
    @Test
    void nobodyForgetsWhomAnotherLiveNodeFollows() {
        third.follows = Optional.of(PEER);
        isRefused(forget(true, false), "node " + THIRD + " follows node " + PEER + " in the view of " + NAME);
        third.health = Health.SUSPECTED;
        goes(forget(true, false));
    }

    @Test
    void anOwnerOfSlotsIsForgottenOnlyIfThatIsAskedForAndNobodyHearsIt() {
        peer.slots = HIGH;
        peer.linkUp = false;
        isRefused(forget(true, false), "owns slots 8192-16383 in the view of " + NAME);
        goes(forget(true, true));
        peer.linkUp = true;
        isRefused(forget(true, true), "has a link to node " + PEER);
        peer.health = Health.FAILED;
        goes(forget(true, true));
    }

    @Test
    void noOwnerIsForgottenByOneThatWouldBeLeftInAMinority() {
        peer.slots = HIGH;
        peer.health = Health.FAILED;
        me.slots = SlotSet.of(1);
        third.slots = SlotSet.of(2);
        third.health = Health.FAILED;
        isRefused(forget(true, true), "would be left in a minority without node " + PEER);
        third.health = Health.OK;
        goes(forget(true, true));
        third.health = Health.SUSPECTED;
        clusterOk = false;
        goes(forget(true, true));
        clusterOk = true;
        third.slots = SlotSet.EMPTY;
        goes(forget(true, true));
        third.slots = SlotSet.of(2);
        third.follows = Optional.of(ME);
        goes(forget(true, true));
    }

    @Test
    void whoHasNoOwnerLeftInItsViewHasNoMajorityToLose() {
        peer.slots = HIGH;
        peer.health = Health.FAILED;
        goes(forget(true, true));
    }

    private static ValkeyAction failover(Mode mode) {
        return new ValkeyAction.Failover(NAME, ME, PEER, mode);
    }

    @Test
    void aPlannedFailoverNeedsTheReplicasLink() {
        me.follows = Optional.of(PEER);
        isRefused(failover(Mode.GRACEFUL), "is not in sync with its primary");
        link = Optional.of(new ReplicaLink(false, true, OptionalLong.empty(), "10.0.0.2"));
        isRefused(failover(Mode.GRACEFUL), "is not in sync with its primary");
        link = Optional.of(new ReplicaLink(true, false, OptionalLong.empty(), "10.0.0.2"));
        goes(failover(Mode.GRACEFUL));
        me.follows = Optional.of(THIRD);
        isRefused(failover(Mode.GRACEFUL), "does not follow node " + PEER);
    }

    @Test
    void aTakeOverNeedsAPrimaryThatTheReplicaHasLost() {
        me.follows = Optional.of(PEER);
        link = Optional.of(new ReplicaLink(true, false, OptionalLong.empty(), "10.0.0.2"));
        isRefused(failover(Mode.TAKEOVER), "is still connected to its primary");
        link = Optional.of(new ReplicaLink(false, false, OptionalLong.empty(), "10.0.0.2"));
        goes(failover(Mode.TAKEOVER));
        link = Optional.of(new ReplicaLink(true, false, OptionalLong.empty(), "10.0.0.2"));
        peer.linkUp = false;
        goes(failover(Mode.TAKEOVER));
        peer.linkUp = true;
        peer.health = Health.SUSPECTED;
        goes(failover(Mode.TAKEOVER));
    }

    @Test
    void whoIsPrimaryAlreadyNeedsNoFailover() {
        me.slots = LOW;
        isDone(failover(Mode.GRACEFUL));
        me.slots = SlotSet.EMPTY;
        isRefused(failover(Mode.TAKEOVER), "follows nobody and owns no slot");
    }
}
