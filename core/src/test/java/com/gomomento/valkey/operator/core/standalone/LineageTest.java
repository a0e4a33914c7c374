package com.gomomento.valkey.operator.core.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Who the primary is, when several servers have been one. */
class LineageTest {

    private static final String OLD_STREAM = "a".repeat(40);
    private static final String NEW_STREAM = "b".repeat(40);

    private final Scene scene = Scene.active(1, 2);
    private final SceneNode first = scene.node(0, 0);
    private final SceneNode second = scene.node(0, 1);
    private final SceneNode third = scene.node(0, 2);
    private final SortedMap<NodeName, StandaloneReport> reports = new TreeMap<>();
    private ClientObjects objects = ClientObjects.NONE;

    @Test
    void theLaterTermWinsOverMoreData() {
        leads(first, 1, 900);
        leads(second, 2, 100);
        route(first, 1);

        assertThat(lineage().winner()).contains(new Term(2, second.id));
        assertThat(lineage().isRouted()).isFalse();
        assertThat(lineage().superseded()).extracting(StandaloneServer::name).containsExactly(first.name);
        assertThat(OneShard.of(lineage()).get(first.name)).isInstanceOf(NodeReport.Unreachable.class);
    }

    @Test
    void ofEqualTermsTheOneWinsThatClientsHaveReached() {
        leads(first, 2, 900);
        leads(second, 2, 100);
        route(second, 2);

        assertThat(lineage().winner()).contains(new Term(2, second.id));
        assertThat(lineage().isRouted()).isTrue();
    }

    @Test
    void aSilentPrimaryKeepsItsTermWhileItsPodMayRun() {
        leads(first, 1, 900);
        silent(second);
        route(second, 2);

        assertThat(lineage().winner()).contains(new Term(2, second.id));
        assertThat(lineage().primary()).isEmpty();
    }

    @Test
    void aPrimaryThatOutlivesAllLaterDataNeedsANewTerm() {
        leads(first, 1, 900);
        second.phase = PodView.Phase.FAILED;
        route(second, 2);

        assertThat(lineage().winner()).contains(new Term(1, first.id));
        assertThat(lineage().needsNewTerm(lineage().primary().orElseThrow())).isTrue();
        assertThat(lineage().latestTerm()).isEqualTo(2);
    }

    @Test
    void aTermLivesOnInAReplicaOfItsEndedPrimary() {
        leads(first, 1, 900);
        second.phase = PodView.Phase.FAILED;
        follows(third, second, 2, NEW_STREAM, 100);

        assertThat(lineage().winner()).contains(new Term(2, second.id));
    }

    @Test
    void aReplicaThatNeverReachedTheLastPrimaryIsNoHeirBesideOneThatDid() {
        first.phase = PodView.Phase.FAILED;
        follows(second, first, 2, OLD_STREAM, 900);
        follows(third, first, 2, NEW_STREAM, 100);

        assertThat(OneShard.of(lineage()).values())
                .map(report -> ((NodeReport.Reachable) report).offset().bytes())
                .containsExactlyInAnyOrder(0L, 100L);
    }

    /** Otherwise the third would be promoted, and the second would be stopped with its writes. */
    @Test
    void anAnswerFromBeforeAPromotionDoesNotCount() {
        first.phase = PodView.Phase.FAILED;
        follows(second, first, 1, NEW_STREAM, 100);
        follows(third, second, 2, OLD_STREAM, 100);

        assertThat(lineage().winner()).contains(new Term(2, second.id));
        assertThat(OneShard.of(lineage()).get(second.name)).isInstanceOf(NodeReport.Unreachable.class);
    }

    @Test
    void notesAreReadAsTheyWereWrittenAndOtherTextsAreNone() {
        for (Note note :
                List.of(new Note.Leads(7), new Note.Follows(new Term(7, first.id), "fd00::1", OLD_STREAM, 0))) {
            assertThat(Note.read(note.text())).contains(note);
        }
        assertThat(List.of("", "primary-0", "primary-" + "9".repeat(30), "replica-1", "my-name"))
                .allMatch(text -> Note.read(text).isEmpty());
    }

    private void leads(SceneNode node, long term, long offset) {
        answers(node, Optional.empty(), offset, NEW_STREAM, new Note.Leads(term));
    }

    /** It was told to follow while it had the old stream, with data of the term before. Its link is down. */
    private void follows(SceneNode node, SceneNode primary, long term, String stream, long offset) {
        answers(
                node,
                Optional.of(new NodeReport.ReplicaLink(false, false, OptionalLong.of(1), primary.ip)),
                offset,
                stream,
                new Note.Follows(new Term(term, primary.id), primary.ip, OLD_STREAM, term - 1));
    }

    private void answers(SceneNode node, Optional<NodeReport.ReplicaLink> link, long offset, String stream, Note note) {
        reports.put(
                node.name,
                new StandaloneReport.Answer(
                        node.id,
                        "9.1.2",
                        link,
                        new ReplicationOffset(offset),
                        stream,
                        Set.of(),
                        note.text(),
                        false,
                        new NodeReport.MemoryUse(1, 2),
                        new TreeMap<>(),
                        NodeReport.Load.NONE));
    }

    private void silent(SceneNode node) {
        reports.put(
                node.name,
                new StandaloneReport.Silence(
                        new NodeReport.Unreachable(NodeReport.Unreachable.Reason.OTHER, "no answer")));
    }

    private void route(SceneNode node, long term) {
        objects = ClientObjects.of(List.of(new ClientObjects.Seen(
                ClientObject.EndpointSlice.ofPrimary(node.name, node.ip, new Term(term, node.id)),
                "uid",
                "1",
                true,
                Optional.empty())));
    }

    private Lineage lineage() {
        return new Lineage(
                reports,
                name -> scene.node(name).ip,
                scene.observation().kubernetes().withClientObjects(objects));
    }
}
