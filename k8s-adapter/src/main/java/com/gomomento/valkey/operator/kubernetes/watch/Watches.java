package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.WakeListener;
import com.gomomento.valkey.operator.kubernetes.WatchHealth;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.KindCache;
import com.gomomento.valkey.operator.kubernetes.cache.KindWatch;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Leftovers;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import com.gomomento.valkey.operator.kubernetes.write.StrayPods;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs one watch for each kind, on virtual threads, and wakes the clusters that a change concerns. No cluster is woken
 * before all kinds have been listed once. In an incomplete mirror, pods would look lost.
 */
public final class Watches implements AutoCloseable {

    private static final String OBJECT_UPDATED = "object updated";
    static final String RELATED_UPDATED = "related object updated: ";

    /** How often the start asks for a pod that was not listed, before it goes on without that cluster. */
    private static final int ATTEMPTS_AT_START = 3;

    /** The operator starts even if these kinds can't be listed, because the ClusterRole of an earlier release has no right on them. */
    private static final Set<ResourceKind> DISPENSABLE = Set.of(
            ResourceKind.MACHINE,
            ResourceKind.ENDPOINT_SLICE,
            ResourceKind.BACKUP,
            ResourceKind.CLAIM,
            ResourceKind.NETWORK_POLICY);

    private final Mirror mirror;
    private final StrayPods strayPods;
    private final Journal journal;
    private final SortedMap<ResourceKind, KindWatch<?>> watches = new TreeMap<>();
    private final Relisting relisting;
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch ready = new CountDownLatch(1);
    private volatile boolean startedWithoutClaims;
    private volatile WakeListener listener = (_, _) -> {};

    public Watches(
            ApiServer api,
            Mirror mirror,
            OwnedWriter writer,
            Journal journal,
            InstantSource clock,
            CallTimeouts timeouts) {
        this.mirror = mirror;
        this.strayPods = new StrayPods(writer, mirror.pods, change -> changed(ResourceKind.POD, change), journal);
        this.journal = journal;
        this.relisting = new Relisting(api, mirror, strayPods, this::wakeNamespace, journal, clock, timeouts);
        for (ResourceKind kind : ResourceKind.values()) {
            watches.put(kind, watch(mirror.of(kind), api, clock, timeouts));
        }
    }

    public void start(WakeListener wakes) {
        listener = wakes;
        watches.forEach((kind, watch) -> startThread(kind.kind(), () -> runInOrder(kind, watch)));
        startThread("all", this::wakeAllOnceSynced);
        startThread("late-claims", this::wakeAllIfClaimsComeLate);
    }

    public boolean synced() {
        return ready.getCount() == 0;
    }

    /** True once this kind has been listed. */
    public boolean hasListed(ResourceKind kind) {
        return listed(kind).getCount() == 0;
    }

    /** Wakes all clusters, once they may be woken. */
    public void wakeAll() {
        if (synced()) {
            mirror.clusterKeys().forEach(key -> wake(key, OBJECT_UPDATED));
        }
    }

    private CountDownLatch listed(ResourceKind kind) {
        return Objects.requireNonNull(watches.get(kind)).synced();
    }

    public boolean awaitSynced(Duration patience) throws InterruptedException {
        return ready.await(patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    public List<WatchHealth> health() {
        return watches.values().stream().<WatchHealth>map(KindWatch::health).toList();
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        strayPods.close();
    }

    private <T> KindWatch<T> watch(KindCache<T> cache, ApiServer api, InstantSource clock, CallTimeouts timeouts) {
        return new KindWatch<>(
                api,
                cache,
                change -> changed(cache.kind(), change),
                object -> keeps(cache.kind(), object),
                journal,
                clock,
                timeouts);
    }

    private boolean keeps(ResourceKind kind, Cached<?> unwatched) {
        if (kind != ResourceKind.POD) {
            return false;
        }
        strayPods.startChecking(unwatched.name(), unwatched.uid());
        return true;
    }

    private void startThread(String name, Runnable work) {
        threads.add(Thread.ofVirtual().name("kubernetes-watch-" + name).start(work));
    }

    /** Objects that clusters own are listed after the ValkeyClusters, so that they are charged to their cluster's budget. */
    private void runInOrder(ResourceKind kind, KindWatch<?> watch) {
        boolean owned = switch (kind) {
            case NODE,
                    POD,
                    MOVER,
                    CLAIM,
                    SERVICE,
                    ENDPOINT_SLICE,
                    CONFIG_MAP,
                    SECRET,
                    DISRUPTION_BUDGET,
                    NETWORK_POLICY -> true;
            case CLUSTER, BACKUP, CONFIG, IMAGE, ROLE, OTHER_BUDGET, MACHINE -> false;
        };
        try {
            if (owned) {
                listed(ResourceKind.CLUSTER).await();
            }
            watch.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void wakeAllOnceSynced() {
        try {
            for (Map.Entry<ResourceKind, KindWatch<?>> watch : watches.entrySet()) {
                awaitList(watch.getKey(), watch.getValue());
            }
            // The list of pods may be older than that of the ValkeyNodes, so a pod that it lacks is not yet known to be
            // gone.
            relisting.findUnlistedPods(mirror.nodes.all(), ATTEMPTS_AT_START);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        startedWithoutClaims = !hasListed(ResourceKind.CLAIM);
        ready.countDown();
        Map<Boolean, List<ClusterKey>> well =
                mirror.clusterKeys().stream().collect(Collectors.partitioningBy(this::looksWell));
        Stream.of(false, true)
                .flatMap(is -> well.getOrDefault(is, List.of()).stream())
                .forEach(key -> wake(key, OBJECT_UPDATED));
        mirror.backups.all().stream()
                .filter(Watches::isUnfinished)
                .forEach(backup -> wakeClusterOf(backup, OBJECT_UPDATED));
        relisting.run();
    }

    /** Clusters that don't look well are woken first. */
    private boolean looksWell(ClusterKey key) {
        return mirror.clusters
                .get(ObjectName.of(key))
                .flatMap(cluster -> cluster.value()
                        .status()
                        .filter(status ->
                                status.looksWellWith(mirror.pods.ownedBy(key.namespace(), cluster.uid()).stream()
                                        .flatMap(pod -> Mirror.readable(pod.value()).stream())
                                        .toList())))
                .isPresent();
    }

    /** Clusters with volumes wait for the list of claims, also those that are not in it. */
    private void wakeAllIfClaimsComeLate() {
        try {
            listed(ResourceKind.CLAIM).await();
            ready.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (startedWithoutClaims) {
            wakeAll();
        }
    }

    private static boolean isUnfinished(Cached<Decoded<Backup>> backup) {
        return Mirror.readable(backup.value()).filter(Backup::isUnfinished).isPresent();
    }

    /** A cluster that does not exist is woken, too, so that the status of its ValkeyBackup can say so. */
    private void wakeClusterOf(Cached<?> object, String reason) {
        if (object.value() instanceof Decoded.Usable<?>(Backup backup)) {
            wake(new ClusterKey(object.name().namespace(), backup.clusterRef()), reason);
        }
    }

    private void wakeNamespace(String namespace) {
        mirror.clusters.in(namespace).forEach(cluster -> wake(Mirror.key(cluster.name()), OBJECT_UPDATED));
    }

    private static void awaitList(ResourceKind kind, KindWatch<?> watch) throws InterruptedException {
        while (!watch.synced().await(100, TimeUnit.MILLISECONDS)) {
            if (DISPENSABLE.contains(kind) && watch.health().trouble().isPresent()) {
                return;
            }
        }
    }

    private <T> void changed(ResourceKind kind, KindCache.Change<T> change) {
        change.after().ifPresent(object -> logIfUnreadable(kind, object));
        if (kind == ResourceKind.POD) {
            change.after().or(change::before).ifPresent(mirror.shutDown::heard);
        }
        if (kind == ResourceKind.MACHINE) {
            mirror.machinesChanged();
        }
        if (!synced()) {
            return;
        }
        ObjectName name = change.after().or(change::before).orElseThrow().name();
        String related = RELATED_UPDATED + kind.reference(name);
        switch (kind) {
            case CLUSTER -> wake(Mirror.key(name), OBJECT_UPDATED);
            case CONFIG, IMAGE, ROLE -> mirror.usersOf(kind, name.name()).forEach(key -> wake(key, related));
            case MACHINE -> mirror.clustersOn(name.name()).forEach(key -> wake(key, related));
            case OTHER_BUDGET, NETWORK_POLICY ->
                mirror.clusters.in(name.namespace()).forEach(cluster -> wake(Mirror.key(cluster.name()), related));
            case BACKUP -> change.after().or(change::before).ifPresent(backup -> wakeClusterOf(backup, related));
            case NODE, POD, MOVER, CLAIM, SERVICE, ENDPOINT_SLICE, CONFIG_MAP, SECRET, DISRUPTION_BUDGET ->
                Stream.concat(change.before().stream(), change.after().stream())
                        .flatMap(Watches::clustersOf)
                        .distinct()
                        .forEach(key -> wake(key, related));
        }
    }

    private static Stream<ClusterKey> clustersOf(Cached<?> object) {
        Optional<ClusterKey> owner = object.owner()
                .map(Cached.Owner::name)
                .or(() -> object.leftover().map(Leftovers.Seen::cluster))
                .map(name -> new ClusterKey(object.name().namespace(), name));
        return Stream.concat(owner.stream(), object.clusterOfVolume().map(Mirror::key).stream());
    }

    void wake(ClusterKey key, String reason) {
        try {
            listener.wake(key, reason);
        } catch (RuntimeException e) {
            log(
                    Journal.Level.ERROR,
                    "a wake-up was lost",
                    ResourceKind.CLUSTER,
                    ObjectName.of(key),
                    e.getClass().getName());
        }
    }

    private <T> void logIfUnreadable(ResourceKind kind, Cached<T> object) {
        boolean ours = object.owner().isPresent() || kind.labelSelector().isEmpty();
        // The ValkeyNodes of v0.6 can be read once they are adopted.
        boolean ofV06 =
                kind == ResourceKind.NODE && sentence(object.value()).equals(Optional.of(ResourceDecoder.NODE_OF_V06));
        if (ours && !ofV06) {
            sentence(object.value())
                    .ifPresent(
                            sentence -> log(Journal.Level.WARN, "object can't be read", kind, object.name(), sentence));
        }
    }

    private static Optional<String> sentence(Object value) {
        return switch (value) {
            case Decoded.Unusable<?>(String sentence) -> Optional.of(sentence);
            case Catalog.Unusable<?>(String sentence) -> Optional.of(sentence);
            case MirrorEntries.ClusterSeen seen
            when seen.declaration() instanceof Decoded.Unusable<?>(String sentence) -> Optional.of(sentence);
            case MirrorEntries.SecretSeen secret
            when !secret.missing().isEmpty() -> Optional.of("missing keys: " + String.join(", ", secret.missing()));
            default -> Optional.empty();
        };
    }

    private void log(Journal.Level level, String message, ResourceKind kind, ObjectName name, String error) {
        LinkedHashMap<String, Object> fields = new LinkedHashMap<>();
        fields.put("object", kind.reference(name));
        fields.put("error", error);
        journal.record(new Journal.Entry(level, Mirror.TARGET, message, fields));
    }
}
