package com.gomomento.valkey.operator.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which ValkeyBackups count, and in which order. */
class BackupViewTest {
    private static final Backup OLD = Backups.good("old", "uid-1", 9);
    private static final Backup RECENT = Backups.good("recent", "uid-1", 1);
    private static final Backup OF_EARLIER_CLUSTER = Backups.good("earlier", "uid-0", 5);
    private static final Backup FAILED =
            Backups.named("failed", Scene.NOW, Backups.begun("uid-1", BackupStatus.State.FAILED));
    private static final Backup EXPIRED =
            Backups.named("expired", Scene.NOW, OLD.status().in(BackupStatus.State.COMPLETED, "expired", true));
    private static final Backup WAITING = Backups.named("waiting", Scene.NOW, BackupStatus.NEW);

    @Test
    void onlyCompletedBackupsOfTheClusterThatHaveNotExpiredCanBeRestored() {
        BackupView view = view(OLD, FAILED, RECENT, EXPIRED, WAITING, OF_EARLIER_CLUSTER);

        assertThat(view.good("uid-1")).containsExactly(RECENT, OLD);
        assertThat(view.good(List.of("uid-1", "uid-0"))).containsExactly(RECENT, OF_EARLIER_CLUSTER, OLD);
    }

    @Test
    void theAgeOfABackupIsThatOfItsData() {
        Backup delayed = Backups.named(
                "delayed", OLD.createdAt().minusSeconds(60), Backups.completed("uid-1", Backups.VOLUME, Scene.NOW));

        assertThat(view(delayed, OLD, RECENT).good("uid-1")).containsExactly(delayed, RECENT, OLD);
    }

    @Test
    void theBackupsOfAncestorsAreOrderedAmongTheClustersOwn() {
        BackupView view =
                new BackupView(List.of(RECENT, OLD), Optional.empty(), List.of(), List.of(OF_EARLIER_CLUSTER));

        assertThat(view.all()).containsExactly(OLD, OF_EARLIER_CLUSTER, RECENT);
    }

    @Test
    void theOldestWaitingBackupIsNextUnlessAnotherHasBegun() {
        Backup later = Backups.named("later", Scene.NOW.plusSeconds(1), BackupStatus.NEW);
        Backup begun =
                Backups.named("begun", Scene.NOW.plusSeconds(2), Backups.begun("uid-1", BackupStatus.State.PENDING));

        assertThat(view(later, WAITING, OLD).current()).contains(WAITING);
        assertThat(view(later, WAITING, begun).current()).contains(begun);
        assertThat(view(OLD, FAILED).current()).isEmpty();
    }

    @Test
    void aClusterHasWorkUntilAllBackupsFilesAndMoversAreDealtWith() {
        Mover ended = Backups.mover(MoverUser.BACKUP, MoverReport.Stage.COMPLETED, "");

        assertThat(view(OLD, FAILED).hasWork()).isFalse();
        assertThat(view(OLD, WAITING).hasWork()).isTrue();
        assertThat(view(OLD, EXPIRED).hasWork()).isTrue();
        assertThat(new BackupView(List.of(OLD), Optional.empty(), List.of(ended)).hasWork())
                .isTrue();
    }

    @Test
    void theMoverOfARestoreIsNotTakenForThatOfABackup() {
        Mover restoring = Backups.mover(MoverUser.RESTORE, MoverReport.Stage.COPYING, "");
        BackupView view = new BackupView(List.of(), Optional.empty(), List.of(restoring));

        assertThat(view.mover(MoverUser.RESTORE)).contains(restoring);
        assertThat(view.mover(MoverUser.BACKUP)).isEmpty();
    }

    @Test
    void aScheduledBackupIsNamedAfterItsTimeInUtcAndDiffersBetweenClustersOfOneName() {
        Instant due = Instant.parse("2026-12-26T02:00:00Z");

        assertThat(Backup.scheduledName("orders", "uid-1", due))
                .matches("orders-20261226-0200-[0-9a-f]{5}")
                .isNotEqualTo(Backup.scheduledName("orders", "uid-2", due));
    }

    private static BackupView view(Backup... backups) {
        return new BackupView(List.of(backups), Optional.empty(), List.of());
    }
}
