package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static com.gomomento.valkey.operator.core.plan.ResizablePods.MIB;
import static com.gomomento.valkey.operator.core.plan.ResizablePods.limits;
import static com.gomomento.valkey.operator.core.plan.ResizablePods.sized;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Running pods get the memory that the spec says. */
class ResizeTest {

    private final Scene scene = ResizablePods.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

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

    @Test
    void lessMemoryStillWaitsWhileThePrimaryIsSilent() {
        scene.nodes.forEach(node -> node.usedBytes = 60 * MIB);
        long before = replica.maxBytes;
        wish(60);
        scene.planAndRemember();
        primary.answers = false;

        takeThreeSteps(scene);

        assertThat(replica.maxBytes).isEqualTo(before);
    }

    @Test
    void aLeavingShardKeepsRoomForItsData() {
        Scene two = ResizablePods.active(2, 1);
        two.nodes.forEach(node -> node.usedBytes = (node.shard == 1 ? 60 : 30) * MIB);
        two.shards = 1;
        two.resources = new Resources("1", "60Mi", 60 * MIB);

        takeThreeSteps(two);

        assertThat(two.node(1, 0).maxBytes).isGreaterThan(60 * MIB);
    }

    @Test
    void aPrimaryDoesNotOutgrowAReplicaThatCannotBeResized() {
        wish(200);
        scene.nodes.forEach(node -> node.annotations.orElseThrow().put(Markers.RESIZED_TO, Long.toString(200 * MIB)));
        primary.sizing = sized(200);
        replica.sizing = pending(200, 100, "Node didn't have enough capacity: memory");

        Plan plan = scene.plan();

        assertThat(actions(plan, SetDirectives.class))
                .noneMatch(set -> set.changes().containsKey("maxmemory"));
        assertThat(only(plan, CreateMember.class).replaces()).hasValue(replica.name);
        assertThat(plan.status().message()).contains("once " + replica.name + " has it too");
    }

    private static void takeThreeSteps(Scene scene) {
        for (int step = 0; step < 3; step++) {
            new Aftermath(scene, Optional.empty()).of(scene.planAndRemember());
            scene.now = scene.now.plusSeconds(6);
        }
    }
}
