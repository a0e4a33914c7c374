package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.ClaimSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Forget;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Replicate;
import com.gomomento.valkey.operator.core.plan.primaries.MisplacedPrimaryRule;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members that somebody led to another shard by hand ({@link MisplacedPrimaryRule}). */
class MisplacedPrimaryTest {

    /**
     * For instance after {@code CLUSTER REPLICATE} and {@code CLUSTER FAILOVER} by hand. Its own shard misses that
     * member.
     */
    @Test
    void aShardLedByAnothersMemberIsHandedBack() {
        Scene scene = Scene.active(2, 1);
        SceneNode stray = scene.node(1, 1);
        SceneNode former = scene.node(0, 0);
        SceneNode replica = scene.node(0, 1);
        stray.succeeds(former, 9);
        former.follows = Optional.of(stray);
        replica.follows = Optional.of(stray);

        Plan handsBack = scene.plan();
        Failover failover = only(handsBack, Failover.class);
        assertThat(failover.primary()).isEqualTo(stray.id);
        assertThat(failover.mode()).isEqualTo(Failover.Mode.GRACEFUL);
        assertThat(failover.node()).isIn(former.name, replica.name);
        assertThat(actions(handsBack, MoveSlots.class)).isEmpty();
        assertThat(handsBack.status().message())
                .isEqualTo("pod " + stray.name
                        + " is the primary of shard 0, but belongs to another shard; a replica becomes the primary");

        replica.succeeds(stray, 10);
        stray.follows = Optional.of(replica);
        former.follows = Optional.of(replica);
        Replicate home = only(scene.plan(), Replicate.class);
        assertThat(home.node()).isEqualTo(stray.name);
        assertThat(home.primary()).isEqualTo(scene.node(1, 0).id);
    }

    /** The other replicas may be unable to take over, for example because they lack a module of the stray. */
    @Test
    void aNewPodOfTheShardCopiesTheStray() {
        Scene scene = Scene.active(2, 1);
        SceneNode stray = scene.node(1, 1);
        stray.succeeds(scene.node(0, 0), 9);
        scene.node(0, 0).follows = Optional.of(stray);
        scene.nodes.remove(scene.node(0, 1));
        SceneNode fresh = scene.add(0, 1);
        fresh.met = true;

        Replicate replicate = only(scene.plan(), Replicate.class);

        assertThat(replicate.node()).isEqualTo(fresh.name);
        assertThat(replicate.primary()).isEqualTo(stray.id);
    }

    @Test
    void itWaitsForAReplicaInSync() {
        Scene scene = Scene.active(2, 1);
        SceneNode stray = scene.node(1, 1);
        stray.succeeds(scene.node(0, 0), 9);
        for (SceneNode led : new SceneNode[] {scene.node(0, 0), scene.node(0, 1)}) {
            led.follows = Optional.of(stray);
            led.linkUp = false;
        }
        assertThat(actions(scene.plan(), Failover.class)).isEmpty();
    }

    /** Its last replica follows another shard's primary and holds nothing of its own: no reason to wait for it. */
    @Test
    void aLostShardIsReplacedThoughItsReplicaWentAstray() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 1).follows = Optional.of(scene.node(1, 0));
        scene.nodes.remove(scene.node(0, 0));
        SceneNode fresh = scene.add(0, 0);
        fresh.met = true;

        ClaimSlots claim = only(scene.plan(), ClaimSlots.class);
        assertThat(claim.node()).isEqualTo(fresh.name);
        assertThat(claim.slots()).isEqualTo(SlotSet.share(0, 3));
    }

    /** It was sent home, and what it had copied was gone. */
    @Test
    void whoHoldsTheLastCopyOfAnotherShardTakesOver() {
        Scene scene = Scene.active(2, 1);
        SceneNode stray = scene.node(1, 1);
        stray.follows = Optional.of(scene.node(0, 0));
        stray.linkUp = false;
        scene.node(0, 0).died("OOMKilled", 137, "");
        scene.node(0, 1).died("OOMKilled", 137, "");

        Plan plan = scene.plan();
        assertThat(actions(plan, Replicate.class)).isEmpty();
        Failover takeover = only(plan, Failover.class);
        assertThat(takeover.node()).isEqualTo(stray.name);
        assertThat(takeover.mode()).isEqualTo(Failover.Mode.TAKEOVER);
    }

    /** Only the shard's own members were waited for. */
    @Test
    void aLastCopyThatIsSilentIsWaitedForWhereverItIsFrom() {
        Scene scene = Scene.active(3, 1);
        SceneNode stray = scene.node(1, 1);
        stray.follows = Optional.of(scene.node(0, 0));
        stray.answers = false;
        scene.node(0, 0).died("OOMKilled", 137, "");
        scene.node(0, 1).died("OOMKilled", 137, "");

        assertThat(actions(scene.plan(), Forget.class)).noneMatch(Forget::withSlots);
        scene.nodes.remove(stray);
        assertThat(actions(scene.plan(), Forget.class)).anyMatch(Forget::withSlots);
    }

    /** The shard seemed to have nobody who had answered, and no other got slots. */
    @Test
    void creationGoesOnWhileAShardIsLedByAnothersMember() {
        Scene scene = Scene.active(3, 1);
        scene.published = Optional.of(ClusterState.CREATING);
        SceneNode stray = scene.node(1, 1);
        stray.succeeds(scene.node(0, 0), 9);
        scene.node(0, 0).follows = Optional.of(stray);
        scene.node(0, 1).follows = Optional.of(stray);
        scene.node(2, 0).slots = SlotSet.EMPTY;

        assertThat(only(scene.plan(), ClaimSlots.class).node()).isEqualTo(scene.node(2, 0).name);
    }

    /** Nobody of it was a primary, so that nobody could be given its slots. */
    @Test
    void aShardOfWhichAllCopyOthersGetsANewLeader() {
        Scene scene = Scene.active(3, 1);
        SceneNode thief = scene.node(1, 0);
        for (SceneNode node : List.of(scene.node(0, 0), scene.node(0, 1))) {
            node.slots = SlotSet.EMPTY;
            node.follows = Optional.of(thief);
        }
        thief.slots = SlotSet.share(0, 3).plus(SlotSet.share(1, 3));

        assertThat(only(scene.plan(), DeletePod.class).name()).isEqualTo(scene.node(0, 1).name);
    }
}
