package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.handshakeLine;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A primary that is being replaced hands over: to whom, and how often it is asked to. */
class HandoverTest {

    private final Scene scene = Scene.active(1, 2);
    private final SceneNode old = scene.node(0, 0);
    private final SceneNode first = scene.node(0, 1);
    private final SceneNode last = scene.node(0, 2);

    @BeforeEach
    void replace() {
        old.template = Optional.of("00000000000000aa");
        scene.add(0, 0).joinedUnder(old);
    }

    /** What the loop remembers of a failover that was accepted, until it must have shown. */
    private Instant accepted(Failover failover) {
        Instant shows = scene.now.plus(failover.settles());
        scene.ledger = scene.ledger.withResults(new TreeMap<>(), Map.of(failover.key(), shows), Map.of());
        return shows;
    }

    private boolean triesAt(Instant time) {
        scene.now = time;
        boolean tries = !actions(scene.planAndRemember(), Failover.class).isEmpty();
        scene.ledger = scene.ledger.withResults(new TreeMap<>(), Map.of(), Map.of());
        return tries;
    }

    /** The spec asks for fewer replicas, so this one is deleted in the same step. */
    @Test
    void aReplicaThatIsRemovedDoesNotSucceedThoughItHasMost() {
        last.offset = 500;
        assertThat(only(scene.plan(), Failover.class).node()).isEqualTo(last.name);
        scene.replicas = 1;
        Plan plan = scene.plan();
        assertThat(only(plan, DeletePod.class).name()).isEqualTo(last.name);
        assertThat(only(plan, Failover.class).node()).isNotEqualTo(last.name);
    }

    /** Seen on real servers: the request for a vote was lost, so writes were paused for 5 s in vain. */
    @Test
    void aReplicaDoesNotTakeOverUntilItIsLinkedToMostPrimariesInBothDirections() {
        Scene scene = Scene.active(2, 0);
        SceneNode voter = scene.node(1, 0);
        SceneNode primary = scene.node(0, 0);
        primary.template = Optional.of("00000000000000aa");
        SceneNode fresh = scene.add(0, 0).joinedUnder(primary);
        assertThat(only(scene.plan(), Failover.class).node()).isEqualTo(fresh.name);

        fresh.delusions.put(voter.id, Optional.of(ChangedBelief.withoutLink(voter.line())));
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();
        assertThat(scene.plan().status().message()).contains("once " + fresh.name + " has a link to most primaries");

        fresh.delusions.clear();
        voter.delusions.put(fresh.id, Optional.of(ChangedBelief.withoutLink(fresh.line())));
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();

        voter.delusions.clear();
        NodeId madeUp = new NodeId("f".repeat(40));
        fresh.delusions.put(madeUp, Optional.of(handshakeLine(madeUp, voter.ip)));
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();
    }

    @Test
    void oneMissingLinkOfThreeDoesNotHoldAHandoverBack() {
        Scene scene = Scene.active(3, 1);
        SceneNode primary = scene.node(0, 0);
        primary.template = Optional.of("00000000000000aa");
        SceneNode fresh = scene.add(0, 0).joinedUnder(primary);
        fresh.delusions.put(
                scene.node(1, 0).id,
                Optional.of(ChangedBelief.withoutLink(scene.node(1, 0).line())));
        assertThat(only(scene.plan(), Failover.class).node()).isEqualTo(fresh.name);
    }

    /** A drain evicted the new primary, which the budget did not protect yet. */
    @Test
    void theOnlyCopyIsNotHandedToAPodThatIsNotReady() {
        Scene scene = Scene.active(2, 0);
        SceneNode primary = scene.node(0, 0);
        primary.template = Optional.of("00000000000000aa");
        SceneNode fresh = scene.add(0, 0).joinedUnder(primary);
        fresh.ready = false;
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();

        primary.ready = false;
        assertThat(only(scene.plan(), Failover.class).node())
                .as("the old pod has no protection either")
                .isEqualTo(fresh.name);
    }

    /** The second replica had received more data by then. */
    @Test
    void noOtherReplicaIsAskedWhileOneTakesOver() {
        first.offset = 500;
        Failover failover = only(scene.planAndRemember(), Failover.class);
        assertThat(failover.node()).isEqualTo(first.name);
        accepted(failover);
        last.offset = 600;
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();
    }

    /** Another shard became ready in the moment between the order and the change. */
    @Test
    void noOtherShardIsDisturbedWhileOneTakesOver() {
        Scene scene = Scene.active(3, 1);
        SceneNode old = scene.node(2, 0);
        old.template = Optional.of("00000000000000aa");
        scene.add(2, 0).joinedUnder(old);
        Failover failover = only(scene.planAndRemember(), Failover.class);
        scene.ledger = scene.ledger.withResults(
                new TreeMap<>(), Map.of(failover.key(), scene.now.plus(failover.settles())), Map.of());
        SceneNode first = scene.node(0, 0);
        first.template = Optional.of("00000000000000aa");
        scene.add(0, 0).joinedUnder(first);
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();
        assertThat(scene.plan().requeueAfter()).isLessThan(Duration.ofSeconds(1));

        scene.ledger = Ledger.EMPTY;
        assertThat(only(scene.plan(), Failover.class).primary()).isEqualTo(first.id);
    }

    /** Each try stops all writes for up to five seconds. */
    @Test
    void whatDoesNotComeAboutIsTriedEverLater() {
        Instant failed = accepted(only(scene.planAndRemember(), Failover.class));
        assertThat(triesAt(failed)).isFalse();
        assertThat(scene.plan().status().message())
                .contains(
                        "the planned failover from primary " + old.name + " has failed 1 time;",
                        "not before 2026-11-30T12:00:25Z");
        assertThat(triesAt(failed.plusSeconds(19))).isFalse();
        scene.now = failed.plusSeconds(20);
        failed = accepted(only(scene.planAndRemember(), Failover.class));
        assertThat(triesAt(failed)).isFalse();
        assertThat(triesAt(failed.plusSeconds(39))).isFalse();
        assertThat(triesAt(failed.plusSeconds(40))).isTrue();
    }

    /** Members answer one after the other, and each told of the time at which it was a replica. */
    @Test
    void nobodyHandsOverWhileAnotherShardChangesHands() {
        Scene two = Scene.active(4, 0);
        List<SceneNode> leaving = List.of(two.node(0, 0), two.node(1, 0));
        leaving.forEach(node -> node.template = Optional.of("00000000000000aa"));
        SceneNode successor = two.add(0, 0).joinedUnder(leaving.getFirst());
        two.add(1, 0).joinedUnder(leaving.getLast());
        assertThat(only(two.plan(), Failover.class).node()).isEqualTo(successor.name);

        SceneNode former = leaving.getFirst();
        MemberBelief before = former.line();
        two.nodes.forEach(node -> node.delusions.put(former.id, Optional.of(before)));
        former.delusions.clear();
        former.slots = SlotSet.EMPTY;
        former.follows = Optional.of(successor);
        former.linkUp = false;
        assertThat(actions(two.plan(), Failover.class)).isEmpty();
    }
}
