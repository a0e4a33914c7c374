package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ConcurrentCalls;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import com.gomomento.valkey.operator.kubernetes.resource.ShardFields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps utilization and the autoscaled size in statuses. */
public final class KubernetesLoadPort implements LoadPort {

    /** A separate field manager lets audit logs tell samples from changes. */
    private static final String MANAGER = "?fieldManager=" + Markers.OPERATOR + "-utilization";

    /** Enough for 6,000 pods and an API server that answers within 40 ms. */
    private static final int AT_ONCE = 8;

    /** With more than {@link #AT_ONCE} calls, the API server is busy with repairs or changes. A sample then waits up to this long. */
    private static final Duration GIVE_WAY = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Where a policy forbids dropping {@code managedFields}, trying it with each sample would double the calls. */
    private static final Duration AFTER_FAILED_DROP = Duration.ofMinutes(1);

    /** Samples of all clusters together leave most of {@link ApiServer}'s parallel calls to repairs. */
    private final ConcurrentCalls turns = new ConcurrentCalls(AT_ONCE, 3);

    private final ApiServer api;
    private final Mirror mirror;
    private final ClusterObserver observer;
    private final EventWriter events;
    /** When a drop has failed in each namespace, in nanoseconds. A policy of one namespace must not hold up the others. */
    private final Map<String, Long> failedDrops = new ConcurrentHashMap<>();

    public KubernetesLoadPort(ApiServer api, Mirror mirror, ClusterObserver observer, EventWriter events) {
        this.api = api;
        this.mirror = mirror;
        this.observer = observer;
        this.events = events;
    }

    @Override
    public Optional<Cluster> observe(ClusterKey key) {
        // The version is read first. If the rest is newer, a write with that version fails.
        Optional<Cached<MirrorEntries.ClusterSeen>> seen = mirror.clusters
                .get(ObjectName.of(key))
                .filter(cluster -> cluster.value().declaration() instanceof Decoded.Usable)
                // The adoption stores the first size. The autoscaler would take spec.shards for it.
                .filter(cluster -> !cluster.value().awaitsAdoption());
        if (seen.isEmpty() || !(observer.observe(key) instanceof KubernetesPort.Present present)) {
            return Optional.empty();
        }
        ShardFields fields = ShardFields.of(seen.get().value().resource());
        return Optional.of(new Cluster(
                present,
                seen.get().resourceVersion(),
                fields.shards(),
                fields.autoscaling(),
                fields.scale(),
                fields.scaleIncomplete()));
    }

    @Override
    public ActionResult publish(ClusterKey key, NodeName node, Utilization utilization) {
        try {
            for (long pauses = GIVE_WAY.dividedBy(PAUSE); pauses > 0 && api.calls() > AT_ONCE; pauses--) {
                Thread.sleep(PAUSE);
            }
            Answer answer = turns.take(
                            key.namespace(), LoadLoop.EVERY, () -> write(Names.member(key, node), utilization))
                    .orElseGet(() ->
                            new Answer.NotSent("not sent, because other samples are still waiting for the API server"));
            return answer.notFound() ? new ActionResult.AlreadyDone() : answer.asResult();
        } catch (InterruptedException e) {
            // The cluster is gone, or the operator stops.
            Thread.currentThread().interrupt();
            return new ActionResult.AlreadyDone();
        }
    }

    private Answer write(ObjectName node, Utilization utilization) {
        String path = ResourceKind.NODE.path(node);
        Answer answer =
                api.merge(path + "/status" + MANAGER, Map.of("status", ResourceEncoder.utilization(utilization)));
        if (answer.body().hasManagedFields()) {
            dropManagedFields(node.namespace(), path);
        }
        return answer;
    }

    /**
     * The {@code managedFields} are half of a ValkeyNode's size, and half of the API server's work for a sample. Once they are empty, the API server
     * keeps none until somebody uses server-side apply (docs/adr/0047-large-fleets.md). Neither a creation nor a write of the status can empty them.
     */
    private void dropManagedFields(String namespace, String path) {
        Long failedAt = failedDrops.get(namespace);
        if (failedAt != null && isRecent(failedAt)) {
            return;
        }
        Answer answer = api.merge(path + MANAGER, Map.of("metadata", Map.of("managedFields", List.of(Map.of()))));
        if (!answer.conclusive() || answer.body().hasManagedFields()) {
            failedDrops.values().removeIf(at -> !isRecent(at));
            failedDrops.put(namespace, System.nanoTime());
        }
    }

    private static boolean isRecent(long failedAt) {
        return System.nanoTime() - failedAt <= AFTER_FAILED_DROP.toNanos();
    }

    @Override
    public ActionResult scale(Cluster observed, Optional<Scale> scale) {
        ObjectName name = ObjectName.of(observed.present().declaration().key());
        Map<String, Object> status = Map.of("status", ResourceEncoder.scale(scale));
        Map<String, Object> body = OwnedWriter.withMetadata(status, Map.of("resourceVersion", observed.version()));
        // The answer is not put into the mirror. So the watch reports the change, which wakes the cluster.
        Answer answer = api.merge(ResourceKind.CLUSTER.path(name) + "/status" + OwnedWriter.MANAGER, body);
        // The API server writes a whole decimal without its point, so the findings can't be compared. They are no part
        // of the size.
        Map<String, Object> size = Map.of(
                "status",
                scale.<Map<String, Object>>map(chosen -> Map.of("autoscaling", Map.of("shards", chosen.shards())))
                        .orElseGet(() -> ResourceEncoder.scale(scale)));
        if (answer.conflict() || answer.notFound()) {
            return new ActionResult.AlreadyDone();
        }
        return answer.successful() && !answer.body().has(size)
                ? new ActionResult.Rejected(OwnedWriter.OLD_CRDS)
                : answer.asResult();
    }

    @Override
    public void announce(ClusterDeclaration owner, ClusterEvent event) {
        events.announce(owner, event);
    }
}
