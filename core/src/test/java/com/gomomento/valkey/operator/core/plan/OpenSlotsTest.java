package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves key by key that have stopped half way. */
class OpenSlotsTest {

    private final Scene scene = Scene.active(3, 1);
    private final SceneNode source = scene.node(0, 0);
    private final SceneNode target = scene.node(1, 0);
    private final SlotSet two = SlotSet.of(5).plus(SlotSet.of(6));

    /** Opens both slots on a node, as its own line says. */
    private static void open(SceneNode node, NodeId peer, boolean outgoing) {
        Plans.open(node, new OpenSlot(5, outgoing, peer), new OpenSlot(6, outgoing, peer));
    }

    /** Slots that reach a server while it refuses clients are not served. */
    @Test
    void openSlotsWaitForATargetThatServes() {
        open(source, target.id, true);
        open(target, source.id, false);
        target.clusterOk = false;
        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.MoveSlots.class)).isEmpty();
        assertThat(plan.status().message())
                .contains("2 open slots wait on " + source.name + " until " + target.name + " serves clients");
    }

    @Test
    void aTargetThatCannotReadTheKeysIsReplacedThoughSlotsAreOpen() {
        SceneNode replica = openTowardsValkey8();
        Plan plan = scene.plan();
        assertThat(actions(plan, ValkeyAction.MoveSlots.class)).isEmpty();
        assertThat(only(plan, KubernetesAction.CreateMember.class).replaces()).contains(replica.name);
        assertThat(plan.status().message())
                .contains("2 open slots wait on " + source.name + " until " + target.name + " has been replaced");

        SceneNode successor = scene.add(1, 1).joinedUnder(target);
        successor.replaces = Optional.of(replica.name);
        assertThat(only(scene.plan(), KubernetesAction.DeletePod.class).name()).isEqualTo(replica.name);
    }

    @Test
    void thatTargetHandsOverAndStaysUntilTheSlotsHaveMoved() {
        scene.nodes.remove(openTowardsValkey8());
        scene.add(1, 1).joinedUnder(target);
        SceneNode successor = scene.add(1, 0).joinedUnder(target);
        successor.replaces = Optional.of(target.name);
        Plan plan = scene.plan();
        assertThat(only(plan, ValkeyAction.Failover.class).node()).isEqualTo(successor.name);
        assertThat(actions(plan, KubernetesAction.DeletePod.class)).isEmpty();

        source.version = "8.1.1";
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class))
                .as("slots that can move")
                .isEmpty();
    }

    @Test
    void aNewShardIsLedByTheMemberThatHasGotKeys() {
        scene.shards = 4;
        SceneNode old = scene.add(3, 0);
        SceneNode successor = scene.add(3, 0);
        successor.replaces = Optional.of(old.name);
        for (SceneNode node : List.of(old, successor)) {
            node.met = true;
            node.joined = true;
        }
        Plans.outdate(scene, old);
        open(source, old.id, true);
        open(old, source.id, false);
        Plan plan = scene.plan();
        assertThat(only(plan, ValkeyAction.Replicate.class).node()).isEqualTo(successor.name);
        assertThat(actions(plan, KubernetesAction.DeletePod.class)).isEmpty();
    }

    /** Returns the target's replica. */
    private SceneNode openTowardsValkey8() {
        SceneNode replica = scene.node(1, 1);
        open(source, target.id, true);
        for (SceneNode old : List.of(target, replica)) {
            open(old, source.id, false);
            Plans.outdate(scene, old);
            old.version = "8.1.1";
        }
        return replica;
    }

    private void becamePrimary(SceneNode heir, SceneNode dead) {
        heir.succeeds(dead, 9);
    }

    private static void isMove(ValkeyAction.MoveSlots move, SceneNode from, SceneNode to, SlotSet slots) {
        assertThat(move.nodeId()).isEqualTo(from.id);
        assertThat(move.target().nodeId()).isEqualTo(to.id);
        assertThat(move.target().ip()).isEqualTo(to.ip);
        assertThat(move.slots()).isEqualTo(slots);
        assertThat(move.method()).isEqualTo(ValkeyAction.MoveSlots.Method.KEY_BY_KEY);
    }

    @Test
    void aMoveThatStoppedIsFinished() {
        open(source, target.id, true);
        Plan plan = scene.plan();

        isMove(only(plan, ValkeyAction.MoveSlots.class), source, target, two);
        assertThat(plan.status().message()).contains("moving 2 open slots from " + source.name + " to " + target.name);
        assertThat(actions(plan, ValkeyAction.CloseSlots.class)).isEmpty();
    }

    /** Of two operators, one had moved some of them to a third node. */
    @Test
    void whatHasGoneElsewhereMeanwhileIsWaitedForNoMoreAndTheRestIsMoved() {
        open(target, source.id, false);
        source.slots = source.slots.minus(SlotSet.of(6));
        scene.node(2, 0).slots = scene.node(2, 0).slots.plus(SlotSet.of(6));
        Plan plan = scene.plan();

        isMove(only(plan, ValkeyAction.MoveSlots.class), source, target, SlotSet.of(5));
        assertThat(only(plan, ValkeyAction.CloseSlots.class).slots()).isEqualTo(SlotSet.of(6));
    }

    /** Of two operators, one may have moved the first keys a moment ago. */
    @Test
    void keysThatAreOnTheirWayToOneNodeAreNotSentToAnother() {
        SceneNode third = scene.node(2, 0);
        var move = new ValkeyAction.MoveSlots(
                source.name,
                source.id,
                new ValkeyAction.Peer(third.name, third.id, third.ip),
                two,
                ValkeyAction.MoveSlots.Method.KEY_BY_KEY);
        open(source, target.id, true);
        assertThat(Guards.check(move, (NodeReport.Reachable) source.report()))
                .isEqualTo(
                        new Guards.No("keys of slot 5 are on their way from " + source.name + " to node " + target.id));

        target.died("Error", 137, "");
        assertThat(Guards.check(move, (NodeReport.Reachable) source.report())).isEqualTo(new Guards.Go());
    }

    @Test
    void aMoveGoesOnToWhoeverSucceededTheTarget() {
        open(source, target.id, true);
        target.died("Error", 137, "");
        becamePrimary(scene.node(1, 1), target);

        isMove(only(scene.plan(), ValkeyAction.MoveSlots.class), source, scene.node(1, 1), two);
    }

    @Test
    void slotsWhoseReceiverIsGoneWithAllOfItsShardAreKept() {
        open(source, target.id, true);
        target.died("Error", 137, "");
        scene.node(1, 1).died("Error", 137, "");
        Plan plan = scene.plan();

        ValkeyAction.CloseSlots close = only(plan, ValkeyAction.CloseSlots.class);
        assertThat(close.nodeId()).isEqualTo(source.id);
        assertThat(close.peer()).isEqualTo(target.id);
        assertThat(close.slots()).isEqualTo(two);
        assertThat(plan.reasons())
                .extracting(Reason::text)
                .contains(source.name + " keeps 2 slots whose migration target is dead");
    }

    @Test
    void aReceiverThatMayComeBackIsWaitedFor() {
        open(source, target.id, true);
        target.answers = false;
        scene.node(1, 1).died("Error", 137, "");
        assertThat(actions(scene.plan(), ValkeyAction.class))
                .noneMatch(action ->
                        action instanceof ValkeyAction.MoveSlots || action instanceof ValkeyAction.CloseSlots);

        // Nor is it given up while a replica of it lives that may be elected.
        SceneNode replica = scene.node(1, 1);
        replica.phase = PodView.Phase.RUNNING;
        target.died("Error", 137, "");
        assertThat(actions(scene.plan(), ValkeyAction.CloseSlots.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSilentTargetWithoutSlotsIsReplacedOnlyIfAReplicaHasItsKeys(boolean hasReplica) {
        open(source, newShard(hasReplica).frozen().id, true);
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(6);

        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class)).hasSize(hasReplica ? 1 : 0);
    }

    @Test
    void slotsStayOpenWhileTheReplicaOfADeadTargetIsSilent() {
        open(source, target.id, true);
        target.died("Error", 137, "");
        scene.node(1, 1).answers = false;

        assertThat(actions(scene.plan(), ValkeyAction.CloseSlots.class)).isEmpty();
    }

    @Test
    void anEmptyPodDoesNotGetTheSlotsWhoseKeysASilentReplicaHas() {
        SceneNode fresh = newShard(true);
        SceneNode replica = scene.node(3, 1).frozen();
        open(source, fresh.died("Error", 137, "").id, true);
        scene.addEmptyShard(3);

        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.MoveSlots.class)).isEmpty();
        assertThat(plan.reasons()).anyMatch(reason -> reason.text().contains("until " + replica.name + " answers"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysThatEndWithATargetWithoutSlotsAreReportedAsLost(boolean hasReplica) {
        open(source, newShard(hasReplica).died("Error", 137, "").id, true);

        assertThat(scene.plan().status().loss().isEmpty()).isEqualTo(hasReplica);
    }

    /** Returns the primary of a fourth shard, which has no slots yet. */
    private SceneNode newShard(boolean hasReplica) {
        scene.shards = 4;
        SceneNode fresh = scene.addEmptyShard(3);
        if (hasReplica) {
            scene.add(3, 1).joinedUnder(fresh);
        }
        return fresh;
    }

    @Test
    void slotsOpenTowardsANodeOfWhichNothingIsLeftAreKept() {
        NodeId unknown = new NodeId("%040x".formatted(77));
        open(source, unknown, true);

        assertThat(only(scene.plan(), ValkeyAction.CloseSlots.class).peer()).isEqualTo(unknown);
    }

    @Test
    void whoAwaitsSlotsIsSentThemByTheirOwner() {
        open(target, source.id, false);
        Plan plan = scene.plan();

        isMove(only(plan, ValkeyAction.MoveSlots.class), source, target, two);
        assertThat(plan.status().message()).contains("moving 2 open slots from " + source.name + " to " + target.name);
    }

    @Test
    void whoAwaitsSlotsThatTheOtherDoesNotOwnStopsWaiting() {
        SceneNode other = scene.node(2, 0);
        open(target, other.id, false);
        Plan plan = scene.plan();

        ValkeyAction.CloseSlots close = only(plan, ValkeyAction.CloseSlots.class);
        assertThat(close.nodeId()).isEqualTo(target.id);
        assertThat(close.peer()).isEqualTo(other.id);
        assertThat(close.slots()).isEqualTo(two);
        assertThat(plan.status().message()).contains("no longer waits for 2 slots that " + other.id + " does not own");
    }

    /** A replica that was elected in the midst of a move, before it had heard that its primary awaited slots. */
    @Test
    void slotsThatOnlyAReplicaAwaitsAreSentToWhoLeadsItsShard() {
        SceneNode replica = scene.node(1, 1);
        open(replica, source.id, false);
        Plan plan = scene.plan();

        isMove(only(plan, ValkeyAction.MoveSlots.class), source, target, two);
        assertThat(plan.status().message()).contains("moving 2 open slots from " + source.name + " to " + target.name);
    }

    @Test
    void aMoveOfWhichBothAPrimaryAndItsReplicaTellIsPlannedOnce() {
        open(source, target.id, true);
        open(target, source.id, false);
        open(scene.node(1, 1), source.id, false);

        isMove(only(scene.plan(), ValkeyAction.MoveSlots.class), source, target, two);
    }

    /** It was copied to while a move was under way, and was not told of its end; only its primary can be told about slots. */
    @Test
    void slotsThatOnlyAReplicaHoldsForOpenAreClosedByItsPrimary() {
        open(scene.node(0, 1), target.id, true);
        open(scene.node(1, 1), scene.node(2, 0).id, false);
        assertThat(actions(scene.plan(), ValkeyAction.CloseSlots.class))
                .extracting(ValkeyAction.CloseSlots::node, ValkeyAction.CloseSlots::peer)
                .containsExactly(
                        tuple(scene.node(0, 0).name, target.id), tuple(scene.node(1, 0).name, scene.node(2, 0).id));

        // Who is not in sync would miss it again.
        scene.node(0, 1).linkUp = false;
        scene.node(1, 1).linkUp = false;
        assertThat(actions(scene.plan(), ValkeyAction.CloseSlots.class)).isEmpty();
    }

    /** A scale-in stood still, since the shard that was to receive the rest took part in that "move". */
    @Test
    void slotsThatAReplicaOfADrainedShardHoldsForOpenAreClosedToo() {
        scene.shards = 2;
        source.slots = source.slots.plus(scene.node(2, 0).slots);
        scene.node(2, 0).slots = SlotSet.EMPTY;
        open(scene.node(2, 1), source.id, true);

        ValkeyAction.CloseSlots close = only(scene.plan(), ValkeyAction.CloseSlots.class);
        assertThat(close.node()).isEqualTo(scene.node(2, 0).name);
        assertThat(close.peer()).isEqualTo(source.id);
    }

    @Test
    void slotsOfAMoveThatGoesOnAreNotClosedForAReplica() {
        open(source, target.id, true);
        open(scene.node(0, 1), target.id, true);
        assertThat(actions(scene.plan(), ValkeyAction.CloseSlots.class)).isEmpty();
    }

    @Test
    void noOtherMoveTouchesTheEndsOfAnOpenOne() {
        open(source, target.id, true);
        scene.shards = 2;

        assertThat(actions(scene.plan(), ValkeyAction.MoveSlots.class))
                .allMatch(move -> move.slots().equals(two));
    }

    /** Somebody may have told a replica of the source to follow the target. */
    @Test
    void aReplicaOfTheTargetThatAwaitsSlotsOfItsOwnPrimaryStopsNothing() {
        Scene scene = Scene.active(2, 1);
        SceneNode source = scene.node(0, 0);
        open(scene.node(0, 1), source.id, false);
        assertThat(actions(scene.plan(), ValkeyAction.MoveSlots.class)).isEmpty();
    }

    /** The executor moves the keys of every database, so no number of them is a reason to leave slots open. */
    @Test
    void openSlotsOfServersWithSeveralDatabasesAreFinished() {
        scene.nodes.forEach(node -> node.directives = Optional.of("cluster-databases 16\n"));
        open(source, target.id, true);
        isMove(only(scene.plan(), ValkeyAction.MoveSlots.class), source, target, two);
    }

    @Test
    void aTargetKeepsItsSlotsOpenWhileTheirOwnerIsSilent() {
        Scene bare = Scene.active(3, 0);
        SceneNode leaving = bare.addEmptyShard(3);
        open(leaving, bare.node(0, 0).frozen().id, false);

        Plan plan = bare.plan();

        assertThat(actions(plan, ValkeyAction.CloseSlots.class)).isEmpty();
        assertThat(plan.actions()).noneMatch(Plans.deletionOf(leaving));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMoveStaysBetweenItsEndsWhenOneOfTheirShardsGetsASecondPrimary(int shard) {
        SceneNode first = scene.node(shard, 0);
        SceneNode second = scene.node(shard, 1);
        second.succeedsInPart(first);
        open(source, target.id, true);
        open(target, source.id, false);

        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.MoveSlots.class)).hasSize(1);
        assertThat(VolumeScene.said(plan)).contains("moving 2 open slots from " + source.name + " to " + target.name);
        assertThat(actions(plan, ValkeyAction.CloseSlots.class)).isEmpty();
    }
}
