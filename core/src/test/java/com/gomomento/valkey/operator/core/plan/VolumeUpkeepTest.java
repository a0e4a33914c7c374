package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the operator keeps the append-only files and the sizes of volumes as the spec asks. */
class VolumeUpkeepTest {
    private static final String USUAL = Long.toString(VolumeDirectives.USUAL_REWRITE_FROM);
    private static final String HALF = Long.toString(VolumeScene.GIB / 2);

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void anAppendOnlyFileThatSomebodyHasTurnedOffIsTurnedOnExceptDuringAFullSync() {
        primary.appendOnlyFile = Optional.empty();
        replica.appendOnlyFile = Optional.empty();
        assertThat(told("appendonly")).isEqualTo(Map.of(primary.name, "yes", replica.name, "yes"));

        replica.linkUp = false;
        assertThat(told("appendonly")).containsOnlyKeys(primary.name);

        world.storage = Optional.empty();
        assertThat(told("appendonly")).as("the volumes are being removed").isEmpty();
    }

    @Test
    void allServersSyncEachWriteWhileSlotsAreOpen() {
        Plans.open(primary, new OpenSlot(1, true, scene.node(1, 0).id));

        assertThat(told(VolumeDirectives.FSYNC))
                .hasSize(6)
                .allSatisfy((_, value) -> assertThat(value).isEqualTo("always"));
    }

    /** A replica that was promoted right after its full sync has nothing on its disk yet. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noKeysMoveToAServerWhoseFileIsUnfinished(boolean begun) {
        SceneNode giver = scene.node(2, 0);
        scene.shards = 2;
        scene.nodes.forEach(node -> node.tells.put(VolumeDirectives.FSYNC, "always"));
        if (begun) {
            Plans.open(giver, new OpenSlot(16_383, true, primary.id));
        }
        List<SceneNode> takers = List.of(primary, scene.node(1, 0));
        takers.forEach(taker -> taker.appendOnlyFile = Optional.of(VolumeScene.REWRITING));
        assertThat(only(ValkeyAction.MoveSlots.class, world.step())).isEmpty();

        takers.forEach(taker -> taker.appendOnlyFile = Optional.of(VolumeScene.WRITTEN));
        assertThat(only(ValkeyAction.MoveSlots.class, world.step())).isNotEmpty();
    }

    @Test
    void aMoveThatHasBegunIsSyncedOnADiskThatFillsButNotOnOneThatFails() {
        Plans.open(primary, new OpenSlot(1, true, scene.node(1, 0).id));
        AppendOnlyFile filling =
                new AppendOnlyFile(VolumeScene.GIB - 1000, VolumeScene.GIB / 2, false, false, false, 0);
        SceneNode bystander = scene.node(2, 0);
        replica.appendOnlyFile = Optional.of(filling);
        bystander.appendOnlyFile = Optional.of(filling);
        assertThat(told(VolumeDirectives.FSYNC))
                .containsEntry(replica.name, "always")
                .doesNotContainKey(bystander.name);

        replica.appendOnlyFile = Optional.of(new AppendOnlyFile(1000, 1000, false, false, true, 0));
        assertThat(told(VolumeDirectives.FSYNC)).doesNotContainKey(replica.name);
    }

    @Test
    void onlyTheShardThatIsBeingRestoredSyncsEachWrite() {
        world.refill(primary);

        assertThat(told(VolumeDirectives.FSYNC)).isEqualTo(Map.of(primary.name, "always", replica.name, "always"));
    }

    @Test
    void aRestorePutsOffTheRewritesOfItsShard() {
        List.of(primary, replica, scene.node(1, 0))
                .forEach(node -> node.tells.put(VolumeDirectives.REWRITE_FROM, USUAL));
        world.refill(primary);

        assertThat(told(VolumeDirectives.REWRITE_FROM)).isEqualTo(Map.of(primary.name, HALF, replica.name, HALF));
    }

    @Test
    void aServerSyncsWhenTheMoverSaysOnlyWhileThatMoverRuns() {
        primary.tells.put(VolumeDirectives.FSYNC, VolumeDirectives.FSYNC_BY_MOVER);
        world.refill(primary);
        assertThat(told(VolumeDirectives.FSYNC)).containsEntry(primary.name, "always");

        Fill waiting = scene.told.orElseThrow().fill().orElseThrow();
        scene.told = Optional.of(scene.statusWith(waiting.with(new Fill.Attempt(1, "inputs", 0, Optional.empty()))));
        assertThat(told(VolumeDirectives.FSYNC)).isEqualTo(Map.of(replica.name, "always"));

        scene.told = Optional.of(scene.statusWith(waiting.in(Fill.State.COMPLETED, "")));
        assertThat(told(VolumeDirectives.FSYNC)).isEqualTo(Map.of(primary.name, "everysec"));
    }

    @Test
    void aRewriteThatWasPutOffIsAllowedAgainOnceTheServerHasMemoryToSpare() {
        primary.tells.put(VolumeDirectives.REWRITE_FROM, HALF);

        assertThat(told(VolumeDirectives.REWRITE_FROM)).isEqualTo(Map.of(primary.name, USUAL));
    }

    @Test
    void withBarelyEnoughMemoryRewritesAreAllowedAgainOnlyWhenOneIsDue() {
        primary.usedBytes = 50 << 20;
        primary.commands = 50_000;
        primary.tells.put(VolumeDirectives.REWRITE_FROM, USUAL);
        world.stepAfter(2);
        assertThat(told(VolumeDirectives.REWRITE_FROM))
                .as("they are not put off")
                .isEmpty();

        primary.tells.put(VolumeDirectives.REWRITE_FROM, HALF);
        assertThat(told(VolumeDirectives.REWRITE_FROM)).isEmpty();

        primary.appendOnlyFile = Optional.of(new AppendOnlyFile(200 << 20, 50 << 20, false, false, false, 0));
        assertThat(told(VolumeDirectives.REWRITE_FROM)).isEqualTo(Map.of(primary.name, USUAL));
    }

    @Test
    void theUsersOwnSizeForRewritesIsLeftAlone() {
        scene.directives.put(VolumeDirectives.REWRITE_FROM, HALF);
        primary.tells.put(VolumeDirectives.REWRITE_FROM, HALF);

        assertThat(told(VolumeDirectives.REWRITE_FROM)).isEmpty();
    }

    @Test
    void anExpansionIsAskedForOnceAndThenWatched() {
        askForTwoGibibytes();

        Plan plan = world.step();

        assertThat(only(VolumeAction.Grow.class, plan)).isEmpty();
        assertThat(said(plan)).contains("expanding 6 volumes to 2Gi");
        assertThat(plan.requeueAfter()).isLessThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void podsAreReplacedIfTheirVolumesHaveNotGrownWithinFiveMinutes() {
        askForTwoGibibytes();
        assertThat(only(KubernetesAction.CreateMember.class, world.stepAfter(300)))
                .isEmpty();

        Plan plan = world.stepAfter(1);

        assertThat(only(KubernetesAction.CreateMember.class, plan)).isNotEmpty();
        assertThat(said(plan))
                .contains("Kubernetes does not expand the volumes, so their pods are replaced")
                .doesNotContain("expanding");
    }

    @Test
    void onlyVolumesThatAreInUseOrAboutToStartAreExpanded() {
        world.storage = Optional.of(Storage.of("2Gi"));
        world.kill(List.of(primary, replica));
        scene.node(1, 1).died("Error", 137, "");
        scene.node(2, 1).terminating = true;
        world.change(scene.node(2, 0), volume -> volume.terminating = true);

        assertThat(only(VolumeAction.Grow.class, world.step()))
                .extracting(grow -> grow.volume().name())
                .containsExactlyInAnyOrder(volumeOf(primary), volumeOf(replica), volumeOf(scene.node(1, 0)));
    }

    private void askForTwoGibibytes() {
        world.storage = Optional.of(Storage.of("2Gi"));
        for (VolumeAction.Grow grow : only(VolumeAction.Grow.class, world.step())) {
            world.change(grow.volume(), volume -> {
                volume.requestedBytes = 2 * VolumeScene.GIB;
                volume.notes.put(VolumeNotes.RESIZED_AT, Long.toString(grow.at().getEpochSecond()));
            });
        }
    }

    /** Returns the value to which the next step sets a directive, by member. */
    private Map<NodeName, String> told(String directive) {
        return only(ValkeyAction.SetDirectives.class, world.step()).stream()
                .filter(set -> set.changes().containsKey(directive))
                .collect(Collectors.toMap(
                        ValkeyAction.SetDirectives::node, set -> set.changes().getOrDefault(directive, "")));
    }
}
