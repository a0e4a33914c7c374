package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No machine is to hold so many primaries that the others could elect nobody without it. */
class SpreadTest {

    /** Each word is a shard: the machine of its primary, then those of its replicas. */
    private static Scene on(String... shards) {
        Scene scene = Scene.active(shards.length, shards[0].length() - 1);
        for (int shard = 0; shard < shards.length; shard++) {
            for (int ordinal = 0; ordinal < shards[shard].length(); ordinal++) {
                scene.node(shard, ordinal).machine = shards[shard].substring(ordinal, ordinal + 1);
            }
        }
        return scene;
    }

    private static void handOver(Scene scene, ValkeyAction.Failover failover) {
        SceneNode heir = scene.nodes.stream()
                .filter(node -> node.name.equals(failover.node()))
                .findFirst()
                .orElseThrow();
        SceneNode owner = heir.follows.orElseThrow();
        heir.succeeds(owner, 9);
        owner.follows = Optional.of(heir);
    }

    @Test
    void aMachineWithMostPrimariesHandsOneOver() {
        Scene scene = on("ab", "ac", "ba");
        Plan plan = scene.plan();

        ValkeyAction.Failover failover = only(plan, ValkeyAction.Failover.class);
        assertThat(failover.node()).isEqualTo(scene.node(1, 1).name);
        assertThat(plan.status().message()).contains("2 of 3 primaries run on Kubernetes node a");
        handOver(scene, failover);
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void whereTheOtherMachineIsFullOneOfItsPrimariesMovesOnFirst() {
        Scene scene = on("ab", "ab", "bc");
        ValkeyAction.Failover first = only(scene.plan(), ValkeyAction.Failover.class);
        assertThat(first.node()).isEqualTo(scene.node(2, 1).name);

        handOver(scene, first);
        ValkeyAction.Failover second = only(scene.plan(), ValkeyAction.Failover.class);
        assertThat(second.node()).isEqualTo(scene.node(0, 1).name);

        handOver(scene, second);
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void whereNoMachineHasRoomNothingIsDone() {
        assertThat(on("ab", "ab", "ba").plan().actions()).isEmpty();
        assertThat(on("ab", "ab").plan().actions()).isEmpty();
        assertThat(on("a", "a", "b").plan().actions()).isEmpty();
        assertThat(on("ab", "ab", "bc", "ca").plan().actions()).isEmpty();
    }

    @Test
    void allElseComesFirst() {
        Scene scene = on("ab", "ac", "ba");
        scene.node(2, 1).linkUp = false;

        assertThat(actions(scene.plan(), ValkeyAction.Failover.class)).isEmpty();
    }

    /** So that a cluster that is formed needs no hand-over. */
    @Test
    void theFirstSlotsGoToDifferentMachines() {
        Scene scene = Scene.of(3, 1).withFreshNodes();
        scene.formed = true;
        for (int shard = 0; shard < 3; shard++) {
            scene.node(shard, 0).machine = "a";
            scene.node(shard, 1).machine = shard == 1 ? "b" : "c";
        }

        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .extracting(ValkeyAction.ClaimSlots::node)
                .containsExactlyInAnyOrder(scene.node(0, 0).name, scene.node(1, 1).name, scene.node(2, 1).name);
    }

    @Test
    void whereReplicasGoTheRestIsNotLeftOnOneMachine() {
        Scene scene = Scene.active(1, 2);
        SceneNode primary = scene.node(0, 2).succeeds(scene.node(0, 0), 7);
        scene.node(0, 0).follows = Optional.of(primary);
        scene.node(0, 1).follows = Optional.of(primary);
        scene.node(0, 0).machine = "machine-a";
        scene.node(0, 1).machine = "machine-b";
        primary.machine = "machine-a";
        scene.replicas = 1;
        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class))
                .extracting(KubernetesAction.DeletePod::name)
                .containsExactly(scene.node(0, 0).name);
    }
}
