package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How a restore begins, fails, is tried again and ends (invariants S26 and S27). */
class RestoreAttemptsTest {
    private static final Bootstrap OLD = new Bootstrap.FromStore(BackupScene.STORE, "old");

    private final BackupScene world = BackupScene.copying(OLD);

    @Test
    void theMoverStartsRightAfterTheStatusHasItsAttempt() {
        BackupScene fresh = BackupScene.creating(OLD);
        fresh.step();
        assertThat(fresh.fill().message()).isEqualTo("restoring backup old once the shards are ready");
        fresh.scene = Scene.active(2, 0);

        Plan plan = fresh.step();

        assertThat(fresh.fill().attempt().number()).isOne();
        assertThat(fresh.movers).isEmpty();
        assertThat(plan.requeueAfter()).isZero();
        fresh.step();
        assertThat(fresh.movers).extracting(Mover::token).containsExactly("attempt-1");
    }

    @Test
    void noMoverStartsBeforeTheServersAreClosedToClients() {
        BackupScene open = BackupScene.creating(OLD);
        open.usersAreInForce = false;
        open.form();
        assertThat(open.movers).isEmpty();

        open.usersAreInForce = true;
        open.steps(2);

        assertThat(open.movers).hasSize(1);
    }

    @Test
    void noMoverStartsForPrimariesThatHaveChangedSinceTheAttemptWasPublished() {
        BackupScene fresh = BackupScene.creating(OLD);
        fresh.step();
        fresh.scene = Scene.active(2, 0);
        fresh.step();
        swapSlots(fresh.scene);

        fresh.step();

        assertThat(fresh.movers).isEmpty();
        assertThat(fresh.fill().message())
                .isEqualTo("restoring backup old anew, because a primary or the spec has changed");
    }

    @Test
    void aNewClusterGetsItsReplicasBeforeItsData() {
        BackupScene fresh = BackupScene.creating(OLD);
        fresh.step();
        fresh.scene = Scene.active(2, 1);
        fresh.scene.nodes.remove(fresh.scene.node(1, 1));

        fresh.steps(3);

        assertThat(fresh.movers).isEmpty();
        assertThat(fresh.fill().message()).endsWith("once the shards are ready");
    }

    @Test
    void theStatusShowsTheProgressEverySecond() {
        MoverReport.Progress counts = new MoverReport.Progress(7, 45, 100, 0, 0, Optional.empty(), 0);
        world.report(new MoverReport(MoverReport.Stage.COPYING, "", counts, false));

        Plan plan = world.step();

        assertThat(plan.reasons())
                .containsExactly(new Reason(Reason.Kind.PROGRESS, "restoring backup old, 45 % copied"));
        assertThat(plan.status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(plan.requeueAfter()).isEqualTo(Duration.ofSeconds(1));
        assertThat(world.fill().state()).isEqualTo(Fill.State.RUNNING);
        assertThat(world.fill().progress()).isEqualTo(counts);
    }

    @Test
    void theEndOpensTheShardsAtOnceAndIsLoggedOnce() {
        world.report(new MoverReport(
                MoverReport.Stage.COMPLETED,
                "3 keys had expired",
                new MoverReport.Progress(7, 100, 100, 0, 0, Optional.empty(), 0),
                false));

        Plan plan = world.step();

        assertThat(plan.status().message()).endsWith("opening the shards to clients");
        assertThat(plan.requeueAfter()).isZero();
        assertThat(plan.events())
                .filteredOn(line -> line.message().equals("restore completed"))
                .singleElement()
                .satisfies(line -> assertThat(line.fields()).containsEntry("keys", 7L));
        assertThat(world.fill().message()).isEqualTo("3 keys had expired");
        assertThat(world.fill().closes(Scene.shard(0))).isFalse();
        assertThat(Plans.messages(world.step())).doesNotContain("restore completed");
        assertThat(world.movers).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETED", "REFUSED"})
    void aResultCountsOnlyOnceAllPrimariesAnswer(MoverReport.Stage result) {
        world.report(result, "the last words");
        world.scene.node(1, 0).answers = false;
        world.step();
        assertThat(world.fill().state()).isEqualTo(Fill.State.RUNNING);

        world.scene.node(1, 0).answers = true;
        world.step();

        assertThat(world.fill().state())
                .isEqualTo(result == MoverReport.Stage.COMPLETED ? Fill.State.COMPLETED : Fill.State.FAILED);
    }

    @Test
    void thePausesBetweenFailedAttemptsDoubleAndTheCauseStaysInTheStatus() {
        for (int pause : List.of(2, 4, 8)) {
            Instant due = world.scene.now.plusSeconds(pause);
            world.report(MoverReport.Stage.FAILED, "no route");

            Plan plan = world.steps(2);

            assertThat(plan.reasons())
                    .containsExactly(new Reason(
                            Reason.Kind.BLOCKED, "restoring backup old has failed, and is tried again: no route"));
            assertThat(plan.requeueAfter()).isEqualTo(Duration.ofSeconds(1));
            assertThat(world.fill().attempt().retryAt()).contains(due);
            assertThat(world.awaitMover()).isBetween(due, due.plusSeconds(1));
        }
    }

    /** The container of a deleted pod may still run. */
    @Test
    void aMoverWhosePodIsGoneIsLockedOutOfTheNextAttempt() {
        world.movers.clear();
        world.step();
        assertThat(world.fill().message()).endsWith("is tried again: the mover's pod was deleted");

        world.awaitMover();

        assertThat(world.tasks)
                .hasSize(2)
                .extracting(task -> task.servers().orElseThrow().password())
                .doesNotHaveDuplicates();
    }

    @Test
    void theResultOfAnEarlierAttemptsMoverDoesNotCount() {
        Mover first = world.movers.getFirst();
        swapSlots(world.scene);
        world.steps(2);
        assertThat(world.fill().attempt().number()).isEqualTo(2);
        world.movers.add(first.with(MoverReport.of(MoverReport.Stage.COMPLETED, "")));

        world.step();

        assertThat(world.fill().isUnfinished()).isTrue();
        assertThat(world.movers).isEmpty();
    }

    @Test
    void theStatusSaysWhyTheMoverWasRefused() {
        BackupScene fresh = BackupScene.creating(OLD);
        fresh.step();
        fresh.scene = Scene.active(2, 0);
        fresh.refuse(BackupAction.Start.key(MoverUser.RESTORE), 1, "denied by a policy");

        assertThat(fresh.steps(3).reasons())
                .contains(
                        new Reason(
                                Reason.Kind.REFUSED, "could not start the mover for the restore: denied by a policy"),
                        new Reason(Reason.Kind.PROGRESS, "restoring backup old, starting the mover"));
        assertThat(fresh.fill().attempt().failures()).isZero();
    }

    @Test
    void aRestoreThatIsNotPossibleIsReportedAsBlocked() {
        Plan plan = refused();

        assertThat(plan.reasons()).extracting(Reason::kind).containsExactly(Reason.Kind.BLOCKED);
        assertThat(plan.requeueAfter()).isGreaterThan(Duration.ofSeconds(1));
        assertThat(world.fill().state()).isEqualTo(Fill.State.FAILED);
    }

    @Test
    void aNewValueOfTheRetryAnnotationRepeatsARefusedRestore() {
        assertRepeatedAfter(() -> world.annotations.put(Fill.RETRY, "1"));
    }

    @Test
    void moreMemoryForTheServersRepeatsARefusedRestore() {
        assertRepeatedAfter(() -> world.scene.nodes.forEach(node -> node.maxBytes = 1L << 30));
    }

    @Test
    void moreMemoryForTheMoverRepeatsARefusedRestore() {
        assertRepeatedAfter(() -> world.moverResources = new MoverResources(Optional.empty(), Optional.of("2Gi")));
    }

    @Test
    void aChangedDirectiveRepeatsARefusedRestore() {
        assertRepeatedAfter(
                () -> world.scene.nodes.forEach(node -> node.tells.put("proto-max-bulk-len", "1073741824")));
    }

    @Test
    void theOperatorsOwnDirectivesForFullSyncsRepeatNothing() {
        refused();
        world.scene.nodes.forEach(node -> node.tells.put("repl-diskless-sync-delay", "0"));

        world.steps(5);

        assertThat(world.fill().state()).isEqualTo(Fill.State.FAILED);
        assertThat(world.tasks).hasSize(1);
    }

    private void assertRepeatedAfter(Runnable change) {
        refused();
        assertThat(world.movers).isEmpty();

        change.run();
        world.steps(4);

        assertThat(world.movers).extracting(Mover::token).containsExactly("attempt-2");
    }

    private Plan refused() {
        world.report(MoverReport.Stage.REFUSED, "the data does not fit");
        return world.steps(4);
    }

    private static void swapSlots(Scene scene) {
        scene.node(0, 0).slots = SlotSet.share(1, 2);
        scene.node(1, 0).slots = SlotSet.share(0, 2);
    }
}
