package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Gaps;
import com.gomomento.valkey.operator.kubernetes.cache.KindCache;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.DecodeLimits;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Lists;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import com.gomomento.valkey.operator.kubernetes.write.StrayPods;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Closes the mirror's {@link Gaps}: lists each namespace that has some, with a growing pause, until everything fits. It runs beside
 * the watches, so other namespaces don't wait for it. It also writes the status of clusters that the mirror has no room for.
 */
final class Relisting implements Runnable {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /** The pause is at least this many times as long as the lists took, so that one namespace can't keep the operator busy. */
    private static final int IDLE_FACTOR = 4;

    private static final int STATUSES_PER_ROUND = 50;

    /** When the next round of a namespace is due, in {@link System#nanoTime}, and the pause before it. */
    private record Round(long due, Duration pause) {}

    private final ApiServer api;
    private final Mirror mirror;
    private final StrayPods strayPods;
    private final Consumer<String> afterRound;
    private final Journal journal;
    private final InstantSource clock;
    private final CallTimeouts timeouts;
    private final Lists lists;
    private final Map<String, Round> rounds = new HashMap<>();

    /** {@code afterRound} is called with a namespace after each of its rounds. */
    Relisting(
            ApiServer api,
            Mirror mirror,
            StrayPods strayPods,
            Consumer<String> afterRound,
            Journal journal,
            InstantSource clock,
            CallTimeouts timeouts) {
        this.api = api;
        this.mirror = mirror;
        this.strayPods = strayPods;
        this.afterRound = afterRound;
        this.journal = journal;
        this.clock = clock;
        this.timeouts = timeouts;
        this.lists = new Lists(api, DecodeLimits.USUAL, timeouts.list());
    }

    /** Runs until its thread is interrupted. */
    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(FIRST_PAUSE);
                Set<String> namespaces = new TreeSet<>();
                for (ResourceKind kind : ResourceKind.values()) {
                    mirror.of(kind).sweep();
                    namespaces.addAll(mirror.of(kind).gaps().namespaces());
                }
                rounds.keySet().retainAll(namespaces);
                for (String namespace : namespaces) {
                    Round last = rounds.getOrDefault(namespace, new Round(System.nanoTime(), FIRST_PAUSE));
                    if (System.nanoTime() - last.due() >= 0) {
                        rounds.put(namespace, round(namespace, last.pause()));
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Round round(String namespace, Duration lastPause) throws InterruptedException {
        long begin = System.nanoTime();
        for (ResourceKind kind : ResourceKind.values()) {
            try {
                if (mirror.of(kind).gaps().namespaces().contains(namespace)) {
                    list(mirror.of(kind), namespace).ifPresent(reason -> warn(kind, namespace, reason));
                }
            } catch (WatchFailure e) {
                warn(kind, namespace, e.reason());
            } catch (RuntimeException e) {
                // The exception's message may quote a credential, so only its class is logged.
                warn(kind, namespace, "broken invariant: " + e.getClass().getName());
            }
        }
        afterRound.accept(namespace);
        long end = System.nanoTime();
        Duration pause = Duration.ofNanos(Math.min(2 * lastPause.toNanos(), LONGEST_PAUSE.toNanos()));
        return new Round(end + Math.max(pause.toNanos(), IDLE_FACTOR * (end - begin)), pause);
    }

    /** Returns why objects are still left out. */
    private Optional<String> list(KindCache<?> cache, String namespace) throws InterruptedException, WatchFailure {
        long asked = System.nanoTime();
        List<String> first = new ArrayList<>();
        List<Runnable> statuses = new ArrayList<>();
        lists.read(
                cache.pathIn(namespace),
                object -> cache.seen(object, System.nanoTime()).ifPresent(refusal -> {
                    if (first.isEmpty()) {
                        first.add(refusal);
                    }
                    if (cache.kind() == ResourceKind.CLUSTER && statuses.size() < STATUSES_PER_ROUND) {
                        status(object, refusal).ifPresent(statuses::add);
                    }
                }));
        statuses.forEach(Runnable::run);
        if (cache.kind() == ResourceKind.POD) {
            findUnlistedPods(mirror.nodes.in(namespace), 1);
        }
        cache.gaps().listed(namespace, asked);
        return first.stream().findFirst();
    }

    /**
     * Returns the write of a status that says why a cluster is left out; empty if the status says so already, or if the cluster's own steps write it.
     */
    private Optional<Runnable> status(KubeObject object, String refusal) {
        ObjectName name = object.objectName();
        String version = object.resourceVersion();
        MirrorEntries.ClusterSeen seen = MirrorEntries.cluster(object).withoutSpec();
        if (mirror.clusters.get(name).isPresent()) {
            return Optional.empty();
        }
        return Mirror.readable(seen.declaration())
                .map(cluster -> Planner.halted(cluster, seen.status(), refusal, Ledger.EMPTY, clock.instant())
                        .status())
                .filter(status -> !seen.status().map(ClusterStatus::message).equals(Optional.of(status.message())))
                .map(status -> () -> api.merge(
                        ResourceKind.CLUSTER.path(name) + "/status" + OwnedWriter.MANAGER,
                        Map.of(
                                "metadata", Map.of("resourceVersion", version),
                                "status", ResourceEncoder.clusterStatus(status, seen.resource(), clock.instant()))));
    }

    /**
     * Looks for pods that these ValkeyNodes name and that the mirror lacks. They may have lost the label that lists select by. If
     * the API server doesn't say so in time, the pod's cluster gets a gap. Otherwise it would get a new pod while the old one runs.
     *
     * @param attempts for each pod
     */
    void findUnlistedPods(List<Cached<Decoded<NodeRecord>>> nodes, int attempts) throws InterruptedException {
        long end = System.nanoTime() + 2 * timeouts.call().toNanos() + (attempts - 1) * StrayPods.PAUSE.toNanos();
        for (Cached<Decoded<NodeRecord>> node : nodes) {
            if (node.value() instanceof Decoded.Usable<NodeRecord>(NodeRecord read)
                    && read.status().podUid().isPresent()
                    && mirror.pods.get(node.name()).isEmpty()
                    && !find(node.name(), read.status().podUid().get(), attempts, end)) {
                String sentence =
                        "the API server doesn't say whether pod " + node.name().name() + " exists";
                node.owner()
                        .ifPresent(owner ->
                                mirror.pods.gaps().ofCluster(node.name().namespace(), owner.uid(), sentence));
            }
        }
    }

    private boolean find(ObjectName pod, String uid, int attempts, long end) throws InterruptedException {
        for (int attempt = 1; attempt <= attempts && System.nanoTime() - end < 0; attempt++) {
            if (strayPods.find(pod, uid)) {
                return true;
            }
            if (attempt < attempts) {
                Thread.sleep(StrayPods.PAUSE);
            }
        }
        return false;
    }

    private void warn(ResourceKind kind, String namespace, String reason) {
        LinkedHashMap<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", kind.kind());
        fields.put("error", "namespace " + namespace + ": " + reason);
        journal.record(
                new Journal.Entry(Journal.Level.WARN, Mirror.TARGET, "objects are left out, will retry", fields));
    }
}
