package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.SilentNodes;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.BackupNotes;
import com.gomomento.valkey.operator.kubernetes.objects.MoverPod;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.PodSizes;
import com.gomomento.valkey.operator.kubernetes.resource.BackupEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes ValkeyBackups and the pods of movers. A ValkeyBackup has no owner, so each write names the version that was seen. */
public final class BackupWriter implements BackupPort {
    private final ApiServer api;
    private final Mirror mirror;
    private final OwnedWriter writer;
    private final MoverImage image;
    private final SilentNodes silentNodes;
    private volatile Map<String, String> environment = Map.of();

    public BackupWriter(ApiServer api, Mirror mirror, OwnedWriter writer, MoverImage image, SilentNodes silentNodes) {
        this.silentNodes = silentNodes;
        this.api = api;
        this.mirror = mirror;
        this.writer = writer;
        this.image = image;
    }

    @Override
    public ActionResult run(ClusterDeclaration owner, BackupAction action) {
        ClusterKey key = owner.key();
        return switch (action) {
            case BackupAction.Create(String name) -> create(owner, name);
            case BackupAction.WriteStatus write -> write(key, write);
            case BackupAction.Delete(Backup backup) ->
                writer.deleteUnchanged(
                        ResourceKind.BACKUP, name(key, backup), backup.uid(), backup.version(), Map.of());
            case BackupAction.Start(MoverTask task) -> start(owner, task);
            case BackupAction.Stop(Mover mover, boolean force) ->
                writer.delete(
                        ResourceKind.MOVER,
                        Names.mover(key, mover.user()),
                        mover.uid(),
                        force ? Map.of("gracePeriodSeconds", 0) : Map.of());
            case BackupAction.CutOver(Mover mover, boolean asked) ->
                tell(key, mover, MoverPod.CUT_OVER, Boolean.toString(asked));
            case BackupAction.KeepFrom(Mover mover, Instant time) ->
                tell(key, mover, MoverPod.KEEP_FROM, time.toString());
        };
    }

    /** A mover that can't be told is replaced. Its successor has the annotation from its start. */
    private ActionResult tell(ClusterKey key, Mover mover, String annotation, String value) {
        ObjectName name = Names.mover(key, mover.user());
        Map<String, Object> metadata = Map.of("uid", mover.uid(), "annotations", Map.of(annotation, value));
        ActionResult result = writer.merge(ResourceKind.MOVER, name, "", metadata, Map.of());
        return result instanceof ActionResult.Rejected(String reason) && AdmissionRefusal.is(reason)
                ? writer.delete(ResourceKind.MOVER, name, mover.uid(), Map.of())
                : result;
    }

    @Override
    public List<Backup> orphans(ClusterKey cluster) {
        List<Backup> unfinished =
                mirror.backupsOf(cluster).stream().filter(Backup::isUnfinished).toList();
        // The mirror may lack a cluster that exists, and then its backups must not be given up.
        String path = ResourceKind.CLUSTER.path(ObjectName.of(cluster));
        return !unfinished.isEmpty() && api.get(path).notFound() ? unfinished : List.of();
    }

    @Override
    public ActionResult write(ClusterKey cluster, BackupAction.WriteStatus write) {
        Backup backup = write.backup();
        ObjectName name = name(cluster, backup);
        ActionResult result = writer.merge(
                ResourceKind.BACKUP,
                name,
                "/status",
                Map.of("uid", backup.uid(), "resourceVersion", backup.version()),
                Map.of("status", BackupEncoder.status(backup.name(), write.status())));
        if (backup.isGood()
                && backup.status().equals(write.status())
                && (result instanceof ActionResult.Applied || result instanceof ActionResult.AlreadyDone)) {
            Map<String, Object> metadata = Map.of("uid", backup.uid(), "annotations", BackupNotes.of(backup));
            return writer.mergeUnlessOvertaken(ResourceKind.BACKUP, name, "", metadata, Map.of());
        }
        // After a conflict, the mirror has the newer object, and the next step decides anew.
        return result instanceof ActionResult.Rejected(String reason)
                        && !isWrittenInVain(reason)
                        && !isUnchanged(name, backup)
                ? new ActionResult.AlreadyDone()
                : result;
    }

    private static boolean isWrittenInVain(String reason) {
        return reason.equals(OwnedWriter.OLD_CRDS) || reason.endsWith(OwnedWriter.UNDONE);
    }

    private boolean isUnchanged(ObjectName name, Backup backup) {
        return mirror.backups
                .get(name)
                .filter(now -> now.resourceVersion().equals(backup.version()))
                .isPresent();
    }

    private ActionResult create(ClusterDeclaration owner, String name) {
        ClusterKey cluster = owner.key();
        Answer answer =
                writer.post(ResourceKind.BACKUP, owner, cluster.namespace(), BackupEncoder.scheduled(cluster, name));
        if ((answer.successful() || answer.alreadyExists())
                && mirror.backups.gaps().namespaces().contains(cluster.namespace())
                && mirror.backups.get(new ObjectName(cluster.namespace(), name)).isEmpty()) {
            return new ActionResult.Rejected(
                    "the operator has no room for more ValkeyBackups in this namespace; set spec.backup.retention, or delete old ones");
        }
        return answer.alreadyExists() ? new ActionResult.AlreadyDone() : answer.asResult();
    }

    private ActionResult start(ClusterDeclaration owner, MoverTask task) {
        Optional<Backup> subject = switch (task.job()) {
            case MoverTask.Take take -> Optional.of(take.backup());
            case MoverTask.Delete delete -> Optional.of(delete.backup());
            case MoverTask.Restore _, MoverTask.Import _, MoverTask.Journal _ -> Optional.empty();
        };
        if (subject.isPresent()) {
            ObjectName name = name(owner.key(), subject.get());
            Answer answer = writer.fetch(ResourceKind.BACKUP, name);
            if (!answer.conclusive()) {
                return answer.asResult();
            }
            if (!answer.body().resourceVersion().equals(subject.get().version())) {
                return new ActionResult.AlreadyDone();
            }
        }
        return image.get().map(known -> create(owner, task, known)).orElse(MoverImage.UNKNOWN);
    }

    /** Gives these environment variables to each new mover. */
    public void runMoversWith(Map<String, String> variables) {
        environment = Map.copyOf(variables);
    }

    private ActionResult create(ClusterDeclaration owner, MoverTask task, String known) {
        MoverUser user = task.job().user();
        if (task.servers().isPresent()) {
            ActionResult login = writer.apply(
                    ResourceKind.SECRET,
                    owner,
                    MoverPod.login(owner, user, task.servers().get().password()));
            if (login instanceof ActionResult.Rejected || login instanceof ActionResult.Unknown) {
                return login;
            }
        }
        return MoverPodCreation.create(
                writer,
                owner,
                PodSizes.ofMover(task, owner.moverResources()),
                (cluster, resources, fixedIds) ->
                        MoverPod.pod(cluster, task, known, environment, resources, fixedIds, silentNodes.names()));
    }

    private static ObjectName name(ClusterKey cluster, Backup backup) {
        return new ObjectName(cluster.namespace(), backup.name());
    }
}
