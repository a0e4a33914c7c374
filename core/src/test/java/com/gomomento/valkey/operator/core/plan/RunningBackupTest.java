package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the status of a ValkeyBackup makes of its mover's reports. */
class RunningBackupTest {
    private final BackupScene world = new BackupScene(Scene.active(2, 1));

    RunningBackupTest() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.awaitMover();
    }

    @ParameterizedTest
    @CsvSource({
        "CHECKING, 0, 0, preparing",
        "CHECKING, 25, 100, 25 % checked",
        "COPYING, 459, 1000, 45 % copied",
        "COPYING, 1200, 1000, 100 % copied",
        "COPYING, 3145728, 0, 3 MiB copied"
    })
    void progressIsAPercentageIfTheSizeIsKnown(MoverReport.Stage stage, long bytes, long total, String message) {
        world.report(new MoverReport(
                stage, "", new MoverReport.Progress(0, bytes, total, 0, 0, Optional.empty(), 0), false));

        world.step();

        assertThat(world.status("one").message()).isEqualTo(message);
    }

    @Test
    void aStatusIsWrittenOnlyWhenItChanges() {
        world.report(MoverReport.Stage.COPYING, "shard 1");
        world.step();
        assertThat(world.status("one").message()).isEqualTo("0 MiB copied (shard 1)");

        world.step();

        assertThat(world.writes).isEmpty();
    }

    @Test
    void aCompletedBackupHasTheCountsAndTheTimeOfItsData() {
        Instant taken = Scene.NOW.plusSeconds(7);
        world.report(new MoverReport(
                MoverReport.Stage.COMPLETED,
                "",
                new MoverReport.Progress(12, 3400, 0, 0, 0, Optional.of(taken.plusMillis(300)), 0),
                false));

        world.steps(2);

        assertThat(world.backups.getFirst().isGood()).isTrue();
        assertThat(world.status("one").content()).contains(new BackupStatus.Content(taken, 12, 3400));
        assertThat(world.movers).isEmpty();
    }

    @Test
    void thePauseBeforeAnotherTryDoublesAndTheThirdFailureIsFinal() {
        for (int pause : List.of(5, 10)) {
            Instant due = world.scene.now.plusSeconds(pause);
            fail(true);
            assertThat(world.status("one").message()).isEqualTo("the backup has failed, and is tried again: no route");
            assertThat(world.status("one").retryAt()).contains(due);
            assertThat(world.awaitMover()).isBetween(due, due.plusSeconds(1));
        }

        fail(true);
        world.steps(30);

        assertThat(world.status("one").state()).isEqualTo(BackupStatus.State.FAILED);
        assertThat(world.tasks)
                .as("no mover left files, so none has to delete any")
                .hasSize(3)
                .extracting(MoverTask::token)
                .doesNotHaveDuplicates();
    }

    @Test
    void theFilesOfAnEarlierTryAreDeletedEvenIfTheLastTryLeftNone() {
        fail(false);
        world.awaitMover();
        fail(true);
        world.awaitMover();
        fail(true);

        world.awaitMover();

        assertThat(world.job(MoverTask.Delete.class).backup().name()).isEqualTo("one");
    }

    @Test
    void aRefusedBackupIsNotTriedAgain() {
        world.report(MoverReport.Stage.REFUSED, "the folder holds another backup");

        world.step();

        assertThat(world.status("one").state()).isEqualTo(BackupStatus.State.FAILED);
        assertThat(world.status("one").message()).isEqualTo("the folder holds another backup");
    }

    @Test
    void aFailedBackupKeepsItsCauseWhileItsFilesAreDeleted() {
        world.report(MoverReport.Stage.REFUSED, "the bucket is full");
        world.steps(3);
        world.report(MoverReport.Stage.FAILED, "access denied");
        world.steps(2);
        assertThat(world.status("one").message()).isEqualTo("the bucket is full");
        assertThat(world.status("one").leftovers()).isTrue();

        world.awaitMover();
        world.report(MoverReport.Stage.COMPLETED, "");
        world.steps(2);

        assertThat(world.status("one").message()).isEqualTo("the bucket is full");
        assertThat(world.status("one").leftovers()).isFalse();
    }

    @Test
    void aNewClusterOfTheSameNameDoesNotContinueTheBackup() {
        world.scene.uid = "uid-2";

        world.steps(3);

        assertThat(world.status("one").state()).isEqualTo(BackupStatus.State.FAILED);
        assertThat(world.status("one").message()).isEqualTo("the ValkeyCluster was deleted during the backup");
        assertThat(world.job(MoverTask.Delete.class).backup().name()).isEqualTo("one");
    }

    @Test
    void deletingTheValkeyBackupStopsItsMover() {
        Mover mover = world.movers.getFirst();
        world.backups.clear();

        world.step();

        assertThat(world.writes).containsExactly(new BackupAction.Stop(mover, false));
    }

    @Test
    void aMoverIsDeletedByForceOnlyWhenItsKubeletIsOverdue() {
        world.backups.clear();
        world.movers.replaceAll(mover -> Backups.terminating(mover, world.scene.now));
        Mover stuck = world.movers.getFirst();
        world.steps(5);
        assertThat(world.movers).containsExactly(stuck);

        world.step();

        assertThat(world.writes).containsExactly(new BackupAction.Stop(stuck, true));
    }

    @ParameterizedTest
    @CsvSource({
        "create member cache-00009, 7, true",
        "create member cache-00009, 8, false",
        "create pod cache-reader, 1, true",
        "start the mover for the backup, 1, false"
    })
    void aBackupGivesWayWhileAQuotaHasOnlyLatelyRefusedAnotherPod(String action, int times, boolean givesWay) {
        world.refuse(action, times);

        world.step();

        assertThat(world.status("one").message())
                .isEqualTo(
                        givesWay
                                ? "the backup has failed, and is tried again: it gave way to another pod of the cluster, which a ResourceQuota had refused"
                                : "starting the mover");
    }

    @Test
    void aBackupBeginsAnewWhenTheRefusedPodIsNoLongerAskedFor() {
        Instant lastTry = world.scene.now.plusSeconds(10);
        world.refuse(BackupAction.Start.key(MoverUser.RESTORE), 1);
        world.steps(2);

        assertThat(world.awaitMover()).isBetween(lastTry, lastTry.plusSeconds(6));
    }

    private void fail(boolean clean) {
        world.report(new MoverReport(MoverReport.Stage.FAILED, "no route", MoverReport.Progress.NONE, clean));
        world.steps(2);
    }
}
