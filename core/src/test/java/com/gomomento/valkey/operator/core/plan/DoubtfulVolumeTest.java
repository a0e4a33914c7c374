package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.advice;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The volume of a server that has run out of sight is read before it is deleted (S36). */
class DoubtfulVolumeTest {

    private static final String DOUBT = "valkey.gomomento.com/doubt";

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void theDoubtBeginsWhenTheReplicaLastHeardItsPrimary() {
        loseContact();

        assertThat(VolumeNotes.text(world.volume(primary), DOUBT)).startsWith("primary " + Scene.NOW.getEpochSecond());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "64, 60"})
    void theDoubtMovesOnlyIfAReplicaHasReceivedMore(long moreBytes, int laterSeconds) {
        replica.offset = 1000;
        loseContact();
        scene.now = scene.now.plusSeconds(51);
        replica.downSeconds = 1;
        replica.offset += moreBytes;

        world.step();

        assertThat(VolumeNotes.text(world.volume(primary), DOUBT))
                .startsWith("primary " + Scene.NOW.plusSeconds(laterSeconds).getEpochSecond());
    }

    /** Both pods were out of sight, so the doubt began when the primary's pod was deleted. The replica turns up 20 s later. */
    @ParameterizedTest
    @CsvSource({"true, 1, 19", "false, 1, 0", "false, 50, -30"})
    void aLateWitnessMovesTheDoubtForwardOnlyFromTheSameKubernetesNode(boolean same, int missed, int since) {
        primary.machine = "worker-1";
        replica.machine = same ? "worker-1" : "worker-2";
        world.step();
        primary.answers = false;
        primary.terminating = true;
        replica.answers = false;
        world.step();
        replica.answers = true;
        replica.linkUp = false;
        replica.offset = 1000;
        replica.downSeconds = missed;
        scene.now = scene.now.plusSeconds(20);

        world.step();

        assertThat(VolumeNotes.text(world.volume(primary), DOUBT))
                .startsWith("primary " + Scene.NOW.plusSeconds(since).getEpochSecond());
    }

    @Test
    void aPrimaryThatOnlyTheOperatorCannotReachIsNotInDoubt() {
        primary.answers = false;

        world.stepAfter(20);

        assertThat(VolumeNotes.has(world.volume(primary), DOUBT)).isFalse();
    }

    @Test
    void theDoubtEndsOnlyWhenTheReplicaIsInSyncAgain() {
        loseContact();
        primary.answers = true;
        world.step();
        assertThat(VolumeNotes.has(world.volume(primary), DOUBT)).isTrue();

        replica.linkUp = true;
        world.step();
        assertThat(VolumeNotes.has(world.volume(primary), DOUBT)).isFalse();
    }

    /** A resharding may empty the shard before that replica is in sync. The writes of that time would then look lost. */
    @Test
    void aReplicaInItsFirstFullSyncKeepsNoDoubtAlive() {
        loseContact();
        primary.answers = true;
        replica.copied = false;
        replica.syncing = true;

        world.step();

        assertThat(VolumeNotes.has(world.volume(primary), DOUBT)).isFalse();
    }

    @Test
    void theVolumeOfACrashedPrimaryIsDeletedUnread() {
        primary.died("Error", 137, "");
        replica.linkUp = false;
        world.step();
        replacePrimary();

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).contains(volumeOf(primary));
        assertThat(only(VolumeAction.Read.class, plan)).isEmpty();
    }

    @Test
    void aCrashIsInDoubtAgainIfTheReplicaTurnsUpFromALongPartition() {
        replica.answers = false;
        primary.died("Error", 137, "");
        world.step();
        assertThat(VolumeNotes.has(world.volume(primary), DOUBT)).isFalse();
        replica.answers = true;
        replica.linkUp = false;
        replica.downSeconds = 40;
        world.step();
        replacePrimary();

        assertThat(deletedVolumes(world.step())).doesNotContain(volumeOf(primary));
        assertThat(VolumeNotes.text(world.volume(primary), DOUBT))
                .startsWith("primary " + Scene.NOW.minusSeconds(40).getEpochSecond());
    }

    @Test
    void aPrimaryThatEndsLongAfterItsReplicaHasLostItIsRead() {
        loseContact();
        primary.died("Completed", 0, "");
        world.step();
        replacePrimary();

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).doesNotContain(volumeOf(primary));
        assertThat(only(VolumeAction.Read.class, plan))
                .extracting(read -> read.volume().name())
                .containsExactly(volumeOf(primary));
    }

    /** The seconds count from the loss of contact, and the pod is deleted after 10 s. Only a later base can be from a full sync. */
    @ParameterizedTest
    @CsvSource({
        "PRIMARY, COMPLETE,  1, -60, false",
        "PRIMARY, COMPLETE,  2, -60, true",
        "PRIMARY, DAMAGED,   9, -60, true",
        "REPLICA, COMPLETE,  9, -60, true",
        "REPLICA, COMPLETE,  9,   5, true",
        "REPLICA, OUTDATED, 12,  11, true",
        "REPLICA, COMPLETE, 12,  11, false"
    })
    void itsFilesDecide(Role role, Reading.State state, int written, int baseWritten, boolean kept) {
        loseContact();
        replacePrimary();
        world.step();
        read(primary, files -> {
            files.stoodAt(role, primary.epoch, primary.slots);
            files.state = state;
            files.writtenAt = Scene.NOW.plusSeconds(written);
            files.baseWrittenAt = Scene.NOW.plusSeconds(baseWritten);
        });

        Plan judged = world.step();

        assertThat(judged.status()
                        .loss()
                        .filter(loss -> loss.contains("volume " + volumeOf(primary) + " is kept"))
                        .isPresent())
                .isEqualTo(kept);
        assertThat(VolumeNotes.standing(world.volume(primary)) == VolumeNotes.Standing.SKIPPED)
                .isEqualTo(kept);
        Plan next = world.step();
        assertThat(deletedVolumes(next).contains(volumeOf(primary))).isEqualTo(!kept);
        assertThat(only(VolumeAction.DeleteReader.class, next)).hasSize(1);
    }

    @Test
    void aPrimaryThatHandsOverAndOutlivesItsPodIsNotedAsAReplica() {
        replica.succeeds(primary, scene.nextEpoch());
        primary.follows = Optional.of(replica);
        primary.slots = SlotSet.EMPTY;
        primary.terminating = true;

        world.step();

        assertThat(VolumeNotes.position(world.volume(primary)).orElseThrow().role())
                .isEqualTo(Role.REPLICA);
        assertThat(VolumeNotes.has(world.volume(primary), DOUBT)).isFalse();
    }

    @Test
    void aVolumeWithLostWritesIsNotSkippedWhileNoOtherHasTheData() {
        loseContact();
        replacePrimary();
        replica.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        read(primary, files -> files.writtenAt = Scene.NOW.plusSeconds(9));

        assertThat(deletedVolumes(world.step())).doesNotContain(volumeOf(primary));
        assertThat(VolumeNotes.standing(world.volume(primary))).isNotEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    @ParameterizedTest
    @CsvSource({"PRIMARY, true", "REPLICA, false"})
    void aReplicaThatMayHaveBeenElectedIsKeptIfItWas(Role role, boolean kept) {
        scene.replicas = 0;
        scene.nodes.removeIf(node -> node.ordinal > 0);
        primary.epoch = 13;
        assertThat(deletedVolumes(world.step())).hasSize(2).doesNotContain(volumeOf(replica));
        read(replica, files -> files.stoodAt(role, 7, primary.slots));

        assertThat(world.step().status().loss().isPresent()).isEqualTo(kept);
        assertThat(deletedVolumes(world.step()).contains(volumeOf(replica))).isEqualTo(!kept);
    }

    /** The majority may have elected the replica, and then have lost its power. Its primary then serves on with the same epoch. */
    @Test
    void aReplicaThatEndsWhileMostPrimariesAreOutOfSightIsRead() {
        List<SceneNode> beyond =
                scene.nodes.stream().filter(node -> node.shard > 0).toList();
        beyond.forEach(node -> node.answers = false);
        replica.vanished();
        world.step();
        beyond.forEach(node -> node.answers = true);
        scene.replicas = 0;
        scene.nodes.removeIf(node -> node.ordinal > 0);

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).doesNotContain(volumeOf(replica));
        assertThat(only(VolumeAction.Read.class, plan))
                .extracting(read -> read.volume().name())
                .containsExactly(volumeOf(replica));
    }

    /** The replica catches up when the network partition ends, so its files are newer than its doubt. */
    @ParameterizedTest
    @CsvSource({"REPLICA, false", "PRIMARY, true"})
    void aReplicaWhosePrimaryServesOnIsKeptOnlyIfItWasElected(Role role, boolean kept) {
        doubtAsCandidate();
        scene.replicas = 0;
        scene.nodes.removeIf(node -> node.ordinal > 0);
        world.step();
        read(replica, files -> {
            files.stoodAt(role, primary.epoch, primary.slots);
            files.writtenAt = Scene.NOW;
        });

        assertThat(world.step().status().loss().isPresent()).isEqualTo(kept);
        assertThat(deletedVolumes(world.step()).contains(volumeOf(replica))).isEqualTo(!kept);
    }

    @Test
    void aDeadPrimaryCausesNoReportIfItsShardIsRemovedBeforeItsVolumeIsRead() {
        loseContact();
        replacePrimary();
        world.step();
        scene.node(1, 0).slots = scene.node(1, 0).slots.plus(replica.slots);
        replica.slots = SlotSet.EMPTY;
        world.step();
        read(primary, files -> files.writtenAt = Scene.NOW);

        assertThat(world.step().status().loss()).isEmpty();
        assertThat(deletedVolumes(world.step())).contains(volumeOf(primary));
    }

    private void doubtAsCandidate() {
        long now = Scene.NOW.getEpochSecond();
        world.change(
                replica,
                volume ->
                        volume.notes.put(DOUBT, "candidate " + (now - 40) + " " + (now - 20) + " 0 " + primary.epoch));
    }

    @ParameterizedTest
    @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
    void aServerThatOnlyTheMoverCouldWriteToIsNotInDoubt(boolean closed, boolean opened, boolean read) {
        world.refill(primary);
        world.access = ExposedPlans.usersOn(closed ? List.of(primary.name) : List.of());
        world.step();
        if (opened) {
            scene.told = Optional.empty();
        }
        loseContact();
        replacePrimary();
        world.step();

        assertThat(deletedVolumes(world.step()).contains(volumeOf(primary))).isEqualTo(!read);
    }

    /** The status takes no new loss while a restore replaces all keys. */
    @Test
    void writesThatAreFoundDuringARestoreAreReportedAfterIt() {
        loseContact();
        replacePrimary();
        world.step();
        scene.told = Optional.of(scene.statusWith(Fill.begin(MoverUser.RESTORE, Optional.empty(), 0)));
        read(primary, files -> files.writtenAt = Scene.NOW.plusSeconds(9));
        assertThat(deletedVolumes(world.step())).doesNotContain(volumeOf(primary));

        scene.told = Optional.empty();

        assertThat(world.step().status().loss().orElse("")).contains("volume " + volumeOf(primary) + " is kept");
    }

    @Test
    void aReaderThatCannotStartGoesAndTheStatusSaysHowToGiveTheVolumeUp() {
        loseContact();
        replacePrimary();
        world.away(primary);

        assertThat(only(VolumeAction.DeleteReader.class, world.stepAfter(21))).hasSize(1);
        world.readers.clear();

        Plan paused = world.step();
        assertThat(only(VolumeAction.Read.class, paused)).isEmpty();
        assertThat(deletedVolumes(paused)).doesNotContain(volumeOf(primary));
        assertThat(advice(paused))
                .contains("volume node affinity conflict", "to give it up: kubectl delete pvc -n ", volumeOf(primary));
        assertThat(only(VolumeAction.Read.class, world.stepAfter(120))).hasSize(1);
    }

    @Test
    void anOutageOfAnotherShardEndsTheReading() {
        loseContact();
        replacePrimary();
        world.stillReading(primary);
        assertThat(only(VolumeAction.DeleteReader.class, world.step())).isEmpty();

        world.kill(List.of(scene.node(1, 0)));

        assertThat(only(VolumeAction.DeleteReader.class, world.step()))
                .extracting(delete -> delete.reader().volume())
                .containsExactly(volumeOf(primary));
    }

    /** The replica has heard nothing since {@link Scene#NOW}, which is 10 s ago. */
    private void loseContact() {
        scene.now = scene.now.plusSeconds(10);
        primary.answers = false;
        replica.linkUp = false;
        replica.downSeconds = 10;
        world.step();
    }

    /** The replica has taken over, the old pod is gone, and the spec has no more replicas. */
    private void replacePrimary() {
        replica.follows = Optional.empty();
        replica.slots = primary.slots;
        replica.epoch = scene.nextEpoch();
        scene.replicas = 0;
        scene.nodes.removeIf(node -> node.equals(primary) || node.follows.isPresent());
    }

    private void read(SceneNode node, Consumer<EditedReading> files) {
        world.read(node, Reading.State.COMPLETE);
        world.reread(node, files);
    }
}
