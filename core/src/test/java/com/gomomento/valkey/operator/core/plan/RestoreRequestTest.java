package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.RestoreRequest.State;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.plan.backup.StoreListing;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore into the running cluster: check, back up, close, replace, and never again (invariant S34). */
class RestoreRequestTest extends RestoreRequestFixture {

    @Test
    void theClusterIsClosedOnlyAfterTheCheckAndTheBackup() {
        ask("nightly");
        assertThat(world.job(MoverTask.Restore.class).extent()).isEqualTo(MoverTask.Extent.CHECK);
        assertThat(world.job(MoverTask.Restore.class).user()).isEqualTo(MoverUser.BACKUP);
        finishMover();
        assertThat(world.job(MoverTask.Take.class).backup().name()).startsWith("cache-before-restore-20261130-120000-");
        assertThat(status().unfinishedFill()).isEmpty();
        assertThat(status().condition(ClusterStatus.AVAILABLE).orElseThrow().reason())
                .isEqualTo("ReadOnly");

        finishMover();

        assertThat(world.job(MoverTask.Restore.class))
                .isEqualTo(new MoverTask.Restore(
                        BackupScene.STORE,
                        Optional.of("nightly"),
                        Optional.of("uid-nightly"),
                        List.of(),
                        SlotSet.EMPTY,
                        MoverTask.Extent.COPY,
                        true));
        assertThat(status().unfinishedFill())
                .as("until the mover has reached the store")
                .isEmpty();
        readyMover();
        assertThat(request().state()).isEqualTo(State.RESTORING);
        assertThat(status().state()).isEqualTo(ClusterState.UPDATING);
        assertThat(isAvailable()).isFalse();
        finishMover();
        assertThat(request().state()).isEqualTo(State.COMPLETED);
        assertThat(status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(world.tasks).hasSize(3);
    }

    @Test
    void aBackupThatIsRefusedChangesNothing() {
        ask("nightly");
        world.report(Stage.REFUSED, "the data does not fit");

        assertFails("the data does not fit");
        assertThat(world.backups).hasSize(1);
    }

    @Test
    void aCheckIsTriedThreeTimes() {
        ask("nightly");
        for (int i = 0; i < 3; i++) {
            world.report(Stage.FAILED, "the store does not answer");
            world.steps(4);
        }

        assertFails("the store does not answer");
    }

    @Test
    void nothingIsReplacedWithoutABackupOfThePresentData() {
        ask("nightly");
        finishMover();
        world.report(new MoverReport(Stage.REFUSED, "the volume is full", MoverReport.Progress.NONE, true));

        assertFails("the present data could not be backed up: the volume is full");
    }

    @Test
    void clientsKeepWritingWhileAnEarlierBackupRuns() {
        ask("nightly");
        world.add("hourly", world.scene.now, BackupStatus.NEW);
        finishMover();

        assertThat(request().message()).endsWith("once ValkeyBackup hourly is over");
        assertThat(isAvailable()).isTrue();
        finishMover();
        assertThat(request().state()).isEqualTo(State.BACKING_UP);
    }

    @Test
    void thePresentDataIsBackedUpOnlyOnceNoServerTakesWrites() {
        ask("nightly");
        world.usersAreInForce = false;
        finishMover();

        assertThat(request().state()).isEqualTo(State.BACKING_UP);
        assertThat(world.movers).isEmpty();
    }

    @Test
    void aSilentMoverIsReplacedWithoutWaitingForItsKubelet() {
        close("nightly");
        Mover silent = world.movers.getFirst().fallenSilent();
        world.movers.set(0, silent);
        world.steps(2);

        assertThat(world.writes).containsExactly(new BackupAction.Stop(silent, true));
        assertThat(status().message()).contains("has fallen silent");
        world.steps(4);
        assertThat(world.movers).singleElement().matches(mover -> !mover.token().equals(silent.token()));
    }

    @Test
    void theMoverMayRaiseMaxmemoryWithinThePodsLimitUntilItEnds() {
        long own = ServerConfig.maxmemory(world.scene.spec());
        for (SceneNode node : world.scene.nodes) {
            node.maxBytes = own;
            node.keepPresentSpec();
        }
        close("nightly");
        world.scene.node(0, 0).maxBytes = own + own / 10;
        world.scene.node(1, 0).maxBytes = 2 * own;
        assertThat(toldToHold(own)).containsExactly(world.scene.node(1, 0).name);

        world.report(Stage.FAILED, "the mover was killed");
        assertThat(toldToHold(own)).contains(world.scene.node(0, 0).name);
    }

    private List<NodeName> toldToHold(long maxmemory) {
        return Stream.generate(world::step)
                .limit(3)
                .flatMap(plan -> plan.actions().stream())
                .flatMap(action -> action instanceof ValkeyAction.SetDirectives set
                                && Long.toString(maxmemory).equals(set.changes().get("maxmemory"))
                        ? Stream.of(set.node())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    @Test
    void aBackupOfThePresentDataMayTakeHours() {
        ask("nightly");
        finishMover();
        world.report(Stage.COPYING, "");
        world.pass(Duration.ofHours(3));
        world.step();
        finishMover();
        readyMover();

        assertThat(request().state()).isEqualTo(State.RESTORING);
    }

    @Test
    void aClusterWithoutAStoreIsNotRestored() {
        world.backupSpec = Optional.empty();
        ask("nightly");

        assertFails("set spec.backup.store");
    }

    @Test
    void aCheckMayTakeHours() {
        ask("nightly");
        world.report(Stage.CHECKING, "");
        world.pass(Duration.ofHours(3));
        world.step();
        finishMover();
        finishMover();
        readyMover();
        assertThat(request().state()).isEqualTo(State.RESTORING);
    }

    @Test
    void anotherBackupIsTheWayOutOfARestoreThatHasFailed() {
        close("nightly");
        String undo = request().undoBackup().orElseThrow();
        world.report(Stage.REFUSED, "a file is missing");
        assertThat(world.steps(3).status().message()).contains("stays closed", undo);

        ask(undo);
        finishMover();

        assertThat(world.job(MoverTask.Restore.class).name()).contains(undo);
        assertThat(world.fill().needsMover()).isTrue();
        assertThat(world.backups).as("no backup of the half-restored data").hasSize(2);
    }

    @Test
    void anEarlierRequestDoesNotFireAgain() {
        close("nightly");
        String first = request().text();
        finishMover();
        close("nightly");
        finishMover();
        world.tasks.clear();

        world.annotations.put(RestoreRequest.ANNOTATION, first);

        assertThat(advice(world.steps(5))).contains("it is not later than the request of");
        assertThat(world.tasks).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nightly uid-0 2026-11-30T12:00:00Z | this cluster has another UID",
                "nightly | allowed are a backup's name",
                "../nightly uid-1 2026-11-30T12:00:00Z | allowed are a backup's name",
                "nightly uid-1 noon | allowed are a backup's name"
            })
    void anAnnotationThatDoesNotCountIsNamed(String value, String words) {
        world.annotations.put(RestoreRequest.ANNOTATION, value);

        assertThat(advice(world.steps(5))).contains(value, words);
        assertThat(world.tasks).isEmpty();
    }

    @Test
    void aRequestOfAnotherHourFailsAndKeepsNoOtherFromCounting() {
        for (String time : List.of("2026-11-29T12:00:00Z", "2036-11-30T13:00:00+01:00")) {
            world.annotations.put(RestoreRequest.ANNOTATION, "nightly uid-1 " + time);
            assertFails("more than an hour from now");
        }

        ask("nightly");

        assertThat(request().state()).isEqualTo(State.CHECKING);
    }

    @Test
    void afterwardsOnlyTheRestoredBackupCountsAndNoneFromBeforeExpires() {
        world.note = ClusterNote.parse("name=cache uid=uid-1 served=true");
        world.backups.add(Backups.good("flushed", world.scene.uid, 1));
        close("nightly");
        world.ask(
                Optional.empty(),
                new BackupSpec.Retention(Optional.of(1), Optional.empty()),
                BackupSpec.OnShardLoss.RESTORE);
        finishMover();

        assertThat(status().backup().orElseThrow().lastBackup()).contains("nightly");
        assertThat(world.note.orElseThrow().ancestry().replacedAt()).isPresent();
        assertThat(world.backups).hasSize(3).allMatch(Backup::isGood);
    }

    @Test
    void aStoreIsListedUntilTheAnnotationIsRemoved() {
        world.annotations.put(StoreListing.ANNOTATION, "1");
        world.step();
        assertThat(world.job(MoverTask.Restore.class).extent()).isEqualTo(MoverTask.Extent.LIST);
        finishMover();
        assertThat(world.movers).hasSize(1);

        world.annotations.clear();
        world.step();

        assertThat(world.movers).isEmpty();
    }
}
