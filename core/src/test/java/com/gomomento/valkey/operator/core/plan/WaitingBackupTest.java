package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A backup whose mover does not run: what it says, what waits for it, and what does not. */
class WaitingBackupTest {

    private static final String START = BackupAction.Start.key(MoverUser.BACKUP);

    private final BackupScene world = new BackupScene(Scene.active(2, 1));

    @Test
    void isRunningOnlyWhileItsMoverRuns() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.report(MoverReport.Stage.STARTING, "persistentvolumeclaim \"backups\" not found");
        world.step();
        assertThat(status().state()).isEqualTo(BackupStatus.State.PENDING);
        assertThat(status().message()).contains("not found");

        world.report(MoverReport.Stage.COPYING, "");
        world.step();
        assertThat(status().state()).isEqualTo(BackupStatus.State.RUNNING);

        world.report(MoverReport.Stage.FAILED, "the bucket is full");
        world.step();
        assertThat(status().state()).isEqualTo(BackupStatus.State.PENDING);
        assertThat(status().failures()).isOne();
    }

    @Test
    void aRollingUpdateWaitsForABackupOnDemandAndSaysWhy() {
        refusedBeforeAnUpdate(false);
        world.scene.now = world.scene.now.plus(Duration.ofDays(1));
        world.refuse(START, 100);

        Plan plan = world.steps(2);

        assertThat(created(plan)).isEmpty();
        assertThat(status().state()).isEqualTo(BackupStatus.State.PENDING);
        assertThat(plan.status().message())
                .contains("the next pod is replaced once ValkeyBackup one is over", "exceeded quota", "delete it");
        world.backups.clear();
        assertThat(created(world.step())).hasSize(1);
    }

    @Test
    void aBackupOfTheScheduleHoldsItUpOnlyUntilItIsOverdue() {
        refusedBeforeAnUpdate(true);
        assertThat(created(world.step())).isEmpty();

        world.scene.now = world.scene.now.plus(Duration.ofMinutes(15));

        assertThat(created(world.step())).hasSize(1);
    }

    @Test
    void aBackupWithoutAStoreHoldsNothingUp() {
        refusedBeforeAnUpdate(false);
        world.backupSpec = Optional.empty();

        // The first step stores the spec without a store.
        assertThat(created(world.steps(2))).hasSize(1);
    }

    @Test
    void aLostPodIsReplacedMeanwhile() {
        refusedBeforeAnUpdate(false);
        world.scene.nodes.remove(world.scene.node(1, 1));

        assertThat(created(world.step()))
                .singleElement()
                .matches(member -> member.shard().index() == 1);
    }

    @Test
    void aBackupThatHasWrittenNothingFollowsTheCorrectedStoreAtOnce() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.report(MoverReport.Stage.STARTING, "persistentvolumeclaim not found");
        world.step();

        world.backupSpec = Optional.of(BackupSpec.of(Backups.bucket("s3")));
        world.steps(5);

        assertThat(world.job(MoverTask.Take.class).store()).isEqualTo(Backups.bucket("s3"));
        assertThat(status().failures()).isZero();
    }

    @Test
    void aMoverLeavesItsPlaceInAQuotaToAPodThatWasJustRefused() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.refuse(BackupAction.Start.key(MoverUser.RESTORE), 1);

        world.steps(10);

        assertThat(world.movers).isEmpty();
        assertThat(status().failures()).isOne();

        // The pod does not fit without the mover either, so backups go on.
        world.refuse(BackupAction.Start.key(MoverUser.RESTORE), 8);
        world.steps(5);
        assertThat(world.movers).hasSize(1);
        assertThat(status().failures()).isOne();
    }

    @Test
    void aMoverKeepsItsPlaceIfTheQuotaLacksRoomForAClaim() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.refuse(
                KubernetesAction.CreateMember.key(world.scene.node(0, 1).name),
                1,
                "exceeded quota: team, requested: persistentvolumeclaims=1");

        world.steps(10);

        assertThat(world.movers).hasSize(1);
        assertThat(status().failures()).isZero();
    }

    private void refusedBeforeAnUpdate(boolean scheduled) {
        world.scheduled = scheduled;
        world.refuse(START, 1);
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(2);
        world.scene.nodes.forEach(node -> node.template = Optional.of("00000000000000aa"));
    }

    private BackupStatus status() {
        return world.backups.getFirst().status();
    }

    private static List<KubernetesAction.CreateMember> created(Plan plan) {
        return VolumeScene.only(KubernetesAction.CreateMember.class, plan);
    }
}
