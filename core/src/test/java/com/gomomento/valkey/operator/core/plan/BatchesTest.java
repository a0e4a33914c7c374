package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** A program that runs a plan itself gets the safe order without knowing why it is safe. */
class BatchesTest {
    @Test
    void theBudgetIsWrittenBeforeThePodThatItCounts() {
        Scene scene = Scene.active(1, 1);
        scene.budget = OptionalInt.of(1);
        scene.replicas = 2;
        Plan plan = scene.plan();
        assertThat(plan.batches().getFirst())
                .singleElement()
                .isInstanceOf(KubernetesAction.ApplyDisruptionBudget.class);
        assertThat(plan.batches().get(1)).hasAtLeastOneElementOfType(KubernetesAction.CreateMember.class);
        assertThat(plan.actions())
                .isEqualTo(plan.batches().stream().flatMap(List::stream).toList());
    }

    @Test
    void writesComeBeforeDeletionsAndClaimsBeforeOtherCommands() {
        SceneNode node = Scene.active(1, 0).node(0, 0);
        Action command = new ValkeyAction.Failover(
                node.name, node.id, new NodeId("b".repeat(40)), ValkeyAction.Failover.Mode.GRACEFUL);
        Action claim = Plans.only(formed().plan(), ValkeyAction.ClaimSlots.class);
        Action deletion = new KubernetesAction.DeletePod(node.pod().orElseThrow(), 0);
        Action write = new KubernetesAction.ApplyService();
        assertThat(Batches.of(List.of(command, claim, deletion, write)))
                .containsExactly(List.of(write), List.of(deletion), List.of(claim), List.of(command));
    }

    private static Scene formed() {
        Scene scene = Scene.of(1, 0).withFreshNodes();
        scene.formed = true;
        return scene;
    }
}
