package com.gomomento.valkey.operator.kubernetes.v06;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Tenant;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import com.gomomento.valkey.operator.kubernetes.resource.ShardFields;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Adopts the objects that v0.6 has created. */
public final class V06Objects implements AdoptionPort {

    private final ApiServer api;
    private final V06Calls calls;
    private final Mirror mirror;
    private final BiFunction<Catalog, ClusterDeclaration, Decoded<Catalog>> complete;
    private final InstantSource clock;

    /** {@code complete} adds a cluster's Secrets and the labels of its namespace to a catalog. */
    public V06Objects(
            ApiServer api,
            Mirror mirror,
            BiFunction<Catalog, ClusterDeclaration, Decoded<Catalog>> complete,
            InstantSource clock) {
        this.api = api;
        this.calls = new V06Calls(api);
        this.mirror = mirror;
        this.complete = complete;
        this.clock = clock;
    }

    @Override
    public Optional<Cluster> observe(ClusterKey key) {
        return mirror.clusters
                .get(ObjectName.of(key))
                .filter(cluster -> cluster.incomplete().isEmpty())
                .map(Cached::value)
                .filter(seen -> seen.finalizers().contains(Markers.MOMENTO_FINALIZER))
                .flatMap(seen -> Mirror.readable(seen.declaration())
                        .map(cluster -> new Cluster(
                                cluster,
                                cluster.requests().containsKey(Markers.ADOPTED),
                                seen.status()
                                        .filter(status -> status.state() == ClusterState.ACTIVE)
                                        .isPresent())));
    }

    @Override
    public Survey survey(ClusterDeclaration cluster) {
        try {
            KubeObject tried = V06Calls.body(api.merge(
                    ResourceKind.CLUSTER.path(ObjectName.of(cluster.key())) + V06Calls.STATUS + "?dryRun=All",
                    Map.of("status", ResourceEncoder.formed(clock.instant()))));
            if (!tried.at("status").has("formedAt")) {
                return new Unclear(OwnedWriter.OLD_CRDS);
            }
            List<NodeRecord> running = new ArrayList<>();
            for (KubeObject node : calls.nodes(cluster)) {
                calls.pod(node).ifPresent(pod -> running.add(record(node, pod)));
            }
            // Without a running pod, no users or passwords have to be kept.
            String users = running.isEmpty()
                    ? ""
                    : calls.owned(ResourceKind.CONFIG_MAP, V06Calls.users(cluster), cluster)
                            .at("data")
                            .text(Names.USERS_KEY)
                            .orElse("");
            Map<String, String> passwords = running.isEmpty()
                    ? Map.of()
                    : MirrorEntries.wholeSecret(calls.owned(ResourceKind.SECRET, V06Calls.passwords(cluster), cluster))
                            .data();
            MirrorEntries.ClusterSeen itself = mirror.clusters
                    .get(ObjectName.of(cluster.key()))
                    .map(Cached::value)
                    .filter(seen -> Mirror.readable(seen.declaration()).isPresent())
                    .orElseThrow(() -> new V06Calls.Failure("the cluster is gone"));
            Tenant tenant = ClusterObserver.tenant(itself);
            return switch (complete.apply(mirror.catalog().withTenant(tenant), cluster)) {
                case Decoded.Unusable<Catalog>(String sentence) -> new Unclear(sentence);
                case Decoded.Usable<Catalog>(Catalog catalog) ->
                    new Found(
                            catalog,
                            !tried.at("status").text("state").orElse("Creating").equals("Creating"),
                            running,
                            users,
                            SecretText.of(passwords.getOrDefault(Names.OPERATOR_PASSWORD_KEY, "missing")),
                            ClusterObserver.credentials(mirror, cluster),
                            ShardFields.of(itself.resource()).autoscaling(),
                            tried.at("status")
                                    .at("autoscaling")
                                    .number("desiredShards")
                                    .map(Long::intValue));
            };
        } catch (V06Calls.Failure e) {
            return new Unclear(e.words);
        }
    }

    private static NodeRecord record(KubeObject node, KubeObject pod) {
        ShardId shard =
                new ShardId(node.at("spec").number("shardIndex").orElse(0L).intValue());
        NodeRecord.Status status = new NodeRecord.Status(
                Lifecycle.JOINING,
                Optional.empty(),
                Optional.of(pod.uid()),
                pod.at("status").text("podIP"),
                Optional.empty());
        return new NodeRecord(
                new NodeName(node.objectName().name()), node.uid(), false, shard, 0, Optional.empty(), status);
    }

    @Override
    public void tell(ClusterDeclaration cluster, String message) {
        Map<String, Object> status = Map.of("status", Map.of("message", message));
        mirror.clusters
                .get(ObjectName.of(cluster.key()))
                .filter(seen -> !new KubeObject(seen.value().resource().content()).has(status))
                .ifPresent(seen -> api.merge(
                        ResourceKind.CLUSTER.path(seen.name()) + V06Calls.STATUS + OwnedWriter.MANAGER, status));
    }

    @Override
    public ActionResult writeUsers(ClusterDeclaration cluster, String file) {
        return V06Calls.attempt(() -> {
            calls.patch(
                    ResourceKind.CONFIG_MAP,
                    calls.owned(ResourceKind.CONFIG_MAP, V06Calls.users(cluster), cluster),
                    "",
                    Map.of(),
                    Map.of("data", Map.of(Names.USERS_KEY, file)));
            // A kubelet looks for new files when a pod changes. Rounded, so that a pod changes at most every 5 s.
            Map<String, String> touched =
                    Map.of(Markers.TOUCHED, Long.toString(clock.instant().getEpochSecond() / 5 * 5));
            calls.nodes(cluster).stream()
                    .flatMap(node -> calls.pod(node).stream())
                    .forEach(pod -> calls.patchMetadata(ResourceKind.POD, pod, Map.of("annotations", touched)));
        });
    }

    @Override
    public ActionResult adopt(
            ClusterDeclaration cluster, List<NodeRecord> members, boolean formed, Optional<Integer> size) {
        return V06Calls.attempt(() -> {
            KubeObject object = calls.itself(cluster);
            if (object.metadata().at("annotations").has(Markers.ADOPTED)) {
                return;
            }
            for (KubeObject node : calls.nodes(cluster)) {
                Optional<NodeRecord> member = members.stream()
                        .filter(found -> found.uid().equals(node.uid()))
                        .findFirst();
                Optional<KubeObject> pod = calls.pod(node);
                if (member.isPresent() != pod.isPresent()) {
                    throw new V06Calls.Failure("pod " + node.objectName().name() + " has just started or ended");
                }
                if (member.isPresent()) {
                    adopt(cluster, node, pod.orElseThrow(), member.get());
                } else {
                    calls.release(ResourceKind.NODE, node, V06Calls.NODE_FINALIZER);
                    calls.delete(ResourceKind.NODE, node);
                    mirror.nodes.knownGone(node.objectName(), node.uid(), System.nanoTime());
                }
            }
            Map<String, Object> status = new TreeMap<>(formed ? ResourceEncoder.formed(clock.instant()) : Map.of());
            status.put("state", (formed ? ClusterState.UPDATING : ClusterState.CREATING).word());
            size.ifPresent(shards -> status.put("autoscaling", Map.of("desiredShards", shards, "shards", shards)));
            KubeObject told = calls.patchStatus(ResourceKind.CLUSTER, object, status);
            Map<String, Object> marks = V06Undo.removing(Markers.GOING_BACK);
            marks.put(Markers.ADOPTED, "v0.6");
            calls.patchMetadata(ResourceKind.CLUSTER, told, Map.of("annotations", marks));
        });
    }

    /** The cluster becomes the pod's owner first. Otherwise the pod would be garbage-collected with its ValkeyNode. */
    private void adopt(ClusterDeclaration cluster, KubeObject node, KubeObject pod, NodeRecord member) {
        String template = Fingerprint.of("v0.6").hex();
        Map<String, Object> metadata = Map.of(
                "ownerReferences", List.of(OwnedObjects.ownerReference(cluster)),
                "labels", Markers.labels(cluster.key(), member.shard(), member.name()),
                "annotations", Map.of(Markers.ADOPTED, "v0.6", Markers.TEMPLATE, template));
        mirror.pods.written(calls.patchMetadata(ResourceKind.POD, pod, metadata), System.nanoTime());
        Map<String, String> labels = Markers.labels(cluster.key(), member.shard());
        Map<String, Object> spec =
                ResourceEncoder.nodeSpec(cluster.key().name(), member.shard(), member.ordinal(), Optional.empty());
        KubeObject seated = calls.patch(ResourceKind.NODE, node, "", Map.of("labels", labels), Map.of("spec", spec));
        KubeObject noted = calls.patchStatus(ResourceKind.NODE, seated, ResourceEncoder.nodeStatus(member.status()));
        mirror.nodes.written(noted, System.nanoTime());
        calls.release(ResourceKind.NODE, noted, V06Calls.NODE_FINALIZER);
    }

    @Override
    public ActionResult finish(ClusterDeclaration cluster) {
        return V06Calls.attempt(() -> {
            if (cluster.deleting()) {
                calls.nodes(cluster).forEach(node -> calls.release(ResourceKind.NODE, node, V06Calls.NODE_FINALIZER));
            } else {
                Map.of(
                                ResourceKind.CONFIG_MAP,
                                V06Calls.users(cluster),
                                ResourceKind.SECRET,
                                V06Calls.passwords(cluster))
                        .forEach((kind, name) -> calls.find(kind, name)
                                .filter(object -> V06Calls.isOf(cluster, object))
                                .ifPresent(object -> calls.delete(kind, object)));
            }
            calls.release(ResourceKind.CLUSTER, calls.itself(cluster), Markers.MOMENTO_FINALIZER);
        });
    }

    @Override
    public Optional<Undo> undo() {
        return Optional.of(new V06Undo(calls, mirror));
    }
}
