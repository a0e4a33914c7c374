package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Slots that some hold to be a node's, which says itself that it does not have them. */
class OrphanedSlotsTest {

    private final Scene scene = Scene.active(3, 1);
    private final SceneNode former = scene.node(1, 0);
    private final SlotSet few = former.slots.first(4);

    /** Another has taken some slots with a higher epoch and died; not everybody has heard of it. */
    OrphanedSlotsTest() {
        MemberBelief earlier = former.line();
        former.slots = former.slots.minus(few);
        scene.node(0, 1).delusions.put(former.id, Optional.of(earlier));
    }

    @Test
    void afterAWhileTheyAreAssignedAnew() {
        assertThat(actions(scene.planAndRemember(), ValkeyAction.ClaimSlots.class))
                .as("they may be on their way")
                .isEmpty();
        scene.now = Scene.NOW.plusSeconds(19);
        assertThat(actions(scene.planAndRemember(), ValkeyAction.ClaimSlots.class))
                .isEmpty();

        scene.now = Scene.NOW.plusSeconds(20);
        ValkeyAction.ClaimSlots claim = only(scene.plan(), ValkeyAction.ClaimSlots.class);
        assertThat(claim.node()).isEqualTo(former.name);
        assertThat(claim.slots()).isEqualTo(few);
    }

    @Test
    void whileOthersAreConcernedTheTimeBeginsAnew() {
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(15);
        former.slots = former.slots.minus(former.slots.first(1));
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(30);
        assertThat(actions(scene.planAndRemember(), ValkeyAction.ClaimSlots.class))
                .isEmpty();
    }

    @Test
    void slotsThatSomebodyHasAreNotAmongThem() {
        scene.node(2, 0).slots = scene.node(2, 0).slots.plus(few);
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(60);
        assertThat(actions(scene.plan(), ValkeyAction.ClaimSlots.class)).isEmpty();
    }

    /** A server claims nothing that it believes to be another's, and here all others hold them for this one's. */
    @Test
    void theOnlyOneThatCanClaimThemDoesThoughItsShardLeaves() {
        scene.shards = 1;
        everybodyBut(former);
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(20);
        assertThat(only(scene.plan(), ValkeyAction.ClaimSlots.class).node()).isEqualTo(former.name);
    }

    /** Two operators that move slots in opposite directions leave both ends holding the other for their owner. */
    @Test
    void whereEachHoldsAnotherForTheOwnerOneIsToldThatNobodyIs() {
        SceneNode other = scene.node(0, 0);
        MemberBelief line = other.line();
        former.delusions.put(
                other.id, Optional.of(ChangedBelief.withSlots(line, line.slots().plus(few))));
        everybodyBut(former);
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(20);
        ValkeyAction.ClaimSlots claim = only(scene.plan(), ValkeyAction.ClaimSlots.class);
        assertThat(claim.slots()).isEqualTo(few);
        assertThat(claim.disowned()).isEqualTo(few);
    }

    private void everybodyBut(SceneNode wise) {
        MemberBelief line = former.line();
        scene.nodes.stream()
                .filter(node -> node != wise)
                .forEach(node -> node.delusions.put(
                        former.id,
                        Optional.of(ChangedBelief.withSlots(line, line.slots().plus(few)))));
    }
}
