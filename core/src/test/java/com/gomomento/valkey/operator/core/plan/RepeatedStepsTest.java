package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Steps that fail each time, and waits that don't end. Without a limit, clients would be disturbed for ever, or nobody would be told. */
class RepeatedStepsTest {

    private static final String DELAY = "repl-diskless-sync-delay";

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    /** Plans after some time. The primary takes new directives. Other actions are accepted and have no effect. */
    private Plan after(long seconds) {
        scene.now = scene.now.plusSeconds(seconds);
        Plan plan = scene.planAndRemember();
        SortedMap<String, Instant> pending = new TreeMap<>();
        actions(plan, Failover.class)
                .forEach(failover -> pending.put(failover.key(), scene.now.plus(failover.settles())));
        actions(plan, SetDirectives.class).forEach(set -> primary.tells.putAll(set.changes()));
        scene.ledger = scene.ledger.withResults(Map.of(), pending, Map.of());
        return plan;
    }

    private long handoversWithin(Duration time) {
        return LongStream.range(0, time.toSeconds() / 20)
                .map(_ -> actions(after(20), Failover.class).size())
                .sum();
    }

    @Test
    void aHandoverThatAlwaysFailsIsTriedAgainOnlyWhenSomethingHasChanged() {
        Plans.outdate(scene, primary);
        scene.add(0, 0).joinedUnder(primary);
        primary.commands = 1_000;

        assertThat(handoversWithin(Duration.ofHours(1))).isEqualTo(5);
        assertThat(after(20).status().message()).contains("has failed 5 times in a row", "delete the pod of a replica");

        primary.commands = 0;
        assertThat(handoversWithin(Duration.ofMinutes(20)))
                .as("once writes have stopped")
                .isEqualTo(1);

        primary.commands = 1_000;
        assertThat(handoversWithin(Duration.ofMinutes(20)))
                .as("under the load that it has failed with")
                .isZero();

        scene.generation++;
        assertThat(handoversWithin(Duration.ofMinutes(20)))
                .as("after a change of the spec")
                .isEqualTo(1);
    }

    private void syncsFail() {
        primary.tells = new TreeMap<>(ServerConfig.COPY_DEFAULTS);
        replica.linkUp = false;
        after(0);
    }

    @Test
    void aFullSyncThatKeepsFailingIsToldAndWaitsEverLonger() {
        syncsFail();
        assertThat(after(119).status().message()).doesNotContain("full sync");
        assertThat(primary.tells).containsEntry(DELAY, "0");

        assertThat(after(1).status().message())
                .contains("replica " + replica.name + " has not finished a full sync from " + primary.name);
        List<String> pauses = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            pauses.add(primary.tells.get(DELAY));
            after(120);
        }

        assertThat(pauses).containsExactly("30", "60", "120", "240", "300", "300");
    }

    @Test
    void thePauseEndsOnlyWhenTheReplicaStaysInSync() {
        syncsFail();
        replica.linkUp = true;
        after(100);
        replica.linkUp = false;
        after(20);
        assertThat(primary.tells).containsEntry(DELAY, "30");

        replica.linkUp = true;
        assertThat(after(1).status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(primary.tells).containsEntry(DELAY, "30");
        after(30);
        after(1);

        assertThat(primary.tells).containsEntry(DELAY, "0");
    }

    @Test
    void aNewReplicaDoesNotWaitForTheFailuresOfAnother() {
        syncsFail();
        after(600);

        scene.replicas = 2;
        scene.add(0, 2).joinedUnder(primary).linkUp = false;
        after(1);

        assertThat(primary.tells).containsEntry(DELAY, "0");
    }

    @Test
    void aLargeShardGetsMoreTimeForItsFullSync() {
        scene.resources = new Resources("1", "64Gi", 64L << 30);
        primary.usedBytes = 40L << 30;
        syncsFail();

        assertThat(after(600).status().message()).doesNotContain("full sync");
        assertThat(after(600).status().message()).contains("full sync");
    }

    private void longSyncBegins() {
        scene.resources = new Resources("1", "256Gi", 256L << 30);
        primary.usedBytes = 160L << 30;
        syncsFail();
        replica.loads = true;
        after(0);
    }

    @Test
    void aLongFullSyncHidesNoOtherTrouble() {
        scene.replicas = 2;
        scene.add(0, 2).joinedUnder(primary).answers = false;
        longSyncBegins();
        // The reason changes once, when the other pods have had time to miss the silent one.
        after(60);

        assertThat(after(900).status().condition("NeedsAttention").orElseThrow().message())
                .contains("no progress since");
    }

    @Test
    void aLongFullSyncCallsForAPersonOnlyOnceItIsOverdue() {
        longSyncBegins();
        assertThat(after(900).status().condition("NeedsAttention")).isEmpty();

        after(7200);
        assertThat(after(900).status().condition("NeedsAttention").orElseThrow().message())
                .contains("no progress since");
    }

    @Test
    void aWaitThatLooksLikeProgressCallsForAPersonAfterAQuarterOfAnHour() {
        replica.ready = false;
        after(0);
        assertThat(after(899).status().condition("NeedsAttention")).isEmpty();

        assertThat(after(1).status().condition("NeedsAttention").orElseThrow().message())
                .contains("no progress since 2026-11-30T12:00:00Z");

        replica.ready = true;
        assertThat(after(1).status().condition("NeedsAttention")).isEmpty();
    }

    /** A webhook has removed the pod's affinity. Each successor would be placed beside the primary again. */
    @Test
    void aPodThatRunsWhereItWasNotAllowedToIsNotMovedAgain() {
        Stream.of("machine-0", "machine-1")
                .forEach(name -> scene.machines.put(name, new Machine(new TreeMap<>(), List.of())));
        replica.machine = primary.machine;
        replica.annotations =
                Optional.of(new TreeMap<>(replica.pod().orElseThrow().annotations()));
        replica.annotations.orElseThrow().put(Markers.AVOIDS, "");
        assertThat(actions(scene.plan(), CreateMember.class)).hasSize(1);

        replica.annotations.orElseThrow().put(Markers.AVOIDS, primary.machine);

        assertThat(actions(scene.plan(), CreateMember.class)).isEmpty();
        assertThat(scene.plan().status().condition("SingleMachineRisk")).isPresent();
    }
}
