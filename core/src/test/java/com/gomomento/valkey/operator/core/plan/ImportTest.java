package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How an import follows its source and cuts over. */
class ImportTest {
    private final BackupScene world = BackupScene.copying(new Bootstrap.Import(Backups.REDIS, false));

    @Test
    void anImportThatFollowsShowsItsLagAndKeepsTheClusterClosed() {
        world.report(new MoverReport(
                MoverReport.Stage.FOLLOWING,
                "",
                new MoverReport.Progress(7, 100, 0, 512, 0, Optional.empty(), 0),
                false));

        ClusterStatus status = world.steps(2).status();

        assertThat(world.job(MoverTask.Import.class).source()).isEqualTo(Backups.REDIS);
        assertThat(status.message()).endsWith("importing from redis:6379, 512 bytes behind, ready for the cut-over");
        assertThat(status.state()).isEqualTo(ClusterState.CREATING);
        assertThat(world.fill().state()).isEqualTo(Fill.State.FOLLOWING);
        assertThat(world.fill().closes(Scene.shard(1))).isTrue();
        assertThat(world.writes).isEmpty();
    }

    private static BackupScene importingFrom(String address) {
        Optional<String> none = Optional.empty();
        return BackupScene.creating(new Bootstrap.Import(
                new Bootstrap.Source(address, false, none, none, none, none, none, 60, SecretText.PASSWORD_KEY),
                false));
    }

    /** Each attempt empties the cluster first, and would then find that both sides have the same keys. */
    @ParameterizedTest
    @ValueSource(strings = {"%s", "%s:6379", "redis://%s.%s:6379/0", "%s.%s.svc", "%s.%s.svc.cluster.local.:6379"})
    void aClusterDoesNotImportFromItsOwnService(String address) {
        BackupScene itself = importingFrom(address.formatted(Scene.KEY.name(), Scene.KEY.namespace()));

        assertThat(itself.form().status().message()).contains("a cluster can't import from itself");
        assertThat(itself.movers).isEmpty();
    }

    @Test
    void theSameNameInAnotherNamespaceIsAnotherServer() {
        BackupScene other = importingFrom(Scene.KEY.name() + ".elsewhere.svc:6379");
        other.form();

        assertThat(other.movers).hasSize(1);
    }

    @Test
    void theImportGoesAheadWhileTheOldChartHasItsNames() {
        BackupScene moving = importingFrom(Scene.KEY.name() + ":6379");
        moving.takenServices = List.of(Scene.KEY.name());
        moving.step();
        moving.scene = Scene.active(2, 0);
        moving.scene.budget = OptionalInt.of(0);
        moving.refuse(new KubernetesAction.ApplyDisruptionBudget(2).key(), 1, "it belongs to somebody else");

        assertThat(moving.steps(3).status().message()).contains("it belongs to somebody else");
        assertThat(moving.movers).hasSize(1);
    }

    /** The old Service is deleted too early. The mover still has its connection, and the cluster may have the only copy. */
    @Test
    void aMoverThatRunsOutlivesTheOldServiceButNoNewOneStarts() {
        BackupScene moving = importingFrom(Scene.KEY.name() + ":6379");
        moving.takenServices = List.of(Scene.KEY.name());
        moving.form();
        moving.report(MoverReport.Stage.FOLLOWING, "");
        moving.takenServices = List.of();
        moving.steps(3);
        assertThat(moving.fill().state()).isEqualTo(Fill.State.FOLLOWING);

        moving.report(MoverReport.Stage.FAILED, "the source has restarted");

        assertThat(moving.steps(20).status().message()).contains("a cluster can't import from itself");
        assertThat(moving.tasks).hasSize(1);
    }

    @Test
    void theRunningMoverIsToldOfTheCutOverAndOfItsWithdrawal() {
        world.report(MoverReport.Stage.FOLLOWING, "");
        for (boolean asked : List.of(true, false)) {
            cutOver(asked);

            world.steps(3);

            assertThat(world.movers)
                    .extracting(Mover::token, Mover::cutOver)
                    .containsExactly(tuple("attempt-1", asked));
            assertThat(world.writes).isEmpty();
        }
    }

    @Test
    void anImportIsLookedAtEverySecondOnlyOnceTheCutOverIsAskedFor() {
        world.report(MoverReport.Stage.FOLLOWING, "");
        assertThat(world.steps(2).requeueAfter()).isGreaterThan(Duration.ofSeconds(1));

        cutOver(true);

        assertThat(world.steps(3).requeueAfter()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void theClusterOpensAfterTheCutOver() {
        cutOver(true);
        world.report(MoverReport.Stage.CUTTING_OVER, "");
        assertThat(world.steps(2).status().message()).endsWith("importing from redis:6379, cutting over");

        world.report(MoverReport.Stage.COMPLETED, "");

        assertThat(Plans.messages(world.step())).contains("import completed");
        assertThat(world.step().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void theStatusSaysWhyTheMoverCannotBeToldOfTheCutOver() {
        cutOver(true);
        world.refuse(BackupAction.CutOver.KEY, 1, "denied by a policy");

        assertThat(world.steps(2).status().message())
                .contains("could not tell the mover of the cut-over: denied by a policy");
    }

    @Test
    void anImportThatFollowsAgainHasOvercomeItsFailures() {
        world.report(MoverReport.Stage.FAILED, "the source has restarted");
        world.steps(2);
        world.awaitMover();
        assertThat(world.fill().attempt().failures()).isOne();

        world.report(MoverReport.Stage.FOLLOWING, "");
        world.step();

        assertThat(world.fill().attempt().failures()).isZero();
    }

    @Test
    void aRestoreInPlaceOfTheImportGetsAnotherMoverAndTheNextAttempt() {
        world.bootstrap = Optional.of(new Bootstrap.FromStore(BackupScene.STORE, "old"));

        world.steps(4);

        assertThat(world.movers)
                .extracting(Mover::user, Mover::token)
                .containsExactly(tuple(MoverUser.RESTORE, "attempt-2"));
    }

    private void cutOver(boolean asked) {
        world.bootstrap = Optional.of(new Bootstrap.Import(Backups.REDIS, asked));
    }
}
