package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some servers look like a copy of their shard, and have none of its newest data. They must not keep its volume from starting (S29). */
class LiveCopyTest {
    private final VolumeScene world = new VolumeScene(3, 2);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode first = scene.node(0, 1);
    private final SceneNode second = scene.node(0, 2);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aReplicaOfAnEmptyPrimaryIsNoCopyAndNeitherIsItsVolume(int ended) {
        world.kill(List.of(primary));
        first.follows = Optional.empty();
        first.epoch = 21;
        second.follows = Optional.of(first);
        world.kill(List.of(first, second).subList(0, ended));

        assertStarts(primary);
    }

    @Test
    void newPodsDoNotFollowEachOtherWhileTheirShardWaitsForAVolume() {
        leaveTwoEmptyPodsAndAVolumeThatIsAway();
        // Peers give its slots to a node that no ValkeyNode names.
        scene.nodes.forEach(node -> node.delusions.put(primary.id, Optional.of(primary.line())));

        assertThat(only(ValkeyAction.Replicate.class, world.step())).isEmpty();
    }

    @Test
    void aReplicaWithTheOpenSlotsOfAnotherShardIsNoCopy() {
        world.kill(List.of(primary, second));
        first.follows = Optional.of(scene.node(1, 0));
        Plans.open(first, new OpenSlot(6000, true, scene.node(2, 0).id));

        assertStarts(primary);
    }

    @Test
    void aReplicaOfAnotherShardIsNoCopyThoughItOnceStartedFromAVolume() {
        SceneNode successor = succeedAServerFromAVolume();
        successor.mates().getFirst().follows = Optional.of(scene.node(1, 0));
        world.step();
        world.kill(List.of(successor));

        assertStarts(successor);
    }

    @Test
    void aFormerPrimaryThatHasNeverSyncedGivesWayThoughItOnceStartedFromAVolume() {
        SceneNode successor = succeedAServerFromAVolume();
        SceneNode former = successor.mates().getFirst();
        former.linkUp = false;
        former.copied = false;
        former.offset = 500;
        world.step();
        world.kill(List.of(successor));

        Plan plan = world.stepAfter(16);

        assertThat(only(ValkeyAction.Failover.class, plan)).isEmpty();
        assertThat(deletedPods(plan)).contains(former.name);
    }

    @Test
    void anEmptyPodThatOnlyItsPeersReachDoesNotEndTheWaitForAVolume() {
        leaveTwoEmptyPodsAndAVolumeThatIsAway();
        first.answers = false;

        Plan plan = world.stepAfter(31);

        assertThat(only(ValkeyAction.ClaimSlots.class, plan)).isEmpty();
        assertThat(plan.status().loss()).isEmpty();
        assertThat(said(plan)).contains("waiting to hear from " + first.name);
    }

    @Test
    void aFormerPrimaryWithoutAFileMakesNoRoomUntilTheNewerVolumeWasRead() {
        first.copied = false;
        first.linkUp = false;
        first.appendOnlyFile = Optional.empty();
        world.kill(List.of(primary, second));
        world.report(primary, Optional.of("1 Insufficient memory"), Optional.empty());

        assertThat(deletedPods(world.stepAfter(60))).doesNotContain(first.name);
    }

    @Test
    void aSupersededPrimaryOutranksAReplicaThatHasMissedTheFailoverAndTheStartIsReported() {
        world.note(primary, VolumeNotes.Standing.SUPERSEDED);
        world.kill(List.of(primary, first, second));
        world.reread(first, files -> files.writtenAt = Scene.NOW.minusSeconds(60));
        world.read(second.succeeds(primary, 21), Reading.State.BLANK);
        world.change(second, volume -> volume.notes.remove(VolumeNotes.COMPLETE));

        Plan plan = world.step();

        assertThat(plan.status().loss().orElseThrow()).contains("starts from the older volume " + volumeOf(primary));
    }

    @Test
    void aTakeoverByAFormerPrimaryIsALossIfTheNewerVolumeWasWiped() {
        first.copied = false;
        first.linkUp = false;
        scene.nodes.remove(second);
        world.volumes.remove(volumeOf(second));
        world.kill(List.of(primary));
        world.read(primary, Reading.State.BLANK);
        world.reread(primary, files -> files.writtenAt = Instant.EPOCH);

        assertThat(world.stepAfter(16).status().loss().orElseThrow()).contains("older data of pod " + first.name);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aStandaloneReplicaTakesOverOnlyWithDataOfTheLastTerm(long termOfData) {
        VolumeScene pair = new VolumeScene(1, 1, Reach.STANDALONE);
        SceneNode dead = pair.scene.node(0, 0);
        SceneNode replica = pair.scene.node(0, 1);
        dead.epoch = 2;
        pair.step();
        pair.kill(List.of(dead));
        replica.epoch = termOfData;
        replica.linkUp = false;

        Plan plan = pair.stepAfter(16);

        assertThat(only(ValkeyAction.Failover.class, plan).isEmpty()).isEqualTo(termOfData == 1);
        assertThat(deletedPods(plan).contains(replica.name)).isEqualTo(termOfData == 1);
    }

    @Test
    void aStandalonePrimaryThatOutlivesItsSuccessorDoesNotHideTheLossByItsNewTerm() {
        VolumeScene pair = new VolumeScene(1, 1, Reach.STANDALONE);
        SceneNode successor = pair.scene.node(0, 1);
        pair.note(successor, Role.PRIMARY, 2, SlotSet.ALL);
        pair.routed = Optional.of(new Term(2, successor.id));
        pair.scene.nodes.remove(successor);
        pair.scene.node(0, 0).clusterOk = false;

        assertThat(pair.step().status().loss().orElseThrow()).contains(volumeOf(successor));
        assertThat(VolumeNotes.standing(pair.volume(successor))).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    /** Returns the new primary of shard 0. Its only replica has started from a volume, and has led before it. */
    private SceneNode succeedAServerFromAVolume() {
        List<SceneNode> old = List.of(primary, first, second);
        world.kill(old);
        SceneNode started = world.pods.load(created(world.step()));
        world.pods.release(started);
        SceneNode successor = scene.add(0, 1).joinedUnder(started).succeeds(started, 21);
        started.joinedUnder(successor);
        scene.nodes.removeAll(old);
        world.readers.clear();
        world.volumes.keySet().removeAll(List.of(volumeOf(first), volumeOf(second)));
        world.giveVolume(successor);
        return successor;
    }

    private void assertStarts(SceneNode dead) {
        Plan plan = world.step();
        assertThat(plan.status().loss()).isEmpty();
        assertThat(startedVolumes(plan)).as(said(plan)).containsExactly(volumeOf(dead));
    }

    private void leaveTwoEmptyPodsAndAVolumeThatIsAway() {
        world.kill(List.of(primary));
        world.away(primary);
        scene.nodes.remove(primary);
        first.follows = Optional.empty();
        second.follows = Optional.empty();
    }
}
