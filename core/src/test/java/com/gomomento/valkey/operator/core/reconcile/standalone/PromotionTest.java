package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.standalone.Note;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a standalone server becomes the primary, and with which term. */
class PromotionTest extends ShardFixture {

    @ParameterizedTest
    @ValueSource(longs = {1, 7})
    void theFirstPrimaryBeginsTheTermThatThePlanAsksFor(long term) {
        assertThat(run(claim(first, term))).isEqualTo(APPLIED);

        assertThat(Note.read(first.note)).contains(new Note.Leads(term));
    }

    @Test
    void aPrimaryAfterTheLossOfAllDataBeginsALaterTermThanTheServiceHasNamed() {
        first.ended();
        route(first, 4);

        assertThat(run(claim(second, 1))).isEqualTo(APPLIED);
        assertThat(routed()).contains(slice(second, 5));
    }

    @Test
    void anEmptyServerIsNotPromotedWhileAReplicaHasData() {
        first.ended();
        second.follows(first, 1).losesLink();

        assertThat(run(claim(third, 1))).isInstanceOf(ActionResult.Rejected.class);
        assertNoServerGotACommand();
    }

    @Test
    void aReplicaOfAnEndedPrimaryBeginsTheNextTermAndGetsTheClients() {
        primaryHasEnded(3);

        assertThat(run(takeover(second, first))).isEqualTo(APPLIED);
        assertThat(Note.read(second.note)).contains(new Note.Leads(4));
        assertThat(routed()).contains(slice(second, 4));
    }

    @Test
    void aReplicaThatHasFoundItsPrimaryAgainIsNotPromoted() {
        healthy(1);
        first.silent();
        second.losesLink();
        third.losesLink();
        StandaloneShard step = step();
        second.linkedTo(first);

        assertThat(run(step, takeover(second, first))).isInstanceOf(ActionResult.Rejected.class);
        assertNoServerGotACommand();
    }

    @Test
    void aReplicaThatAnotherOperatorHasPromotedIsNotPromotedAgain() {
        primaryHasEnded(1);
        StandaloneShard step = step();
        second.leads(2);

        assertThat(run(step, takeover(second, first))).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @Test
    void theServiceDoesNotLeadToAServerWhosePromotionIsUncertain() {
        primaryHasEnded(1);
        ActionResult lost = new ActionResult.Unknown("the connection was closed");
        second.failures.put("lead", lost);

        assertThat(run(takeover(second, first))).isEqualTo(lost);
        assertThat(routed()).contains(slice(first, 1));
    }

    @Test
    void noServerIsPromotedBesideALivingPrimaryWhosePodIsNotKnownYet() {
        routeToAPodThatIsNotKnown();

        assertThat(run(claim(first, 1))).isEqualTo(new ActionResult.Rejected(third.name() + " is the primary already"));
        assertNoServerGotACommand();
    }

    @Test
    void theAddressOfAnUnknownPrimaryGetsThePasswordOnlyIfThatServerIsThere() {
        routeToAPodThatIsNotKnown();
        third.silent();

        assertThat(run(claim(first, 1))).isEqualTo(APPLIED);
        assertThat(asked)
                .filteredOn(target -> target.ip().equals(third.node.ip))
                .extracting(ValkeyPort.Target::mustBe)
                .containsExactly(Optional.of(third.id()));
    }

    @Test
    void anotherServerAtTheAddressOfAnUnknownPrimaryPreventsNoPromotion() {
        routeToAPodThatIsNotKnown();
        third.node.id = new NodeId("f".repeat(40));

        assertThat(run(claim(first, 1))).isEqualTo(APPLIED);
        assertThat(routed()).contains(slice(first, 3));
    }

    @Test
    void aFailoverDoesNotWaitForAnAnswerOfThePrimaryThatHasEnded() {
        primaryHasEnded(1);
        second.node.recorded = false;
        third.node.recorded = false;

        assertThat(run(takeover(second, first))).isEqualTo(APPLIED);
        assertThat(asked).extracting(ValkeyPort.Target::name).doesNotContain(first.name());
    }

    @Test
    void aPrimaryWhoseNoteWasErasedGetsANewTerm() {
        healthy(2);
        first.note = "";
        first.node.noted = false;

        assertThat(run(new ValkeyAction.BumpEpoch(first.name(), first.id()))).isEqualTo(APPLIED);
        assertThat(Note.read(first.note)).contains(new Note.Leads(3));
        assertThat(routed()).contains(slice(first, 3));
    }

    @Test
    void anEmptyServerGetsNoTermByARaisedEpoch() {
        first.leads(1);

        assertThat(run(new ValkeyAction.BumpEpoch(second.name(), second.id()))).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @ParameterizedTest
    @EnumSource(names = {"GRACEFUL", "SPREAD"})
    void aPlannedFailoverEndsTheOldPrimaryAndPromotesTheReplica(ValkeyAction.Failover.Mode mode) {
        healthy(1);
        beforeWrite = () -> assertThat(first.stopped).isTrue();

        assertThat(run(new ValkeyAction.Failover(second.name(), second.id(), first.id(), mode)))
                .isEqualTo(APPLIED);
        assertThat(first.commands).doesNotContain("follow");
        assertThat(Note.read(second.note)).contains(new Note.Leads(2));
        assertThat(routed()).contains(slice(second, 2));
    }

    @Test
    void aReplicaThatLacksWritesIsNotPromotedInAPlannedFailover() {
        healthy(1);
        second.at(99);

        assertThat(run(handOver())).isInstanceOf(ActionResult.Unknown.class);
        assertThat(second.commands).isEmpty();
        assertThat(first.stopping).isFalse();
        assertThat(routed()).contains(slice(first, 1));
    }

    @Test
    void aPlannedFailoverIsDroppedIfThePrimaryHasStoppedAnswering() {
        healthy(1);
        StandaloneShard step = step();
        first.silent();

        assertThat(run(step, handOver())).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @Test
    void aPlannedFailoverIsDroppedIfAnotherServerHasBecomeThePrimary() {
        healthy(1);
        third.leads(2);

        assertThat(run(handOver())).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    private ValkeyAction handOver() {
        return new ValkeyAction.Failover(second.name(), second.id(), first.id(), ValkeyAction.Failover.Mode.GRACEFUL);
    }

    /** Another operator has created and promoted the third server. Only the EndpointSlice shows that so far. */
    private void routeToAPodThatIsNotKnown() {
        third.leads(2).node.vanished().recorded = false;
        route(third, 2);
    }
}
