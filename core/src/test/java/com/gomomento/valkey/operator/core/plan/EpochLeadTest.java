package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.afterBumps;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.ValkeyAction.BumpEpoch;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Failover;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two of three primaries are given up beyond a cut. The replica of the third is with them, and they may have elected it. */
class EpochLeadTest {

    private final Scene scene = Scene.active(3, 1);
    private final SceneNode healthy = scene.node(2, 0);
    private final SceneNode rival = scene.node(2, 1);
    private final List<SceneNode> lost = List.of(scene.node(0, 0), scene.node(1, 0));

    @BeforeEach
    void cut() {
        lost.forEach(primary -> primary.frozen().terminating = true);
        rival.frozen().ready = false;
        healthy.clusterOk = false;
    }

    @Test
    void theHealthyPrimaryOutranksSeveralElectionsBeforeAnyTakeover() {
        long atTheCut = scene.nextEpoch() - 1;

        assertThat(actions(afterBumps(scene), Failover.class)).hasSize(2);
        assertThat(healthy.epoch).isGreaterThan(atTheCut + 5);
    }

    @Test
    void aReplicaThatWasDeletedByForceAndForgottenStillCounts() {
        lost.forEach(SceneNode::vanished);
        scene.nodes.remove(rival);
        long atTheCut = scene.nextEpoch() - 1;

        assertThat(actions(afterBumps(scene), Failover.class)).hasSize(2);
        assertThat(healthy.epoch).isGreaterThan(atTheCut + 5);
    }

    @Test
    void lostShardsAreGivenUpOnlyAfterwards() {
        for (SceneNode primary : lost) {
            primary.vanished().mates().forEach(replica -> replica.frozen().vanished());
        }
        scene.add(0, 0).met = true;
        long atTheCut = scene.nextEpoch() - 1;

        assertThat(actions(afterBumps(scene), ValkeyAction.Forget.class)).anyMatch(ValkeyAction.Forget::withSlots);
        assertThat(healthy.epoch).isGreaterThan(atTheCut + 5);
    }

    @Test
    void aReplicaThatItsKubeletReachesMayHaveTheNewestWritesAndIsWaitedFor() {
        rival.ready = true;

        Plan plan = scene.plan();

        assertThat(plan.actions()).noneMatch(action -> action instanceof Failover || action instanceof BumpEpoch);
        assertThat(plan.reasons()).anyMatch(reason -> reason.text().contains(rival.name + " answers, which runs"));
    }

    @Test
    void serversThatWereSeenToEndDelayNothing() {
        lost.forEach(primary -> primary.died("Error", 137, ""));
        rival.died("Error", 137, "");

        assertThat(actions(scene.plan(), Failover.class)).hasSize(2);
    }

    @Test
    void epochsThatDoNotRiseHoldUpNoTakeoverForLong() {
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(29);
        assertThat(actions(scene.planAndRemember(), Failover.class)).isEmpty();
        scene.now = scene.now.plusSeconds(1);
        assertThat(actions(scene.plan(), Failover.class)).hasSize(2);
    }
}
