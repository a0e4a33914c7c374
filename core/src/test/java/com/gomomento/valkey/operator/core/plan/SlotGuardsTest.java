package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots.Method;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The guards of the commands that move slots and close open ones. */
class SlotGuardsTest extends GuardsFixture {

    private static ValkeyAction.MoveSlots move(Method method) {
        return new ValkeyAction.MoveSlots(NAME, ME, MET, SlotSet.of(5), method);
    }

    @Test
    void slotsMoveFromTheirOwnerToAHealthyPrimary() {
        me.slots = LOW;
        goes(move(Method.ATOMIC));
        goes(move(Method.KEY_BY_KEY));
        peer.linkUp = false;
        isRefused(move(Method.ATOMIC), "does not know " + PEER_NAME + " as a healthy primary");
        peer.linkUp = true;
        peer.health = Health.SUSPECTED;
        isRefused(move(Method.ATOMIC), "as a healthy primary");
        peer.health = Health.OK;
        peer.handshake = true;
        isRefused(move(Method.ATOMIC), "as a healthy primary");
        peer.handshake = false;
        peer.follows = Optional.of(THIRD);
        isRefused(move(Method.ATOMIC), "as a healthy primary");
        lines.remove(peer);
        isRefused(move(Method.ATOMIC), "as a healthy primary");
    }

    @Test
    void aSourceThatDoesNotOwnTheSlotsStartsNoJobAndMayFinishAMoveKeyByKey() {
        isRefused(move(Method.ATOMIC), "does not own slots 5");
        goes(move(Method.KEY_BY_KEY));
    }

    @Test
    void aMoveIsDoneOnceTheTargetOwnsTheSlotsAndNoneIsOpen() {
        peer.slots = LOW;
        isDone(move(Method.ATOMIC));
        me.open.add(new OpenSlot(5, true, PEER));
        goes(move(Method.KEY_BY_KEY));
    }

    @Test
    void aNodeTakesPartInOneMigrationAtATime() {
        me.slots = LOW;
        migrations = List.of(new SlotMigration(true, SlotSet.of(9), ME, THIRD, true, "snapshotting", ""));
        isRefused(move(Method.ATOMIC), "takes part in another migration");
        migrations = List.of(new SlotMigration(true, SlotSet.of(9), ME, THIRD, false, "success", ""));
        goes(move(Method.ATOMIC));
    }

    private void bothEndsGo() {
        assertThat(Guards.checkBothEnds(move(Method.KEY_BY_KEY), report(), report(peer, "9.1.2")))
                .isEqualTo(new Guards.Go());
    }

    private void theOtherEndRefuses(Reachable target, String because) {
        assertThat(Guards.checkBothEnds(move(Method.KEY_BY_KEY), report(), target))
                .isInstanceOfSatisfying(
                        Guards.No.class, no -> assertThat(no.reason()).contains(because));
    }

    @Test
    void keysGoOnlyToThePrimaryThatIsMeantAndCanReadThem() {
        me.slots = LOW;
        bothEndsGo();
        theOtherEndRefuses(report(third, "9.1.2"), "answers node " + THIRD + " instead of " + PEER);
        theOtherEndRefuses(report(peer, "8.1.1"), "has server 8.1.1, which can't read the keys of 9.1.2 on " + NAME);
        peer.follows = Optional.of(THIRD);
        theOtherEndRefuses(report(peer, "9.1.2"), "is a replica and can't own slots");
    }

    @Test
    void slotsThatNeitherEndOwnsAreNotMovedBetweenThem() {
        theOtherEndRefuses(report(peer, "9.1.2"), "slots 5 are owned by neither end");
        peer.slots = LOW;
        bothEndsGo();
    }

    /**
     * When a move key by key ends, both ends own the slots for a moment. If they are moved back
     * just then, both ends give them away.
     */
    @Test
    void slotsThatAreStillOnTheirWayHereDoNotGoBack() {
        me.slots = LOW;
        peer.slots = LOW;
        peer.open.add(new OpenSlot(5, true, ME));
        theOtherEndRefuses(report(peer, "9.1.2"), PEER_NAME + " still sends slots to " + NAME);
        peer.open.clear();
        peer.open.add(new OpenSlot(6, true, ME));
        peer.open.add(new OpenSlot(5, false, ME));
        peer.open.add(new OpenSlot(5, true, THIRD));
        bothEndsGo();
    }

    /** The server had begun to refuse clients after the operator's last look at it. */
    @Test
    void slotsGoToNobodyWhoRefusesItsClients() {
        me.slots = LOW;
        clusterOk = false;
        theOtherEndRefuses(report(peer, "9.1.2"), PEER_NAME + " refuses its clients now");
    }

    /** The new owner took a config epoch that the last word of the former one outbid. */
    @Test
    void slotsGoOnlyToWhoeverHasHeardOfTheirOwnersLatestEpoch() {
        me.slots = LOW;
        Reachable before = report(peer, "9.1.2");
        me.epoch = 2;
        theOtherEndRefuses(before, PEER_NAME + " has not heard yet of the latest config epoch of " + NAME);
        bothEndsGo();
    }

    private static ValkeyAction close() {
        return new ValkeyAction.CloseSlots(NAME, ME, SlotSet.of(5).plus(SlotSet.of(6)), PEER);
    }

    @Test
    void slotsAreClosedOnlyTowardsAPeerThatIsDeadOrUnknown() {
        // Its replicas may hold them for open.
        goes(close());
        me.open.add(new OpenSlot(5, true, PEER));
        isRefused(close(), "node " + PEER + ", to which slots are open, is alive");
        peer.health = Health.FAILED;
        goes(close());
        lines.remove(peer);
        goes(close());
    }

    @Test
    void aSlotThatIsAwaitedFromALivingPeerIsClosedOnlyIfThePeerDoesNotOwnIt() {
        me.open.add(new OpenSlot(5, false, PEER));
        goes(close());
        peer.slots = SlotSet.of(5);
        isRefused(close(), "is alive");
        peer.slots = SlotSet.of(6);
        goes(close());
    }

    @Test
    void slotsThatHaveComeToBeOpenTowardsAnotherAreNotOurs() {
        me.open.add(new OpenSlot(5, true, THIRD));
        me.open.add(new OpenSlot(77, true, PEER));
        goes(close());
        assertThat(((ValkeyAction.CloseSlots) close()).closable(me.open)).containsExactly(6);
        me.open.add(new OpenSlot(6, false, THIRD));
        isDone(close());
    }
}
