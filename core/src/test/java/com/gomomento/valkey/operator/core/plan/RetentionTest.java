package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which backups expire, and how their files are deleted (invariant S28). */
class RetentionTest {
    private final BackupScene world = new BackupScene(Scene.active(2, 0));

    @Test
    void withoutRetentionNothingExpires() {
        taken(1, 1000, 100_000);

        assertThat(goodAfterAStep()).containsExactly("1h", "1000h", "100000h");
    }

    @Test
    void aBackupExpiresWhenCountNewerOnesExist() {
        keep(2);
        taken(1, 2, 3, 4);

        assertThat(goodAfterAStep()).containsExactly("1h", "2h");
        assertThat(world.status("3h").message()).isEqualTo("expired; its files are being deleted");
    }

    @Test
    void aBackupExpiresWhenItIsOlderThanMaxAge() {
        retain(new BackupSpec.Retention(Optional.empty(), Optional.of(Duration.ofHours(3))));
        taken(1, 2, 4, 5);

        assertThat(goodAfterAStep()).containsExactly("1h", "2h");
    }

    @Test
    void theNewestBackupStaysHoweverOldItIs() {
        retain(new BackupSpec.Retention(Optional.empty(), Optional.of(Duration.ofHours(3))));
        taken(8, 9);

        assertThat(goodAfterAStep()).containsExactly("8h");
    }

    @Test
    void aCountOfZeroIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> keep(0))
                .withMessageContaining("spec.backup.retention.count");
    }

    @Test
    void aBackupThatIsAnnotatedToBeKeptStaysAndTakesNoPlace() {
        keep(2);
        taken(1, 3, 4);
        world.backups.add(Backups.annotated(Backups.good("kept", world.scene.uid, 2), true));

        assertThat(goodAfterAStep()).containsExactly("1h", "3h", "kept");
    }

    /** Nothing proves that a restored ValkeyBackup still has its files. */
    @Test
    void aValkeyBackupThatVeleroHasRestoredNeitherExpiresNorPushesOutAnother() {
        retain(new BackupSpec.Retention(Optional.of(1), Optional.of(Duration.ofHours(3))));
        taken(8);
        world.backups.add(Backups.restored(Backups.good("newer", world.scene.uid, 1)));
        world.backups.add(Backups.restored(Backups.good("older", world.scene.uid, 9)));

        assertThat(goodAfterAStep()).containsExactly("8h", "newer", "older");
    }

    @Test
    void aBackupFromBeforeALossExpiresOnlyIfItIsReleased() {
        world.step();
        world.scene.node(1, 0).slots = SlotSet.EMPTY;
        world.steps(2);
        world.scene.node(1, 0).slots = SlotSet.share(1, 2);
        world.pass(Duration.ofHours(2));
        taken(-1, 2);
        world.backups.add(Backups.annotated(Backups.good("released", world.scene.uid, 3), false));
        keep(1);

        assertThat(goodAfterAStep()).containsExactly("-1h", "2h");
    }

    @Test
    void nothingExpiresWhileLostSlotsWaitForARefill() {
        world.onShardLoss(BackupSpec.OnShardLoss.WAIT);
        world.step();
        world.scene.node(1, 0).slots = SlotSet.EMPTY;
        world.steps(2);
        taken(1);
        world.backups.add(Backups.annotated(Backups.good("first", world.scene.uid, 2), false));
        world.backups.add(Backups.annotated(Backups.good("second", world.scene.uid, 3), false));
        world.ask(Optional.empty(), count(1), BackupSpec.OnShardLoss.WAIT);

        assertThat(goodAfterAStep()).containsExactly("1h", "first", "second");
    }

    @Test
    void ofTheFailedBackupsOfTheScheduleTheLastThreeStay() {
        BackupStatus failed = Backups.begun(world.scene.uid, BackupStatus.State.FAILED);
        for (int i = 1; i <= 5; i++) {
            world.add("failed-" + i, Scene.NOW.minusSeconds(i), failed);
        }
        Instant earlier = Scene.NOW.minusSeconds(60);
        world.add("with-files", earlier, failed.in(BackupStatus.State.FAILED, "", true));
        world.add("kept", earlier, failed);
        world.backups.add(Backups.annotated(world.backups.removeLast(), true));
        world.add("good", earlier, BackupScene.completed(world.scene.uid, earlier));
        world.backups.add(Backups.named("on-demand", earlier, failed));

        world.step();

        assertThat(world.backups)
                .extracting(Backup::name)
                .containsExactly("failed-1", "failed-2", "failed-3", "with-files", "kept", "good", "on-demand");
    }

    @Test
    void theValkeyBackupIsDeletedOnlyAfterItsFiles() {
        expire();
        assertThat(world.job(MoverTask.Delete.class).backup().name()).isEqualTo("2h");
        assertThat(world.tasks.getLast().servers()).isEmpty();
        world.report(MoverReport.Stage.COPYING, "");
        world.steps(2);
        assertThat(world.backups).hasSize(2);
        assertThat(world.status("2h").failures()).isZero();

        world.report(MoverReport.Stage.COMPLETED, "");
        world.steps(2);

        assertThat(world.backups).extracting(Backup::name).containsExactly("1h");
        assertThat(world.movers).isEmpty();
    }

    @Test
    void filesThatCannotBeDeletedAreTriedAgainAfterAPause() {
        expire();
        Instant due = world.scene.now.plusSeconds(5);
        world.report(MoverReport.Stage.FAILED, "access denied");

        world.steps(2);

        assertThat(world.status("2h").message())
                .isEqualTo("expired, but its files could not be deleted yet: access denied");
        assertThat(world.awaitMover()).isEqualTo(due);
    }

    @Test
    void aMoverThatDoesNotStartToDeleteMakesWayForABackupAfterHalfAMinute() {
        expire();
        world.report(MoverReport.Stage.STARTING, "claim not found");
        world.add("next", world.scene.now, BackupStatus.NEW);
        world.steps(25);
        assertThat(world.tasks).hasSize(1);

        world.steps(10);

        assertThat(world.job(MoverTask.Take.class).backup().name()).isEqualTo("next");
        assertThat(world.status("2h").message())
                .endsWith("could not be deleted yet: starting the mover (claim not found)");
    }

    @Test
    void aMoverThatDeletesKeepsItsPlaceIfItRunsOrNoBackupWaits() {
        expire();
        world.pass(Duration.ofMinutes(1));
        world.steps(2);
        world.report(MoverReport.Stage.COPYING, "");
        world.add("next", world.scene.now, BackupStatus.NEW);

        world.steps(2);

        assertThat(world.status("2h").failures()).isZero();
        assertThat(world.tasks).hasSize(1);
    }

    @Test
    void aMoverThatDeletesLeavesItsPlaceInAQuotaToAnotherPod() {
        expire();
        world.refuse(BackupAction.Start.key(MoverUser.RESTORE), 1);

        world.steps(10);

        assertThat(world.movers).isEmpty();
        assertThat(world.status("2h").leftovers()).isTrue();
    }

    @Test
    void aBackupThatCanStartComesBeforeTheDeletionOfFiles() {
        addExpired(BackupScene.STORE);
        world.add("next", Scene.NOW, BackupStatus.NEW);

        world.steps(3);

        assertThat(world.tasks).extracting(MoverTask::job).singleElement().isInstanceOf(MoverTask.Take.class);
    }

    @Test
    void filesAreDeletedWhileABackupWaitsForTheCluster() {
        addExpired(BackupScene.STORE);
        world.add("next", Scene.NOW, BackupStatus.NEW);
        world.usersAreInForce = false;

        world.step();

        assertThat(world.job(MoverTask.Delete.class).backup().name()).isEqualTo("expired");
    }

    /** The backup may have failed because the store is full. */
    @Test
    void filesAreDeletedWhileABackupWaitsForItsNextTry() {
        addExpired(BackupScene.STORE);
        world.add(
                "next",
                Scene.NOW,
                Backups.begun(world.scene.uid, BackupStatus.State.PENDING)
                        .failedOnce("the volume is full", Scene.NOW.plusSeconds(5), false));

        world.step();

        assertThat(world.job(MoverTask.Delete.class).backup().name()).isEqualTo("expired");
    }

    @Test
    void filesAreDeletedWithTheCredentialsThatTheSpecNowHasForTheirBucket() {
        addExpired(Backups.bucket("revoked"));
        world.backupSpec = Optional.of(BackupSpec.of(Backups.bucket("renewed")));

        world.step();

        assertThat(world.job(MoverTask.Delete.class).store()).isEqualTo(Backups.bucket("renewed"));
    }

    @Test
    void filesAreDeletedWhereTheyWereWrittenAfterTheSpecHasMovedToAnotherStore() {
        addExpired(Backups.bucket("s3"));

        world.step();

        assertThat(world.job(MoverTask.Delete.class).store()).isEqualTo(Backups.bucket("s3"));
    }

    private void addExpired(Store store) {
        Instant at = Scene.NOW.minusSeconds(3600);
        world.add(
                "expired",
                at,
                Backups.completed(world.scene.uid, store, at).in(BackupStatus.State.COMPLETED, "expired", true));
    }

    /** Lets the backup {@code 2h} expire, until its mover is created. */
    private void expire() {
        keep(1);
        taken(1, 2);
        world.awaitMover();
    }

    /** Adds good backups that are named after their ages in hours. */
    private void taken(int... ages) {
        for (int hours : ages) {
            world.backups.add(Backups.good(hours + "h", world.scene.uid, hours));
        }
    }

    private void keep(int count) {
        retain(count(count));
    }

    private static BackupSpec.Retention count(int count) {
        return new BackupSpec.Retention(Optional.of(count), Optional.empty());
    }

    private void retain(BackupSpec.Retention retention) {
        world.backupSpec = Optional.of(BackupSpec.of(BackupScene.STORE).withRetention(retention));
    }

    private List<String> goodAfterAStep() {
        world.step();
        return world.backups.stream().filter(Backup::isGood).map(Backup::name).toList();
    }

    @Test
    void aBackupThatCannotBeDeletedHoldsUpNoOther() {
        BackupScene held = new BackupScene(Scene.active(2, 0));
        Backup old = held.add(
                "old",
                Scene.NOW.minusSeconds(3600),
                BackupScene.completed(held.scene.uid, Scene.NOW).in(BackupStatus.State.COMPLETED, "expired", true));
        held.awaitMover();
        held.report(MoverReport.Stage.COMPLETED, "");
        held.pass(Duration.ofHours(1));
        held.refuse(new BackupAction.Delete(old).key(), 100, "denied by a policy");
        held.add("next", held.scene.now, BackupStatus.NEW);

        held.steps(6);

        assertThat(held.tasks.getLast().job()).isInstanceOf(MoverTask.Take.class);
        assertThat(held.status("old").message()).contains("finalizers");
    }
}
