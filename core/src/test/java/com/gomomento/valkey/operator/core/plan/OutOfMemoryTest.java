package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What users read of a server that the kernel has killed because its container was out of memory. */
class OutOfMemoryTest {

    private static final Instant KILLED_AT = Scene.NOW.minusSeconds(2);
    private static final String ADVICE =
            "; raise resources.memory. If the data was near maxmemory, a lower maxmemory helps, too. If it was far below, look for a client"
                    + " with a script that needs much memory, or with very many scripts, watched keys or channels";

    private static Optional<String> told(ClusterStatus status, String type) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(type))
                .peek(condition -> assertThat(condition.holds()).isTrue())
                .map(ClusterStatus.Condition::message)
                .findFirst();
    }

    private static void killed(SceneNode node, Instant at) {
        node.died("OOMKilled", 137, "");
        node.exit = Optional.of(new PodView.Exit("OOMKilled", Optional.of(137), "", Optional.of(at)));
    }

    private static String sentence(SceneNode node, Instant at, String more) {
        return "pod " + node.name + " ran out of memory and was killed at " + at + ": limit 100 MiB" + more;
    }

    @Test
    void aKillIsToldWithItsTimeTheLimitAndWhatWasUsed() {
        Scene scene = Scene.active(3, 1);
        SceneNode victim = scene.node(1, 1);
        victim.usedBytes = 77L << 20;
        victim.maxBytes = 80L << 20;
        assertThat(told(scene.planAndRemember().status(), "OutOfMemory")).isEmpty();

        killed(victim, KILLED_AT);
        Plan plan = scene.planAndRemember();
        assertThat(told(plan.status(), "OutOfMemory"))
                .contains(sentence(victim, KILLED_AT, ", data 77 MiB when last seen, maxmemory 80 MiB") + ADVICE);
        assertThat(plan.status().message()).contains("replacing pod " + victim.name + " (OOMKilled: out of memory)");
        assertThat(told(scene.planAndRemember().status(), "OutOfMemory").orElseThrow())
                .as("while the pod is still there")
                .contains("data 77 MiB when last seen");
    }

    @Test
    void aKillIsLoggedOnceHoweverLongThePodStays() {
        Scene scene = Scene.active(3, 1);
        killed(scene.node(1, 1), KILLED_AT);
        String line = "node ran out of memory and was killed";
        Plan first = scene.planAndRemember();
        assertThat(first.events())
                .filteredOn(event -> event.message().equals(line))
                .singleElement()
                .satisfies(event -> assertThat(event.fields())
                        .containsEntry("node", scene.node(1, 1).name.value())
                        .containsEntry("memory", "limit 100 MiB"));

        scene.told = Optional.of(first.status());
        for (int i = 0; i < 3; i++) {
            scene.now = scene.now.plusSeconds(40);
            assertThat(scene.planAndRemember().events())
                    .extracting(Journal.Entry::message)
                    .doesNotContain(line);
        }
    }

    /** Nobody looks within the seconds for which the dead pod is there, and the operator may have been restarted since. */
    @Test
    void aKillStaysToldForADayAfterItsPodIsGone() {
        Scene scene = Scene.active(3, 1);
        killed(scene.node(1, 1), KILLED_AT);
        ClusterStatus then = scene.plan().status();
        String told = told(then, "OutOfMemory").orElseThrow();

        Scene later = Scene.active(3, 1);
        later.told = Optional.of(then);
        later.now = KILLED_AT.plus(Duration.ofHours(24)).minusSeconds(1);
        ClusterStatus whole = later.plan().status();
        assertThat(whole.message()).isEmpty();
        assertThat(told(whole, "OutOfMemory")).contains(told);
        later.now = KILLED_AT.plus(Duration.ofHours(24));
        assertThat(told(later.plan().status(), "OutOfMemory")).isEmpty();
    }

    @Test
    void theLatestKillsAreToldLatestFirst() {
        Scene scene = Scene.active(3, 1);
        killed(scene.node(1, 1), KILLED_AT);
        scene.told = Optional.of(scene.plan().status());
        killed(scene.node(2, 1), KILLED_AT.plusSeconds(1));
        assertThat(told(scene.plan().status(), "OutOfMemory"))
                .contains(sentence(scene.node(2, 1), KILLED_AT.plusSeconds(1), "") + "; "
                        + sentence(scene.node(1, 1), KILLED_AT, "") + ADVICE);
    }

    @Test
    void theLimitIsTheOneThatWasInForce() {
        Scene scene = Scene.active(3, 1);
        SceneNode victim = scene.node(1, 1);
        killed(victim, KILLED_AT);
        PodView.Limits raised = new PodView.Limits(1000, 150L << 20);
        victim.sizing = Optional.of(new PodView.Sizing(raised, raised, Optional.empty()));
        assertThat(told(scene.plan().status(), "OutOfMemory").orElseThrow()).contains("limit 150 MiB;");
    }

    /** A sidecar that was killed is not the server. */
    @Test
    void theEndOfAnotherContainerIsNoKillOfTheNode() {
        Scene scene = Scene.active(3, 1);
        scene.node(1, 1).exit = Optional.of(new PodView.Exit("OOMKilled", Optional.empty(), "container log-agent"));
        assertThat(told(scene.plan().status(), "OutOfMemory")).isEmpty();
    }

    @Test
    void aLossOfDataNamesTheKillAsItsCause() {
        Scene scene = Scene.active(3, 0);
        killed(scene.node(1, 0), KILLED_AT);
        assertThat(told(scene.plan().status(), "DataLost").orElseThrow())
                .startsWith("every copy of shard 1 was lost")
                .contains("; " + sentence(scene.node(1, 0), KILLED_AT, "") + ADVICE);
    }

    /** By then, nothing else is left that tells why. */
    @Test
    void aLossOfAllNodesNamesTheKillsAsItsCause() {
        Scene scene = Scene.active(1, 0);
        killed(scene.node(0, 0), KILLED_AT);
        ClusterStatus then = scene.planAndRemember().status();

        Scene anew = Scene.of(1, 0).withFreshNodes();
        anew.formed = true;
        anew.told = Optional.of(then);
        assertThat(told(anew.plan().status(), "DataLost").orElseThrow())
                .startsWith("all pods were lost with their data")
                .contains("; " + sentence(scene.node(0, 0), KILLED_AT, "") + ADVICE);
    }

    @Test
    void whatAnotherReleaseHasPublishedInOtherWordsIsNeitherLostNorRepeated() {
        Scene scene = Scene.active(3, 1);
        SceneNode victim = scene.node(1, 1);
        killed(victim, KILLED_AT);
        String kill = "at " + KILLED_AT + ", the kernel ended " + victim.name;
        String loss = "some keys are gone; confirm with " + Markers.PREFIX + "acknowledge-data-loss=17";
        ClusterStatus then = ClusterStatus.builder(ClusterState.ACTIVE, 1)
                .conditions(List.of(
                        new ClusterStatus.Condition("OutOfMemory", true, "NodeKilled", kill + "; buy memory"),
                        new ClusterStatus.Condition("DataLost", true, "NoCopyLeft", loss)))
                .shards(3)
                .readyNodes(6)
                .desiredNodes(6)
                .slotsAssigned(16_384)
                .endpoint("cache:6379")
                .build();

        ClusterStatus now = scene.plan(then).status();
        assertThat(told(now, "OutOfMemory")).contains(kill + ADVICE);
        assertThat(told(now, "DataLost")).contains(loss);
    }

    @Test
    void anInputThatCannotBeUsedHidesNoKill() {
        Scene scene = Scene.active(3, 1);
        killed(scene.node(1, 1), KILLED_AT);
        ClusterStatus then = scene.plan().status();

        Scene later = Scene.active(3, 1);
        later.unusable = Optional.of("ValkeyConfig config does not exist");
        later.nodes.forEach(node -> node.ofOldRelease = true);
        assertThat(told(later.plan(then).status(), "OutOfMemory")).isEqualTo(told(then, "OutOfMemory"));
    }
}
