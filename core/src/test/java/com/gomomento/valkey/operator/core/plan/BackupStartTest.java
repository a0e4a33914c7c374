package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a backup may begin, and what its mover is told. */
class BackupStartTest {
    private static final long MIB = 1 << 20;

    private final BackupScene world = new BackupScene(Scene.active(2, 1));

    @Test
    void theMoverGetsEveryShardWithItsServersAndItsOwnPassword() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.awaitMover();

        MoverTask task = world.tasks.getLast();
        assertThat(world.job(MoverTask.Take.class).store()).isEqualTo(BackupScene.STORE);
        assertThat(task.serverSize()).contains(world.scene.resources);
        assertThat(task.servers().orElseThrow().shards()).containsExactly(shard(0), shard(1));
        assertThat(task.servers().orElseThrow().password())
                .isEqualTo(MoverUser.BACKUP.password(Scene.CREDENTIALS.operator(), 0));
    }

    @Test
    void theStatusNamesTheStoreBeforeAMoverWritesToIt() {
        world.add("one", Scene.NOW, BackupStatus.NEW);

        world.step();

        assertThat(world.status("one").origin())
                .contains(new BackupStatus.Origin(world.scene.uid, BackupScene.STORE, List.of()));
        assertThat(world.status("one").message()).isEqualTo("starting the mover");
        assertThat(world.movers).isEmpty();
    }

    @Test
    void backupsAreTakenOneAfterTheOther() {
        world.add("second", Scene.NOW, BackupStatus.NEW);
        world.add("first", Scene.NOW.minusSeconds(1), BackupStatus.NEW);
        world.backups.add(Backups.good("done", world.scene.uid, 1));
        world.awaitMover();
        assertThat(world.job(MoverTask.Take.class).backup().name()).isEqualTo("first");
        assertThat(world.status("second").message()).isEqualTo("the backup starts once the earlier ones are over");
        assertThat(world.status("done").message()).isEmpty();

        world.report(MoverReport.Stage.COMPLETED, "");
        world.steps(5);

        assertThat(world.job(MoverTask.Take.class).backup().name()).isEqualTo("second");
    }

    @Test
    void aBackupWaitsForAStore() {
        world.backupSpec = Optional.empty();

        assertWaits(world, "the ValkeyCluster has spec.backup.store");
    }

    @Test
    void aBackupWaitsForARestore() {
        BackupScene restoring = BackupScene.copying(new Bootstrap.FromStore(BackupScene.STORE, "old"));
        restoring.onShardLoss(BackupSpec.OnShardLoss.EMPTY);

        assertWaits(restoring, "the restore is over");
    }

    @Test
    void aBackupWaitsWhileASlotHasNoOwner() {
        SceneNode owner = world.scene.node(0, 0);
        owner.slots = owner.slots.minus(SlotSet.of(1));

        assertWaits(world, "all slots are served, and none are being migrated");
    }

    @Test
    void aBackupWaitsWhileAPrimaryDoesNotAnswer() {
        world.scene.node(0, 0).answers = false;

        assertWaits(world, "all slots are served, and none are being migrated");
    }

    @Test
    void aBackupWaitsForASlotMigration() {
        SceneNode source = world.scene.node(0, 0);
        source.migrations = List.of(
                new SlotMigration(true, SlotSet.of(1), source.id, world.scene.node(1, 0).id, true, "snapshotting", ""));

        assertWaits(world, "all slots are served, and none are being migrated");
    }

    @Test
    void aBackupWaitsWhileALostPodIsReplaced() {
        world.scene.nodes.remove(world.scene.node(1, 1));

        assertWaits(world, "the change of the cluster is over");
    }

    @Test
    void aBackupWaitsForTheFullSyncOfTheOnlyReplica() {
        SceneNode replica = world.scene.node(1, 1);
        replica.linkUp = false;
        replica.syncing = true;

        assertWaits(world, "the new pod of shard 1 is in sync");
    }

    @Test
    void aBackupWaitsWhileTheOnlyReplicaLoadsItsData() {
        world.scene.node(1, 1).loads = true;

        assertWaits(world, "the new pod of shard 1 is in sync");
    }

    @Test
    void aBackupReadsAReplicaWhileAnotherReplicaSyncs() {
        BackupScene three = new BackupScene(Scene.active(1, 2));
        three.scene.node(0, 1).linkUp = false;
        three.scene.node(0, 1).syncing = true;
        three.add("one", Scene.NOW, BackupStatus.NEW);

        three.awaitMover();

        assertThat(three.movers.getFirst().sources()).containsExactly(three.scene.node(0, 2).name);
    }

    @Test
    void aBackupWaitsUntilTheServersHaveTheMoversUser() {
        world.usersAreInForce = false;

        assertWaits(world, "pod " + world.scene.node(0, 0).name + " has the mover's user");
    }

    @Test
    void aBackupThatCouldGetAServerKilledWaitsAndSoonNamesTheRemedy() {
        SceneNode source = busyReplica(50_000);
        String lack = "pod " + source.name + " has the memory for a snapshot under the present load";
        assertWaits(world, lack);

        world.pass(Duration.ofSeconds(30));
        world.steps(3);

        assertThat(world.status("one").message()).endsWith(lack + "; raise resources.memory, or lower maxmemory");
        assertThat(world.movers).isEmpty();
    }

    @Test
    void aBackupWaitsHalfAMinuteForTheMemoryOfASlowUploadAndThenMakesDoWithThatOfAFullSync() {
        SceneNode source = busyReplica(3000);
        assertWaits(world, "pod " + source.name + " has the memory for a snapshot under the present load");

        assertThat(world.awaitMover()).isBetween(Scene.NOW.plusSeconds(30), Scene.NOW.plusSeconds(32));
    }

    @Test
    void aSourceShrinksOnlyAfterItsSnapshot() {
        makeResizable();
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.awaitMover();
        world.report(MoverReport.Stage.COPYING, "");
        ResizePod shrink = askForLessMemory();

        assertThat(Plans.actions(world.step(), ResizePod.class)).doesNotContain(shrink);

        world.report(MoverReport.Stage.FAILED, "the store is down");
        assertThat(Plans.actions(world.step(), ResizePod.class)).contains(shrink);
    }

    @Test
    void noBackupStartsInTheStepThatShrinksItsSource() {
        makeResizable();
        ResizePod shrink = askForLessMemory();
        world.add("one", Scene.NOW, BackupStatus.NEW);

        assertThat(Plans.actions(world.step(), ResizePod.class)).contains(shrink);
        assertThat(world.status("one").message()).isEqualTo("the backup starts once the change of the cluster is over");
    }

    @Test
    void aSourceGrowsForItsSnapshotUnlessTheMoverIsRefusedRepeatedly() {
        makeResizable();
        busyReplica(50_000);
        world.add("one", Scene.NOW, BackupStatus.NEW);

        world.refuse(BackupAction.Start.key(MoverUser.BACKUP), 2);
        assertThat(notesMoreMemory()).isFalse();

        world.refuse(BackupAction.Start.key(MoverUser.BACKUP), 1);
        assertThat(notesMoreMemory()).isTrue();
    }

    private boolean notesMoreMemory() {
        return Plans.actions(world.step(), KubernetesAction.MarkPod.class).stream()
                .anyMatch(mark -> mark.annotations().containsKey(Markers.RESIZED_TO));
    }

    private void makeResizable() {
        for (SceneNode node : world.scene.nodes) {
            node.keepPresentSpec();
            node.sizing = ResizablePods.sized(100);
        }
    }

    /** Returns the resize that the source of a backup is then ready for. */
    private ResizePod askForLessMemory() {
        world.scene.resources = new Resources("1", "60Mi", 60 * MIB);
        SceneNode source = busyReplica(50_000);
        source.usedBytes = 40 * MIB;
        source.maxBytes = ServerConfig.maxmemory(world.scene.spec());
        source.annotations.orElseThrow().put(Markers.RESIZED_TO, Long.toString(60 * MIB));
        return new ResizePod(source.pod().orElseThrow(), "1", "60Mi");
    }

    @Test
    void aBackupSaysWhyItsMoverWasRefused() {
        world.refuse(BackupAction.Start.key(MoverUser.BACKUP), 1, "denied by a policy");
        world.add("one", Scene.NOW, BackupStatus.NEW);

        world.steps(2);

        assertThat(world.status("one").message())
                .isEqualTo("could not start the mover for the backup: denied by a policy");
    }

    /** Returns a replica that holds 80 of its 100 MiB, and gets so many writes in a second. */
    private SceneNode busyReplica(long commands) {
        SceneNode source = world.scene.node(1, 1);
        source.usedBytes = 80 * MIB;
        source.commands = commands;
        source.bytesPerCommand = 100;
        return source;
    }

    private MoverTask.Shard shard(int index) {
        SceneNode replica = world.scene.node(index, 1);
        return new MoverTask.Shard(
                Scene.shard(index), server(world.scene.node(index, 0)), List.of(server(replica)), replica.name);
    }

    private static MoverTask.Node server(SceneNode node) {
        return new MoverTask.Node(node.name, node.ip, node.id, 100 * MIB, false);
    }

    private static void assertWaits(BackupScene world, String until) {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);

        assertThat(world.status("one").message()).isEqualTo("the backup starts once " + until);
        assertThat(world.status("one").state()).isEqualTo(BackupStatus.State.PENDING);
        assertThat(world.movers).noneMatch(mover -> mover.user() == MoverUser.BACKUP);
    }
}
