package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A normal operation says what is being done, how far it is, and about how long is left. */
class ProgressMessageTest {
    private final Scene scene = Scene.active(3, 1);
    private final SceneNode primary = scene.node(2, 0);
    private final SceneNode old = scene.node(2, 1);

    private String message() {
        return scene.planAndRemember().status().message();
    }

    private SceneNode successorInARollingUpdate() {
        scene.nodes.forEach(node -> Plans.outdate(scene, node));
        SceneNode successor = scene.add(2, 1).joinedUnder(primary);
        successor.replaces = Optional.of(old.name);
        return successor;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "45|16|(45 %, about 20 s left)",
                "0|3|(0 %)",
                "99|1|(99 %, about 5 s left)",
                "10|60|(10 %, about 9 min left)",
                "1|120|(1 %, about 3 h left)"
            })
    void aFullSyncShowsTheProgressOfThePrimarysFork(int percent, long seconds, String words) {
        SceneNode successor = successorInARollingUpdate();
        successor.loads = true;
        primary.fork = Optional.of(new NodeReport.Fork(percent, seconds));
        assertThat(message())
                .isEqualTo("rolling update, 0 of 6 pods done; pod " + successor.name + " is syncing shard 2 " + words);
    }

    @Test
    void aReplicaThatOnlyLacksItsLinkIsNotCalledSyncing() {
        old.linkUp = false;
        assertThat(message()).contains("is not in sync").doesNotContain("syncing");
    }

    @Test
    void theEndOfAReplacedPodIsNoFailure() {
        successorInARollingUpdate();
        old.died("Completed", 0, "").terminating = true;
        Plan plan = scene.plan();
        assertThat(plan.status().message())
                .startsWith("rolling update, 1 of 6 pods done")
                .endsWith("removing pod " + old.name);
        assertThat(plan.reasons()).extracting(Reason::kind).containsOnly(Reason.Kind.PROGRESS);
    }

    @Test
    void aProblemComesBeforeTheProgress() {
        SceneNode successor = successorInARollingUpdate().blocked(new PodView.Unschedulable("Insufficient cpu"));
        successor.met = false;
        assertThat(message())
                .startsWith("pod " + successor.name
                        + " cannot be scheduled: Insufficient cpu; rolling update, 0 of 6 pods done")
                .doesNotContain("is starting");
    }

    @Test
    void aReshardingIsEstimatedFromItsSpeedSoFar() {
        SceneNode target = newShard();
        assertThat(message()).isEqualTo("resharding to 4 shards, 0 of 4,096 slots moved");
        target.slots = Plans.actions(scene.plan(), ValkeyAction.MoveSlots.class)
                .getFirst()
                .slots();
        scene.nodes.stream()
                .filter(node -> node != target)
                .forEach(node -> node.slots = node.slots.minus(target.slots));
        scene.now = scene.now.plusSeconds(60);
        assertThat(message()).matches("resharding to 4 shards, 1,36\\d of 4,096 slots moved \\(about 2 min left\\)");
    }

    /** Two operators may remember different totals, and must not overwrite each other's status for as long as the slots wait. */
    @Test
    void aReshardingThatWaitsForLongNamesOnlyWhatIsLeft() {
        newShard().version = "8.1.1";
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(60);
        assertThat(message()).startsWith("resharding to 4 shards, 4,096 slots still to move");
    }

    @Test
    void aNewShardChangesItsPrimaryBeforeItGetsSlots() {
        SceneNode lead = newShard();
        Plans.outdate(scene, lead);
        SceneNode successor = scene.add(3, 0).joinedUnder(lead);
        successor.replaces = Optional.of(lead.name);
        assertThat(message()).contains("pod " + successor.name + " becomes the primary in place of " + lead.name);
        assertThat(Plans.actions(scene.plan(), ValkeyAction.MoveSlots.class)).isEmpty();
    }

    @Test
    void ofTwoEqualPodsOnOneSeatOfANewShardThePrimaryStays() {
        SceneNode lead = newShard();
        SceneNode twin = scene.add(3, 0).joinedUnder(lead);
        twin.replaces = Optional.of(lead.name);
        assertThat(message()).contains("pod " + lead.name + " replaces " + twin.name);
    }

    @Test
    void aChangingEstimateDoesNotHideThatNothingEnds() {
        successorInARollingUpdate().loads = true;
        for (int minute = 0; minute <= 20; minute++) {
            primary.fork = Optional.of(new NodeReport.Fork(1 + minute, 10));
            scene.planAndRemember();
            scene.now = scene.now.plusSeconds(60);
        }
        assertThat(scene.plan()
                        .status()
                        .condition("NeedsAttention")
                        .orElseThrow()
                        .message())
                .contains("no progress");
    }

    @Test
    void theStatusNamesTheSlotsOfEachPrimaryInFewWords() {
        for (int slot = 0; slot < 10; slot += 2) {
            scene.node(0, 0).slots = scene.node(0, 0).slots.minus(SlotSet.of(slot));
        }
        assertThat(scene.plan().status().nodes())
                .extracting(ClusterStatus.Node::slots)
                .containsExactly("1,3,5,7,... (5456 slots)", "", "5461-10921", "", "10922-16383", "");
    }

    private SceneNode newShard() {
        scene.shards = 4;
        SceneNode lead = scene.addEmptyShard(3);
        scene.add(3, 1).joinedUnder(lead);
        return lead;
    }
}
