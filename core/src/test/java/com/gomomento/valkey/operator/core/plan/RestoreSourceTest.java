package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a new cluster reads for each form of {@code spec.bootstrap.restore}, and what it says if there is nothing to read. */
class RestoreSourceTest {
    private final BackupScene world = BackupScene.creating(new Bootstrap.FromBackup("nightly", Optional.empty()));

    @Test
    void aValkeyBackupIsReadFromTheStoreThatItWasWrittenTo() {
        world.add("nightly", Scene.NOW, Backups.completed("uid-0", Backups.bucket("s3"), Scene.NOW));

        Plan plan = world.form();

        assertThat(world.job(MoverTask.Restore.class))
                .isEqualTo(new MoverTask.Restore(
                        Backups.bucket("s3"),
                        Optional.of("nightly"),
                        Optional.of("uid-nightly"),
                        List.of(),
                        SlotSet.EMPTY));
        assertThat(plan.status().message()).endsWith("restoring backup nightly, starting the mover");
        assertThat(world.fill().backup()).contains("nightly");
    }

    @Test
    void aValkeyBackupThatVeleroHasRestoredIsReadUnderItsOriginalUid() {
        world.backups.add(Backups.restored(Backups.good("nightly", "uid-0", 1)));

        world.form();

        assertThat(world.job(MoverTask.Restore.class).id()).contains("uid-nightly");
    }

    @Test
    void aFolderIsReadWithoutAValkeyBackup() {
        BackupScene folder = BackupScene.copying(new Bootstrap.FromStore(BackupScene.STORE, "old"));

        assertThat(folder.job(MoverTask.Restore.class))
                .isEqualTo(new MoverTask.Restore(
                        BackupScene.STORE, Optional.of("old"), Optional.empty(), List.of(), SlotSet.EMPTY));
    }

    @Test
    void theStatusHasTheNameOfTheNewestBackupOnceTheMoverHasFoundIt() {
        BackupScene newest =
                BackupScene.copying(new Bootstrap.FromStore(BackupScene.STORE, Bootstrap.FromStore.NEWEST));
        assertThat(newest.fill().backup()).isEmpty();
        newest.note = ClusterNote.parse("name=cache uid=uid-1 served=false");

        newest.report(new MoverReport(
                MoverReport.Stage.COMPLETED,
                "",
                MoverReport.Progress.NONE,
                false,
                Optional.of("monday"),
                Optional.empty()));
        newest.steps(3);

        assertThat(newest.fill().backup()).contains("monday");
        assertThat(newest.note.orElseThrow().ancestry().source().orElseThrow().name())
                .contains("monday");
    }

    @Test
    void plainFilesAreReadInTheOrderOfTheSpec() {
        BackupScene files = BackupScene.copying(new Bootstrap.FromFiles(BackupScene.STORE, List.of("b.rdb", "a.rdb")));

        assertThat(files.job(MoverTask.Restore.class).files()).containsExactly("b.rdb", "a.rdb");
        assertThat(files.fill().message()).startsWith("restoring 2 RDB files, ");
        assertThat(files.published.orElseThrow().loss()).isEmpty();
    }

    @Test
    void aMisspeltBackupRefRestoresNoOtherBackup() {
        world.backups.add(Backups.good("weekly", "uid-0", 1));

        assertBlocked(
                "spec.bootstrap.restore.backupRef is nightly, but this namespace has no such ValkeyBackup; the newest one of this cluster's name is weekly, taken at 2026-11-30T11:00:00Z");
    }

    @Test
    void aFailedBackupIsNeverRestored() {
        world.add("nightly", Scene.NOW, Backups.begun("uid-0", BackupStatus.State.FAILED));

        assertBlocked(
                "ValkeyBackup nightly has failed or expired; name another one in spec.bootstrap.restore.backupRef");
    }

    @Test
    void aRestoreWaitsUntilItsBackupIsCompleted() {
        world.add("nightly", Scene.NOW, BackupStatus.NEW);
        assertBlocked("the restore waits until ValkeyBackup nightly is Completed");

        world.backups.set(0, Backups.good("nightly", "uid-0", 0));
        world.steps(3);

        assertThat(world.job(MoverTask.Restore.class).name()).contains("nightly");
    }

    @Test
    void aRestoreWaitsWhileValkeyBackupsCannotBeListed() {
        world.backupsCanBeListed = false;

        assertBlocked(BackupView.UNREADABLE);
    }

    @Test
    void aBootstrapThatIsRemovedBeforeAnySlotHasAnOwnerLeavesAnOrdinaryCluster() {
        world.step();
        assertThat(world.fill().isBootstrapping()).isTrue();

        world.bootstrap = Optional.empty();

        assertThat(world.steps(2).status().unfinishedFill()).isEmpty();
    }

    private void assertBlocked(String sentence) {
        assertThat(world.form().reasons()).containsExactly(new Reason(Reason.Kind.BLOCKED, sentence));
        assertThat(world.fill().closes(Scene.shard(0))).isTrue();
        assertThat(world.movers).isEmpty();
    }
}
