package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static com.gomomento.valkey.operator.core.plan.Plans.deletionOf;
import static com.gomomento.valkey.operator.core.plan.Plans.outdate;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replicas that are cut off from their peers, or out of sync for good, keep nobody from being replaced. */
class RollPastReplicasTest {

    private static MemberBelief line(SceneNode of, boolean dead, SlotSet slots, Optional<SceneNode> primary) {
        var line = of.line();
        return new MemberBelief(
                line.id(),
                line.ip(),
                line.hostname(),
                primary.isPresent() ? Role.REPLICA : Role.PRIMARY,
                primary.map(node -> node.id),
                dead ? MemberBelief.Health.FAILED : MemberBelief.Health.OK,
                false,
                !dead,
                line.epoch(),
                slots,
                List.of());
    }

    /** A firewall closes the bus port of one machine; the replica there goes on believing what was. */
    @Test
    void aRollGoesOnThoughAReplicaElsewhereIsCutOff() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> outdate(scene, node));
        SceneNode cut = scene.node(2, 1);
        SceneNode old = scene.node(0, 0);
        SlotSet slots = old.slots;
        SceneNode successor = scene.add(0, 0).joinedUnder(old);
        successor.replaces = Optional.of(old.name);
        successor.succeeds(old, 9);
        old.follows = Optional.of(successor);
        scene.node(0, 1).follows = Optional.of(successor);
        assertThat(comesTo(scene, deletionOf(old))).as("if nobody were cut off").isTrue();
        scene.ledger = Ledger.EMPTY;
        for (SceneNode node : scene.nodes) {
            if (node != cut) {
                node.delusions.put(cut.id, Optional.of(line(cut, true, SlotSet.EMPTY, cut.follows)));
                cut.delusions.put(node.id, Optional.of(line(node, true, node.slots, node.follows)));
            }
        }
        cut.delusions.put(old.id, Optional.of(line(old, true, slots, Optional.empty())));
        cut.delusions.put(successor.id, Optional.empty());
        assertThat(comesTo(scene, deletionOf(old).or(deletionOf(cut)))).isTrue();
    }

    /** By then each shard has had another primary since. */
    @Test
    void aRollBeginsThoughACutOffReplicaBelievesInFormerOwners() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> outdate(scene, node));
        SceneNode cut = scene.node(2, 1);
        for (SceneNode node : scene.nodes) {
            if (node != cut) {
                node.delusions.put(cut.id, Optional.of(line(cut, true, SlotSet.EMPTY, cut.follows)));
                cut.delusions.put(node.id, Optional.of(line(node, true, SlotSet.EMPTY, node.follows)));
            }
        }
        assertThat(comesTo(scene, KubernetesAction.CreateMember.class::isInstance))
                .isTrue();
        scene.ledger = Ledger.EMPTY;
        for (int shard = 0; shard < 3; shard++) {
            var former = new NodeId("f%039x".formatted(shard));
            cut.delusions.put(former, Optional.of(Plans.primaryLine(former, SlotSet.share(shard, 3), true)));
        }
        assertThat(comesTo(scene, KubernetesAction.CreateMember.class::isInstance))
                .isTrue();
    }

    @Test
    void aRollBeginsThoughTwoReplicasNeverGetInSync() {
        Scene scene = Scene.active(3, 2);
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            outdate(scene, scene.node(1, ordinal));
        }
        for (int ordinal = 1; ordinal < 3; ordinal++) {
            scene.node(1, ordinal).linkUp = false;
            scene.node(1, ordinal).copied = false;
        }
        assertThat(comesTo(scene, KubernetesAction.CreateMember.class::isInstance))
                .isTrue();
    }

    /** One of two replicas loses its link for good while the other is being replaced. */
    @Test
    void aRollGoesOnThoughTheOtherReplicaLosesItsLinkForGood() {
        Scene scene = Scene.active(1, 2);
        scene.nodes.forEach(node -> outdate(scene, node));
        SceneNode old = scene.node(0, 1);
        SceneNode successor = scene.add(0, 1).joinedUnder(scene.node(0, 0));
        successor.replaces = Optional.of(old.name);
        scene.node(0, 2).linkUp = false;
        scene.node(0, 2).downSeconds = 3600;
        assertThat(comesTo(scene, deletionOf(old).or(KubernetesAction.CreateMember.class::isInstance)))
                .isTrue();
    }
}
