package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Replicate;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Running pods get more or less memory: for good, because the spec says so, or for as long as their servers are copied. */
class ResizeTest {

    private static final long MIB = 1L << 20;

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    /** Pods of 100 MiB and a whole CPU, as the spec has it. */
    @BeforeEach
    void makePods() {
        for (SceneNode node : scene.nodes) {
            node.maxBytes = ServerConfig.maxmemory(scene.spec());
            node.keepPresentSpec();
            node.sizing = sized(100);
        }
    }

    private static PodView.Limits limits(long mebibytes) {
        return new PodView.Limits(1000, mebibytes * MIB);
    }

    private static Optional<PodView.Sizing> sized(long mebibytes) {
        return Optional.of(new PodView.Sizing(limits(mebibytes), limits(mebibytes), Optional.empty()));
    }

    private static Optional<PodView.Sizing> pending(long asked, long inForce, String refusal) {
        return Optional.of(new PodView.Sizing(
                limits(asked), limits(inForce), Optional.of(new PodView.Delay(!refusal.isEmpty(), refusal))));
    }

    private void wish(int mebibytes) {
        scene.resources = new Resources("1", mebibytes + "Mi", mebibytes * MIB);
    }

    private List<Plan> settle() {
        return Aftermath.settle(scene);
    }

    @Test
    void moreMemoryReachesRunningPods() {
        wish(200);
        List<Plan> plans = settle();
        assertThat(actions(plans.get(1), ResizePod.class))
                .extracting(ResizePod::memory)
                .containsOnly("200Mi")
                .hasSize(2);
        assertThat(plans).allMatch(plan -> actions(plan, CreateMember.class).isEmpty());
        assertThat(primary.maxBytes).isEqualTo(ServerConfig.maxmemory(scene.spec()));
        assertThat(plans.getLast().reasons()).isEmpty();
    }

    /** Otherwise the kernel kills a server that fills up before its container is larger. */
    @Test
    void aServerUsesMoreMemoryOnlyOnceItsContainerHasIt() {
        wish(200);
        scene.nodes.forEach(node -> node.sizing = pending(200, 100, ""));
        assertThat(actions(scene.plan(), SetDirectives.class)).isEmpty();
    }

    @Test
    void aServerHoldsLessBeforeItsContainerShrinks() {
        wish(60);
        primary.usedBytes = 40 * MIB;
        List<Plan> plans = settle();
        assertThat(plans.stream().limit(2))
                .allMatch(plan -> actions(plan, ResizePod.class).isEmpty());
        assertThat(actions(plans.get(1), SetDirectives.class)).hasSize(2);
        assertThat(primary.sizing).isEqualTo(sized(60));
    }

    @Test
    void aPodThatCannotBeResizedIsReplaced() {
        wish(200);
        scene.nodes.forEach(node -> node.sizing = pending(200, 100, "Node didn't have enough capacity: memory"));
        Plan plan = scene.plan();
        assertThat(only(plan, CreateMember.class).replaces()).hasValue(replica.name);
        assertThat(plan.status().message()).contains("can't be resized (Node didn't have enough capacity: memory)");
    }

    @Test
    void anOlderKubernetesReplacesPodsAsBefore() {
        wish(200);
        scene.nodes.forEach(node -> node.sizing = Optional.empty());
        assertThat(only(scene.plan(), CreateMember.class).replaces()).hasValue(replica.name);
    }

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
        settle();
        assertThat(replica.follows).contains(primary);
        assertThat(primary.sizing.orElseThrow().inForce().memoryBytes()).isGreaterThan(110 * MIB);
    }

    @Test
    void aFullPrimaryGetsMemoryForAReplicaThatIsInSyncWithAnotherShard() {
        Scene two = Scene.active(2, 1);
        SceneNode full = two.node(0, 0);
        full.maxBytes = primary.maxBytes;
        full.keepPresentSpec();
        full.sizing = sized(100);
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
        settle();
        replica.linkUp = true;
        replica.syncing = false;
        settle();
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
        settle();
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

    /** A person has saved the server with it, or a vertical autoscaler wants it so. */
    @Test
    void moreMemoryThatOthersGaveStays() {
        primary.sizing = sized(300);
        Plan plan = scene.plan();
        assertThat(actions(plan, ResizePod.class)).isEmpty();
        assertThat(Plans.messages(plan)).contains("pod keeps more CPU or memory than its configuration says");
    }

    @Test
    void lessMemoryThanTheSpecSaysIsSetBack() {
        primary.sizing = sized(80);
        assertThat(only(settle().get(1), ResizePod.class).memory()).isEqualTo("100Mi");
        assertThat(primary.sizing).isEqualTo(sized(100));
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

    /** Its replacement begins with an empty process and copies only the keys. */
    @Test
    void aServerThatKeepsItsMemoryIsReplacedByASmallerOne() {
        wish(60);
        scene.nodes.forEach(node -> {
            node.usedBytes = 30 * MIB;
            node.keptBytes = 50 * MIB;
            node.maxBytes = ServerConfig.maxmemory(scene.spec());
        });
        Plan plan = scene.plan();
        assertThat(only(plan, CreateMember.class).replaces()).hasValue(replica.name);
        assertThat(plan.status().message()).contains("its server does not give memory back");
    }

    /** Otherwise each small successor is killed while it copies what the large primary holds. */
    @Test
    void aFullCacheEvictsBeforeItIsReplacedBySmallerServers() {
        scene.directives.put("maxmemory-policy", "allkeys-lru");
        scene.nodes.forEach(node -> {
            node.annotations.orElseThrow().put(Markers.DIRECTIVES, "maxmemory-policy allkeys-lru\n");
            node.sizing = Optional.empty();
            node.usedBytes = 70 * MIB;
        });
        wish(60);
        new Aftermath(scene, Optional.empty()).of(scene.planAndRemember());
        scene.now = scene.now.plusSeconds(6);
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, CreateMember.class)).isEmpty();
        assertThat(actions(plan, SetDirectives.class)).hasSize(2);
        assertThat(plan.status().message())
                .contains("once " + primary.name + " has evicted enough keys to fit into the new pods");
        new Aftermath(scene, Optional.empty()).of(plan);
        scene.nodes.forEach(node -> node.usedBytes = 40 * MIB);
        assertThat(actions(scene.plan(), CreateMember.class)).hasSize(1);
    }

    /** Otherwise a cache loses keys at its next roll, only because the operator is newer. */
    @Test
    void aClusterOfAnEarlierReleaseKeepsItsShareForData() {
        scene.nodes.forEach(node -> node.annotations.orElseThrow().remove(Markers.DATA_PERCENT));
        replica.vanished();
        scene.planAndRemember();
        CreateMember successor = only(scene.planAndRemember(), CreateMember.class);
        assertThat(ServerConfig.maxmemory(successor.spec())).isEqualTo(100 * MIB / 100 * 75);
        assertThat(successor.annotations()).doesNotContainKey(Markers.DATA_PERCENT);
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

    /** The machines had no room, and the kubelet went on trying. By the time that it succeeds, nobody wants it any more. */
    @Test
    void aSizeThatWasTakenBackIsTakenFromThePodToo() {
        wish(200);
        new Aftermath(scene, Optional.empty()).of(scene.planAndRemember());
        wish(100);
        scene.nodes.forEach(node -> node.sizing = sized(200));
        settle();
        assertThat(scene.nodes).allMatch(node -> node.sizing.equals(sized(100)));
    }

    /** The server was told to hold less, and nobody heard its answer. */
    @Test
    void aServerGetsItsMaxmemoryBackIfLessMemoryIsTakenBack() {
        long before = ServerConfig.maxmemory(scene.spec());
        wish(60);
        for (int step = 0; step < 2; step++) {
            new Aftermath(scene, Optional.empty()).of(scene.planAndRemember());
            scene.now = scene.now.plusSeconds(6);
        }
        assertThat(primary.maxBytes).isLessThan(before);
        wish(100);
        settle();
        assertThat(primary.maxBytes).isEqualTo(before);
    }

    /** Otherwise its pod would be resized up and down for as long as its machine has no room. */
    @Test
    void aPodWhoseMachineHasNoRoomYetIsLeftToTheKubelet() {
        wish(200);
        scene.nodes.forEach(node -> {
            node.sizing = pending(200, 100, "Node didn't have enough capacity: memory");
            node.annotations.orElseThrow().put(Markers.RESIZED_TO, Long.toString(200 * MIB));
        });
        assertThat(actions(scene.plan(), ResizePod.class)).isEmpty();
    }
}
