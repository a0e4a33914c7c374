package com.gomomento.valkey.operator.core.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which server is the primary, when several servers have been one. */
class LineageTest extends StandaloneFixture {

    @Test
    void newServersHaveNoPrimary() {
        assertThat(lineage().winner()).isEmpty();
        assertThat(lineage().isRouted()).isFalse();
        assertThat(lineage().superseded()).isEmpty();
        assertThat(lineage().latestTerm()).isZero();
    }

    @Test
    void theLaterTermWinsOverMoreData() {
        first.leads(1).at(900);
        second.leads(2).at(100);
        route(first, 1);

        assertThat(lineage().winner()).contains(second.term(2));
        assertThat(lineage().isRouted()).isFalse();
        assertThat(lineage().superseded()).extracting(StandaloneServer::name).containsExactly(first.name());
        assertThat(OneShard.of(lineage()).get(first.name())).isInstanceOf(NodeReport.Unreachable.class);
    }

    @Test
    void ofEqualTermsTheOneWinsThatClientsHaveReached() {
        first.leads(2).at(900);
        second.leads(2).at(100);
        route(second, 2);

        assertThat(lineage().winner()).contains(second.term(2));
        assertThat(lineage().isRouted()).isTrue();
    }

    @Test
    void ofEqualTermsThatNoClientHasReachedTheOneWithMoreDataWins() {
        first.leads(2).at(100);
        second.leads(2).at(900);
        third.leads(2).at(500);

        assertThat(lineage().winner()).contains(second.term(2));
    }

    @Test
    void aServerThatWasPromotedTwiceCountsWithItsLaterTerm() {
        healthy(1);
        first.leads(3);
        second.leads(2);

        assertThat(lineage().winner()).contains(first.term(3));
        assertThat(lineage().latestTerm()).isEqualTo(3);
    }

    @Test
    void aSilentPrimaryKeepsItsTermWhileItsPodMayRun() {
        first.leads(1).at(900);
        second.silent();
        route(second, 2);

        assertThat(lineage().winner()).contains(second.term(2));
        assertThat(lineage().primary()).isEmpty();
    }

    @Test
    void aSilentPrimaryWithoutARecordedIdIsKnownByItsAddress() {
        first.leads(1);
        second.silent().node.noted = false;
        route(second, 2);
        assertThat(lineage().winner()).contains(second.term(2));

        second.node.ip = "10.0.0.99";
        assertThat(lineage().winner()).contains(first.term(1));
    }

    @Test
    void aPrimaryMayRunOnAfterItsPodWasDeletedByForce() {
        first.leads(1);
        second.silent().node.vanished().runsOn = true;
        route(second, 2);

        assertThat(lineage().winner()).contains(second.term(2));
    }

    @Test
    void anotherSilentServerDoesNotKeepTheTermOfAnEndedPrimary() {
        first.leads(1);
        second.ended();
        third.silent();
        route(second, 2);

        assertThat(lineage().winner()).contains(first.term(1));
    }

    @Test
    void aPrimaryThatOutlivesAllLaterDataNeedsANewTerm() {
        first.leads(1).at(900);
        second.ended();
        route(second, 2);

        assertThat(lineage().winner()).contains(first.term(1));
        assertThat(needsNewTerm()).isTrue();
        assertThat(lineage().latestTerm()).isEqualTo(2);
    }

    @Test
    void aPrimaryNeedsANewTermIfTheServiceHasNamedAnotherServerWithTheSameNumber() {
        first.leads(2);
        second.ended();
        route(second, 2);

        assertThat(needsNewTerm()).isTrue();
    }

    @Test
    void aPrimaryKeepsItsTermWhileTheServiceNamesItOrAnEarlierOne() {
        first.leads(2);
        second.ended();
        route(second, 1);
        assertThat(needsNewTerm()).isFalse();

        route(first, 2);
        assertThat(needsNewTerm()).isFalse();
    }

    @Test
    void aPrimaryWhoseNoteWasErasedStaysThePrimaryAndNeedsANewTerm() {
        healthy(2);
        first.note = "";

        assertThat(lineage().primary().map(StandaloneServer::name)).contains(first.name());
        assertThat(needsNewTerm()).isTrue();
    }

    @Test
    void aPrimaryThatWasMadeAReplicaByHandNeedsANewTerm() {
        healthy(2);
        first.linkedTo(second);

        assertThat(needsNewTerm()).isTrue();
    }

    @Test
    void aTermLivesOnInAReplicaOfItsEndedPrimary() {
        first.leads(1).at(900);
        second.ended();
        third.follows(second, 2).losesLink().at(100);

        assertThat(lineage().winner()).contains(second.term(2));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, false", "3, true"})
    void aReplicaThatNeverReachedItsEndedPrimaryOutranksALivingOneOnlyWithLaterData(long termOfData, boolean outranks) {
        first.leads(2);
        second.ended();
        third.toldToFollow(second, 4, termOfData);

        assertThat(lineage().winner()).contains(outranks ? second.term(4) : first.term(2));
    }

    @Test
    void aReplicaOfAnotherPrimaryDoesNotKeepAnEndedTermAlive() {
        first.leads(1);
        second.ended();
        third.follows(first, 1);
        route(second, 2);

        assertThat(lineage().winner()).contains(first.term(1));
    }

    @Test
    void noTermIsInForceOnceItsPrimaryAndAllItsReplicasHaveEnded() {
        healthy(2);
        servers.forEach(MemoryServer::ended);

        assertThat(lineage().winner()).isEmpty();
        assertThat(lineage().latestTerm()).isEqualTo(2);
    }

    /** Otherwise the third would be promoted, and the second would be stopped with its writes. */
    @Test
    void anAnswerFromBeforeAPromotionDoesNotCount() {
        first.ended();
        second.follows(first, 1).losesLink().at(100);
        third.toldToFollow(second, 2, 1).at(100);

        assertThat(lineage().winner()).contains(second.term(2));
        assertThat(lineage().primary()).isEmpty();
        assertThat(OneShard.of(lineage()).get(second.name()))
                .isEqualTo(new NodeReport.Unreachable(
                        NodeReport.Unreachable.Reason.OTHER, "it was promoted after it had answered"));
    }

    @Test
    void theDataOfAReplicaStaysAsOldAsItWasUntilItReachesItsNewPrimary() {
        first.leads(5);
        second.toldToFollow(first, 5, 3);
        assertThat(termOfData(second)).isEqualTo(3);

        second.linkedTo(first);
        assertThat(termOfData(second)).isEqualTo(5);
    }

    @Test
    void aLinkToAnotherServerThanItsPrimaryDoesNotMakeTheDataOfAReplicaNewer() {
        first.leads(5);
        second.toldToFollow(first, 5, 3).linkedTo(third);

        assertThat(termOfData(second)).isEqualTo(3);
    }

    @Test
    void theDataOfAReplicaIsFromTheLatestTermOfItsPrimary() {
        healthy(1);
        first.leads(4);

        assertThat(termOfData(second)).isEqualTo(4);
    }

    @Test
    void aNewServerAndAReplicaWhoseFullSyncBrokeOffHaveNoData() {
        first.leads(5);
        second.toldToFollow(first, 5, 3).link =
                Optional.of(new NodeReport.ReplicaLink(false, false, OptionalLong.of(1), first.node.ip, true));

        assertThat(termOfData(second)).isZero();
        assertThat(termOfData(third)).isZero();
    }

    @Test
    void notesAreReadAsTheyWereWrittenAndOtherTextsAreNone() {
        for (Note note : List.of(new Note.Leads(7), new Note.Follows(first.term(7), "fd00::1", "a".repeat(40), 0))) {
            assertThat(Note.read(note.text())).contains(note);
        }
        assertThat(List.of("", "primary-0", "primary-" + "9".repeat(30), "replica-1", "my-name"))
                .allMatch(text -> Note.read(text).isEmpty());
    }

    private boolean needsNewTerm() {
        return lineage().needsNewTerm(lineage().primary().orElseThrow());
    }

    private long termOfData(MemoryServer server) {
        return lineage().termOfData(lineage().server(server.id()).orElseThrow());
    }
}
