package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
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
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The objects that v0.6 has made. They lack the label by which the operator watches, so they are read directly. */
final class V06Objects implements AdoptionPort {

    /** Each ValkeyCluster of v0.6 has it. It is removed last. */
    static final String FINALIZER = Markers.PREFIX + "cleanup";

    private static final String NODE_FINALIZER = Markers.PREFIX + "node-cleanup";
    private static final String STATUS = "/status";

    private final ApiServer api;
    private final Mirror mirror;
    private final ReferencedSecrets secrets;
    private final InstantSource clock;

    V06Objects(ApiServer api, Mirror mirror, ReferencedSecrets secrets, InstantSource clock) {
        this.api = api;
        this.mirror = mirror;
        this.secrets = secrets;
        this.clock = clock;
    }

    @Override
    public Optional<Cluster> observe(ClusterKey key) {
        return mirror.clusters
                .get(ObjectName.of(key))
                .map(Cached::value)
                .filter(seen -> seen.finalizers().contains(FINALIZER))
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
            KubeObject tried = body(api.merge(
                    ResourceKind.CLUSTER.path(ObjectName.of(cluster.key())) + STATUS + "?dryRun=All",
                    Map.of("status", ResourceEncoder.formed(clock.instant()))));
            if (!tried.at("status").has("formedAt")) {
                return new Unclear(OwnedWriter.OLD_CRDS);
            }
            List<NodeRecord> running = new ArrayList<>();
            for (KubeObject node : nodes(cluster)) {
                pod(node)
                        .ifPresent(pod -> running.add(new NodeRecord(
                                new NodeName(node.objectName().name()),
                                node.uid(),
                                false,
                                new ShardId(node.at("spec")
                                        .number("shardIndex")
                                        .orElse(0L)
                                        .intValue()),
                                0,
                                Optional.empty(),
                                new NodeRecord.Status(
                                        Lifecycle.JOINING,
                                        Optional.empty(),
                                        Optional.of(pod.uid()),
                                        pod.at("status").text("podIP"),
                                        Optional.empty()))));
            }
            // Without a running pod, nobody has to be let in.
            String users = running.isEmpty()
                    ? ""
                    : owned(ResourceKind.CONFIG_MAP, users(cluster), cluster)
                            .at("data")
                            .text(Names.USERS_KEY)
                            .orElse("");
            Map<String, String> passwords = running.isEmpty()
                    ? Map.of()
                    : Readers.wholeSecret(owned(ResourceKind.SECRET, passwords(cluster), cluster))
                            .data();
            return switch (secrets.addTo(mirror.catalog(), cluster)) {
                case Decoded.Unusable<Catalog>(String sentence) -> new Unclear(sentence);
                case Decoded.Usable<Catalog>(Catalog catalog) ->
                    new Found(
                            catalog,
                            !tried.at("status").text("state").orElse("Creating").equals("Creating"),
                            running,
                            users,
                            SecretText.of(passwords.getOrDefault(Names.OPERATOR_PASSWORD_KEY, "missing")),
                            Observer.credentials(mirror, cluster));
            };
        } catch (Failure e) {
            return new Unclear(e.words);
        }
    }

    @Override
    public void tell(ClusterDeclaration cluster, String message) {
        Map<String, Object> status = Map.of("status", Map.of("message", message));
        mirror.clusters
                .get(ObjectName.of(cluster.key()))
                .filter(seen -> !new KubeObject(seen.value().resource().content()).has(status))
                .ifPresent(seen ->
                        api.merge(ResourceKind.CLUSTER.path(seen.name()) + STATUS + OwnedWriter.MANAGER, status));
    }

    @Override
    public ActionResult writeUsers(ClusterDeclaration cluster, String file) {
        return attempt(() -> {
            patch(
                    ResourceKind.CONFIG_MAP,
                    owned(ResourceKind.CONFIG_MAP, users(cluster), cluster),
                    "",
                    Map.of(),
                    Map.of("data", Map.of(Names.USERS_KEY, file)));
            // A kubelet looks for new files when a pod changes. Rounded, so that a pod changes at most every 5 s.
            Map<String, String> touched =
                    Map.of(Markers.TOUCHED, Long.toString(clock.instant().getEpochSecond() / 5 * 5));
            nodes(cluster).stream()
                    .flatMap(node -> pod(node).stream())
                    .forEach(pod -> patch(ResourceKind.POD, pod, "", Map.of("annotations", touched), Map.of()));
        });
    }

    @Override
    public ActionResult adopt(ClusterDeclaration cluster, List<NodeRecord> members, boolean formed) {
        return attempt(() -> {
            KubeObject object = itself(cluster);
            if (object.metadata().at("annotations").has(Markers.ADOPTED)) {
                return;
            }
            for (KubeObject node : nodes(cluster)) {
                Optional<NodeRecord> member = members.stream()
                        .filter(found -> found.uid().equals(node.uid()))
                        .findFirst();
                Optional<KubeObject> pod = pod(node);
                if (member.isPresent() != pod.isPresent()) {
                    throw new Failure("pod " + node.objectName().name() + " has just started or ended");
                }
                if (member.isPresent()) {
                    adopt(cluster, node, pod.orElseThrow(), member.get());
                } else {
                    release(ResourceKind.NODE, node, NODE_FINALIZER);
                    delete(ResourceKind.NODE, node);
                    mirror.nodes.knownGone(node.objectName(), node.uid(), System.nanoTime());
                }
            }
            Map<String, Object> status = new TreeMap<>(formed ? ResourceEncoder.formed(clock.instant()) : Map.of());
            status.put("state", (formed ? ClusterState.UPDATING : ClusterState.CREATING).word());
            KubeObject told = patch(ResourceKind.CLUSTER, object, STATUS, Map.of(), Map.of("status", status));
            patch(ResourceKind.CLUSTER, told, "", Map.of("annotations", Map.of(Markers.ADOPTED, "v0.6")), Map.of());
        });
    }

    /** The cluster becomes the pod's owner first, or the pod would go with its ValkeyNode. */
    private void adopt(ClusterDeclaration cluster, KubeObject node, KubeObject pod, NodeRecord member) {
        KubeObject own = patch(
                ResourceKind.POD,
                pod,
                "",
                Map.of(
                        "ownerReferences",
                        List.of(OwnedObjects.ownerReference(cluster)),
                        "labels",
                        Markers.labels(cluster.key(), member.shard(), member.name()),
                        "annotations",
                        Map.of(
                                Markers.ADOPTED,
                                "v0.6",
                                Markers.TEMPLATE,
                                Fingerprint.of("v0.6").hex())),
                Map.of());
        mirror.pods.written(own, System.nanoTime());
        KubeObject seated = patch(
                ResourceKind.NODE,
                node,
                "",
                Map.of("labels", Markers.labels(cluster.key(), member.shard())),
                Map.of(
                        "spec",
                        ResourceEncoder.nodeSpec(
                                cluster.key().name(), member.shard(), member.ordinal(), Optional.empty())));
        KubeObject noted = patch(
                ResourceKind.NODE,
                seated,
                STATUS,
                Map.of(),
                Map.of("status", ResourceEncoder.nodeStatus(member.status())));
        mirror.nodes.written(noted, System.nanoTime());
        release(ResourceKind.NODE, noted, NODE_FINALIZER);
    }

    @Override
    public ActionResult finish(ClusterDeclaration cluster) {
        return attempt(() -> {
            if (cluster.deleting()) {
                nodes(cluster).forEach(node -> release(ResourceKind.NODE, node, NODE_FINALIZER));
            } else {
                Map.of(ResourceKind.CONFIG_MAP, users(cluster), ResourceKind.SECRET, passwords(cluster))
                        .forEach((kind, name) -> find(kind, name)
                                .filter(object -> isOf(cluster, object))
                                .ifPresent(object -> delete(kind, object)));
            }
            release(ResourceKind.CLUSTER, itself(cluster), FINALIZER);
        });
    }

    private KubeObject itself(ClusterDeclaration cluster) {
        return find(ResourceKind.CLUSTER, ObjectName.of(cluster.key()))
                .filter(object -> object.uid().equals(cluster.uid()))
                .orElseThrow(() -> new Failure("the cluster is gone"));
    }

    private List<KubeObject> nodes(ClusterDeclaration cluster) {
        return body(api.get(ResourceKind.NODE.path(cluster.key().namespace()))).objects("items").stream()
                .filter(node -> isOf(cluster, node))
                .toList();
    }

    /** Returns the pod of a ValkeyNode if it runs and is meant to. */
    private Optional<KubeObject> pod(KubeObject node) {
        Set<String> owners = Set.of(node.uid(), Cached.owner(node).orElseThrow().uid());
        return find(ResourceKind.POD, node.objectName())
                .filter(pod -> !pod.terminating()
                        && pod.at("status").has(Map.of("phase", "Running"))
                        && pod.at("status").has("podIP"))
                .filter(pod -> pod.metadata().objects("ownerReferences").stream()
                        .anyMatch(owner -> owners.contains(owner.text("uid").orElse(""))));
    }

    private static ObjectName users(ClusterDeclaration cluster) {
        return new ObjectName(cluster.key().namespace(), cluster.key().name() + "-acl");
    }

    private static ObjectName passwords(ClusterDeclaration cluster) {
        return new ObjectName(cluster.key().namespace(), cluster.key().name() + "-operator-auth");
    }

    private static boolean isOf(ClusterDeclaration cluster, KubeObject object) {
        return Cached.owner(object)
                .filter(owner -> owner.uid().equals(cluster.uid()))
                .isPresent();
    }

    private KubeObject owned(ResourceKind kind, ObjectName name, ClusterDeclaration cluster) {
        return find(kind, name)
                .filter(object -> isOf(cluster, object))
                .orElseThrow(
                        () -> new Failure(kind.kind() + " " + name.name() + " is missing or belongs to somebody else"));
    }

    private Optional<KubeObject> find(ResourceKind kind, ObjectName name) {
        Answer answer = api.get(kind.path(name));
        return answer instanceof Answer.Reply reply && reply.notFound() ? Optional.empty() : Optional.of(body(answer));
    }

    private void release(ResourceKind kind, KubeObject object, String finalizer) {
        patch(
                kind,
                object,
                "",
                Map.of(
                        "finalizers",
                        object.metadata().words("finalizers").stream()
                                .filter(other -> !other.equals(finalizer))
                                .toList()),
                Map.of());
    }

    /** Changes an object only if it is as it was read. */
    private KubeObject patch(
            ResourceKind kind, KubeObject object, String subresource, Map<String, ?> metadata, Map<String, ?> rest) {
        Map<String, Object> guarded = new TreeMap<>(metadata);
        guarded.put("resourceVersion", object.resourceVersion());
        Map<String, Object> change = new TreeMap<>(rest);
        change.put("metadata", guarded);
        return body(api.merge(kind.path(object.objectName()) + subresource + OwnedWriter.MANAGER, change));
    }

    private void delete(ResourceKind kind, KubeObject object) {
        body(api.delete(kind.path(object.objectName()), Map.of("preconditions", Map.of("uid", object.uid()))));
    }

    private static KubeObject body(Answer answer) {
        if (answer instanceof Answer.Reply reply && reply.successful()) {
            return reply.body();
        }
        throw new Failure(answer.words());
    }

    private static ActionResult attempt(Runnable writes) {
        try {
            writes.run();
            return new ActionResult.Applied();
        } catch (Failure e) {
            return new ActionResult.Unknown(e.words);
        }
    }

    /** Ends a series of calls at the first that fails. This class catches it. */
    private static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final String words;

        Failure(String words) {
            super(words);
            this.words = words;
        }
    }
}
