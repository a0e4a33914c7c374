package com.gomomento.valkey.operator.kubernetes.v06;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.MirrorAdmission;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import com.gomomento.valkey.operator.kubernetes.write.PodPatches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Calls for the objects that v0.6 has made. These lack the label by which the operator watches, so they are read directly. */
record V06Calls(ApiServer api) {
    static final String NODE_FINALIZER = Markers.PREFIX + "node-cleanup";
    static final String STATUS = "/status";

    KubeObject itself(ClusterDeclaration cluster) {
        return find(ResourceKind.CLUSTER, ObjectName.of(cluster.key()))
                .filter(object -> object.uid().equals(cluster.uid()))
                .orElseThrow(() -> new Failure("the cluster is gone"));
    }

    List<KubeObject> nodes(ClusterDeclaration cluster) {
        List<KubeObject> nodes = new ArrayList<>();
        try {
            api.lists().read(ResourceKind.NODE.path(cluster.key().namespace()), node -> {
                if (isOf(cluster, node)) {
                    nodes.add(whole(node));
                }
                if (nodes.size() > MirrorAdmission.MOST_PER_CLUSTER) {
                    throw new Failure("the cluster has more than " + MirrorAdmission.MOST_PER_CLUSTER + " ValkeyNodes");
                }
            });
        } catch (WatchFailure e) {
            throw new Failure(e.reason());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("interrupted");
        }
        return nodes;
    }

    private static KubeObject whole(KubeObject object) {
        Optional<String> tooLarge = object.tooLarge("");
        if (tooLarge.isPresent()) {
            throw new Failure(object.objectName().name() + ": " + tooLarge.get());
        }
        return object;
    }

    /** Returns the pod of a ValkeyNode if it runs and is meant to. */
    Optional<KubeObject> pod(KubeObject node) {
        Set<String> owners = Set.of(node.uid(), Cached.owner(node).orElseThrow().uid());
        return find(ResourceKind.POD, node.objectName())
                .filter(pod -> !pod.terminating()
                        && pod.at("status").hasText("phase", "Running")
                        && pod.at("status").has("podIP"))
                .filter(pod -> pod.metadata().objects("ownerReferences").stream()
                        .anyMatch(owner -> owners.contains(owner.text("uid").orElse(""))));
    }

    static ObjectName users(ClusterDeclaration cluster) {
        return new ObjectName(cluster.key().namespace(), cluster.key().name() + "-acl");
    }

    static ObjectName passwords(ClusterDeclaration cluster) {
        return new ObjectName(cluster.key().namespace(), cluster.key().name() + "-operator-auth");
    }

    static boolean isOf(ClusterDeclaration cluster, KubeObject object) {
        return Cached.isOwnedBy(object, cluster.uid());
    }

    KubeObject owned(ResourceKind kind, ObjectName name, ClusterDeclaration cluster) {
        return find(kind, name)
                .filter(object -> isOf(cluster, object))
                .orElseThrow(
                        () -> new Failure(kind.kind() + " " + name.name() + " is missing or belongs to somebody else"));
    }

    Optional<KubeObject> find(ResourceKind kind, ObjectName name) {
        Answer answer = api.get(kind.path(name));
        return answer.notFound() ? Optional.empty() : Optional.of(body(answer));
    }

    void release(ResourceKind kind, KubeObject object, String finalizer) {
        List<String> others = object.metadata().words("finalizers").stream()
                .filter(other -> !other.equals(finalizer))
                .toList();
        patchMetadata(kind, object, Map.of("finalizers", others));
    }

    KubeObject patchMetadata(ResourceKind kind, KubeObject object, Map<String, ?> metadata) {
        return patch(kind, object, "", metadata, Map.of());
    }

    KubeObject patchStatus(ResourceKind kind, KubeObject object, Map<String, ?> status) {
        return patch(kind, object, STATUS, Map.of(), Map.of("status", status));
    }

    /** Changes an object only if it is as it was read. */
    KubeObject patch(
            ResourceKind kind, KubeObject object, String subresource, Map<String, ?> metadata, Map<String, ?> rest) {
        Map<String, Object> guarded = new TreeMap<>(metadata);
        guarded.put("resourceVersion", object.resourceVersion());
        Map<String, Object> change = OwnedWriter.withMetadata(rest, guarded);
        return body(PodPatches.merge(api, kind, object.objectName(), subresource, change));
    }

    void delete(ResourceKind kind, KubeObject object) {
        body(api.delete(kind.path(object.objectName()), Map.of("preconditions", Map.of("uid", object.uid()))));
    }

    static KubeObject body(Answer answer) {
        if (answer.successful()) {
            return whole(answer.body());
        }
        throw new Failure(answer.words());
    }

    static ActionResult attempt(Runnable writes) {
        try {
            writes.run();
            return new ActionResult.Applied();
        } catch (Failure e) {
            return new ActionResult.Unknown(e.words);
        }
    }

    /** Ends a series of calls at the first that fails. {@link #attempt} catches it. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;
        final String words;

        Failure(String words) {
            super(words);
            this.words = words;
        }
    }
}
