package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ObjectPort;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.NewObjectMetadata;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the labels and annotations of a cluster's objects, and takes or deletes what an earlier cluster of its name has left. */
public record ObjectWriter(OwnedWriter writer, ParallelActions parallel, InstantSource clock) implements ObjectPort {

    @Override
    public List<ActionResult> run(ClusterDeclaration owner, List<ObjectAction> actions) {
        if (actions.stream().allMatch(ObjectAction.Mark.class::isInstance)) {
            return parallel.all(actions, action -> run(owner, action, KubeObject.EMPTY));
        }
        // An orphaning deletion of the cluster also removes owner references. If the cluster took those objects back,
        // they would be deleted with it.
        Answer answer = writer.fetch(ResourceKind.CLUSTER, ObjectName.of(owner.key()));
        if (!answer.conclusive()) {
            return Collections.nCopies(actions.size(), answer.asResult());
        }
        KubeObject cluster = answer.body();
        return cluster.uid().equals(owner.uid()) && !cluster.terminating()
                ? parallel.all(actions, action -> run(owner, action, cluster))
                : Collections.nCopies(actions.size(), new ActionResult.AlreadyDone());
    }

    /** {@code cluster} is the ValkeyCluster as it was just read. A {@code Mark} does not use it. */
    private ActionResult run(ClusterDeclaration owner, ObjectAction action, KubeObject cluster) {
        return switch (action) {
            case ObjectAction.Mark mark -> {
                Map<String, Object> labels = patch(mark.change().labels());
                Map<String, Object> annotations = patch(mark.change().annotations());
                yield merge(owner, mark.object(), Map.of("labels", labels, "annotations", annotations));
            }
            case ObjectAction.Take(ObjectRef object) -> {
                List<Map<String, Object>> owners = List.of(OwnedObjects.ownerReference(owner));
                yield merge(owner, object, Map.of("resourceVersion", object.version(), "ownerReferences", owners));
            }
            case ObjectAction.Delete(ObjectRef object) ->
                writer.deleteUnchanged(
                        NewObjectMetadata.kind(object.kind()),
                        name(owner, object),
                        object.uid(),
                        object.version(),
                        Map.of());
            case ObjectAction.Resume resume ->
                cluster.at("status").has("formedAt")
                        ? new ActionResult.AlreadyDone()
                        : resume(owner, resume, cluster.resourceVersion());
        };
    }

    private ActionResult merge(ClusterDeclaration owner, ObjectRef object, Map<String, Object> fields) {
        ResourceKind kind = NewObjectMetadata.kind(object.kind());
        SortedMap<String, Object> metadata = new TreeMap<>(fields);
        metadata.put("uid", object.uid());
        return writer.mergeUnlessOvertaken(kind, name(owner, object), "", metadata, Map.of());
    }

    private ActionResult resume(ClusterDeclaration owner, ObjectAction.Resume resume, String version) {
        Map<String, Object> status = new TreeMap<>();
        if (resume.served()) {
            status.putAll(ResourceEncoder.formed(clock.instant()));
            status.putAll(Map.of("state", ClusterState.UPDATING.word(), "conditions", List.of()));
        }
        resume.shards()
                .ifPresent(shards -> status.put("autoscaling", Map.of("desiredShards", shards, "shards", shards)));
        return writer.mergeUnlessOvertaken(
                ResourceKind.CLUSTER,
                ObjectName.of(owner.key()),
                "/status",
                Map.of("resourceVersion", version),
                Map.of("status", status));
    }

    /** A null removes the key. */
    private static Map<String, Object> patch(Map<String, Optional<String>> change) {
        Map<String, Object> patch = new TreeMap<>();
        change.forEach((name, value) -> patch.put(name, value.orElse(null)));
        return patch;
    }

    private static ObjectName name(ClusterDeclaration owner, ObjectRef object) {
        return new ObjectName(owner.key().namespace(), object.name());
    }
}
