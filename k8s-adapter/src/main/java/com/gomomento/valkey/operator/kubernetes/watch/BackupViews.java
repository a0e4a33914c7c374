package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.BackupPlanner;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MoverPod;
import com.gomomento.valkey.operator.kubernetes.objects.MoverReader;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives a cluster its ValkeyBackups and movers. A mover has no access to Kubernetes, and the operator has none to the mover. So the
 * progress of a mover is the last line of its log, which a thread reads for as long as the mover runs. No step waits for a kubelet.
 */
public final class BackupViews implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** An import may follow its source for days, and each new line is a write of the status. */
    private static final Duration POLL_WHILE_FOLLOWING = Duration.ofSeconds(5);

    /** From the cut-over until its last line is read, applications can write nowhere. */
    private static final Duration POLL_IN_CUT_OVER = Duration.ofMillis(50);

    private final ApiServer api;
    private final Mirror mirror;
    private final Watches watches;
    private final Map<String, MoverReport> lastLines = new ConcurrentHashMap<>();
    private final Map<String, Thread> readers = new ConcurrentHashMap<>();

    public BackupViews(ApiServer api, Mirror mirror, Watches watches) {
        this.api = api;
        this.mirror = mirror;
        this.watches = watches;
    }

    /**
     * Returns the view with backups and movers. Until ValkeyBackups have been listed, the view is unchanged, because no backup would seem to exist.
     */
    public KubernetesView addTo(KubernetesView view, ClusterDeclaration cluster) {
        if (!areListed()) {
            return view;
        }
        ClusterKey key = cluster.key();
        Optional<Backup> referred =
                cluster.details().bootstrap().flatMap(Bootstrap::backupName).flatMap(name -> backup(key, name));
        Optional<Backup> requested = Optional.ofNullable(cluster.requests().get(RestoreRequest.ANNOTATION))
                .flatMap(text -> backup(key, RestoreRequest.backupIn(text)));
        List<Mover> movers = mirror.movers.ownedBy(key.namespace(), cluster.uid()).stream()
                .flatMap(pod ->
                        pod.value().mover().filter(mover -> pod.name().equals(Names.mover(key, mover.user()))).stream())
                .map(mover -> withLastLine(mover, key))
                .toList();
        return view.withBackups(new BackupView(mirror.backupsOf(key), referred, movers, List.of(), requested));
    }

    /** False while the CRD of ValkeyBackups or the right to list them has always been missing. */
    public boolean areListed() {
        return watches.hasListed(ResourceKind.BACKUP);
    }

    private Optional<Backup> backup(ClusterKey cluster, String name) {
        return mirror.backups
                .get(new ObjectName(cluster.namespace(), name))
                .flatMap(backup -> Mirror.readable(backup.value()));
    }

    /** Returns the view with the backups of the clusters whose data this one continues. The view must have all its other parts already. */
    public KubernetesView addAncestorsTo(KubernetesView view, ClusterDeclaration cluster) {
        return BackupPlanner.withBackupsOfAncestors(
                view,
                cluster,
                name -> mirror.backupsOf(new ClusterKey(cluster.key().namespace(), name)));
    }

    @Override
    public void close() {
        readers.values().forEach(Thread::interrupt);
    }

    private Mover withLastLine(Mover mover, ClusterKey key) {
        if (!mover.isAtWork()) {
            return mover;
        }
        readers.computeIfAbsent(
                mover.uid(), _ -> Thread.ofVirtual().name("mover-log " + key).start(() -> read(mover, key)));
        return mover.with(lastLines.getOrDefault(mover.uid(), mover.report()));
    }

    private void read(Mover first, ClusterKey key) {
        ObjectName pod = Names.mover(key, first.user());
        String path =
                ResourceKind.MOVER.path(pod) + "/log?tailLines=1&limitBytes=16384&container=" + MoverPod.CONTAINER;
        try {
            long readAt = System.nanoTime() - POLL_WHILE_FOLLOWING.toNanos();
            for (Optional<Mover> mover = atWork(pod, first); mover.isPresent(); mover = atWork(pod, first)) {
                MoverReport last = lastLines.getOrDefault(first.uid(), first.report());
                if (!last.isFinal()
                        && System.nanoTime() - readAt
                                >= pause(mover.get(), last).toNanos()) {
                    readAt = System.nanoTime();
                    // A successor may have the pod's name by the time of the answer.
                    line(api.get(path))
                            .filter(line ->
                                    !line.equals(last) && atWork(pod, first).isPresent())
                            .ifPresent(line -> {
                                lastLines.put(first.uid(), line);
                                watches.wake(key, Watches.RELATED_UPDATED + ResourceKind.MOVER.reference(pod));
                            });
                }
                Thread.sleep(POLL_IN_CUT_OVER);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lastLines.remove(first.uid());
            readers.remove(first.uid());
        }
    }

    private static Duration pause(Mover mover, MoverReport last) {
        boolean follows = last.stage() == MoverReport.Stage.FOLLOWING || last.stage() == MoverReport.Stage.CUTTING_OVER;
        return !follows ? POLL : mover.cutOver() ? POLL_IN_CUT_OVER : POLL_WHILE_FOLLOWING;
    }

    private Optional<Mover> atWork(ObjectName pod, Mover first) {
        return mirror.movers
                .get(pod)
                .flatMap(seen -> seen.value().mover())
                .filter(mover -> mover.uid().equals(first.uid()) && mover.isAtWork());
    }

    private static Optional<MoverReport> line(Answer answer) {
        if (answer.forbidden()) {
            return Optional.of(MoverReport.of(
                    MoverReport.Stage.COPYING, "the progress is unknown, because the operator may not get pods/log"));
        }
        return MoverReader.report(answer.body());
    }
}
