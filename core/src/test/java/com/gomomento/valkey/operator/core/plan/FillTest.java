package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Restores, and refills of lost slots. */
class FillTest {
    private static final Bootstrap OLD = new Bootstrap.FromStore(BackupScene.STORE, "old");

    @Test
    void aNewClusterGetsNoSlotsBeforeItsServersAreClosed() {
        BackupScene world = BackupScene.creating(OLD);
        world.usersAreInForce = false;
        assertThat(world.step().actions()).noneMatch(KubernetesAction.MarkFormed.class::isInstance);
        assertThat(world.step().actions()).anyMatch(KubernetesAction.MarkFormed.class::isInstance);

        world.scene.formed = true;
        assertThat(world.step().actions()).noneMatch(ValkeyAction.ClaimSlots.class::isInstance);
        world.usersAreInForce = true;
        assertThat(world.step().actions()).anyMatch(ValkeyAction.ClaimSlots.class::isInstance);
    }

    @Test
    void aResultCountsOnlyForThePrimariesThatWereWrittenTo() {
        BackupScene world = BackupScene.copying(OLD);
        world.report(MoverReport.Stage.COMPLETED, "");
        SceneNode first = world.scene.node(0, 0);
        SceneNode second = world.scene.node(1, 0);
        SlotSet slots = first.slots;
        first.slots = second.slots;
        second.slots = slots;

        assertThat(world.steps(6).status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(world.fill().attempt().number()).isEqualTo(2);

        world.report(MoverReport.Stage.COMPLETED, "");
        assertThat(world.steps(2).status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void aRefusalStandsUntilAnInputChanges() {
        BackupScene world = BackupScene.copying(OLD);
        world.report(MoverReport.Stage.REFUSED, "the data does not fit");
        assertThat(world.steps(10).status().message())
                .isEqualTo("restoring backup old is not possible: the data does not fit");
        assertThat(world.movers).isEmpty();

        world.bootstrap = Optional.of(new Bootstrap.FromStore(BackupScene.STORE, "other"));

        assertThat(world.steps(4).status().state()).isEqualTo(ClusterState.CREATING);
        assertThat(world.movers).hasSize(1);
    }

    @Test
    void removingTheBootstrapOpensNothing() {
        BackupScene world = BackupScene.copying(OLD);
        world.bootstrap = Optional.empty();

        assertThat(world.steps(3).status().message()).contains("spec.bootstrap was removed");
        assertThat(world.fill().closes(Scene.shard(0))).isTrue();
        assertThat(world.movers).isEmpty();
    }

    @Test
    void lostSlotsWithoutABackupComeBackEmptyAndSaySo() {
        Scene lost = BackupScene.afterTotalLoss();
        BackupScene world = new BackupScene(lost);
        world.ask(Optional.empty(), BackupSpec.Retention.FOR_EVER, BackupSpec.OnShardLoss.RESTORE);
        assertThat(world.step().actions()).noneMatch(ValkeyAction.ClaimSlots.class::isInstance);
        assertThat(world.step().actions()).anyMatch(ValkeyAction.ClaimSlots.class::isInstance);

        world.scene = Scene.active(2, 0);
        ClusterStatus status = world.steps(2).status();

        assertThat(status.state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(status.loss().orElseThrow()).contains("has no Completed ValkeyBackup");
    }

    @Test
    void backupsGoOnWhileTheSpecCannotBeUsed() {
        BackupScene world = new BackupScene(Scene.active(2, 0));
        world.scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        world.add("one", Scene.NOW, BackupStatus.NEW);

        assertThat(world.steps(3).status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(world.movers).hasSize(1);
    }

    /** Two operators would otherwise overwrite each other's counts in a hot loop. */
    @Test
    void progressIsWrittenTwiceASecondAtMost() {
        BackupScene world = BackupScene.copying(OLD);
        ClusterStatus written = world.published.orElseThrow();
        world.scene.now = world.scene.ledger.wordedAt().plusMillis(100);

        world.report(MoverReport.Stage.CHECKING, "an older line");

        assertThat(world.step().status()).isEqualTo(written);
    }

    /** Each attempt makes the source fork, and pauses its writes. */
    @Test
    void aCutOverThatKeepsFailingIsTriedLessAndLessOften() {
        BackupScene world = BackupScene.copying(OLD);
        world.bootstrap = Optional.of(new Bootstrap.Import(Backups.REDIS, true));
        world.backupSpec = Optional.empty();
        for (int i = 0; i < 3; i++) {
            world.steps(15);
            world.report(MoverReport.Stage.CUTTING_OVER, "");
            world.step();
            world.report(MoverReport.Stage.FAILED, "the cluster is not exact");
            world.step();
        }

        assertThat(world.fill().attempt().failures()).isEqualTo(3);
    }

    /** Two replicas may be elected one after the other, each with the slots that it knew of. */
    @Test
    void aSecondPrimaryOfAShardGivesItsSlotsBackBeforeTheMoverGoesOn() {
        BackupScene world = BackupScene.copying(OLD);
        SceneNode owner = world.scene.node(0, 0);
        SceneNode second = world.scene.add(0, 5);
        second.met = true;
        second.slots = owner.slots.first(5);
        owner.slots = owner.slots.minus(second.slots);

        assertThat(world.step().actions())
                .filteredOn(ValkeyAction.MoveSlots.class::isInstance)
                .singleElement()
                .isInstanceOfSatisfying(ValkeyAction.MoveSlots.class, move -> {
                    assertThat(move.slots()).isEqualTo(second.slots);
                    assertThat(move.target().name()).isEqualTo(owner.name);
                });
    }

    /** The second primary's own shard may have no memory for the data of two shards. */
    @Test
    void duringARestoreASecondPrimaryGivesItsSlotsToAShardThatHasNone() {
        BackupScene world = BackupScene.copying(OLD);
        SceneNode emptied = world.scene.node(1, 0);
        SceneNode second = world.scene.add(0, 5);
        second.met = true;
        second.slots = emptied.slots;
        emptied.slots = SlotSet.EMPTY;

        assertThat(Plans.only(world.step(), ValkeyAction.MoveSlots.class)
                        .target()
                        .name())
                .isEqualTo(emptied.name);
    }

    /** A user who went back to Restore would otherwise get old keys into slots to which clients have written. */
    @Test
    void aRefillThatTheUserGivesUpEndsBeforeAnOpenServerGetsItsSlots() {
        Scene lost = BackupScene.afterTotalLoss();
        BackupScene world = new BackupScene(lost);
        world.usersAreInForce = false;
        world.ask(Optional.empty(), BackupSpec.Retention.FOR_EVER, BackupSpec.OnShardLoss.WAIT);
        world.steps(2);
        assertThat(world.fill().isUnfinished()).isTrue();

        world.ask(Optional.empty(), BackupSpec.Retention.FOR_EVER, BackupSpec.OnShardLoss.EMPTY);

        assertThat(world.step().actions())
                .as("the spec is stored first")
                .noneMatch(ValkeyAction.ClaimSlots.class::isInstance);
        assertThat(world.step().actions()).noneMatch(ValkeyAction.ClaimSlots.class::isInstance);
        assertThat(world.fill().isUnfinished()).isFalse();
        assertThat(world.step().actions()).anyMatch(ValkeyAction.ClaimSlots.class::isInstance);
    }
}
