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
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Formation, inputs and status. */
class PlannerTest {

    private static final String FATAL_LOG = """
            *** FATAL CONFIG FILE ERROR (Version 9.1.2) ***
            Reading the configuration file, at line 3
            >>> 'maxmemory lots'
            argument must be a memory value
            """;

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
                        + " has ended (OOMKilled: container log-agent); delete the pod to have it replaced");
        assertThat(only(plan, KubernetesAction.ApplyDisruptionBudget.class).minAvailable())
                .isEqualTo(4);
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
    void serversThatEndAtEveryStartFailTheCreationAndAnInputChangeStartsItAgain() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.nodes.forEach(node -> {
            node.noted = false;
            node.createdAt = Scene.NOW;
            node.died("Error", 1, FATAL_LOG);
        });
        Plan failed = scene.plan();
        assertThat(failed.status().state()).isEqualTo(ClusterState.FAILED);
        assertThat(failed.status().message()).contains("maxmemory lots").contains("argument must be a memory value");
        assertThat(failed.actions()).noneMatch(KubernetesAction.CreateMember.class::isInstance);

        scene.nodes.forEach(node -> node.directives = Optional.of(""));
        scene.directives.put("maxmemory", "50mb");
        Plan again = scene.plan();
        assertThat(again.status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(actions(again, KubernetesAction.CreateMember.class)).hasSize(3);
        assertThat(actions(again, KubernetesAction.DeletePod.class)).hasSize(3);
    }

    /** From it follow arguments that another release does not start with. */
    @Test
    void soDoesTheReleaseThatTheImageIsSaidToHold() {
        Scene scene = failedAsItWasMade();
        scene.release = Optional.of("8.1.1");
        Plan again = scene.plan();
        assertThat(again.status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(actions(again, KubernetesAction.CreateMember.class)).hasSize(3);
    }

    /** One of them may be what keeps a sidecar from being injected that breaks the server. */
    @Test
    void soDoAnnotationsOfPods() {
        Scene scene = failedAsItWasMade();
        scene.podAnnotations.put("sidecar.istio.io/inject", "false");
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.CREATING);
    }

    private static Scene failedAsItWasMade() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        String origin = ServerConfig.origin(scene.spec()).hex();
        scene.nodes.forEach(node -> {
            node.origin = Optional.of(origin);
            node.createdAt = Scene.NOW;
            node.died("Error", 1, FATAL_LOG);
        });
        assertThat(scene.planAndRemember().status().state()).isEqualTo(ClusterState.FAILED);
        return scene;
    }

    /** Two operators may have defaults of their own; each would go on removing what the other has made. */
    @Test
    void butNoPodGoesForItThatRuns() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.nodes.forEach(node -> node.origin = Optional.of("00112233445566aa"));
        assertThat(scene.plan().actions()).noneMatch(KubernetesAction.DeletePod.class::isInstance);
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
                .contains("1 of 2 nodes run with earlier users")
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

    @ParameterizedTest
    @EnumSource(names = {"UPDATING", "INVALID"})
    void whenAllIsLostAnEmptyClusterComesBackAndSaysSo(ClusterState before) {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(before);
        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).hasSize(2);
        assertThat(messages(plan)).contains("all nodes were lost with their data, forming an empty cluster");
    }

    /** Once the state is Invalid, the status no longer shows that the cluster was never Active. */
    @Test
    void aClusterWhoseWishBreaksBeforeItsFirstSlotHasLostNothing() {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.planAndRemember();
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        ClusterStatus told = scene.plan().status();
        assertThat(told.state()).isEqualTo(ClusterState.INVALID);
        scene.ledger = Ledger.EMPTY;
        ClusterStatus toldByAnother = scene.plan(told).status();

        scene.unusable = Optional.empty();
        scene.formed = true;
        for (ClusterStatus before : List.of(told, toldByAnother)) {
            Plan plan = scene.plan(before);
            assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).hasSize(2);
            assertThat(plan.status().conditions())
                    .noneMatch(condition -> condition.type().equals("DataLost"));
        }
    }

    @Test
    void aClusterThatGotItsSlotsWhileItsWishWasBrokenHasSomethingToLose() {
        Scene scene = Scene.active(2, 0);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.planAndRemember();
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        ClusterStatus told = scene.plan().status();

        Scene lost = Scene.of(2, 0).withFreshNodes();
        lost.formed = true;
        assertThat(messages(lost.plan(told))).contains("all nodes were lost with their data, forming an empty cluster");
    }

    /**
     * Found by the simulator: one of two operators chose a member before the other's choice had started. Both members
     * then claimed the same slots.
     */
    @Test
    void afterALossOfAllWhoIsJustStartingIsWaitedForAndNotForLong() {
        Scene scene = Scene.of(1, 1).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.UPDATING);
        SceneNode starting = scene.node(0, 0);
        starting.phase = PodView.Phase.PENDING;
        starting.noted = false;
        starting.createdAt = scene.now.minusSeconds(3);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();

        scene.now = starting.createdAt.plusSeconds(10);
        assertThat(only(scene.plan(), ValkeyAction.ClaimSlots.class).node()).isEqualTo(scene.node(0, 1).name);
        scene.now = starting.createdAt.minusSeconds(600);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).hasSize(1);
    }

    @Test
    void equalInputsGiveEqualPlans() {
        assertThat(Scene.active(3, 1).plan()).isEqualTo(Scene.active(3, 1).plan());
    }

    @Test
    void slotsComeBackThoughAPodOfAnotherShardCannotBePlaced() {
        Scene scene = Scene.of(3, 0).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.ACTIVE);
        SceneNode stuck = scene.node(2, 0);
        stuck.blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient cpu."));
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .extracting(ValkeyAction.ClaimSlots::slots)
                .containsExactly(SlotSet.share(0, 2), SlotSet.share(1, 2));

        stuck.trouble = Optional.empty();
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class))
                .as("it may have been told to claim them a moment ago")
                .isEmpty();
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
        ClusterDeclaration secured = new ClusterDeclaration(
                Scene.KEY,
                "uid-1",
                1,
                false,
                Optional.empty(),
                "config",
                1,
                0,
                List.of(),
                Optional.of("tls"),
                List.of(),
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                new TreeMap<>(),
                false);
        Plan plan = Planner.plan(
                secured, input.resolution(), input.observation(), input.published(), input.ledger(), input.now());
        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().message()).contains("does not support TLS");
    }
}
