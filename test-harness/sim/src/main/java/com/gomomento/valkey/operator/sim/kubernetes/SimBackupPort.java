package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.sim.mover.MoverProcess;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** ValkeyBackups and movers as one operator reads and writes them, with the same calls as the real adapter. */
final class SimBackupPort implements BackupPort {

    private static final int GRACE_SECONDS = 15;

    private final ApiClient api;
    private final Mirror mirror;
    private final OwnedWriter writer;

    SimBackupPort(ApiClient api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
        this.writer = new OwnedWriter(api, mirror);
    }

    BackupView view(ClusterDeclaration cluster) {
        Optional<Backup> referred = cluster.bootstrap()
                .flatMap(Bootstrap::backupName)
                .flatMap(name -> mirror.get(ObjectKey.backup(cluster.key(), name)))
                .map(Stored::backup);
        return new BackupView(
                backupsOf(cluster.key()),
                referred,
                mirror.ownedBy(Kind.MOVER, cluster.uid()).stream()
                        .map(SimBackupPort::mover)
                        .toList(),
                List.of(),
                Optional.ofNullable(cluster.requests().get(RestoreRequest.ANNOTATION))
                        .flatMap(text -> mirror.get(ObjectKey.backup(cluster.key(), RestoreRequest.backupIn(text))))
                        .map(Stored::backup));
    }

    private List<Backup> backupsOf(ClusterKey cluster) {
        return mirror.of(Kind.BACKUP).all().stream()
                .map(Stored::backup)
                .filter(backup -> backup.clusterRef().equals(cluster.name()))
                .toList();
    }

    private static Mover mover(Stored stored) {
        Content.MoverPod pod = (Content.MoverPod) stored.content();
        List<NodeName> sources = pod.task().job() instanceof MoverTask.Take
                ? pod.task().servers().stream()
                        .flatMap(servers -> servers.shards().stream())
                        .map(MoverTask.Shard::source)
                        .toList()
                : List.of();
        return new Mover(
                pod.task().job().user(),
                stored.uid(),
                pod.task().token(),
                sources,
                stored.createdAt(),
                stored.deadline(),
                pod.cutOver(),
                pod.report(),
                pod.report().equals(MoverProcess.SILENCE),
                pod.keepsFrom());
    }

    @Override
    public ActionResult run(ClusterDeclaration owner, BackupAction action) {
        ClusterKey key = owner.key();
        return switch (action) {
            case BackupAction.Create(String name) -> create(key, name);
            case BackupAction.WriteStatus write -> write(key, write);
            case BackupAction.Delete(Backup backup) ->
                writer.deleteUnchanged(
                        ObjectKey.backup(key, backup.name()), backup.uid(), Long.parseLong(backup.version()), 0);
            case BackupAction.Start(MoverTask task) -> start(owner, task);
            case BackupAction.Stop(Mover mover, boolean force) ->
                writer.delete(owner, ObjectKey.mover(key, mover.user()), mover.uid(), force ? 0 : GRACE_SECONDS);
            case BackupAction.CutOver(Mover mover, boolean asked) ->
                writer.merge(ObjectKey.mover(key, mover.user()), mover.uid(), content -> {
                    Content.MoverPod pod = (Content.MoverPod) content;
                    return new Content.MoverPod(pod.task(), asked, pod.keepsFrom(), pod.report());
                });
            case BackupAction.KeepFrom(Mover mover, Instant time) ->
                writer.merge(ObjectKey.mover(key, mover.user()), mover.uid(), content -> {
                    Content.MoverPod pod = (Content.MoverPod) content;
                    return new Content.MoverPod(pod.task(), pod.cutOver(), Optional.of(time), pod.report());
                });
        };
    }

    @Override
    public List<Backup> orphans(ClusterKey cluster) {
        List<Backup> unfinished =
                backupsOf(cluster).stream().filter(Backup::isUnfinished).toList();
        return !unfinished.isEmpty() && api.get(ObjectKey.cluster(cluster)) instanceof Reply.NotFound
                ? unfinished
                : List.of();
    }

    @Override
    public ActionResult write(ClusterKey cluster, BackupAction.WriteStatus write) {
        Backup backup = write.backup();
        return writer.mergeUnchanged(
                ObjectKey.backup(cluster, backup.name()),
                Long.parseLong(backup.version()),
                _ -> new Content.ValkeyBackup(backup.clusterRef(), backup.scheduled(), backup.keep(), write.status()));
    }

    private ActionResult create(ClusterKey cluster, String name) {
        Reply reply = api.create(
                ObjectKey.backup(cluster, name),
                Optional.empty(),
                new Content.ValkeyBackup(cluster.name(), true, Optional.empty(), BackupStatus.NEW));
        if (reply instanceof Reply.Found(Stored made)) {
            mirror.of(Kind.BACKUP).written(made);
        }
        return reply instanceof Reply.AlreadyExists ? new ActionResult.AlreadyDone() : OwnedWriter.result(reply);
    }

    private ActionResult start(ClusterDeclaration owner, MoverTask task) {
        Optional<Backup> subject = switch (task.job()) {
            case MoverTask.Take take -> Optional.of(take.backup());
            case MoverTask.Delete delete -> Optional.of(delete.backup());
            case MoverTask.Restore _, MoverTask.Import _, MoverTask.Journal _ -> Optional.empty();
        };
        return subject.flatMap(backup -> ifChanged(owner.key(), backup)).orElseGet(() -> createPod(owner, task));
    }

    private Optional<ActionResult> ifChanged(ClusterKey cluster, Backup backup) {
        return switch (writer.fetch(ObjectKey.backup(cluster, backup.name()))) {
            case Reply.Found(Stored now) when now.version() == Long.parseLong(backup.version()) -> Optional.empty();
            case Reply.Found _, Reply.NotFound _ -> Optional.of(new ActionResult.AlreadyDone());
            case Reply other -> Optional.of(OwnedWriter.result(other));
        };
    }

    private ActionResult createPod(ClusterDeclaration owner, MoverTask task) {
        ObjectKey key = ObjectKey.mover(owner.key(), task.job().user());
        if (task.servers().isPresent()) {
            ActionResult login = writer.apply(
                    owner,
                    ObjectKey.loginOf(key),
                    new Content.MoverLogin(task.servers().get().password()));
            if (login instanceof ActionResult.Rejected || login instanceof ActionResult.Unknown) {
                return login;
            }
        }
        return switch (writer.create(
                owner,
                key,
                new Content.MoverPod(
                        task,
                        false,
                        task.job() instanceof MoverTask.Journal journal ? journal.keepFrom() : Optional.empty(),
                        MoverReport.of(MoverReport.Stage.STARTING, "")))) {
            case OwnedWriter.Made _ -> new ActionResult.Applied();
            case OwnedWriter.Existed _ -> new ActionResult.AlreadyDone();
            case OwnedWriter.Failed(ActionResult result) -> result;
        };
    }
}
