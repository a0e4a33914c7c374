package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a cluster notes where its data comes from. The simulator's {@code InheritedBackupsTest} follows the data through clusters. */
class AncestryTest {

    private static final Store BUCKET = new Store(
            new Store.S3(
                    "dumps",
                    "eu west/a;b,c=d",
                    Optional.of("https://minio:9000"),
                    Optional.empty(),
                    Optional.of(false),
                    Optional.of("s3"),
                    Optional.empty()),
            Optional.of("reader"));

    @Test
    void aNoteIsReadAsItWasWritten() {
        Ancestry ancestry = new Ancestry(
                List.of(new Ancestry.Ancestor("orders", "uid-1", Optional.of(Scene.NOW))),
                Optional.of(new Ancestry.Source(
                        BUCKET, Optional.empty(), List.of("a 1.rdb", "größe%;.rdb"), false, Optional.of(Scene.NOW))));
        ClusterNote note = note().with(ancestry);

        assertThat(note.ancestry()).isEqualTo(ancestry);
        assertThat(ClusterNote.parse(note.text())).contains(note);
        assertThat(note().text()).isEqualTo("name=cache uid=" + note.uid() + " served=true");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ";,;",
                "cluster,,",
                "cluster,a,b,yesterday",
                "source,nightly,false",
                "source,,false;volume,backups",
                "source,,false;volume,backups;file,a.rdb;file,%zz"
            })
    void aDamagedNoteNamesNoData(String text) {
        assertThat(Ancestry.parse(text)).isEqualTo(Ancestry.NONE);
    }

    @Test
    void thePlainFilesOfTheFirstRestoreRefillWhatIsLost() {
        BackupScene world = new BackupScene(Scene.of(2, 0).withFreshNodes());
        world.note = Optional.of(note());
        world.ask(Optional.empty(), BackupSpec.Retention.FOR_EVER, BackupSpec.OnShardLoss.RESTORE);
        world.bootstrap = Optional.of(new Bootstrap.FromFiles(BUCKET, List.of("dump.rdb")));
        world.step();
        world.scene = Scene.active(2, 0);
        world.steps(3);
        world.report(MoverReport.Stage.COMPLETED, "");
        world.steps(2);
        world.bootstrap = Optional.of(new Bootstrap.FromFiles(BUCKET, List.of("new.rdb")));
        world.steps(2);

        world.scene = Scene.of(2, 0).withFreshNodes();
        world.scene.formed = true;
        world.steps(2);
        world.scene = Scene.active(2, 0);
        ClusterStatus status = world.steps(3).status();

        assertThat(world.tasks.getLast().job()).isInstanceOfSatisfying(MoverTask.Restore.class, job -> {
            assertThat(job.store()).isEqualTo(BUCKET);
            assertThat(job.files()).containsExactly("dump.rdb");
            assertThat(job.slots().isEmpty()).isFalse();
        });
        assertThat(status.loss().orElseThrow()).contains("get the data of the first restore (1 RDB file)");
    }

    @Test
    void aLongLineOfClustersKeepsTheOneThatHasBackups() {
        BackupScene world = new BackupScene(Scene.active(1, 0));
        List<String> uids = IntStream.range(0, 30).mapToObj(i -> "uid-" + i).toList();
        world.note = Optional.of(note().with(Ancestry.of(Scene.KEY.name(), uids)));
        Instant taken = Scene.NOW.minusSeconds(3600);
        world.add("oldest", taken, BackupScene.completed(uids.getLast(), taken));

        ClusterStatus status = world.steps(2).status();

        assertThat(world.note.orElseThrow().ancestry().ancestors()).hasSize(12);
        assertThat(status.backup().orElseThrow().lastBackup()).contains("oldest");
    }

    private static ClusterNote note() {
        return new ClusterNote(Scene.KEY.name(), Scene.active(1, 0).uid, true, Optional.empty(), "", List.of());
    }
}
