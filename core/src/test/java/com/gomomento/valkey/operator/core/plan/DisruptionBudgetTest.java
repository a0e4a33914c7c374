package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How many pods Kubernetes may evict, and when none. */
class DisruptionBudgetTest {

    private static int minAvailable(Scene scene) {
        return only(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class).minAvailable();
    }

    /** Kubernetes counts a pod as healthy as soon as its port is open, which is before it has a copy. */
    @Test
    void noPodMayBeEvictedWhileAReplacementHoldsNoCopyYet() {
        Scene scene = Scene.active(2, 1);
        assertThat(actions(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class))
                .isEmpty();
        scene.node(0, 1).linkUp = false;
        assertThat(minAvailable(scene)).isEqualTo(4);

        scene.node(0, 1).linkUp = true;
        SceneNode surge = scene.add(1, 1).joinedUnder(scene.node(1, 0));
        surge.replaces = Optional.of(scene.node(1, 1).name);
        surge.linkUp = false;
        assertThat(minAvailable(scene))
                .as("the one that comes in addition counts for Kubernetes")
                .isEqualTo(5);
    }

    /**
     * With a budget for the smaller cluster, Kubernetes could evict all leaving pods at once, before their data has
     * moved.
     */
    @Test
    void onePodAtATimeMayBeEvictedFromAllThatAreThere() {
        Scene scene = Scene.active(6, 1);
        scene.shards = 3;
        assertThat(minAvailable(scene))
                .as("three shards are yet to be drained, and hold data until then")
                .isEqualTo(11);
    }

    /** An image that can't be pulled is no reason to let nobody drain a machine. */
    @Test
    void aSuccessorThatCannotStartDoesNotForbidEvictions() {
        Scene scene = Scene.active(3, 1);
        SceneNode stuck = scene.add(1, 1);
        stuck.replaces = Optional.of(scene.node(1, 0).name);
        stuck.blocked(new PodView.Waiting("ErrImagePull", "no such tag"));
        assertThat(actions(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class))
                .as("five of the six that run must stay, as before")
                .isEmpty();

        stuck.trouble = Optional.empty();
        assertThat(minAvailable(scene))
                .as("it may be counted any moment, and holds nothing yet")
                .isEqualTo(7);
    }

    /** A quota or a webhook refuses the pod, so that there is none of which Kubernetes could say why it does not start. */
    @Test
    void aSuccessorWhosePodIsRefusedDoesNotForbidEvictionsEither() {
        Scene scene = Scene.active(3, 1);
        SceneNode refused = scene.add(1, 1);
        refused.replaces = Optional.of(scene.node(1, 0).name);
        refused.noted = false;
        refused.podExists = false;
        assertThat(minAvailable(scene)).as("its pod may be there any moment").isEqualTo(7);

        SortedMap<String, Ledger.Refusal> refusals = new TreeMap<>(Map.of(
                "create member " + refused.name,
                new Ledger.Refusal("exceeded quota: pods", true, 1, scene.now.plusSeconds(10))));
        scene.ledger = scene.ledger.withResults(refusals, Map.of(), Map.of());
        assertThat(actions(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class))
                .isEmpty();
    }

    /** Its machine is dead, and Kubernetes keeps its pod until somebody deletes the Node. */
    @Test
    void whatIsLeftOfAShardThatHasGoneForbidsNoEviction() {
        Scene scene = Scene.active(3, 1);
        scene.shards = 2;
        for (int shard = 0; shard < 2; shard++) {
            scene.node(shard, 0).slots = SlotSet.share(shard, 2);
        }
        scene.nodes.remove(scene.node(2, 0));
        SceneNode remnant = scene.node(2, 1);
        remnant.follows = Optional.empty();
        remnant.terminating = true;
        remnant.answers = false;
        remnant.deadline = scene.now.minusSeconds(60);
        assertThat(actions(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class))
                .as("three of the four that run must stay, as before")
                .isEmpty();
    }

    /** More replicas than the machines have room for: those that run may still be moved one by one. */
    @Test
    void additionalReplicasThatFindNoPlaceForbidNoDrain() {
        Scene scene = Scene.active(3, 1);
        scene.replicas = 2;
        for (int shard = 0; shard < 3; shard++) {
            scene.add(shard, 2).blocked(new PodView.Unschedulable("0/3 nodes are available."));
        }
        assertThat(actions(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class))
                .extracting(KubernetesAction.ApplyDisruptionBudget::minAvailable)
                .containsExactly(5);
    }

    @Test
    void aScaleInThatLacksMemoryForbidsNoDrain() {
        Scene scene = Scene.active(4, 1);
        scene.shards = 3;
        scene.nodes.forEach(node -> node.usedBytes = node.maxBytes = 1000);
        cordon(scene.node(3, 1), scene);

        assertThat(minAvailable(scene)).isEqualTo(7);
    }

    /** If the write fails, Kubernetes would count the empty successor, and let the drain evict the only copy. */
    @Test
    void aDrainedPodWithoutReplicasGetsItsSuccessorOnceTheBudgetCountsIt() {
        Scene scene = Scene.active(3, 0);
        cordon(scene.node(0, 0), scene);
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).isEmpty();

        scene.budget = OptionalInt.of(minAvailable(scene));

        assertThat(scene.budget).hasValue(4);
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).hasSize(1);
    }

    /**
     * Kubernetes evicts a pod that is not Ready as long as enough others are. With a lower number, a drain could take the replica first,
     * and then the primary whose sidecar has crashed.
     */
    @Test
    void aServerWhoseSidecarHasCrashedIsTheOneThatMayGo() {
        Scene scene = Scene.active(3, 1);
        SceneNode primary = scene.node(0, 0);
        primary.ready = false;
        primary.exit = Optional.of(new PodView.Exit(PodView.Exit.RESTARTING, Optional.empty(), "proxy"));
        scene.budget = OptionalInt.of(0);

        assertThat(minAvailable(scene)).isEqualTo(5);
    }

    /** The budget protects that server, too, and no successor can copy it. */
    @Test
    void aDrainThatWaitsForAHungServerIsReported() {
        Scene scene = Scene.active(1, 0);
        SceneNode hung = scene.node(0, 0).frozen();
        hung.ready = false;
        cordon(hung, scene);
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(60);

        assertThat(scene.plan().status().condition("DrainBlocked").orElseThrow().message())
                .startsWith("pod " + hung.name + " can't move off Kubernetes node drained");
    }

    private static void cordon(SceneNode node, Scene scene) {
        node.machine = "drained";
        scene.machines.put(node.machine, new Machine(Map.of(), List.of(Machine.Taint.CORDON)));
    }
}
