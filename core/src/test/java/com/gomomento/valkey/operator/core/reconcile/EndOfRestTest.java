package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends the rest of a cluster, and when it gets its next plan. Times are seconds since the first step. */
class EndOfRestTest extends RestingCluster {

    static Stream<Named<Consumer<SceneNode>>> changes() {
        return Stream.of(
                Named.of("silence", node -> node.answers = false),
                Named.of("a broken link", node -> node.linkUp = false),
                Named.of("cluster_state:fail", node -> node.clusterOk = false),
                Named.of("an election", node -> node.succeeds(node.follows.orElseThrow(), 9)),
                Named.of(
                        "a forgotten peer",
                        node -> node.delusions.put(node.follows.orElseThrow().id, Optional.empty())),
                Named.of("a directive", node -> node.tells.put("rdbcompression", "yes")),
                Named.of("maxmemory", node -> node.maxBytes = 30 << 20),
                Named.of("more data", node -> node.usedBytes += 2 << 20),
                Named.of("more buffers", node -> node.keptBytes += 2 << 20),
                Named.of("twice the load", node -> node.commands *= 2),
                Named.of("a fork", node -> node.fork = Optional.of(new NodeReport.Fork(0, 0))),
                Named.of("a failed snapshot", node -> node.snapshotFailed = true),
                Named.of(
                        "an append-only file",
                        node -> node.appendOnlyFile = Optional.of(new AppendOnlyFile(0, 0, false, false, false, 0))));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeOfOneServerGetsAPlanAtTheNextLook(Consumer<SceneNode> change) {
        runUntil(5);
        change.accept(scene.node(2, 1));
        runUntil(10);

        assertThat(plans).containsExactly(0L, 10L);
    }

    @Test
    void aSilentServerIsNotAskedTwiceBeforeThePlan() {
        runUntil(5);
        scene.node(2, 1).answers = false;
        runUntil(10);

        assertThat(looks).containsExactly(0L, 5L, 10L);
    }

    @Test
    void answersAreNotPlannedWithObjectsThatHaveChangedMeanwhile() {
        runUntil(5);
        scene.node(2, 1).answers = false;
        scene.generation++;
        runUntil(10);

        assertThat(looks).containsExactly(0L, 5L, 10L, 10L);
        assertThat(scene.told.orElseThrow().observedGeneration()).isEqualTo(scene.generation);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void aLookForWhichTheOperatorWasTooSlowMakesNoPlanAndIsRepeatedEverMoreRarely(int servers) {
        runUntil(5);
        unread = scene.nodes.subList(0, servers);
        runUntil(20);
        unread = List.of();
        runUntil(29);

        assertThat(looks).containsExactly(0L, 5L, 10L, 11L, 12L, 14L, 18L, 26L);
        assertThat(plans).containsExactly(0L, 26L);
        assertThat(scene.ledger.pending()).isEmpty();
    }

    @Test
    void anOperatorThatStaysTooSlowSaysSoInTheStatus() {
        runUntil(5);
        unread = scene.nodes;
        runUntil(80);

        assertThat(plans).containsExactly(0L, 76L);
        assertThat(scene.told.orElseThrow().message()).contains("the operator was too slow to read the answer");
    }

    @Test
    void oneUnreadAnswerDoesNotHideAnotherServersSilence() {
        runUntil(5);
        unread = List.of(scene.node(0, 1));
        scene.node(2, 0).answers = false;
        runUntil(10);

        assertThat(plans).containsExactly(0L, 10L);
    }

    @Test
    void aChangeInKubernetesEndsTheRest() {
        runUntil(5);
        rest.end();
        runUntil(25);

        assertThat(plans).containsExactly(0L, 10L);
    }

    @Test
    void aClusterThatDiffersFromItsSpecDoesNotRest() {
        scene.node(2, 1).linkUp = false;
        runUntil(25);

        assertThat(plans).hasSameSizeAs(looks).hasSizeGreaterThan(5);
    }

    @Test
    void aClockThatIsSetBackEndsTheRest() {
        runUntil(5);
        scene.nodes.forEach(node -> node.commands = 0);
        scene.now = Scene.NOW.minusSeconds(3600);
        step();

        assertThat(plans).containsExactly(0L, -3600L);
    }
}
