package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.UnusedTime;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A volume goes at once only with a receipt, and a comparison of sizes tells whether any other has lost writes (S36). */
class LostWritesOnVolumesTest {

    private static final String DOUBT = "valkey.gomomento.com/doubt";

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    LostWritesOnVolumesTest() {
        primary.offset = 5000;
        replica.offset = 5000;
        primary.history = Optional.of(new ReplicationHistory("first", "", 0, false, false, 0));
        replica.history = primary.history;
        world.step();
    }

    /** The replica has received 300 bytes of writes and two pings since the sync point. */
    @ParameterizedTest
    @CsvSource({"300, COMPARED", "200, COMPARED", "323, INCONCLUSIVE", "320,", "328,", "30000000,"})
    void theGrowthOfACrashedPrimarysFileDecides(long growth, Finding finding) {
        crash();
        assertThat(only(VolumeAction.Read.class, world.step()))
                .extracting(read -> read.volume().name())
                .containsExactly(volumeOf(primary));
        world.readAs(primary, files -> files.growth = OptionalLong.of(growth));

        Plan plan = world.step();

        assertThat(Finding.of(world.volume(primary))).isEqualTo(Optional.ofNullable(finding));
        assertThat(world.isReported(primary, plan)).isEqualTo(finding == null);
        assertThat(deletedVolumes(plan)).doesNotContain(volumeOf(primary));
        Plan next = world.step();
        assertThat(deletedVolumes(next)).doesNotContain(volumeOf(primary));
        assertThat(only(VolumeAction.DeleteReader.class, next)).hasSize(1);
    }

    @Test
    void aFileThatCannotBeComparedIsReported() {
        crash();
        world.step();
        world.readAs(primary, files -> files.growth = OptionalLong.empty());

        assertThat(world.isReported(primary, world.step())).isTrue();
    }

    /** Later traffic on the successor would blur the comparison. */
    @Test
    void theFirstLookAtTheSuccessorCounts() {
        crash();
        world.step();
        replica.offset += 5000;
        world.step();
        world.readAs(primary, files -> files.growth = OptionalLong.of(300));

        world.step();

        assertThat(Finding.of(world.volume(primary))).contains(Finding.COMPARED);
    }

    /** A former primary becomes a replica when a network partition ends. Only a base from after its replacement is from a full sync. */
    @ParameterizedTest
    @CsvSource({"COMPLETE, 900, -60, true", "OUTDATED, , 5, true", "COMPLETE, , -60, true", "COMPLETE, , 5, false"})
    void aDemotedPrimaryHasItsOwnWritesUntilAFullSync(Reading.State state, Long growth, int base, boolean reported) {
        loseContact();
        crash();
        world.step();
        world.readAs(primary, files -> {
            files.stoodAt(Role.REPLICA, replica.epoch, replica.slots);
            files.state = state;
            files.growth = growth == null ? OptionalLong.empty() : OptionalLong.of(growth);
            files.baseWrittenAt = scene.now.plusSeconds(base);
        });

        assertThat(world.isReported(primary, world.step())).isEqualTo(reported);
    }

    @ParameterizedTest
    @CsvSource({"false, 300, true", "false, 900, false", "true, 300, false"})
    void aDeletedPrimaryHasAReceiptIfItStayedInSightAndNothingIsLost(boolean cutOff, long growth, boolean deleted) {
        primary.terminating = true;
        primary.runsOn = true;
        world.step();
        if (cutOff) {
            loseContact();
        }
        crash();
        world.step();
        world.readAs(primary, files -> files.growth = OptionalLong.of(growth));

        assertThat(deletedVolumes(world.step()).contains(volumeOf(primary))).isEqualTo(deleted);
    }

    @Test
    void aReplicaThatTheOperatorRemovesLeavesNoVolume() {
        scene.replicas = 0;
        assertThat(VolumeScene.deletedPods(world.step())).contains(replica.name);
        scene.nodes.remove(replica);

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).containsExactly(volumeOf(replica));
        assertThat(plan.status().unusedVolumes()).isEmpty();
    }

    /** Kubernetes may have refused every note. */
    @ParameterizedTest
    @CsvSource({"BLANK, true", "COMPLETE, false"})
    void aVolumeWithoutNotesGoesOnlyIfItIsReadAsBlank(Reading.State state, boolean deleted) {
        world.dropReplicas();
        world.change(replica, volume -> volume.notes.keySet().retainAll(Set.of(VolumeNotes.CLUSTER)));
        assertThat(deletedVolumes(world.step())).isEmpty();
        world.read(replica, state);
        world.readWithoutNodes(replica);

        assertThat(deletedVolumes(world.step()).contains(volumeOf(replica))).isEqualTo(deleted);
    }

    @ParameterizedTest
    @CsvSource({"-7200, 3600", "0, 0"})
    void theTimeOfAVolumeBeginsAnewAfterItsLastWrite(int writtenAfterSeconds, int countedSeconds) {
        crash();
        world.step();
        String counted = new UnusedTime(Duration.ofHours(1), scene.now).text();
        world.change(primary, volume -> volume.notes.put(UnusedTime.ANNOTATION, counted));
        world.readAs(primary, files -> {
            files.growth = OptionalLong.of(300);
            files.writtenAt = scene.now.plusSeconds(writtenAfterSeconds);
        });

        world.step();

        assertThat(UnusedTime.of(world.volume(primary)).map(UnusedTime::counted))
                .contains(Duration.ofSeconds(countedSeconds));
    }

    @Test
    void aVolumeWithLostWritesIsNotSkippedWhileNoOtherHasTheData() {
        crash();
        replica.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        world.readAs(primary, files -> files.growth = OptionalLong.of(9000));

        assertThat(deletedVolumes(world.step())).doesNotContain(volumeOf(primary));
        assertThat(VolumeNotes.standing(world.volume(primary))).isNotEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    @Test
    void aDeadPrimaryCausesNoReportIfItsShardIsRemovedBeforeItsVolumeIsRead() {
        crash();
        world.step();
        scene.node(1, 0).slots = scene.node(1, 0).slots.plus(replica.slots);
        replica.slots = SlotSet.EMPTY;
        world.step();
        world.readAs(primary, files -> files.growth = OptionalLong.of(300));

        assertThat(world.step().status().loss()).isEmpty();
        assertThat(Finding.of(world.volume(primary))).contains(Finding.COMPARED);
    }

    @ParameterizedTest
    @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
    void aServerThatOnlyTheMoverCouldWriteToIsNotRead(boolean closed, boolean opened, boolean read) {
        world.refill(primary);
        world.access = ExposedPlans.usersOn(closed ? List.of(primary.name) : List.of());
        world.step();
        if (opened) {
            scene.told = Optional.empty();
        }
        loseContact();
        crash();
        world.step();
        world.step();

        assertThat(Finding.of(world.volume(primary)).isEmpty()).isEqualTo(read);
    }

    /** The status takes no new loss while a restore replaces all keys. */
    @Test
    void writesThatAreFoundDuringARestoreAreReportedAfterIt() {
        crash();
        world.step();
        scene.told = Optional.of(scene.statusWith(Fill.begin(MoverUser.RESTORE, Optional.empty(), 0)));
        world.readAs(primary, files -> files.growth = OptionalLong.of(9000));
        assertThat(world.isReported(primary, world.step())).isFalse();

        scene.told = Optional.empty();

        assertThat(world.isReported(primary, world.step())).isTrue();
    }

    @Test
    void aReaderThatCannotStartGoesAndTheVolumeWaitsForItsTime() {
        crash();
        world.away(primary);

        assertThat(only(VolumeAction.DeleteReader.class, world.stepAfter(21))).hasSize(1);
        world.readers.clear();

        Plan paused = world.step();
        assertThat(only(VolumeAction.Read.class, paused)).isEmpty();
        assertThat(VolumeScene.advice(paused)).isEmpty();
        assertThat(paused.status().unusedVolumes())
                .contains(new UnusedVolume(
                        volumeOf(primary),
                        Scene.shard(0),
                        UnusedVolume.Writes.UNKNOWN,
                        Optional.of(scene.now.plusSeconds(1).plus(Storage.KEEP_UNUSED))));
        assertThat(only(VolumeAction.Read.class, world.stepAfter(120))).hasSize(1);
    }

    @Test
    void aDiskThatIsTiedToAnAbsentKubernetesNodeIsTriedOnceAnHour() {
        failToReadATiedDisk();

        assertThat(only(VolumeAction.Read.class, world.stepAfter(3600))).hasSize(1);
    }

    @Test
    void aTiedDiskIsReadSoonAfterItsKubernetesNodeIsBack() {
        failToReadATiedDisk();

        scene.machines.put("lost", new Machine(Map.of(), List.of()));

        assertThat(only(VolumeAction.Read.class, world.stepAfter(120))).hasSize(1);
    }

    private void failToReadATiedDisk() {
        primary.machine = "lost";
        scene.machines.put("other", new Machine(Map.of(), List.of()));
        world.step();
        crash();
        world.away(primary);
        world.stepAfter(21);
        world.readers.clear();
        assertThat(only(VolumeAction.Read.class, world.stepAfter(3000))).isEmpty();
    }

    /** A reader needs no claim of its own, and its finding may be what frees one. */
    @ParameterizedTest
    @CsvSource({"pods, 1", "persistentvolumeclaims, 0"})
    void aReaderThatIsStartingGivesWayOnlyToAPodThatNeedsItsRoom(String lacking, int deleted) {
        crash();
        world.report(primary, Optional.of("ContainerCreating"), Optional.empty());
        SceneNode next = scene.add(1, 2);
        next.podExists = false;
        next.noted = false;
        world.refuse(
                KubernetesAction.CreateMember.key(next.name), "exceeded quota: shop, requested: " + lacking + "=1", 1);

        assertThat(only(VolumeAction.DeleteReader.class, world.step())).hasSize(deleted);
    }

    /** Nobody reads a skipped volume, so only a report is safe. */
    @Test
    void aPrimarysVolumeThatTheUserSkipsAfterTheFailoverIsReported() {
        crash();
        world.skip(primary);

        assertThat(world.isReported(primary, world.step())).isTrue();
        assertThat(VolumeNotes.standing(world.volume(primary))).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    @Test
    void anOutageOfAnotherShardEndsTheReading() {
        crash();
        world.stillReading(primary);
        assertThat(only(VolumeAction.DeleteReader.class, world.step())).isEmpty();

        world.kill(List.of(scene.node(1, 0)));

        assertThat(only(VolumeAction.DeleteReader.class, world.step()))
                .extracting(delete -> delete.reader().volume())
                .containsExactly(volumeOf(primary));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aDoubtOfAnEarlierReleaseKeepsItsMeaning(int writtenAfterSeconds, boolean reported) {
        crash();
        world.storage = world.storage.map(storage -> storage.withKeepUnused(Duration.ZERO));
        world.change(primary, volume -> {
            volume.notes.remove(SyncPoint.ANNOTATION);
            volume.notes.put(DOUBT, "primary " + Scene.NOW.getEpochSecond() + " 0 0 1");
        });
        world.away(primary);
        world.stepAfter(21);
        assertThat(deletedVolumes(world.stepAfter(5))).as("it is unread").doesNotContain(volumeOf(primary));

        world.readAs(primary, files -> files.writtenAt = Scene.NOW.plusSeconds(writtenAfterSeconds));

        assertThat(world.isReported(primary, world.step())).isEqualTo(reported);
    }

    private void loseContact() {
        primary.answers = false;
        replica.linkUp = false;
        world.step();
    }

    /** The replica has taken over, the old pod is gone, and the spec has no more replicas. */
    private void crash() {
        replica.offset += 300 + 2 * 14;
        replica.appendOnlyFile = Optional.of(new AppendOnlyFile(1300, 1000, false, false, false, 0));
        replica.history = Optional.of(new ReplicationHistory("second", "first", replica.offset, true, false, 0));
        replica.follows = Optional.empty();
        replica.slots = primary.slots;
        replica.epoch = scene.nextEpoch();
        scene.nodes.remove(primary);
        world.dropReplicas();
    }
}
