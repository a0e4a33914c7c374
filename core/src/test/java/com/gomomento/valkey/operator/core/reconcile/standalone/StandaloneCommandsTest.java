package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.standalone.MemoryServer;
import com.gomomento.valkey.operator.core.standalone.Note;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a standalone server is told for each action that is no promotion. */
class StandaloneCommandsTest extends ShardFixture {

    @Test
    void aNewServerCopiesThePrimaryThatTheServiceNames() {
        route(first.leads(3), 3);

        assertThat(run(replicate(second, first))).isEqualTo(APPLIED);
        assertThat(second.source).isEqualTo(first.node.ip + ":6379");
        assertThat(Note.read(second.note))
                .contains(new Note.Follows(first.term(3), first.node.ip, second.answer().stream(), 0));
    }

    @Test
    void aReplicaFollowsTheNewPrimaryInTheStepOfTheFailoverAndNotesHowOldItsDataIs() {
        primaryHasEnded(3);
        StandaloneShard step = step();
        assertThat(run(step, takeover(second, first))).isEqualTo(APPLIED);
        step.observe(List.of(target(second)));

        assertThat(run(step, replicate(third, second))).isEqualTo(APPLIED);
        assertThat(Note.read(third.note))
                .contains(new Note.Follows(second.term(4), second.node.ip, third.answer().stream(), 3));
    }

    @Test
    void aReplicaThatWasRedirectedByHandFollowsItsPrimaryAgain() {
        healthy(2);
        second.linkedTo(third);

        assertThat(run(replicate(second, first))).isEqualTo(APPLIED);
        assertThat(second.source).isEqualTo(first.node.ip + ":6379");
    }

    @Test
    void aReplicaThatFollowsThePrimaryIsNotToldAgain() {
        healthy(1);

        assertThat(run(replicate(second, first))).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @Test
    void noServerCopiesAPrimaryBeforeTheServiceNamesIt() {
        primaryHasEnded(1);
        second.leads(2);

        assertThat(run(replicate(third, second))).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @Test
    void noServerCopiesAnEmptyOne() {
        route(first.leads(1), 1);
        second.follows(first, 1);

        assertThat(run(replicate(second, third))).isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @Test
    void aReplicaThatWasToldOfALaterTermDoesNotGoBackToAnEarlierOne() {
        route(first.leads(1), 1);
        second.ended();
        third.toldToFollow(second, 2, 1);

        assertThat(run(replicate(third, first)))
                .isEqualTo(new ActionResult.Rejected(
                        third.name() + " has been told of a later primary than " + first.name()));
        assertNoServerGotACommand();
    }

    @Test
    void thePrimaryIsNeverMadeAReplica() {
        healthy(1);

        assertThat(run(replicate(first, second))).isInstanceOf(ActionResult.Rejected.class);
        assertNoServerGotACommand();
    }

    @Test
    void directivesAreSetOnTheServerThatTheActionNames() {
        healthy(1);

        assertThat(run(setHz(second))).isEqualTo(APPLIED);
        assertThat(second.directives).isEqualTo(Map.of("hz", "20"));
        assertThat(first.directives).isEmpty();
    }

    @Test
    void anotherServerAtTheSameAddressGetsNoCommand() {
        ValkeyAction action = setHz(second);
        StandaloneShard step = step();
        second.node.id = new NodeId("f".repeat(40));

        assertThat(run(step, action)).isInstanceOf(ActionResult.Rejected.class);
        assertNoServerGotACommand();
    }

    @Test
    void aServerThatHasStoppedAnsweringGetsNoCommand() {
        StandaloneShard step = step();
        second.silent();

        assertThat(run(step, setHz(second))).isEqualTo(new ActionResult.Rejected(second.name() + ": no answer"));
        assertNoServerGotACommand();
    }

    @Test
    void anActionForAServerWithoutAnAddressIsRefusedAndTheNextOneRuns() {
        assertThat(step().execute(
                                new TreeMap<>(Map.of(first.name(), target(first))),
                                List.of(setHz(second), setHz(first))))
                .containsExactly(new ActionResult.Rejected("no address of " + second.name() + " is known"), APPLIED);
    }

    @Test
    void serversNeedNoIntroduction() {
        third.ended();
        ValkeyAction.Peer peer = new ValkeyAction.Peer(third.name(), third.id(), third.node.ip);

        assertThat(run(new ValkeyAction.Meet(first.name(), first.id(), List.of(peer))))
                .isEqualTo(DONE);
        assertNoServerGotACommand();
    }

    @Test
    void slotsCannotBeMoved() {
        first.leads(1);
        ValkeyAction.Peer peer = new ValkeyAction.Peer(second.name(), second.id(), second.node.ip);

        assertThat(run(new ValkeyAction.MoveSlots(
                        first.name(), first.id(), peer, SlotSet.ALL, ValkeyAction.MoveSlots.Method.ATOMIC)))
                .isEqualTo(new ActionResult.Rejected("standalone servers have no slots"));
    }

    private static ValkeyAction replicate(MemoryServer replica, MemoryServer primary) {
        return new ValkeyAction.Replicate(replica.name(), replica.id(), primary.id());
    }

    private static ValkeyAction setHz(MemoryServer server) {
        return new ValkeyAction.SetDirectives(server.name(), server.id(), new TreeMap<>(Map.of("hz", "20")));
    }
}
