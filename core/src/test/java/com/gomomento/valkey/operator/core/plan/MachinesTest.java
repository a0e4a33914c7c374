package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When members leave their machines, and when they stay. */
class MachinesTest {
    private static final Machine FREE = new Machine(Map.of(), List.of());

    private static List<KubernetesAction.CreateMember> created(Scene scene) {
        return Plans.actions(scene.plan(), KubernetesAction.CreateMember.class);
    }

    @ParameterizedTest
    @CsvSource({
        "node.kubernetes.io/unschedulable, NoSchedule, 1",
        "ToBeDeletedByClusterAutoscaler, NoSchedule, 1",
        "DeletionCandidateOfClusterAutoscaler, PreferNoSchedule, 0",
        "node.kubernetes.io/unreachable, NoExecute, 0",
        "node.kubernetes.io/disk-pressure, NoSchedule, 0"
    })
    void onlyATaintThatSomebodyMeansMovesAMember(String key, String effect, int successors) {
        Scene scene = Scene.active(3, 1);
        scene.machines.put("machine-0", new Machine(Map.of(), List.of(new Machine.Taint(key, "", effect))));
        assertThat(created(scene)).hasSize(successors);
    }

    @Test
    void theBudgetCountsTheSuccessorOfAnOnlyCopyBeforeItExists() {
        Scene scene = Scene.active(3, 0);
        scene.machines.put("machine-0", new Machine(Map.of(), List.of(Machine.Taint.CORDON)));
        assertThat(scene.plan().actions()).contains(new KubernetesAction.ApplyDisruptionBudget(4));
        assertThat(created(scene)).hasSize(1);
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
