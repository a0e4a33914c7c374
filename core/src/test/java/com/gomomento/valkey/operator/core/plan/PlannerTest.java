package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static com.gomomento.valkey.operator.core.plan.Plans.primaryLine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Formation, inputs and status. */
class PlannerTest {

    @ParameterizedTest
    @CsvSource({"1,0", "1,1", "2,0", "3,1", "6,2"})
    void aClusterInOrderIsActiveAndWantsNothing(int shards, int replicas) {
        Plan plan = Scene.active(shards, replicas).plan();

        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(plan.status().message()).isEmpty();
        assertThat(plan.status().slotsAssigned()).isEqualTo(SlotSet.COUNT);
        assertThat(plan.status().readyNodes()).isEqualTo(shards * (1 + replicas));
    }

    @Test
    void nothingIsClaimedWhileOneMemberIsSilent() {
        Scene scene = Scene.of(3, 1).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.CREATING);
        scene.node(2, 1).answers = false;

        assertThat(actions(scene.plan(), ValkeyAction.class)).isEmpty();
        assertThat(scene.plan().status().message())
                .contains(scene.node(2, 1).name.value());
    }

    @Test
    void aSlotThatAnyViewGivesToAnybodyIsNotClaimed() {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.formed = true;
        NodeId ghost = new NodeId("f".repeat(40));
        SlotSet taken = SlotSet.share(0, 2);
        scene.node(1, 0).delusions.put(ghost, Optional.of(primaryLine(ghost, taken, false)));

        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .allSatisfy(claim -> assertThat(claim.slots().intersects(taken)).isFalse());
    }

    @Test
    void claimsOfOnePlanAreDisjointCompleteAndOfDistinctEpochs() {
        Scene scene = Scene.of(7, 0).withFreshNodes();
        scene.formed = true;
        List<ValkeyAction.ClaimSlots> claims = actions(scene.plan(), ValkeyAction.ClaimSlots.class);

        SlotSet all = SlotSet.EMPTY;
        for (ValkeyAction.ClaimSlots claim : claims) {
            assertThat(all.intersects(claim.slots())).isFalse();
            all = all.plus(claim.slots());
        }
        assertThat(all).isEqualTo(SlotSet.ALL);
        assertThat(claims.stream().map(ValkeyAction.ClaimSlots::epoch)).doesNotHaveDuplicates();
    }

    @Test
    void aDisagreementBetweenViewsIsNotActive() {
        Scene scene = Scene.active(2, 1);
        SceneNode replica = scene.node(0, 1);
        MemberBelief asPrimary = primaryLine(replica.id, SlotSet.EMPTY, false);
        scene.node(1, 0).delusions.put(replica.id, Optional.of(asPrimary));
        Plan plan = scene.plan();

        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(plan.status().message()).contains(replica.name.value()).contains("as a replica");
    }

    /** Services choose pods by this label. A pod without it drops out of its Service, and nobody notices. */
    @Test
    void aChangedLabelIsSetRightAndNothingElse() {
        Scene scene = Scene.active(2, 1);
        scene.node(1, 1).wrongLabels.put("app.kubernetes.io/instance", "another");
        Plan plan = scene.plan();

        assertThat(plan.actions())
                .singleElement()
                .isEqualTo(new KubernetesAction.MarkPod(
                        scene.node(1, 1).name,
                        scene.node(1, 1).podUid,
                        Scene.sorted(Map.of("app.kubernetes.io/instance", "cache")),
                        Scene.sorted(Map.of())));
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    /** The API server refuses to change this annotation on a pod that exists. */
    @Test
    void anAnnotationThatOnlyNewPodsCanHaveIsLeftToThem() {
        Scene scene = Scene.active(1, 0);
        scene.podAnnotations.put("container.apparmor.security.beta.kubernetes.io/valkey", "runtime/default");
        assertThat(scene.plan().actions()).isEmpty();
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    /** In one request with a refused annotation, the role label would never follow a failover. */
    @Test
    void aLabelDoesNotWaitForAnAnnotationThatIsRefused() {
        Scene scene = Scene.active(1, 0);
        scene.podAnnotations.put("team", "shop");
        scene.node(0, 0).wrongLabels.put(Markers.ROLE, "replica");
        assertThat(actions(scene.plan(), KubernetesAction.MarkPod.class))
                .extracting(
                        mark -> mark.labels().keySet(),
                        mark -> mark.annotations().keySet())
                .containsExactly(tuple(Set.of(Markers.ROLE), Set.of()), tuple(Set.of(), Set.of("team")));
    }

    /** With {@code restartPolicy: Never} nobody starts it again, and Kubernetes counts the pod out for good. */
    @Test
    void aPodWhoseOtherContainerHasEndedIsNamedAndHoldsUpNoDrain() {
        Scene scene = Scene.active(3, 1);
        scene.node(1, 1).ready = false;
        scene.node(1, 1).exit = Optional.of(new PodView.Exit("OOMKilled", Optional.empty(), "container log-agent"));
        Plan plan = scene.plan();

        assertThat(plan.status().message())
                .isEqualTo("pod " + scene.node(1, 1).name
                        + " serves, but can't become Ready again because another of its containers"
                        + " has exited (OOMKilled: container log-agent); delete the pod to have it replaced,"
                        + " but only while another pod has a copy of its data");

        // The budget lets no other pod go meanwhile, so the operator has to move it.
        scene.node(2, 1).machine = "drained";
        scene.machines.put("drained", new Machine(Map.of(), List.of(Machine.Taint.CORDON)));
        assertThat(only(scene.plan(), KubernetesAction.CreateMember.class).replaces())
                .contains(scene.node(2, 1).name);
    }

    /** Found on a real cluster: the state was Active, with READY 3/6 beside it. */
    @Test
    void aPodThatIsNotReadyIsNamedAndNotActive() {
        Scene scene = Scene.active(2, 1);
        scene.node(1, 1).ready = false;
        Plan plan = scene.plan();

        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(plan.status().readyNodes()).isEqualTo(3);
        assertThat(plan.status().message()).isEqualTo("waiting for 1 pod to be Ready: " + scene.node(1, 1).name);
        assertThat(plan.actions()).isEmpty();
    }

    @Test
    void anUnusableInputChangesNothingThatRunsAndRepairGoesOn() {
        Scene scene = Scene.active(1, 1);
        scene.planAndRemember();
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        assertThat(scene.plan().actions()).isEmpty();
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(scene.plan().status().message()).startsWith("ValkeyConfig 'gone' does not exist");

        scene.node(0, 1).vanished();
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).hasSize(1);
    }

    @Test
    void aPausedClusterIsWatchedAndLeftAlone() {
        Scene scene = Scene.active(1, 1);
        scene.paused = true;
        scene.node(0, 1).vanished();
        Plan plan = scene.plan();

        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(plan.status().message()).contains("spec.paused is true");
        assertThat(messages(plan)).contains("ACL reconcile tick", "TLS reconcile tick", "active tick");
    }

    @Test
    void whatDoesNotSettleIsLookedAtLessOften() {
        Scene scene = Scene.active(2, 0);
        scene.node(0, 0).frozen();
        assertThat(scene.planAndRemember().requeueAfter()).isEqualTo(Duration.ofMillis(100));
        assertThat(scene.plan().status().message()).contains("since 2026-11-30T12:00:00Z");

        scene.now = Scene.NOW.plusSeconds(31);
        Plan late = scene.planAndRemember();
        assertThat(late.requeueAfter()).isEqualTo(Duration.ofSeconds(2));
        assertThat(late.status().message()).contains("since 2026-11-30T12:00:00Z");

        scene.node(0, 0).answers = true;
        scene.node(0, 0).hangs = false;
        assertThat(scene.planAndRemember().ledger().unsettledSince()).isEmpty();
    }

    @Test
    void usersThatAreNotInForceOnEveryNodeAreNotActive() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 1).access = Optional.of("0123456789abcdef");
        Plan plan = scene.plan();

        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(plan.status().message())
                .contains("1 of 2 pods run with earlier users")
                .contains(scene.node(0, 1).name.value());
    }

    @Test
    void aNodeThatRefusesToServeIsNotActive() {
        Scene scene = Scene.active(3, 1);
        scene.node(2, 0).clusterOk = false;
        Plan plan = scene.plan();

        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(plan.status().message())
                .contains(scene.node(2, 0).name.value())
                .contains("cluster_state:fail");
    }

    @Test
    void aUserThatNoServerWouldReadIsInvalidAndTouchesNothing() {
        Scene scene = Scene.active(1, 1);
        scene.users = List.of(new AclUser("app", List.of(), List.of("+@read ~cache:)")));
        Plan plan = scene.plan();

        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(plan.status().message()).contains("app");
    }

    @Test
    void equalInputsGiveEqualPlans() {
        assertThat(Scene.active(3, 1).plan()).isEqualTo(Scene.active(3, 1).plan());
    }

    /** Whoever takes an image off the list wants to stop it. */
    @Test
    void aRollStandsStillWhileAnInputCannotBeUsed() {
        Scene scene = Scene.active(2, 1);
        scene.nodes.forEach(node -> node.template = Optional.of("00112233445566aa"));
        assertThat(actions(scene.planAndRemember(), KubernetesAction.CreateMember.class))
                .hasSize(1);
        scene.unusable = Optional.of("ValkeyImage 'valkey-9-1' does not exist");
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).isEmpty();
    }

    @Test
    void aProgramWithoutTlsRefusesItRatherThanRunInPlainText() {
        Scene.Input input = Scene.of(1, 0).input();
        ClusterDeclaration secured = ClusterDeclaration.builder(Scene.KEY, "uid-1", "config", 1, 0)
                .tlsSecret(Optional.of("tls"))
                .build();
        Plan plan = Planner.plan(
                secured, input.resolution(), input.observation(), input.published(), input.ledger(), input.now());
        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().message()).contains("does not support TLS");
    }
}
