package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What goes, and what is kept from going. */
class RetireTest {

    private static List<NodeName> deleted(Scene scene) {
        return actions(scene.plan(), KubernetesAction.DeletePod.class).stream()
                .map(KubernetesAction.DeletePod::name)
                .toList();
    }

    private static List<String> reasons(Scene scene) {
        return scene.plan().reasons().stream().map(Reason::text).toList();
    }

    /** The pod of a member's name is another than the one that its ValkeyNode names. */
    private static SceneNode impostor(Scene scene) {
        SceneNode node = scene.node(1, 1);
        node.notedPodUid = Optional.of("pod-before");
        return node;
    }

    @Test
    void aPodInThePlaceOfAnotherGoesIfItHoldsNothing() {
        Scene scene = Scene.active(3, 1);
        SceneNode impostor = impostor(scene);
        assertThat(deleted(scene)).containsExactly(impostor.name);

        impostor.answers = false;
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void aPodInThePlaceOfAnotherGoesIfItWaitsForAClaimThatIsBeingDeleted() {
        VolumeScene world = new VolumeScene(3, 1);
        SceneNode impostor = impostor(world.scene);
        impostor.phase = PodView.Phase.PENDING;
        impostor.answers = false;
        assertThat(actions(world.step(), KubernetesAction.DeletePod.class)).isEmpty();

        world.change(impostor, volume -> volume.terminating = true);
        assertThat(actions(world.step(), KubernetesAction.DeletePod.class))
                .extracting(KubernetesAction.DeletePod::name)
                .containsExactly(impostor.name);
    }

    @Test
    void aPodInThePlaceOfAnotherStaysWhileItOwnsSlotsOrIsFollowed() {
        Scene scene = Scene.active(3, 1);
        SceneNode impostor = impostor(scene);
        impostor.follows = Optional.empty();
        impostor.slots = SlotSet.of(5);
        assertThat(deleted(scene)).isEmpty();

        impostor.slots = SlotSet.EMPTY;
        scene.node(2, 1).follows = Optional.of(impostor);
        assertThat(deleted(scene)).doesNotContain(impostor.name);
    }

    @Test
    void beforeTheFirstSlotWhatWasMadeFromEarlierInputsGoesAtOnce() {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.node(1, 0).template = Optional.of("00112233445566aa");
        List<KubernetesAction.DeletePod> pods = actions(scene.plan(), KubernetesAction.DeletePod.class);

        assertThat(pods).extracting(KubernetesAction.DeletePod::name).containsExactly(scene.node(1, 0).name);
        assertThat(pods).extracting(KubernetesAction.DeletePod::graceSeconds).containsExactly(0);
    }

    @Test
    void beforeTheFirstSlotTheNoteOfAMemberThatIsNoLongerWishedGoesToo() {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        SceneNode planned = scene.node(1, 0);
        planned.podExists = false;
        planned.noted = false;
        scene.shards = 1;

        assertThat(actions(scene.plan(), KubernetesAction.DeleteRecord.class))
                .extracting(KubernetesAction.DeleteRecord::name)
                .containsExactly(planned.name);
    }

    /** A replica and its successor on one seat, both in sync; the other replica is what the test bends. */
    private static Scene replaced() {
        Scene scene = Scene.active(1, 2);
        SceneNode old = scene.node(0, 1);
        old.template = Optional.of("00112233445566aa");
        scene.add(0, 1).joinedUnder(scene.node(0, 0)).replaces = Optional.of(old.name);
        return scene;
    }

    @Test
    void aReplacedReplicaGoesOnceItsSuccessorIsInSync() {
        Scene scene = replaced();
        NodeName old = scene.nodes.get(1).name;
        assertThat(deleted(scene)).containsExactly(old);
        assertThat(reasons(scene)).contains("pod " + scene.node(0, 1).name + " replaces " + old);

        scene.node(0, 1).linkUp = false;
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void aReplacedReplicaStaysWhileAnotherOfItsShardIsNotInSync() {
        Scene scene = replaced();
        scene.node(0, 2).linkUp = false;
        assertThat(deleted(scene)).isEmpty();
    }

    /** A roll must not delete a healthy copy while the shard lacks another one. */
    @Test
    void aReplacedReplicaStaysWhileAnotherOfItsShardIsMissing() {
        Scene lacking = replaced();
        lacking.node(0, 2).vanished();
        assertThat(deleted(lacking)).isEmpty();

        Scene starting = replaced();
        SceneNode successor = starting.node(0, 2);
        successor.noted = false;
        successor.answers = false;
        assertThat(deleted(starting)).isEmpty();
    }

    @Test
    void aReplacedReplicaGoesWhereAnotherMayWaitForItsRoom() {
        Scene scene = replaced();
        scene.node(0, 2).blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory"));
        assertThat(deleted(scene)).containsExactly(scene.nodes.get(1).name);
    }

    /** The pod of a lost member keeps its place in a quota until it has ended. */
    @ParameterizedTest
    @CsvSource({"1, false", "6, false", "7, true"})
    void aReplacedReplicaMakesRoomInAQuotaOnlyAfterAGracePeriod(int refusals, boolean goes) {
        Scene scene = replaced();
        SceneNode refused = scene.node(0, 2);
        refused.podExists = false;
        refused.noted = false;
        scene.ledger = scene.ledger.withRefusals(new TreeMap<>(Map.of(
                KubernetesAction.CreateMember.key(refused.name),
                new Ledger.Refusal("exceeded quota: pods", true, refusals, scene.now.plusSeconds(1)))));

        assertThat(deleted(scene).contains(scene.nodes.get(1).name)).isEqualTo(goes);
    }

    @Test
    void aReplacedReplicaStaysWhileThePrimaryServesNoClient() {
        Scene scene = replaced();
        scene.node(0, 0).clusterOk = false;
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void ofSurplusReplicasThoseOfEarlierInputsGoFirst() {
        for (int outdated : List.of(1, 2)) {
            Scene scene = Scene.active(1, 2);
            scene.replicas = 1;
            scene.node(0, outdated).template = Optional.of("00112233445566aa");
            assertThat(deleted(scene)).containsExactly(scene.node(0, outdated).name);
            assertThat(reasons(scene)).contains("removing the surplus replica " + scene.node(0, outdated).name);
        }
    }

    @Test
    void ofSurplusReplicasOneThatCopiesAnotherShardGoesFirst() {
        Scene scene = Scene.active(2, 2);
        scene.replicas = 1;
        scene.node(0, 1).follows = Optional.of(scene.node(1, 0));
        assertThat(deleted(scene)).contains(scene.node(0, 1).name).doesNotContain(scene.node(0, 2).name);
    }

    @Test
    void ofSurplusReplicasThoseWithoutACopyGoBeforeAll() {
        for (int empty : List.of(1, 2)) {
            Scene scene = Scene.active(1, 2);
            scene.replicas = 1;
            scene.node(0, empty).linkUp = false;
            assertThat(deleted(scene)).containsExactly(scene.node(0, empty).name);
        }
    }

    /** A replica that knew little of the slots was elected first, for four of them. */
    @Test
    void aSurplusReplicaStaysWhileItsDeadPrimaryStillOwnsSlots() {
        Scene scene = Scene.active(3, 2);
        scene.replicas = 0;
        SceneNode dead = scene.node(0, 0);
        SceneNode elected = scene.node(0, 1);
        SlotSet few = dead.slots.first(4);
        elected.follows = Optional.empty();
        elected.slots = few;
        elected.epoch = 9;
        dead.slots = dead.slots.minus(few);
        dead.died("Error", 137, "");
        assertThat(deleted(scene)).doesNotContain(scene.node(0, 2).name).contains(scene.node(1, 2).name);
    }

    /** Shard 1 of 2 leaves and is drained. */
    private static Scene drained() {
        Scene scene = Scene.active(2, 1);
        scene.shards = 1;
        scene.node(0, 0).slots = SlotSet.ALL;
        scene.node(1, 0).slots = SlotSet.EMPTY;
        return scene;
    }

    @Test
    void aDrainedShardLeavesWithAllOfItsMembers() {
        Scene scene = drained();
        assertThat(deleted(scene)).containsExactlyInAnyOrder(scene.node(1, 0).name, scene.node(1, 1).name);
        assertThat(reasons(scene)).contains("removing shard 1 and its 2 pods");
    }

    @Test
    void aDrainedShardStaysWhileOneOfItIsSilent() {
        Scene scene = drained();
        scene.node(1, 1).answers = false;
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void aDrainedShardStaysWhileAMemberOfAnotherFollowsOneOfIt() {
        Scene scene = drained();
        scene.node(0, 1).follows = Optional.of(scene.node(1, 0));
        assertThat(deleted(scene)).isEmpty();
    }

    /** Who is said to leave of two on one seat. */
    private static Predicate<String> leaves(SceneNode goes, SceneNode stays) {
        return reason -> reason.startsWith("pod " + stays.name + " replaces " + goes.name);
    }

    @Test
    void ofTwoOnASeatTheOwnerOfTheSlotsStays() {
        Scene scene = Scene.active(1, 1);
        SceneNode owner = scene.node(0, 0);
        SceneNode other = scene.add(0, 0).joinedUnder(owner);
        assertThat(reasons(scene)).anyMatch(leaves(other, owner));

        owner.follows = Optional.of(other);
        other.follows = Optional.empty();
        scene.node(0, 1).follows = Optional.of(other);
        other.slots = SlotSet.ALL;
        owner.slots = SlotSet.EMPTY;
        assertThat(reasons(scene)).anyMatch(leaves(owner, other));
    }

    @Test
    void ofTwoReplicasOnASeatTheOneThatAnswersOrIsInSyncStays() {
        Scene scene = Scene.active(1, 1);
        SceneNode first = scene.node(0, 1);
        SceneNode second = scene.add(0, 1).joinedUnder(scene.node(0, 0));
        assertThat(reasons(scene)).anyMatch(leaves(second, first));

        first.linkUp = false;
        assertThat(reasons(scene)).anyMatch(leaves(first, second));
        second.answers = false;
        assertThat(reasons(scene)).anyMatch(leaves(second, first));
    }

    /** Somebody had deleted the ValkeyNode of a replica that was cut off just then. */
    @Test
    void aDeadPrimaryIsNotForgottenWhileAMemberWithoutAValkeyNodeMayFollowIt() {
        Scene scene = Scene.active(3, 2);
        SceneNode dead = scene.node(1, 0);
        SceneNode elected = scene.node(1, 1);
        SceneNode unheard = scene.node(1, 2);
        elected.succeeds(dead, 9);
        dead.vanished();
        unheard.answers = false;
        unheard.recorded = false;
        assertThat(actions(scene.plan(), ValkeyAction.Forget.class)).isEmpty();

        unheard.answers = true;
        unheard.follows = Optional.of(elected);
        assertThat(actions(scene.plan(), ValkeyAction.Forget.class))
                .isNotEmpty()
                .allMatch(forget -> forget.forgotten().equals(dead.id));
    }

    @Test
    void theThirdOnASeatYieldsToTheSecondIfTheirSuccessorCannotStart() {
        Scene scene = Scene.active(1, 1);
        SceneNode second = scene.node(0, 1);
        SceneNode third = scene.add(0, 1).joinedUnder(scene.node(0, 0));
        Plans.outdate(scene, second);
        Plans.outdate(scene, third);
        SceneNode keeper = scene.add(0, 1);
        keeper.noted = false;
        keeper.phase = PodView.Phase.PENDING;
        assertThat(deleted(scene)).isEmpty();

        keeper.blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory"));
        assertThat(deleted(scene)).containsExactly(third.name);

        scene.nodes.remove(third);
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void aSurplusReplicaStaysWhileWritesNeedIt() {
        Scene scene = Scene.active(3, 1);
        scene.directives.put("min-replicas-to-write", "1");
        scene.nodes.forEach(node -> node.directives = Optional.of("min-replicas-to-write 1\n"));
        scene.replicas = 0;

        assertThat(deleted(scene)).isEmpty();
        assertThat(reasons(scene)).anyMatch(text -> text.endsWith("once min-replicas-to-write is at most 0"));

        Plans.outdate(scene, scene.node(0, 1));
        SceneNode successor = scene.add(0, 1);
        successor.directives = scene.node(0, 1).directives;
        successor.noted = false;
        successor.phase = PodView.Phase.PENDING;
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void aSurplusReplicaStaysUntilItsPrimaryHasTheLowerLimit() {
        Scene scene = Scene.active(1, 1);
        scene.replicas = 0;
        scene.nodes.forEach(node -> node.directives = Optional.of("min-replicas-to-write 1\n"));
        assertThat(deleted(scene)).as("the directive is removed").isEmpty();
        scene.directives.put("min-replicas-to-write", "0");
        assertThat(deleted(scene)).isEmpty();

        scene.node(0, 0).directives = Optional.of("min-replicas-to-write 0\n");
        assertThat(deleted(scene)).containsExactly(scene.node(0, 1).name);
    }

    @Test
    void aSurplusReplicaThatWritesNeedIsReplaced() {
        Scene scene = Scene.active(3, 1);
        scene.replicas = 0;
        SceneNode lost = scene.node(1, 1).vanished();
        assertThat(actions(scene.plan(), KubernetesAction.CreateMember.class)).isEmpty();

        scene.directives.put("min-replicas-to-write", "1");
        scene.nodes.forEach(node -> node.directives = Optional.of("min-replicas-to-write 1\n"));
        assertThat(only(scene.plan(), KubernetesAction.CreateMember.class).replaces())
                .contains(lost.name);

        SceneNode planned = scene.add(1, 1).vanished();
        planned.noted = false;
        assertThat(only(scene.plan(), KubernetesAction.CreateMember.class).name())
                .isEqualTo(planned.name);
    }
}
