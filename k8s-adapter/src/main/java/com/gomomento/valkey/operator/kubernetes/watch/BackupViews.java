package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.BackupPlanner;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.SilentNodes;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MoverPod;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.PodTemplate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives a cluster its ValkeyBackups and movers. A thread reads the {@link MoverLog} of each mover for as long as that runs, so no step waits for a
 * kubelet.
 */
public final class BackupViews implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** A restore keeps clients from writing until the first lines of its mover are read. */
    private static final Duration POLL_AT_FIRST = Duration.ofMillis(250);

    /** An import may follow its source for days, and each new line is a write of the status. */
    private static final Duration POLL_WHILE_FOLLOWING = Duration.ofSeconds(5);

    /** From the cut-over until its last line is read, applications can write nowhere. */
    private static final Duration POLL_IN_CUT_OVER = Duration.ofMillis(50);

    private final ApiServer api;
    private final Mirror mirror;
    private final Watches watches;
    private final SilentNodes silentNodes;
    private final Map<String, MoverLog> logs = new ConcurrentHashMap<>();
    private final Map<String, Thread> readers = new ConcurrentHashMap<>();

    public BackupViews(ApiServer api, Mirror mirror, Watches watches, SilentNodes silentNodes) {
        this.silentNodes = silentNodes;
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
                cluster.bootstrap().flatMap(Bootstrap::backupName).flatMap(name -> backup(key, name));
        Optional<Backup> requested = Optional.ofNullable(cluster.requests().get(RestoreRequest.ANNOTATION))
                .flatMap(text -> backup(key, RestoreRequest.backupIn(text)));
        List<Mover> movers = mirror.movers.ownedBy(key.namespace(), cluster.uid()).stream()
                .flatMap(pod ->
                        pod.value().mover().filter(mover -> pod.name().equals(Names.mover(key, mover.user()))).stream())
                .map(mover -> withLastLine(mover, cluster))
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

    private Mover withLastLine(Mover mover, ClusterDeclaration cluster) {
        if (!mover.isAtWork()) {
            return mover;
        }
        readers.computeIfAbsent(
                mover.uid(),
                _ -> Thread.ofVirtual().name("mover-log " + cluster.key()).start(() -> follow(mover, cluster)));
        Mover read =
                Optional.ofNullable(logs.get(mover.uid())).map(MoverLog::mover).orElse(mover);
        return (read.silent() ? mover.fallenSilent() : mover).with(read.report());
    }

    private void follow(Mover first, ClusterDeclaration cluster) {
        ObjectName pod = Names.mover(cluster.key(), first.user());
        PodLogs pods = new PodLogs(cluster, first);
        MoverLog log = new MoverLog(first, pods, System::nanoTime);
        logs.put(first.uid(), log);
        try {
            long readAt = System.nanoTime() - POLL_WHILE_FOLLOWING.toNanos();
            for (Optional<Mover> mover = atWork(pod, first); mover.isPresent(); mover = atWork(pod, first)) {
                Mover last = log.mover();
                if (!last.report().isFinal()
                        && !last.silent()
                        && System.nanoTime() - readAt
                                >= pause(mover.get(), last.report()).toNanos()) {
                    readAt = System.nanoTime();
                    log.read();
                    if (log.mover().silent()) {
                        pods.node().ifPresent(silentNodes::add);
                    }
                    if (!log.mover().equals(last)) {
                        watches.wake(cluster.key(), Watches.RELATED_UPDATED + ResourceKind.MOVER.reference(pod));
                    }
                }
                Thread.sleep(POLL_IN_CUT_OVER);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            logs.remove(first.uid());
            readers.remove(first.uid());
        }
    }

    private static Duration pause(Mover mover, MoverReport last) {
        if (last.stage() == MoverReport.Stage.FOLLOWING
                || last.stage() == MoverReport.Stage.SCANNED
                || last.stage() == MoverReport.Stage.CUTTING_OVER) {
            return mover.cutOver() ? POLL_IN_CUT_OVER : POLL_WHILE_FOLLOWING;
        }
        boolean starts = last.equals(mover.report()) && mover.user() == MoverUser.RESTORE;
        return starts ? POLL_AT_FIRST : POLL;
    }

    private Optional<Mover> atWork(ObjectName pod, Mover first) {
        return mirror.movers
                .get(pod)
                .flatMap(seen -> seen.value().mover())
                .filter(mover -> mover.uid().equals(first.uid()) && mover.isAtWork());
    }

    private final class PodLogs implements MoverLog.Logs {
        private final ClusterDeclaration cluster;
        private final Mover mover;
        private final ObjectName pod;
        private Optional<String> placedOn = Optional.empty();

        PodLogs(ClusterDeclaration cluster, Mover mover) {
            this.cluster = cluster;
            this.mover = mover;
            this.pod = Names.mover(cluster.key(), mover.user());
        }

        /** A pod never changes its Kubernetes node, so the API server is asked only until it has named one. */
        Optional<String> node() {
            if (placedOn.isEmpty()) {
                placedOn =
                        api.get(ResourceKind.MOVER.path(pod)).body().at("spec").text("nodeName");
            }
            return placedOn;
        }

        @Override
        public Optional<byte[]> ofMover() {
            Optional<byte[]> line = MoverLog.lastLine(api, pod, MoverPod.CONTAINER);
            // A successor may have the pod's name by the time of the answer.
            return line.isPresent() && atWork(pod, mover).isPresent() ? line : Optional.empty();
        }

        @Override
        public boolean ofOthers() {
            Optional<String> node = node();
            return mirror.pods.ownedBy(pod.namespace(), cluster.uid()).stream()
                    .flatMap(server -> Mirror.readable(server.value()).stream())
                    .filter(PodView::ready)
                    .min(Comparator.comparing(server -> server.machine().equals(node)))
                    .flatMap(server -> MoverLog.lastLine(
                            api, new ObjectName(pod.namespace(), server.name().value()), PodTemplate.CONTAINER))
                    .isPresent();
        }

        @Override
        public boolean mayGiveUpNode() {
            return node().filter(silentNodes.names()::contains).isEmpty();
        }
    }
}
