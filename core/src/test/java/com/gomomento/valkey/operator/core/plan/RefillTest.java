package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.reconcile.step.TurningPoints;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How lost slots get the keys of a backup (invariants S26 and S27). */
class RefillTest {
    private static final SlotSet LOST = SlotSet.share(1, 2);

    private final BackupScene world = new BackupScene(Scene.active(2, 0));

    RefillTest() {
        world.onShardLoss(BackupSpec.OnShardLoss.RESTORE);
    }

    @Test
    void onlyTheLostSlotsAreClosedAndRefilledFromTheNewestGoodBackup() {
        taken("older", 9);
        taken("newest", 7);
        world.backups.add(Backups.good("foreign", "uid-0", 2));
        world.add("failed", Scene.NOW, Backups.begun(world.scene.uid, BackupStatus.State.FAILED));

        Plan plan = loseAShard();

        assertThat(world.job(MoverTask.Restore.class))
                .isEqualTo(new MoverTask.Restore(
                        BackupScene.STORE, Optional.of("newest"), Optional.of("uid-newest"), List.of(), LOST));
        assertThat(world.tasks.getLast().servers().orElseThrow().shards())
                .extracting(MoverTask.Shard::id)
                .containsExactly(Scene.shard(1));
        assertThat(closedShards()).containsExactly(1);
        assertThat(world.fill().isBootstrapping()).isFalse();
        assertThat(plan.reasons())
                .contains(new Reason(
                        Reason.Kind.UNSERVED, "restoring 8192 lost slots from backup newest, starting the mover"));

        ClusterStatus restoring = world.step().status();
        world.report(MoverReport.Stage.COMPLETED, "");
        Plan restored = world.steps(2);
        assertThat(restored.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(closedShards()).isEmpty();
        assertThat(TurningPoints.between(Optional.of(restoring), restored))
                .contains(new ClusterEvent(false, "Restored", "the restore of backup newest has ended"));
    }

    @Test
    void aDeletedClusterThatAFinalizerHoldsIsStillRefilled() {
        taken("nightly", 7);
        world.heldByFinalizer = true;

        loseAShard();

        assertThat(world.job(MoverTask.Restore.class).slots()).isEqualTo(LOST);
    }

    @ParameterizedTest
    @CsvSource({"150, 2 min", "7150, 119 min", "7250, 2 h", "27000, 7 h"})
    void theConditionSaysHowOldTheBackupWasAtTheLoss(long seconds, String age) {
        Instant at = Scene.NOW.minusSeconds(seconds);
        world.add("nightly", at, BackupScene.completed(world.scene.uid, at));

        assertThat(loseAShard().status().loss().orElseThrow())
                .contains("the lost slots get the data of backup nightly, which was taken at " + at + ", at most " + age
                        + " before the loss");
    }

    @Test
    void withWaitTheSlotsStayClosedUntilTheUserChoosesRestore() {
        taken("nightly", 7);
        world.onShardLoss(BackupSpec.OnShardLoss.WAIT);
        assertThat(loseAShard().status().message())
                .startsWith("8192 lost slots are closed to clients, because spec.backup.onShardLoss is Wait")
                .contains("the data of backup nightly")
                .contains("--type merge -p '{\"spec\":{\"backup\":{\"onShardLoss\":\"Restore\"}}}'")
                .endsWith("--type merge -p '{\"spec\":{\"backup\":{\"onShardLoss\":\"Empty\"}}}'");
        assertThat(closedShards()).containsExactly(1);
        assertThat(world.movers).isEmpty();

        world.onShardLoss(BackupSpec.OnShardLoss.RESTORE);
        world.awaitMover();

        assertThat(world.job(MoverTask.Restore.class).slots()).isEqualTo(LOST);
    }

    @ParameterizedTest
    @CsvSource({"noeviction, true", "volatile-lru, true", "allkeys-lru, false"})
    void byDefaultOnlyACacheComesBackEmpty(String policy, boolean waits) {
        taken("nightly", 7);
        world.onShardLoss(BackupSpec.OnShardLoss.DEFAULT);
        world.scene.directives.put("maxmemory-policy", policy);

        assertThat(loseAShard().status().unfinishedFill().isPresent()).isEqualTo(waits);
    }

    @Test
    void withoutABackupTheStatusOffersNoRefill() {
        world.onShardLoss(BackupSpec.OnShardLoss.WAIT);

        assertThat(loseAShard().status().message())
                .contains("has no Completed ValkeyBackup", "Empty")
                .doesNotContain("Restore");
    }

    @Test
    void theTimeThatTheUserTakesToDecideDoesNotAddToTheAgeOfTheBackup() {
        taken("nightly", 7);
        world.onShardLoss(BackupSpec.OnShardLoss.WAIT);
        loseAShard();
        world.pass(Duration.ofHours(3));

        world.onShardLoss(BackupSpec.OnShardLoss.RESTORE);

        assertThat(world.steps(4).status().loss().orElseThrow()).contains("7 h before the loss");
    }

    @Test
    void withEmptyNothingIsClosedOrRestored() {
        taken("nightly", 7);
        world.onShardLoss(BackupSpec.OnShardLoss.EMPTY);

        assertThat(loseAShard().status().fill()).isEmpty();
        assertThat(world.movers).isEmpty();
    }

    @Test
    void choosingEmptyOpensTheShardWithWhateverHasArrived() {
        taken("nightly", 7);
        loseAShard();

        world.onShardLoss(BackupSpec.OnShardLoss.EMPTY);

        assertThat(world.steps(3).status().loss().orElseThrow())
                .contains("the lost slots are served without a complete restore, because onShardLoss is Empty");
        assertThat(closedShards()).isEmpty();
        assertThat(world.movers).isEmpty();
    }

    /** The keys of the first attempt stay on the server. */
    @Test
    void aSecondAttemptReadsTheSameBackupEvenIfANewerOneHasAppeared() {
        taken("first", 7);
        loseAShard();
        taken("newer", 1);
        world.report(MoverReport.Stage.FAILED, "no route");
        world.steps(2);

        world.awaitMover();

        assertThat(world.job(MoverTask.Restore.class).name()).contains("first");
    }

    @Test
    void deletingTheValkeyBackupThatCannotBeReadUsesTheOneBefore() {
        taken("older", 9);
        taken("damaged", 7);
        loseAShard();
        world.report(MoverReport.Stage.REFUSED, "a file is missing");
        assertThat(world.steps(3).status().message()).contains("a file is missing");
        assertThat(closedShards()).containsExactly(1);

        world.backups.removeLast();
        world.awaitMover();

        assertThat(world.job(MoverTask.Restore.class).name()).contains("older");
        assertThat(world.published.orElseThrow().loss().orElseThrow()).contains("the data of backup older");
    }

    @Test
    void aSecondLossDuringARefillIsRefilledTogetherWithTheFirst() {
        taken("nightly", 7);
        loseAShard();

        lose(0);

        assertThat(closedShards()).containsExactly(0, 1);
        assertThat(world.job(MoverTask.Restore.class).slots()).isEqualTo(SlotSet.ALL);
    }

    /** The number is part of the mover's password, so a mover of the earlier refill stays locked out. */
    @Test
    void aLaterRefillHasOnlyItsOwnSlotsAndContinuesTheCountOfAttempts() {
        taken("nightly", 7);
        loseAShard();
        world.report(MoverReport.Stage.COMPLETED, "");
        world.steps(3);

        lose(0);

        assertThat(closedShards()).containsExactly(0);
        assertThat(world.movers).extracting(Mover::token).containsExactly("attempt-2");
    }

    @Test
    void aShardToWhichSomebodyMovesLostSlotsIsClosedToo() {
        taken("nightly", 7);
        loseAShard();
        SlotSet moved = LOST.first(5);
        world.scene.node(1, 0).slots = LOST.minus(moved);
        world.scene.node(0, 0).slots = SlotSet.share(0, 2).plus(moved);

        world.step();

        assertThat(closedShards()).containsExactly(0, 1);
    }

    @Test
    void aBackupOfAnAncestorIsReadWithTheCredentialsOfTheFirstRestore() {
        restoredFrom(Backups.bucket("reader"), true);
        inBucket("nightly", "uid-0");

        loseAShard();

        assertThat(world.job(MoverTask.Restore.class).store()).isEqualTo(Backups.bucket("reader"));
    }

    @Test
    void aBackupOfAnAncestorInAnotherStoreIsReadWithItsOwnCredentials() {
        restoredFrom(new Store(new Store.Volume("exports"), Optional.empty()), true);
        inBucket("weekly", "uid-0");

        loseAShard();

        assertThat(world.job(MoverTask.Restore.class).store()).isEqualTo(Backups.bucket("writer"));
    }

    @Test
    void aBackupOfTheClusterItselfIsReadWithItsOwnCredentials() {
        restoredFrom(Backups.bucket("reader"), true);
        inBucket("own", world.scene.uid);

        loseAShard();

        assertThat(world.job(MoverTask.Restore.class).store()).isEqualTo(Backups.bucket("writer"));
    }

    @Test
    void theFolderOfTheFirstRestoreRefillsIfItNeverHadAValkeyBackup() {
        restoredFrom(Backups.bucket("reader"), false);

        Plan plan = loseAShard();

        assertThat(world.job(MoverTask.Restore.class))
                .isEqualTo(new MoverTask.Restore(
                        Backups.bucket("reader"), Optional.of("nightly"), Optional.empty(), List.of(), LOST));
        assertThat(plan.status().loss().orElseThrow()).contains("the lost slots get the data of backup nightly");
    }

    @Test
    void theFolderOfTheFirstRestoreDoesNotCountOnceItsValkeyBackupIsGone() {
        restoredFrom(Backups.bucket("reader"), true);

        assertThat(loseAShard().status().loss().orElseThrow()).contains("has no Completed ValkeyBackup");
        assertThat(world.tasks).isEmpty();
    }

    private void restoredFrom(Store store, boolean listed) {
        Ancestry ancestry = new Ancestry(
                List.of(new Ancestry.Ancestor(Scene.KEY.name(), "uid-0", Optional.empty())),
                Optional.of(new Ancestry.Source(store, Optional.of("nightly"), List.of(), listed, Optional.empty())));
        world.note =
                Optional.of(new ClusterNote(Scene.KEY.name(), world.scene.uid, true, Optional.empty(), "", List.of())
                        .with(ancestry));
    }

    private void inBucket(String name, String clusterUid) {
        Instant at = Scene.NOW.minusSeconds(3600);
        world.add(name, at, Backups.completed(clusterUid, Backups.bucket("writer"), at));
    }

    private void taken(String name, int hoursAgo) {
        world.backups.add(Backups.good(name, world.scene.uid, hoursAgo));
    }

    /** Lets shard 1 lose its slots at {@link Scene#NOW}. */
    private Plan loseAShard() {
        world.scene.now = Scene.NOW.minusSeconds(2);
        world.steps(2);
        return lose(1);
    }

    /** Lets a shard lose its slots and claim them again, and takes the steps in which a mover can start. */
    private Plan lose(int shard) {
        SceneNode node = world.scene.node(shard, 0);
        node.slots = SlotSet.EMPTY;
        node.slots = Plans.only(world.steps(2), ValkeyAction.ClaimSlots.class).slots();
        return world.steps(4);
    }

    private List<Integer> closedShards() {
        return Stream.of(0, 1)
                .filter(shard -> world.fill().closes(Scene.shard(shard)))
                .toList();
    }
}
