package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When members leave their machines, and when they stay. */
class MachinesTest {
    private static final Machine FREE = new Machine(Map.of(), List.of());

    private static final Machine OF_KARPENTER = new Machine(Map.of("karpenter.sh/nodepool", "default"), List.of());
    private static final Toleration EVERYTHING = new Toleration(
            Optional.empty(), Optional.of("Exists"), Optional.empty(), Optional.empty(), OptionalLong.empty());

    private static Machine tainted(String key, String effect) {
        return new Machine(Map.of(), List.of(new Machine.Taint(key, "", effect)));
    }

    private static List<KubernetesAction.CreateMember> created(Scene scene) {
        return Plans.actions(scene.plan(), KubernetesAction.CreateMember.class);
    }

    @ParameterizedTest
    @CsvSource({
        "node.kubernetes.io/unschedulable, NoSchedule, 1",
        "ToBeDeletedByClusterAutoscaler, NoSchedule, 1",
        "DeletionCandidateOfClusterAutoscaler, PreferNoSchedule, 0",
        "karpenter.sh/disrupted, NoSchedule, 1",
        "aws-node-termination-handler/spot-itn, NoSchedule, 1",
        "cloud.google.com/impending-node-termination, NoSchedule, 1",
        "example.com/drain, NoSchedule, 1",
        "example.com/drain, PreferNoSchedule, 0",
        "example.com/repair, NoExecute, 1",
        "node.cilium.io/agent-not-ready, NoSchedule, 0",
        "node.cloudprovider.kubernetes.io/uninitialized, NoSchedule, 0",
        "dedicated, NoSchedule, 0",
        "node.kubernetes.io/unreachable, NoExecute, 0",
        "node.kubernetes.io/disk-pressure, NoSchedule, 0"
    })
    void onlyATaintThatSomebodyMeansMovesAMember(String key, String effect, int successors) {
        Scene scene = Scene.active(3, 1);
        scene.machines.put("machine-0", tainted(key, effect));

        assertThat(created(scene)).hasSize(successors);
    }

    @Test
    void noTolerationOutlastsTheRemovalOfAKubernetesNode() {
        List<Toleration> all = List.of(EVERYTHING);

        assertThat(tainted("ToBeDeletedByClusterAutoscaler", "NoSchedule").notice(all))
                .isPresent();
        assertThat(tainted("karpenter.sh/disrupted", "NoSchedule").notice(all)).isPresent();
        assertThat(tainted("example.com/repair", "NoExecute").notice(all)).isEmpty();
    }

    @Test
    void aPrimaryHandsOverBeforeItsSuccessorHasTheData() {
        Scene scene = Scene.active(3, 1);
        scene.node(1, 0).machine = "spot";
        scene.machines.put("spot", tainted("aws-node-termination-handler/spot-itn", "NoSchedule"));

        assertThat(Plans.only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(scene.node(1, 1).name);

        scene.node(1, 1).machine = "spot";
        assertThat(Plans.actions(scene.plan(), ValkeyAction.Failover.class))
                .as("to a replica that leaves, too")
                .isEmpty();
    }

    @Test
    void aClusterWithoutReplicasSaysWhatKarpenterWaitsFor() {
        Scene bare = Scene.active(3, 0);
        bare.machines.put("machine-0", OF_KARPENTER);
        Scene copied = Scene.active(3, 1);
        copied.machines.put("machine-0", OF_KARPENTER);

        assertThat(bare.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(bare.plan().status().condition("DrainBlocked").orElseThrow().message())
                .contains("set spec.replicasPerShard to 1");
        assertThat(copied.plan().status().condition("DrainBlocked")).isEmpty();

        bare.nodes.forEach(node -> note(node, Map.of("karpenter.sh/do-not-disrupt", "true")));
        assertThat(bare.plan().status().condition("DrainBlocked")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "example.com/retire, 0, true",
        "example.com/retire, 1, false",
        "node.cilium.io/agent-not-ready, 0, false",
        "node.kubernetes.io/disk-pressure, 0, false",
        "karpenter.sh/disrupted, 0, false"
    })
    void anUnknownTaintIsToldOnlyWhereNoEvictionCanFollow(String key, int replicas, boolean told) {
        Scene scene = Scene.active(3, replicas);
        scene.machines.put("machine-0", tainted(key, "NoSchedule"));

        assertThat(scene.plan().status().condition("DrainBlocked").isPresent()).isEqualTo(told);
    }

    @Test
    void copiesOnOneMachineAreToldAndMoveApartWhenThereIsAnother() {
        Scene scene = Scene.active(1, 1);
        SceneNode replica = scene.node(0, 1);
        replica.machine = "machine-0";
        scene.machines.putAll(Map.of("machine-0", FREE, "machine-1", FREE));
        assertThat(created(scene)).as("pods of an earlier release stay").isEmpty();
        assertThat(scene.plan()
                        .status()
                        .condition("SingleMachineRisk")
                        .orElseThrow()
                        .message())
                .startsWith("all pods of shard 0 run on Kubernetes node machine-0");

        note(replica, Map.of(Markers.AVOIDS, ""));
        assertThat(created(scene).getFirst().avoids()).containsExactly("machine-0");

        note(replica, Plans.only(scene.plan(), KubernetesAction.MarkPod.class).annotations());
        SceneNode successor = scene.add(0, 1).blocked(new PodView.Unschedulable("Insufficient cpu"));
        successor.replaces = Optional.of(replica.name);
        note(successor, Map.of(Markers.AVOIDS, "machine-0"));
        assertThat(scene.plan().actions()).anyMatch(Plans.deletionOf(successor));

        scene.nodes.remove(successor);
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
        scene.machines.put("machine-2", FREE);
        assertThat(created(scene)).hasSize(1);
    }

    private static void note(SceneNode node, Map<String, String> more) {
        SortedMap<String, String> annotations =
                new TreeMap<>(node.pod().orElseThrow().annotations());
        annotations.putAll(more);
        node.annotations = Optional.of(annotations);
    }
}
