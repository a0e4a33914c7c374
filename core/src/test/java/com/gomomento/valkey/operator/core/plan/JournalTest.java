package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the operator does for a journal and for a standby. The test plays their movers. */
class JournalTest extends RestoreRequestFixture {

    private static final Instant FROM = Scene.NOW.minus(Duration.ofHours(9));

    private void keepJournal(BackupSpec.OnShardLoss onLoss, BackupSpec.Retention retention) {
        world.ask(Optional.empty(), retention, onLoss);
        world.backupSpec = world.backupSpec.map(spec -> spec.withContinuous(true));
        world.awaitMover();
        follow(world.scene.now, "");
    }

    private void follow(Instant until, String message) {
        world.report(new MoverReport(
                Stage.FOLLOWING,
                message,
                MoverReport.Progress.NONE,
                false,
                Optional.empty(),
                Optional.of(new JournalTimes(new Span(FROM, until), List.of()))));
        world.step();
    }

    private BackupSummary summary() {
        return status().backup().orElseThrow();
    }

    private Mover mover(MoverUser user) {
        return world.movers.stream()
                .filter(mover -> mover.user() == user)
                .findFirst()
                .orElseThrow();
    }

    private void finish(MoverUser user, Optional<String> backup) {
        world.movers.set(
                world.movers.indexOf(mover(user)),
                mover(user)
                        .with(new MoverReport(
                                Stage.COMPLETED, "", MoverReport.Progress.NONE, false, backup, Optional.empty())));
        world.steps(8);
    }

    private void loseAllPods() {
        Instant now = world.scene.now;
        world.scene = BackupScene.afterTotalLoss();
        world.scene.now = now;
        world.steps(3);
        now = world.scene.now;
        world.scene = Scene.active(2, 0);
        world.scene.now = now;
        world.steps(4);
    }

    @Test
    void aMoverThatFailsIsReplacedAndItsTimesAndItsFaultStay() {
        keepJournal(BackupSpec.OnShardLoss.WAIT, BackupSpec.Retention.FOR_EVER);
        Instant until = summary().continuous().flatMap(JournalStatus::until).orElseThrow();
        assertThat(status().state()).isEqualTo(ClusterState.ACTIVE);

        world.report(Stage.FAILED, "the store is down");
        world.steps(3);
        assertThat(world.tasks).hasSize(1);
        assertThat(status().condition("BackupFailing")).isEmpty();
        world.pass(Duration.ofMinutes(2));
        world.steps(3);

        assertThat(world.tasks).hasSize(2);
        assertThat(status().condition("BackupFailing").orElseThrow().message())
                .isEqualTo("the journal lacks the writes since " + until + ": the store is down");
        follow(world.scene.now, "");
        assertThat(status().condition("BackupFailing")).isEmpty();

        world.backupSpec = world.backupSpec.map(spec -> spec.withContinuous(false));
        world.steps(2);
        assertThat(world.movers).isEmpty();
        assertThat(summary().continuous()).isEmpty();
    }

    @Test
    void itGivesItsPlaceInAQuotaToABackup() {
        keepJournal(BackupSpec.OnShardLoss.WAIT, BackupSpec.Retention.FOR_EVER);
        world.refuse(BackupAction.Start.key(MoverUser.BACKUP), 1);
        world.steps(3);
        assertThat(world.movers).isEmpty();
    }

    @Test
    void itIsKeptFromTheOldestBackupWithinTheRetentionWhateverElseIsSpared() {
        world.backups.add(Backups.annotated(Backups.good("old", world.scene.uid, 8), true));
        world.backups.add(Backups.good("orders-before-restore-20270101-000000-abcde", world.scene.uid, 2));
        world.backups.add(Backups.good("newest", world.scene.uid, 1));
        world.backups.replaceAll(backup -> Backups.annotated(backup, true));

        keepJournal(
                BackupSpec.OnShardLoss.WAIT,
                new BackupSpec.Retention(Optional.of(4), Optional.of(Duration.ofHours(10))));
        assertThat(mover(MoverUser.JOURNAL).keepsFrom()).isEmpty();

        keepJournal(BackupSpec.OnShardLoss.WAIT, new BackupSpec.Retention(Optional.of(2), Optional.empty()));
        assertThat(mover(MoverUser.JOURNAL).keepsFrom()).contains(Scene.NOW.minus(Duration.ofHours(5)));

        keepJournal(
                BackupSpec.OnShardLoss.WAIT,
                new BackupSpec.Retention(Optional.empty(), Optional.of(Duration.ofMinutes(1))));
        assertThat(mover(MoverUser.JOURNAL).keepsFrom()).contains(Scene.NOW.minus(Duration.ofHours(1)));
    }

    @Test
    void aRestoreInPlaceReadsThePointThatItsCheckHasFound() {
        keepJournal(BackupSpec.OnShardLoss.WAIT, BackupSpec.Retention.FOR_EVER);
        world.annotations.put(RestoreRequest.ANNOTATION, "@noon " + world.scene.uid + " " + world.scene.now);
        assertThat(advice(world.step())).contains("has no time after the @; allowed is Latest");

        ask("@latest");
        assertThat(world.job(MoverTask.Restore.class).name()).contains(world.scene.uid + "@Latest");
        String point = world.scene.uid + "=2027-01-01T00:00:00.123Z";
        finish(MoverUser.BACKUP, Optional.of(point));
        finish(MoverUser.BACKUP, Optional.empty());

        assertThat(world.job(MoverTask.Restore.class).name()).contains(point);
        assertThat(request().message()).contains("the data of 2027-01-01T00:00:00.123Z");
    }

    @Test
    void aLostShardGetsTheDataOfTheJournalAndNoStandbyIsStopped() {
        keepJournal(BackupSpec.OnShardLoss.RESTORE, BackupSpec.Retention.FOR_EVER);
        loseAllPods();

        assertThat(world.fill().backup()).contains(world.scene.uid + "@Latest");
        assertThat(status().loss().orElseThrow()).contains("get the data of the journal");
        finish(MoverUser.RESTORE, Optional.of(world.scene.uid + "=2027-01-01T00:00:00Z"));
        assertThat(world.fill().isUnfinished()).isFalse();
        assertThat(summary().lastEmptied()).isEmpty();
    }

    @Test
    void aBackupThatIsNewerThanTheJournalWinsAndTheJournalNotesTheLoss() {
        keepJournal(BackupSpec.OnShardLoss.RESTORE, BackupSpec.Retention.FOR_EVER);
        follow(Scene.NOW.minus(Duration.ofHours(6)), "");
        loseAllPods();

        assertThat(world.fill().backup()).contains("nightly");
        finish(MoverUser.RESTORE, Optional.empty());
        assertThat(world.job(MoverTask.Journal.class).lastEmptied()).isPresent();
    }

    @Test
    void aShardThatComesBackEmptyLocksTheEarlierMoverOut() {
        keepJournal(BackupSpec.OnShardLoss.EMPTY, BackupSpec.Retention.FOR_EVER);
        SecretText before = world.tasks.getLast().servers().orElseThrow().password();
        loseAllPods();

        assertThat(world.job(MoverTask.Journal.class).lastEmptied()).isPresent();
        assertThat(world.tasks.getLast().servers().orElseThrow().password().reveal())
                .isNotEqualTo(before.reveal());
    }

    @Test
    void aStandbyKeepsItsTimeBetweenMoversAndItsMoverThroughThePromotion() {
        Bootstrap.FromStore source = new Bootstrap.FromStore(BackupScene.STORE, "@Latest");
        BackupScene standby = BackupScene.copying(new Bootstrap.Standby(source, false));
        standby.backupSpec = Optional.of(BackupSpec.of(BackupScene.STORE));
        standby.report(new MoverReport(
                Stage.FOLLOWING, "", new MoverReport.Progress(0, 0, 0, 0, 0, Optional.of(FROM), 3), false));
        ClusterStatus following = standby.step().status();
        assertThat(following.message()).contains("set spec.bootstrap.restore.follow to false");
        assertThat(following.condition("BackupFailing").orElseThrow().message()).contains("a prefix of its own");

        standby.report(Stage.FAILED, "evicted");
        standby.steps(2);
        standby.awaitMover();
        standby.step();
        assertThat(standby.fill().progress().takenAt()).contains(FROM);

        standby.bootstrap = Optional.of(new Bootstrap.Standby(source, true));
        standby.steps(2);
        assertThat(standby.tasks).hasSize(2);
        assertThat(standby.movers).singleElement().matches(Mover::cutOver);
    }
}
