package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.WriteRecordStatus;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes statuses through the status subresource, so that a write can't change the spec.
 *
 * <p>For custom resources, the API server ignores the UID in a patch of the status. So each write contains the
 * {@code resourceVersion} that the mirror has for that UID. Another object with the same name never had this version.
 */
public final class StatusWriter {

    private static final String STATUS = "/status";

    /** After 3 failed attempts somebody else is writing all the time. The next reconcile round comes soon enough. */
    private static final int ATTEMPTS = 3;

    private static final Duration AFTER_PRUNING = Duration.ofSeconds(15);

    /** The field of the status that is only for people. CRDs that lack it do no harm. */
    static final String NEXT_STEPS = "nextSteps";

    /** Next steps go with every write. They get one of their own only this long after the last. */
    private static final Duration NEXT_STEPS_PACE = Duration.ofSeconds(5);

    /** With CRDs that lack {@code status.config}, the operator works without rollouts, and tries again this often. */
    private static final Duration WITHOUT_CONFIG = Duration.ofMinutes(1);

    private final Map<String, Instant> writtenAt = new ConcurrentHashMap<>();
    private final Map<String, Instant> prunedAt = new ConcurrentHashMap<>();
    private volatile Instant configPrunedAt = Instant.EPOCH;
    private volatile Instant specPrunedAt = Instant.EPOCH;
    private final OwnedWriter writer;
    private final Mirror mirror;
    private final InstantSource clock;

    public StatusWriter(OwnedWriter writer, Mirror mirror, InstantSource clock) {
        this.writer = writer;
        this.mirror = mirror;
        this.clock = clock;
    }

    /**
     * Writes the status. If old CRDs drop a part of it, it never equals the wanted one. Then the message says so, and the next write waits.
     */
    public ActionResult publish(
            ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status, List<String> nextSteps) {
        Instant now = clock.instant();
        prunedAt.values().removeIf(at -> at.plus(AFTER_PRUNING).isBefore(now));
        writtenAt.values().removeIf(at -> at.plus(NEXT_STEPS_PACE).isBefore(now));
        if (prunedAt.containsKey(owner.uid()) && status.loss().equals(observed.flatMap(ClusterStatus::loss))) {
            return new ActionResult.AlreadyDone();
        }
        ActionResult result =
                write(owner, observed, keepsSpec() ? status : status.withSpecInForce(Optional.empty()), nextSteps);
        if (result.equals(new ActionResult.Rejected(OwnedWriter.OLD_CRDS))) {
            ClusterStatus withoutSpec = status.withSpecInForce(Optional.empty());
            Optional<ClusterStatus> kept =
                    known(owner).flatMap(cluster -> cluster.value().status());
            specPrunedAt = now;
            if (kept.equals(Optional.of(withoutSpec))) {
                return new ActionResult.Applied();
            }
            if (kept.equals(Optional.of(withoutSpec.withRollout(Optional.empty(), Optional.empty())))) {
                configPrunedAt = now;
                return new ActionResult.Applied();
            }
            prunedAt.put(owner.uid(), now);
            String message = OwnedWriter.OLD_CRDS + (status.message().isEmpty() ? "" : "; " + status.message());
            writer.merge(
                    ResourceKind.CLUSTER,
                    ObjectName.of(owner.key()),
                    STATUS,
                    new TreeMap<>(),
                    Map.of("status", Map.of("message", message)));
        }
        return result;
    }

    /** False if the API server has lately dropped {@code status.config}. */
    public boolean keepsConfig() {
        return configPrunedAt.plus(WITHOUT_CONFIG).isBefore(clock.instant());
    }

    /** False for a while after the CRDs have dropped {@code status.specInForce}. The operator's memory has to do until they are applied. */
    private boolean keepsSpec() {
        return specPrunedAt.plus(WITHOUT_CONFIG).isBefore(clock.instant());
    }

    /**
     * Writes the status if the published one is still {@code observed}. If the API server refuses because the object
     * has changed, reads it again and retries. Usually only the user's spec has changed.
     */
    private ActionResult write(
            ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status, List<String> nextSteps) {
        ObjectName name = ObjectName.of(owner.key());
        Optional<Cached<MirrorEntries.ClusterSeen>> current = known(owner);
        ActionResult last = gone(ResourceKind.CLUSTER, name);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (current.isEmpty()) {
                return gone(ResourceKind.CLUSTER, name);
            }
            MirrorEntries.ClusterSeen seen = current.get().value();
            boolean stepsAreDue = !writtenAt.containsKey(owner.uid())
                    && !new KubeObject(seen.resource().content())
                            .at("status")
                            .words(NEXT_STEPS)
                            .equals(nextSteps);
            if (seen.status().equals(Optional.of(status))
                    && !stepsAreDue
                    && ResourceEncoder.hasSelector(seen.resource())) {
                return new ActionResult.AlreadyDone();
            }
            if (!seen.status().equals(observed)) {
                return new ActionResult.Rejected(
                        "the status of ValkeyCluster " + name.name() + " was changed by somebody else");
            }
            String version = current.get().resourceVersion();
            Map<String, Object> fields = ResourceEncoder.clusterStatus(status, seen.resource(), clock.instant());
            fields.put(NEXT_STEPS, nextSteps.isEmpty() ? null : nextSteps);
            writtenAt.put(owner.uid(), clock.instant());
            last = writer.merge(
                    ResourceKind.CLUSTER,
                    name,
                    STATUS,
                    new TreeMap<>(Map.of("uid", owner.uid(), "resourceVersion", version)),
                    Map.of("status", fields));
            if (!(last instanceof ActionResult.Rejected)) {
                return last;
            }
            current = known(owner);
            if (current.filter(now -> now.resourceVersion().equals(version)).isPresent()) {
                // The version is still current, so the write was refused for another reason.
                return last;
            }
        }
        return last;
    }

    /** Writes a ValkeyNode's status, if the object is still at the version in the mirror. */
    ActionResult writeRecord(ObjectName name, WriteRecordStatus node) {
        ActionResult last = gone(ResourceKind.NODE, name);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<String> version = versionOf(name, node.uid());
            if (version.isEmpty()) {
                return gone(ResourceKind.NODE, name);
            }
            if (isOvertaken(name, node)) {
                return new ActionResult.AlreadyDone();
            }
            last = writer.merge(
                    ResourceKind.NODE,
                    name,
                    STATUS,
                    new TreeMap<>(Map.of("uid", node.uid(), "resourceVersion", version.get())),
                    Map.of("status", ResourceEncoder.nodeStatus(node.status())));
            if (!(last instanceof ActionResult.Rejected) || version.equals(versionOf(name, node.uid()))) {
                return last;
            }
        }
        return last;
    }

    private boolean isOvertaken(ObjectName node, WriteRecordStatus write) {
        return mirror.nodes
                .get(node)
                .filter(seen -> seen.value() instanceof Decoded.Usable<NodeRecord>(NodeRecord record)
                        && write.isOvertakenBy(record.status()))
                .isPresent();
    }

    private Optional<String> versionOf(ObjectName node, String uid) {
        return mirror.nodes.get(node).filter(seen -> seen.uid().equals(uid)).map(Cached::resourceVersion);
    }

    private Optional<Cached<MirrorEntries.ClusterSeen>> known(ClusterDeclaration owner) {
        return mirror.clusters
                .get(ObjectName.of(owner.key()))
                .filter(cluster -> cluster.uid().equals(owner.uid()));
    }

    private static ActionResult gone(ResourceKind kind, ObjectName name) {
        return new ActionResult.Rejected(kind.kind() + " " + name.name() + " is gone");
    }

    /**
     * Sets {@code formedAt} if it is empty. Reads the object from the API server and writes only if that version is
     * still current. So of two operators only one sets the time, and the other finds it.
     */
    ActionResult markFormed(ClusterDeclaration owner) {
        ObjectName name = ObjectName.of(owner.key());
        ActionResult last = new ActionResult.Rejected("ValkeyCluster " + name.name() + " keeps changing");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Answer answer = writer.fetch(ResourceKind.CLUSTER, name);
            if (!(answer instanceof Answer.Reply reply) || !reply.successful()) {
                return answer.asResult();
            }
            if (!reply.body().uid().equals(owner.uid())) {
                return gone(ResourceKind.CLUSTER, name);
            }
            if (reply.body().at("status").has("formedAt")) {
                return new ActionResult.AlreadyDone();
            }
            SortedMap<String, Object> guard = new TreeMap<>(
                    Map.of("uid", owner.uid(), "resourceVersion", reply.body().resourceVersion()));
            last = writer.merge(
                    ResourceKind.CLUSTER,
                    name,
                    STATUS,
                    guard,
                    Map.of("status", ResourceEncoder.formed(clock.instant())));
            if (!(last instanceof ActionResult.Rejected)) {
                return last;
            }
        }
        return last;
    }
}
