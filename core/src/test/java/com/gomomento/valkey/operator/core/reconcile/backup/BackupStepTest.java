package com.gomomento.valkey.operator.core.reconcile.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How the writes for backups reach the API server, and what the log says of them. */
class BackupStepTest {
    private static final ActionResult APPLIED = new ActionResult.Applied();
    private static final Backup GOOD = Backups.good("good", "uid-1", 1);
    private static final Backup RUNNING =
            Backups.named("running", Scene.NOW, Backups.begun("uid-1", BackupStatus.State.RUNNING));
    private static final Backup FAILED =
            Backups.named("failed", Scene.NOW, Backups.begun("uid-1", BackupStatus.State.FAILED));
    private static final Mover MOVER = Backups.mover(MoverUser.IMPORT, MoverReport.Stage.FOLLOWING, "");

    private static final BackupAction CREATE = new BackupAction.Create("nightly");
    private static final BackupAction DELETE = new BackupAction.Delete(FAILED);
    private static final BackupAction START = new BackupAction.Start(
            new MoverTask("attempt-1", new MoverTask.Import(Backups.REDIS), Optional.empty(), Optional.empty()));
    private static final BackupAction STOP = new BackupAction.Stop(MOVER, false);
    private static final BackupAction CUT_OVER = new BackupAction.CutOver(MOVER, true);
    private static final BackupAction EXPIRE =
            new BackupAction.WriteStatus(GOOD, GOOD.status().in(BackupStatus.State.COMPLETED, "expired", true));
    private static final BackupAction PROGRESS =
            new BackupAction.WriteStatus(RUNNING, RUNNING.status().saying("45 % copied"));

    private final List<BackupAction> sent = new ArrayList<>();
    private final List<Journal.Entry> log = new ArrayList<>();
    private final List<Backup> orphans = new ArrayList<>();
    private final Map<String, Ledger.Refusal> refusals = new TreeMap<>();
    private ActionResult answer = APPLIED;
    private boolean cacheIsFresh = true;

    private final BackupPort port = new BackupPort() {
        @Override
        public ActionResult run(ClusterDeclaration owner, BackupAction action) {
            sent.add(action);
            return answer;
        }

        @Override
        public List<Backup> orphans(ClusterKey cluster) {
            return orphans;
        }

        @Override
        public ActionResult write(ClusterKey cluster, BackupAction.WriteStatus write) {
            sent.add(write);
            return answer;
        }
    };

    @Test
    void aStepSendsFourWritesAtMost() {
        Map<String, ActionResult> results = run(CREATE, DELETE, START, PROGRESS, EXPIRE);

        assertThat(sent).containsExactly(CREATE, DELETE, START, PROGRESS);
        assertThat(results).containsOnlyKeys(CREATE.key(), DELETE.key(), START.key(), PROGRESS.key());
    }

    @Test
    void aRefusedWriteIsLoggedAndHoldsNoOtherUp() {
        answer = new ActionResult.Rejected("forbidden");

        assertThat(run(CREATE, DELETE, START, PROGRESS).values()).containsOnly(answer);
        run(STOP, CUT_OVER);

        assertThat(log).allSatisfy(line -> assertThat(line.fields()).containsEntry("error", "forbidden"));
        assertThat(log)
                .extracting(line -> line.fields().get("action"))
                .containsExactly(
                        "create the scheduled ValkeyBackup",
                        "delete ValkeyBackup failed",
                        "start the mover for the import",
                        "write the status of ValkeyBackup running",
                        "stop the mover for the import",
                        "tell the mover of the cut-over");
    }

    @Test
    void nothingMoreIsSentToAnApiServerThatDoesNotAnswer() {
        answer = new ActionResult.Unknown("timeout");

        assertThat(run(CREATE, DELETE)).containsOnly(entry(CREATE.key(), answer));
        assertThat(sent).containsExactly(CREATE);
    }

    @Test
    void aRefusedWriteIsRepeatedOnlyAfterItsPause() {
        refusals.put(CREATE.key(), new Ledger.Refusal("forbidden", true, 1, Scene.NOW.plusSeconds(1)));
        refusals.put(DELETE.key(), new Ledger.Refusal("forbidden", true, 1, Scene.NOW));

        assertThat(run(CREATE, DELETE, START)).containsOnlyKeys(DELETE.key(), START.key());
        assertThat(sent).containsExactly(DELETE, START);
    }

    /** The cache could lack a loss of data, after which retention must spare the backup (S28). */
    @Test
    void noBackupExpiresAndNoMoverIsTouchedWhileTheCacheMayBeOutdated() {
        cacheIsFresh = false;

        run(EXPIRE, START, STOP, CUT_OVER, CREATE, DELETE, PROGRESS);

        assertThat(sent).containsExactly(CREATE, DELETE, PROGRESS);
    }

    @Test
    void theLogTellsOfStartedMoversAndDeletedBackups() {
        run(START, DELETE);

        assertThat(log).extracting(Journal.Entry::message).containsExactly("mover started", "backup deleted");
        assertThat(log.getFirst().fields()).containsEntry("purpose", "import").containsEntry("task", "attempt-1");
        assertThat(log.getLast().fields()).containsEntry("backup", "failed");
    }

    @Test
    void theLogTellsHowABackupHasEnded() {
        run(new BackupAction.WriteStatus(RUNNING, GOOD.status()));
        run(new BackupAction.WriteStatus(RUNNING, FAILED.status().saying("the bucket is full")));

        assertThat(log)
                .extracting(Journal.Entry::level, Journal.Entry::message)
                .containsExactly(
                        tuple(Journal.Level.INFO, "backup completed"), tuple(Journal.Level.WARN, "backup failed"));
        assertThat(log.getLast().fields())
                .containsEntry("backup", "running")
                .containsEntry("error", "the bucket is full");
    }

    @Test
    void theLogIsSilentAboutProgressAndAboutBackupsThatEndedEarlier() {
        run(
                PROGRESS,
                EXPIRE,
                new BackupAction.WriteStatus(FAILED, FAILED.status().saying("the bucket is full")));

        assertThat(sent).hasSize(3);
        assertThat(log).isEmpty();
    }

    @Test
    void aMoverThatExistedAlreadyIsNotLoggedAsStarted() {
        answer = new ActionResult.AlreadyDone();

        assertThat(run(START)).containsOnly(entry(START.key(), answer));
        assertThat(log).isEmpty();
    }

    @Test
    void aBackupWithoutAClusterIsToldSoOnceAndKeepsWaiting() {
        orphans.addAll(List.of(GOOD, Backups.named("typo", Scene.NOW, BackupStatus.NEW)));
        BackupStep.withoutCluster(port, Scene.KEY, log::add);
        BackupStatus told =
                BackupStatus.NEW.saying("spec.clusterRef is cache, but this namespace has no such ValkeyCluster");
        assertThat(sent).containsExactly(new BackupAction.WriteStatus(orphans.getLast(), told));

        orphans.set(1, Backups.named("typo", Scene.NOW, told));
        BackupStep.withoutCluster(port, Scene.KEY, log::add);

        assertThat(sent).hasSize(1);
    }

    @Test
    void aRunningBackupFailsWhenItsClusterIsDeleted() {
        orphans.add(RUNNING);

        BackupStep.withoutCluster(port, Scene.KEY, log::add);

        assertThat(sent).singleElement().isInstanceOfSatisfying(BackupAction.WriteStatus.class, write -> {
            assertThat(write.status().state()).isEqualTo(BackupStatus.State.FAILED);
            assertThat(write.status().message()).isEqualTo("the ValkeyCluster was deleted during the backup");
            assertThat(write.status().leftovers()).isTrue();
        });
    }

    @Test
    void aRefusedWriteForABackupWithoutAClusterIsLogged() {
        orphans.add(RUNNING);
        answer = new ActionResult.Rejected("forbidden");

        BackupStep.withoutCluster(port, Scene.KEY, log::add);

        assertThat(log)
                .singleElement()
                .satisfies(line -> assertThat(line.fields()).containsEntry("error", "forbidden"));
    }

    private Map<String, ActionResult> run(BackupAction... actions) {
        Scene scene = Scene.active(1, 0);
        KubernetesPort.Present cluster = new KubernetesPort.Present(
                scene.declaration(),
                new Catalog(new TreeMap<>(), new TreeMap<>(), new TreeMap<>()),
                scene.observation().kubernetes(),
                Optional.empty());
        KubernetesPort kubernetes = mock(KubernetesPort.class);
        when(kubernetes.refresh(cluster.declaration())).thenReturn(cacheIsFresh);
        when(kubernetes.observe(Scene.KEY)).thenReturn(cluster);
        return BackupStep.run(
                new Context(Scene.KEY, new TreeMap<>(), mock(ValkeyPort.class), log::add, () -> Scene.NOW),
                port,
                cluster.declaration(),
                new ChangeGate(kubernetes, cluster),
                List.of(actions),
                Ledger.EMPTY.withResults(refusals, Map.of(), Map.of()));
    }
}
