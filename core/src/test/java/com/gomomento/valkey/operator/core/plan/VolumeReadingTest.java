package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the volumes of a shard without a live copy are read, and what users are told while one of them is out of reach. */
class VolumeReadingTest {
    private static final String READING = "reading the volumes to find the newest data";

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @BeforeEach
    void endTheFirstShard() {
        world.kill(List.of(primary, replica));
    }

    @Test
    void aDamagedVolumeIsNamedWithItsDamageAndThePriceOfSkippingIt() {
        world.reread(primary, files -> {
            files.state = Reading.State.DAMAGED;
            files.detail = "the manifest is missing";
        });

        Plan plan = world.step();

        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan))
                .contains("shard 0 has no live copy and waits for volume " + volumeOf(primary)
                        + ", which may have its newest data (it is damaged: the manifest is missing; after a repair, delete pod "
                        + volumeOf(primary) + "-read); as a last resort, to go on from volume " + volumeOf(replica)
                        + " and lose the writes after 2026-11-30T12:00:01Z: kubectl annotate --overwrite -n shop valkeycluster/cache"
                        + " valkey.gomomento.com/skip-volumes=" + volumeOf(primary) + "\n");
        assertThat(repeated(world.stepAfter(600))).isEmpty();
    }

    @Test
    void theOfferSaysWhenNoOtherVolumeIsKnownToHaveTheData() {
        world.away(primary);
        world.away(replica);
        assertThat(said(world.stepAfter(21))).contains("to go on from an older volume, if one can be read");

        world.read(replica, Reading.State.BLANK);
        world.change(replica, volume -> volume.notes.remove(VolumeNotes.COMPLETE));
        assertThat(said(world.step())).contains("to go on WITHOUT the shard's data");

        world.backups = List.of(Backups.good("nightly", world.scene.uid, 1));
        assertThat(said(world.step()))
                .contains("to get that of backup nightly, first set spec.backup.onShardLoss to Restore");

        world.onShardLoss(BackupSpec.OnShardLoss.RESTORE);
        assertThat(said(world.step()))
                .contains("to go on from backup nightly and lose the writes after")
                .doesNotContain("WITHOUT");
    }

    @Test
    void theOfferRepeatsTheVolumesThatAreSkippedAlready() {
        world.skip(primary);
        world.away(replica);

        assertThat(said(world.stepAfter(21)))
                .contains(
                        "WITHOUT the shard's data",
                        "skip-volumes=" + volumeOf(primary) + "," + volumeOf(replica) + "\n");
    }

    @Test
    void aPodThatFailsToReadIsQuotedAndMadeAgainAfterTwentySeconds() {
        world.report(primary, Optional.empty(), Optional.of("opening the volume\nInput/output error"));

        Plan plan = world.stepAfter(20);
        assertThat(said(plan)).contains("(pod " + volumeOf(primary) + "-read failed: Input/output error)");
        assertThat(repeated(plan)).isEmpty();

        plan = world.stepAfter(1);
        assertThat(repeated(plan)).containsExactly(volumeOf(primary));
        assertThat(said(plan)).contains(READING).doesNotContain("skip-volumes");
    }

    @Test
    void aPodThatCannotStartIsMadeAgainAfterFiveMinutes() {
        world.away(primary);

        assertThat(said(world.stepAfter(20))).doesNotContain("skip-volumes");
        assertThat(repeated(world.stepAfter(280))).isEmpty();
        assertThat(repeated(world.stepAfter(1))).containsExactly(volumeOf(primary));
    }

    @Test
    void aPodThatReadsForLongIsLeftToFinish() {
        reader(false);

        assertThat(said(world.stepAfter(500)))
                .contains(READING, "node.kubernetes.io/out-of-service")
                .doesNotContain("skip-volumes");
        Plan plan = world.stepAfter(120);

        assertThat(repeated(plan)).isEmpty();
        assertThat(said(plan)).contains("-read has not finished on Kubernetes node machine-0");
    }

    @Test
    void aPodThatIsBeingDeletedIsNeitherDeletedNorCreatedAgain() {
        reader(true);

        Plan plan = world.step();

        assertThat(repeated(plan)).isEmpty();
        assertThat(only(VolumeAction.Read.class, plan)).isEmpty();
    }

    @Test
    void noServerStartsOnAFullVolumeWhichIsReadAgainUntilItHasRoom() {
        world.reread(primary, files -> files.freeBytes = (256 << 10) - 1);

        Plan plan = world.stepAfter(21);
        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan))
                .contains("no server can start on volume " + volumeOf(primary)
                        + " because it is full; raise spec.storage.size");
        assertThat(repeated(plan)).containsExactly(volumeOf(primary));

        world.reread(primary, files -> files.freeBytes++);
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void aVolumeThatAnotherServerUsesIsNotReadAndIsNamedAfterHalfAMinute() {
        world.readers.remove(volumeOf(primary));
        world.change(primary, volume -> volume.stranger = Optional.of("orphan"));

        Plan plan = world.stepAfter(29);
        assertThat(only(VolumeAction.Read.class, plan)).isEmpty();
        assertThat(said(plan)).contains(READING).doesNotContain("skip-volumes");

        assertThat(said(world.stepAfter(1))).contains("(pod orphan still uses it)");
    }

    @Test
    void aVolumeWhosePodIsStuckInItsDeletionIsNotReadAndItsKubernetesNodeIsNamed() {
        stickInDeletion(primary);

        Plan plan = world.stepAfter(40);

        assertThat(only(VolumeAction.Read.class, plan)).isEmpty();
        assertThat(said(plan))
                .contains("(pod " + primary.name
                        + " is not known to have stopped; bring Kubernetes node machine-0 back if you can)");
    }

    @Test
    void aPodThatMayStillRunOnASkippedVolumeIsRemovedBeforeAnotherVolumeStarts() {
        stickInDeletion(primary);
        world.skip(primary);

        Plan plan = world.stepAfter(40);

        assertThat(deletedPods(plan)).contains(primary.name);
        assertThat(said(plan)).contains("shard 0 has no live copy; removing pod " + primary.name + " first");
        assertThat(starts(plan)).isEmpty();
    }

    @Test
    void aReplicaThatNeverGotTheDataIsRemovedBeforeAVolumeStarts() {
        SceneNode empty = scene.add(0, 2).joinedUnder(primary);
        empty.joined = false;
        empty.linkUp = false;
        empty.copied = false;
        world.giveVolume(empty);

        Plan plan = world.step();

        assertThat(deletedPods(plan)).contains(empty.name);
        assertThat(starts(plan)).isEmpty();
    }

    @Test
    void aSkippedVolumeIsNotRead() {
        world.readers.clear();
        world.skip(primary);

        assertThat(read(world.step())).containsExactly(volumeOf(replica));
    }

    @Test
    void aClaimThatIsBeingDeletedOrWasNeverBoundIsNotWaitedFor() {
        world.readers.clear();
        world.change(world.volume(replica), volume -> {
            volume.name = "pending";
            volume.bound = false;
            volume.notes.remove(VolumeNotes.POSITION);
        });
        world.change(replica, volume -> volume.terminating = true);

        assertThat(read(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void aClaimWithNotesIsReadAlthoughItIsNotBoundAfterARestoreFromASnapshot() {
        world.readers.clear();
        world.change(primary, volume -> volume.bound = false);

        assertThat(read(world.step())).contains(volumeOf(primary));
    }

    @Test
    void theClaimOfAPodThatHasNeverRunIsNotWaitedFor() {
        world.giveVolume(scene.add(0, 2).blocked(new PodView.Waiting("ImagePullBackOff", "")));

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void theVolumeOfALiveServerWithoutDataIsNotWaitedFor() {
        world.giveVolume(scene.add(0, 2));

        assertThat(startedVolumes(world.stepAfter(1))).containsExactly(volumeOf(primary));
    }

    @Test
    void theVolumeOfAServerThatEndedBeforeItWasNotedIsRead() {
        SceneNode unnoted = scene.add(0, 2).died("Error", 137, "");
        world.giveVolume(unnoted);

        assertThat(read(world.step())).containsExactly(volumeOf(unnoted));
    }

    @Test
    void aReadingThatIsOnItsWayIsAwaitedForFifteenSecondsEvenBesideThePrimarys() {
        world.stillReading(replica);

        Plan plan = world.stepAfter(14);
        assertThat(only(KubernetesAction.CreateMember.class, plan)).isEmpty();
        assertThat(said(plan)).contains(READING);
        assertThat(plan.status().loss()).isEmpty();

        assertThat(startedVolumes(world.stepAfter(1))).containsExactly(volumeOf(primary));
    }

    @Test
    void theReadingOfASkippedVolumeIsNotAwaited() {
        world.stillReading(replica);
        world.note(replica, VolumeNotes.Standing.SKIPPED);

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void shardsThatAreDownTogetherWaitForEachOthersReadings() {
        SceneNode other = scene.node(1, 0);
        world.kill(List.of(other, scene.node(1, 1)));
        world.away(other);

        assertThat(starts(world.stepAfter(14))).isEmpty();
        assertThat(startedVolumes(world.stepAfter(1))).containsExactly(volumeOf(primary));
    }

    @Test
    void aShardThatIsStartingDelaysNoOther() {
        world.pods.load(created(world.step())).loads = true;
        SceneNode other = scene.node(1, 0);
        world.kill(List.of(other, scene.node(1, 1)));
        world.stillReading(replica);

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(other));
    }

    @Test
    void aShardThatIsDownIsLookedAtFiveTimesASecondAndLessOftenOnceItIsStuck() {
        world.away(primary);
        primary.vanished();
        replica.vanished();

        assertThat(world.step().requeueAfter()).isLessThanOrEqualTo(Duration.ofMillis(200));
        assertThat(world.stepAfter(40).requeueAfter()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void thePodsThatReadAreDeletedWhenTheirClaimsAreGone() {
        world.volumes.clear();

        assertThat(repeated(world.step())).containsExactlyInAnyOrder(volumeOf(primary), volumeOf(replica));
    }

    private void stickInDeletion(SceneNode node) {
        world.readers.remove(volumeOf(node));
        node.phase = PodView.Phase.RUNNING;
        node.exit = Optional.empty();
        node.frozen().terminating = true;
        node.deadline = scene.now.minusSeconds(1);
    }

    /** A pod reads the primary's volume on its Kubernetes node. */
    private void reader(boolean terminating) {
        world.readers.put(
                volumeOf(primary),
                new VolumeReader(
                        volumeOf(primary),
                        "reader",
                        scene.now,
                        terminating,
                        Optional.of(primary.machine),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static List<String> read(Plan plan) {
        return only(VolumeAction.Read.class, plan).stream()
                .map(read -> read.volume().name())
                .toList();
    }

    /** Returns the volumes whose pods are deleted. */
    private static List<String> repeated(Plan plan) {
        return only(VolumeAction.DeleteReader.class, plan).stream()
                .map(delete -> delete.reader().volume())
                .toList();
    }
}
