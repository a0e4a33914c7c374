package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shard starts from one volume. Its files outrank the notes, and its other volumes are judged beside it (S29, S36). */
class FindingsAtAStartTest {

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    FindingsAtAStartTest() {
        primary.history = Optional.of(new ReplicationHistory("first", "", 0, false, false, 0));
        replica.history = primary.history;
        world.step();
    }

    @Test
    void aReplicaHasOnlyCopies() {
        world.kill(List.of(primary, replica));

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
        assertThat(Finding.of(world.volume(replica))).contains(Finding.REPLICA);
    }

    /** Only a volume without lost writes goes early when a quota has no room. */
    @ParameterizedTest
    @CsvSource({"200, REPLICA", "300, REPLICA", "340, INCONCLUSIVE"})
    void aReplicaMayHaveSyncedWhatAPowerCutTookFromThePrimary(long growth, Finding finding) {
        SyncPoint point = SyncPoint.of(world.volume(primary)).orElseThrow();
        world.kill(List.of(primary, replica));
        world.readers.clear();
        assertThat(VolumeScene.only(VolumeAction.Read.class, world.step()))
                .filteredOn(read -> read.volume().name().equals(volumeOf(replica)))
                .extracting(read -> read.since().orElseThrow().primary())
                .containsExactly(point.replicas().get(replica.id));
        world.readAs(primary, files -> files.growth = OptionalLong.of(300));
        world.readAs(replica, files -> files.growth = OptionalLong.of(growth));

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
        assertThat(Finding.of(world.volume(replica))).contains(finding);
    }

    /** When all pods are deleted by force, a replica outlives its pod, and its primary hands over to it. */
    @Test
    void aServerThatWasPromotedAfterItWasCalledSupersededIsAwaitedAndStarted() {
        world.note(replica, VolumeNotes.Standing.SUPERSEDED);
        world.kill(List.of(primary, replica));
        world.stillReading(replica);
        assertThat(startedVolumes(world.step())).isEmpty();
        readAsElected();

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(replica));
        assertThat(plan.status().loss()).isEmpty();
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @ParameterizedTest
    @CsvSource({"false, INCONCLUSIVE", "true,"})
    void aPrimaryThatWasReplacedUnseenIsSuspectOnlyIfItWasOutOfSight(boolean cutOff, Finding finding) {
        primary.answers = !cutOff;
        world.step();
        world.kill(List.of(primary, replica));
        readAsElected();

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
        assertThat(Finding.of(world.volume(primary))).isEqualTo(Optional.ofNullable(finding));
    }

    /** A busy operator may find a primary silent while all pods end in order. */
    @ParameterizedTest
    @CsvSource({"300, INCONCLUSIVE", "260,", "340,"})
    void aPrimaryOutOfSightIsNotSuspectIfItsSuccessorsFileEndsWithItsOwn(long growth, Finding finding) {
        primary.answers = false;
        world.step();
        world.kill(List.of(primary, replica));
        readAsElected();
        world.reread(primary, files -> files.growth = OptionalLong.of(300));
        world.reread(replica, files -> files.growth = OptionalLong.of(growth));

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
        assertThat(Finding.of(world.volume(primary))).isEqualTo(Optional.ofNullable(finding));
    }

    /** {@code kubectl delete pods --all} takes one pod after the other. The former primary may hear of its successor before it ends. */
    @ParameterizedTest
    @CsvSource({"PRIMARY, false, INCONCLUSIVE", "REPLICA, false, INCONCLUSIVE", "PRIMARY, true,", "REPLICA, true,"})
    void theLastPrimaryToBeDeletedIsSuspectOnlyIfAServerWasSilent(Role lastRole, boolean silent, Finding finding) {
        scene.nodes.forEach(node -> node.terminating = node != primary);
        scene.node(1, 0).terminating = !silent;
        scene.node(1, 0).answers = false;
        world.step();
        world.kill(scene.nodes);
        readAsElected();
        long epoch = lastRole == Role.PRIMARY ? primary.epoch : scene.nextEpoch() - 1;
        world.reread(primary, files -> {
            files.stoodAt(lastRole, epoch, primary.slots);
            files.growth = OptionalLong.of(300);
        });
        world.reread(replica, files -> files.growth = OptionalLong.of(340));

        assertThat(startedVolumes(world.step())).contains(volumeOf(replica));
        assertThat(Finding.of(world.volume(primary))).isEqualTo(Optional.ofNullable(finding));
    }

    /** A server that has ended in order may seem silent afterwards, because its address is gone or its kubelet is late. */
    @ParameterizedTest
    @CsvSource({"false, INCONCLUSIVE", "true,"})
    void aDeletedPrimaryIsSuspectOnlyIfItWasSilentBefore(boolean silentBefore, Finding finding) {
        primary.answers = !silentBefore;
        world.step();
        primary.terminating = true;
        world.step();
        primary.deadline = scene.now;
        primary.answers = false;
        world.step();
        world.kill(List.of(primary, replica));
        readAsElected();

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(replica));
        assertThat(Finding.of(world.volume(primary))).isEqualTo(Optional.ofNullable(finding));
    }

    private void readAsElected() {
        world.read(replica, Reading.State.COMPLETE);
        world.reread(replica, files -> files.stoodAt(Role.PRIMARY, scene.nextEpoch(), primary.slots));
    }
}
