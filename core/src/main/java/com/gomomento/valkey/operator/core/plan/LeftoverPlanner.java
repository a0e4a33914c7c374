package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides what a new ValkeyCluster does with the objects of an earlier one of its name (invariant S31). A pure function. {@link Planner}
 * must wait until it is done, because it would form an empty cluster beside servers that have the data.
 *
 * <p>Each step does the first of these tasks that is still open, so that the next step can go on after a crash:
 *
 * <ol>
 *   <li>It waits for objects that a backup tool is still restoring.
 *   <li>It writes the earlier cluster's size into the status, and that it has served. So a loss of data is reported, and
 *       {@code spec.bootstrap} is not repeated.
 *   <li>It takes over the ValkeyNodes, and then the pods, of servers that may have data in their memory only. It deletes the others.
 *   <li>If a server is left, it takes over the Secrets and EndpointSlices. Otherwise it deletes them, so that a copied cluster gets new passwords.
 *   <li>It takes over the rest. Once it owns the ConfigMap, the cluster is no longer {@link ObjectView#blank}.
 * </ol>
 */
public final class LeftoverPlanner {

    /** A restore counts as over after this time without a new object. Backup tools create several objects a second. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    /** A backup tool may wait for a volume snapshot before it creates the PersistentVolumeClaim. */
    private static final Duration QUIET_WITHOUT_DATA = Duration.ofMinutes(1);

    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration SLOW_POLL = Duration.ofSeconds(10);

    private final ClusterDeclaration cluster;
    private final KubernetesView kubernetes;
    private final ObjectView view;
    private final Optional<ClusterNote> predecessor;
    private final Map<Leftover, Leftover.Pod> pods = new LinkedHashMap<>();

    /** The UIDs of the pods that ValkeyNodes name. Such a pod is an original, and was not restored by a backup tool. */
    private final Set<String> named = new HashSet<>();

    /**
     * What to do next.
     *
     * @param actions independent of each other; empty while the cluster waits
     * @param message for the status, if there are no actions
     * @param again when to look again if nothing changes
     */
    public record Step(List<ObjectAction> actions, String message, Duration again) {}

    private LeftoverPlanner(ClusterDeclaration cluster, KubernetesView kubernetes, ObjectView view) {
        this.cluster = cluster;
        this.kubernetes = kubernetes;
        this.view = view;
        this.predecessor = view.predecessor(cluster);
        kubernetes.records().values().forEach(record -> record.status().podUid().ifPresent(named::add));
        for (Leftover leftover : view.leftovers()) {
            if (leftover.content() instanceof Leftover.Pod pod) {
                pods.put(leftover, pod);
            } else if (leftover.content() instanceof Leftover.Node(Optional<String> podUid)) {
                podUid.ifPresent(named::add);
            }
        }
    }

    /** Returns the next step; empty if {@link Planner} may go on with the cluster. */
    public static Optional<Step> next(ClusterDeclaration cluster, KubernetesView kubernetes, Instant now) {
        return kubernetes
                .details()
                .objects()
                .filter(view -> view.blank() && !cluster.paused() && !cluster.deleting())
                .map(view -> new LeftoverPlanner(cluster, kubernetes, view))
                .flatMap(planner -> planner.arrivals(now)
                        .map(sentence -> new Step(List.of(), sentence, POLL))
                        .or(() -> planner.obstacle().map(sentence -> new Step(List.of(), sentence, SLOW_POLL)))
                        .or(planner::writes));
    }

    /** Returns a status message if a backup tool may still be restoring objects. */
    private Optional<String> arrivals(Instant now) {
        Optional<Leftover> receiving = firstPod(pod -> pod.phase() == Leftover.Phase.RECEIVING_FILES);
        if (receiving.isPresent()) {
            return Optional.of("waiting until Velero has restored the files of pod "
                    + receiving.get().object().name() + "; if that restore has failed, delete the pod");
        }
        // A ValkeyCluster with the note of another one is itself restored, and may have come first.
        Stream<Instant> itself = ObjectView.noteOn(cluster).map(_ -> view.createdAt()).stream();
        Duration quiet = lacksData() ? QUIET_WITHOUT_DATA : QUIET;
        // Clocks may differ, and a wrong clock must not delay anything.
        return Stream.concat(itself, view.leftovers().stream().map(Leftover::createdAt))
                .max(Comparator.naturalOrder())
                .filter(latest ->
                        !hasOriginals() && Duration.between(latest, now).abs().compareTo(quiet) < 0)
                .map(_ -> "waiting for further objects of the earlier cluster of this name, which is being restored");
    }

    private boolean lacksData() {
        boolean awaitsBackup = cluster.backup()
                        .filter(backup -> backup.onShardLoss() == BackupSpec.OnShardLoss.RESTORE)
                        .isPresent()
                && kubernetes.backups().good(view.earlier(cluster)).isEmpty();
        return predecessor.filter(note -> note.isContinuedBy(cluster)).isPresent()
                && (cluster.storage().isPresent()
                        ? volumes().map(Volume::shard).distinct().count() < size().orElse(cluster.shards())
                        : awaitsBackup);
    }

    /** Returns a status message if the user has to decide what happens to the leftovers. */
    private Optional<String> obstacle() {
        Optional<Leftover> unfit = firstPod(pod -> pod.phase() == Leftover.Phase.RUNNING
                && pod.source() != Leftover.Source.OTHER_NAMESPACE
                && (pod.mode() != cluster.reach().mode()
                        || pod.tls() != cluster.tlsSecret().isPresent()
                        || (pod.hasVolume() && cluster.storage().isEmpty())));
        if (unfit.isPresent()) {
            return Optional.of(
                    "pod " + unfit.get().object().name()
                            + " of an earlier cluster of this name still runs, and differs in spec.mode, spec.tls or spec.storage; create the cluster as it was, or delete the earlier pods to give up their data");
        }
        // The data may be a part of an unfinished import, or other data than the user asks for now.
        return predecessor
                .filter(note -> cluster.bootstrap().isPresent() && !note.isContinuedBy(cluster))
                .filter(note ->
                        hasServers() || (!note.served() && volumes().findAny().isPresent()))
                .map(_ ->
                        "an earlier cluster of this name has left pods or volumes that lack the data of spec.bootstrap;"
                                + " delete them to get that data, or remove the field to keep theirs");
    }

    private Optional<Step> writes() {
        boolean servers = hasServers();
        boolean originals = hasOriginals();
        Predicate<Leftover> ofServers =
                leftover -> is(leftover, ObjectRef.Kind.SECRET) || is(leftover, ObjectRef.Kind.ENDPOINT_SLICE);
        return Stream.of(
                        resume().stream().toList(),
                        each(
                                leftover -> is(leftover, ObjectRef.Kind.NODE),
                                node -> originals && !node.content().equals(new Leftover.Node(Optional.empty()))),
                        each(pods::containsKey, this::keeps),
                        each(ofServers, _ -> servers),
                        each(_ -> true, leftover -> !is(leftover, ObjectRef.Kind.MOVER)))
                .filter(actions -> !actions.isEmpty())
                .findFirst()
                .map(actions -> new Step(actions, "", SLOW_POLL));
    }

    private Optional<ObjectAction> resume() {
        boolean served = hasServers()
                || predecessor.map(note -> note.isContinuedBy(cluster)).orElse(!pods.isEmpty());
        Optional<Integer> shards = size().filter(size -> size != cluster.shards());
        return cluster.formedAt().isEmpty() && (served || shards.isPresent())
                ? Optional.of(new ObjectAction.Resume(served, shards))
                : Optional.empty();
    }

    /** Returns the size that autoscaling had chosen. Earlier releases wrote no note, and a deleted cluster leaves only its volumes. */
    private Optional<Integer> size() {
        Stream<ShardId> shards = Stream.concat(
                pods.values().stream().map(Leftover.Pod::shard), volumes().map(Volume::shard));
        Optional<Integer> had = predecessor
                .flatMap(ClusterNote::shards)
                .or(() -> shards.max(Comparator.naturalOrder()).map(last -> last.index() + 1));
        return view.autoscaling().flatMap(bounds -> had.map(bounds::bounded));
    }

    private Stream<Volume> volumes() {
        return kubernetes.volumes().volumes().values().stream()
                .filter(volume ->
                        cluster.storage().isPresent() && volume.owner().isEmpty() && !volume.terminating());
    }

    /**
     * True unless the pod's server has no data, or has it all on a volume. A restored pod with a volume knows only outdated addresses,
     * so its shard is started anew from the best volume.
     */
    private boolean keeps(Leftover leftover) {
        return named.contains(leftover.object().uid())
                || (leftover.content() instanceof Leftover.Pod pod
                        && pod.phase() == Leftover.Phase.RUNNING
                        && !pod.hasVolume()
                        && pod.source() != Leftover.Source.OTHER_NAMESPACE);
    }

    private boolean hasServers() {
        return !kubernetes.pods().isEmpty() || pods.keySet().stream().anyMatch(this::keeps);
    }

    /** True if a pod is the very one that the earlier cluster had. */
    private boolean hasOriginals() {
        return Stream.concat(
                        kubernetes.pods().values().stream().map(PodView::uid),
                        pods.keySet().stream().map(pod -> pod.object().uid()))
                .anyMatch(named::contains);
    }

    private Optional<Leftover> firstPod(Predicate<Leftover.Pod> test) {
        return pods.entrySet().stream()
                .filter(pod -> test.test(pod.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private List<ObjectAction> each(Predicate<Leftover> which, Predicate<Leftover> taken) {
        return view.leftovers().stream()
                .filter(which)
                .<ObjectAction>map(leftover -> taken.test(leftover)
                        ? new ObjectAction.Take(leftover.object())
                        : new ObjectAction.Delete(leftover.object()))
                .toList();
    }

    private static boolean is(Leftover leftover, ObjectRef.Kind kind) {
        return leftover.object().kind() == kind;
    }
}
