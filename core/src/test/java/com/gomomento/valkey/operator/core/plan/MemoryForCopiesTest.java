package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static com.gomomento.valkey.operator.core.plan.ResizablePods.MIB;
import static com.gomomento.valkey.operator.core.plan.ResizablePods.sized;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Replicate;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pod gets more memory for as long as its server is copied, or the copy waits. */
class MemoryForCopiesTest {

    private final Scene scene = ResizablePods.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    /** A full primary under writes, and a new replica that has met it. */
    private void newReplica() {
        primary.usedBytes = 90 * MIB;
        primary.commands = 10_000;
        replica.follows = Optional.empty();
        replica.copied = false;
        replica.linkUp = false;
    }

    /** It has the room for a copy of what it holds now, but its answer may be a second old. */
    @Test
    void aPrimaryThatFillsQuicklyGetsMemoryBeforeItIsCopied() {
        newReplica();
        primary.usedBytes = 45 * MIB;
        primary.commands = 40_000;
        primary.bytesPerCommand = 400;
        assertThat(actions(scene.plan(), Replicate.class)).isEmpty();

        primary.bytesPerCommand = 40;
        assertThat(actions(scene.plan(), Replicate.class)).hasSize(1);
    }

    @Test
    void aFullPrimaryGetsMemoryBeforeItIsCopied() {
        newReplica();
        Plan first = scene.planAndRemember();
        assertThat(actions(first, Replicate.class)).isEmpty();
        assertThat(first.status().message()).contains("once " + primary.name + " has the memory for a full sync");
        Aftermath.settle(scene);
        assertThat(replica.follows).contains(primary);
        assertThat(primary.sizing.orElseThrow().inForce().memoryBytes()).isGreaterThan(110 * MIB);
    }

    @Test
    void aFullPrimaryGetsMemoryForAReplicaThatIsInSyncWithAnotherShard() {
        Scene two = ResizablePods.active(2, 1);
        SceneNode full = two.node(0, 0);
        full.usedBytes = 90 * MIB;
        full.commands = 10_000;
        two.node(0, 1).follows = Optional.of(two.node(1, 0));
        assertThat(two.plan().status().message()).contains("has the memory for a full sync");

        Aftermath.settle(two);

        assertThat(two.node(0, 1).follows).contains(full);
    }

    @Test
    void theMemoryForACopyIsTakenBackAfterIt() {
        newReplica();
        Aftermath.settle(scene);
        replica.linkUp = true;
        replica.syncing = false;
        Aftermath.settle(scene);
        assertThat(primary.sizing).isEqualTo(sized(100));
        assertThat(primary.annotations.orElseThrow()).containsEntry(Markers.RESIZED_TO, "");
    }

    @ParameterizedTest
    @CsvSource({
        "admission webhook denied the request, 9, 1",
        "admission webhook denied the request, 10, 0",
        "memory limits cannot be decreased, 1, 0"
    })
    void onlyAWebhookIsAskedAgainToTakeTheMemoryForACopyBack(String refusal, int times, int resizes) {
        newReplica();
        Aftermath.settle(scene);
        replica.linkUp = true;
        replica.syncing = false;
        String key = only(scene.plan(), ResizePod.class).key();
        scene.ledger = scene.ledger.withResults(
                Map.of(key, new Ledger.Refusal(refusal, true, times, scene.now)),
                scene.ledger.pending(),
                scene.ledger.directives());

        assertThat(actions(scene.plan(), ResizePod.class)).hasSize(resizes);
    }

    @Test
    void anIdlePrimaryIsCopiedAtOnce() {
        newReplica();
        primary.commands = 0;
        assertThat(actions(scene.plan(), Replicate.class)).hasSize(1);
        assertThat(actions(scene.plan(), MarkPod.class)).isEmpty();
    }

    @Test
    void aCopyThatDoesNotFitWaitsForFewerWrites() {
        newReplica();
        scene.nodes.forEach(node -> node.sizing = Optional.empty());
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, Replicate.class)).isEmpty();
        assertThat(plan.status().message()).contains(primary.name + " lacks").contains("can't resize a running pod");
        primary.commands = 10;
        scene.now = scene.now.plusSeconds(6);
        assertThat(actions(scene.plan(), Replicate.class)).hasSize(1);
    }

    /** A slow step has read its count of changes a second late, so the next count is no higher. */
    @Test
    void aCopyThatDoesNotFitIsNotBegunAfterOneLowCount() {
        newReplica();
        scene.nodes.forEach(node -> node.sizing = Optional.empty());
        primary.commands = 4_000;
        primary.bytesPerCommand = 10;
        primary.countedAt = Optional.of(scene.now.plusSeconds(1));
        assertThat(actions(scene.planAndRemember(), Replicate.class)).isEmpty();

        scene.now = scene.now.plusSeconds(1);

        assertThat(actions(scene.plan(), Replicate.class)).isEmpty();
    }

    /** A replica that was cut off for long copies everything again, and nobody asks the operator first. */
    @Test
    void aFullPrimaryLetsReplicasWaitForACopy() {
        primary.tells = new TreeMap<>(ServerConfig.COPY_DEFAULTS);
        primary.usedBytes = 90 * MIB;
        primary.commands = 10_000;
        SetDirectives closed = only(scene.planAndRemember(), SetDirectives.class);
        assertThat(closed.changes())
                .containsOnlyKeys("repl-diskless-sync-delay")
                .containsValue("60");
        primary.tells.putAll(closed.changes());
        replica.linkUp = false;
        primary.sizing = sized(300);
        assertThat(only(scene.planAndRemember(), SetDirectives.class).changes()).containsValue("0");
    }

    @Test
    void aDeletedReplicaWaitsForItsCopyUntilItsServerHasEnded() {
        primary.tells = new TreeMap<>(ServerConfig.COPY_DEFAULTS);
        primary.tells.put("repl-diskless-sync-delay", "60");
        primary.usedBytes = 90 * MIB;
        primary.commands = 10_000;
        scene.replicas = 0;
        replica.frozen().terminating = true;
        assertThat(actions(scene.plan(), SetDirectives.class)).isEmpty();

        scene.nodes.remove(replica);
        assertThat(only(scene.plan(), SetDirectives.class).changes()).containsValue("0");
    }

    /** Pods that an earlier release made compress what they send, which costs twice the memory. */
    @Test
    void serversOfEarlierReleasesGetTheDefaultsForCopies() {
        primary.tells = new TreeMap<>(ServerConfig.COPY_DEFAULTS);
        primary.tells.put("rdbcompression", "yes");
        assertThat(only(scene.plan(), SetDirectives.class).changes()).containsOnlyKeys("rdbcompression");
    }

    @Test
    void whatTheUserSaysAboutCopiesStays() {
        scene.directives.put("rdbcompression", "yes");
        scene.nodes.forEach(node -> node.annotations.orElseThrow().put(Markers.DIRECTIVES, "rdbcompression yes\n"));
        primary.tells = new TreeMap<>(ServerConfig.COPY_DEFAULTS);
        primary.tells.put("rdbcompression", "yes");
        assertThat(actions(scene.plan(), SetDirectives.class)).isEmpty();
    }

    /** Moving slots forks, too. */
    @Test
    void aFullPrimaryGetsMemoryBeforeItsSlotsMove() {
        growForAMove();

        assertThat(actions(scene.plan(), ValkeyAction.MoveSlots.class)).hasSize(1);
    }

    @Test
    void aSourceKeepsItsMemoryInTheStepThatBeginsItsMove() {
        growForAMove();
        primary.usedBytes = 60 * MIB;

        Plan move = scene.plan();
        assertThat(actions(move, ValkeyAction.MoveSlots.class)).hasSize(1);
        assertThat(actions(move, ResizePod.class)).isEmpty();
    }

    private void growForAMove() {
        primary.usedBytes = 95 * MIB;
        primary.commands = 50_000;
        scene.shards = 2;
        SceneNode fresh = scene.addEmptyShard(1);
        fresh.maxBytes = 300 * MIB;
        SceneNode mate = scene.add(1, 1).joinedUnder(fresh);
        mate.maxBytes = 300 * MIB;
        scene.planAndRemember();
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, ValkeyAction.MoveSlots.class)).isEmpty();
        assertThat(actions(plan, MarkPod.class))
                .anyMatch(mark ->
                        mark.name().equals(primary.name) && mark.annotations().containsKey(Markers.RESIZED_TO));
        new Aftermath(scene, Optional.empty()).of(plan);
        primary.sizing = sized(400);
    }
}
