package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.RestoreRequest.State;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Until a restore has deleted a key, the user can withdraw it, and it gives up by itself (invariant S34). */
class RestoreCalledOffTest extends RestoreRequestFixture {

    @Test
    void clientsWriteAgainAfterAMinuteWithoutAMover() {
        ask("nightly");
        finishMover();
        finishMover();
        world.pass(Duration.ofSeconds(61));

        assertFails("clients could not write for a minute");
    }

    @Test
    void aStoreThatStopsAnsweringEndsTheRequestBeforeTheClusterIsClosed() {
        ask("nightly");
        finishMover();
        finishMover();
        for (int i = 0; i < 2; i++) {
            world.report(Stage.FAILED, "the store does not answer");
            world.steps(4);
        }

        assertFails("the store does not answer");
    }

    @Test
    void theClusterOpensAgainIfTheMoverFailsBeforeItDeletesAKey() {
        close("nightly");
        world.report(new MoverReport(Stage.FAILED, "the store does not answer", MoverReport.Progress.NONE, true));

        assertFails("the store does not answer");
    }

    @Test
    void aLaterMoverProvesNothingAboutTheFirst() {
        close("nightly");
        world.report(Stage.FAILED, "the mover was killed");
        world.steps(10);
        world.report(new MoverReport(Stage.FAILED, "the store does not answer", MoverReport.Progress.NONE, true));
        world.steps(3);

        assertThat(request().state()).isEqualTo(State.RESTORING);
    }

    @Test
    void theMoverOfAWithdrawnRequestNeverGetsAValidPassword() {
        ask("nightly");
        finishMover();
        finishMover();
        MoverTask withdrawn = world.tasks.getLast();
        world.annotations.clear();
        assertFails("was removed or changed");

        close("nightly");

        assertThat(world.tasks.getLast().servers().orElseThrow().password())
                .isNotEqualTo(withdrawn.servers().orElseThrow().password());
    }

    @Test
    void aRequestCanBeWithdrawnOnlyUntilTheClusterIsClosed() {
        ask("nightly");
        world.annotations.clear();
        assertFails("was removed or changed");

        close("nightly");
        world.annotations.clear();
        world.backups.clear();
        world.backupSpec = Optional.empty();
        world.report(Stage.FAILED, "the mover was killed");
        world.steps(10);

        assertThat(world.job(MoverTask.Restore.class).id()).contains("uid-nightly");
        finishMover();
        assertThat(request().state()).isEqualTo(State.COMPLETED);
    }

    @Test
    void aPausedClusterIsNotClosed() {
        ask("nightly");
        finishMover();
        world.report(Stage.COMPLETED, "");
        world.step();
        world.scene.paused = true;
        world.steps(5);

        assertThat(status().unfinishedFill()).isEmpty();
        assertThat(request().message()).startsWith("clients can only read until the cluster is no longer paused");
    }

    @Test
    void aRequestThatHasWaitedForAWeekReplacesNothing() {
        world.scene.paused = true;
        ask("nightly");
        world.pass(Duration.ofDays(7));
        world.scene.paused = false;
        assertFails("no progress for an hour");
    }

    @Test
    void aMoverAtWorkKeepsNoRequestOfAPausedClusterAlive() {
        ask("nightly");
        world.report(Stage.CHECKING, "");
        world.scene.paused = true;
        world.pass(Duration.ofHours(2));
        world.step();
        assertThat(request().message()).contains("no progress for an hour");
    }
}
