package com.gomomento.valkey.operator.kubernetes.v06;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives the objects of an adopted cluster the form in which v0.6 can go on with them. */
record V06Undo(V06Calls calls, Mirror mirror) implements AdoptionPort.Undo {
    @Override
    public ActionResult mark(ClusterDeclaration cluster, Optional<Instant> since) {
        return V06Calls.attempt(() -> {
            KubeObject object = calls.itself(cluster);
            if (object.metadata().at("annotations").has(Markers.ADOPTED)) {
                annotate(
                        object,
                        since.map(time -> Map.<String, Object>of(
                                        Markers.GOING_BACK, Long.toString(time.getEpochSecond())))
                                .orElseGet(() -> removing(Markers.GOING_BACK)));
            }
        });
    }

    @Override
    public Optional<SecretText> replicationPassword(ClusterDeclaration cluster) {
        try {
            KubeObject secret = calls.owned(ResourceKind.SECRET, V06Calls.passwords(cluster), cluster);
            return Optional.ofNullable(MirrorEntries.wholeSecret(secret).data().get("repl-password"))
                    .map(SecretText::of);
        } catch (V06Calls.Failure e) {
            return Optional.empty();
        }
    }

    @Override
    public ActionResult restore(ClusterDeclaration cluster) {
        return V06Calls.attempt(() -> {
            KubeObject marked = calls.itself(cluster);
            if (!marked.metadata().at("annotations").has(Markers.GOING_BACK)) {
                return;
            }
            KubeObject object = annotate(marked, removing(Markers.ADOPTED));
            // The Service comes before the pods, or it would select none for a moment.
            calls.find(ResourceKind.SERVICE, Names.service(cluster.key()))
                    .filter(service -> V06Calls.isOf(cluster, service))
                    .ifPresent(service -> calls.patch(
                            ResourceKind.SERVICE,
                            service,
                            "",
                            Map.of(),
                            Map.of("spec", Map.of("selector", removing(Markers.MANAGED_BY)))));
            calls.nodes(cluster).forEach(this::restore);
            // v0.6 could not read some of these fields, and the others would go stale.
            Map<String, Object> status =
                    removing(object.at("status").fields().keySet().toArray(String[]::new));
            status.keySet().removeAll(Set.of("formedAt", "targetSpec"));
            KubeObject autoscaling = object.at("status").at("autoscaling");
            if (autoscaling.has("desiredShards")) {
                // Without it, v0.9 might go back to spec.shards.
                Map<String, Object> others =
                        removing(autoscaling.fields().keySet().toArray(String[]::new));
                others.remove("desiredShards");
                status.put("autoscaling", others);
            }
            status.put("state", ClusterState.ACTIVE.word());
            annotate(calls.patchStatus(ResourceKind.CLUSTER, object, status), removing(Markers.GOING_BACK));
        });
    }

    /** Without the label {@link Markers#MANAGED_BY}, the pod also leaves the operator's PodDisruptionBudget. */
    private void restore(KubeObject node) {
        Map<String, Object> labels = removing(Markers.MANAGED_BY, Markers.SHARD, Markers.NODE, Markers.ROLE);
        node.at("spec").number("shardIndex").ifPresent(index -> labels.put(Markers.SHARD_INDEX, index.toString()));
        Map<String, Object> owner = new TreeMap<>(
                OwnedObjects.ownerReference(ValkeyKind.NODE, node.objectName().name(), node.uid()));
        // Where admission checks owners, this would need a right on the finalizers of ValkeyNodes.
        owner.remove("blockOwnerDeletion");
        Map<String, Object> metadata = Map.of("labels", labels, "ownerReferences", List.of(owner));
        calls.pod(node).ifPresent(pod -> calls.patchMetadata(ResourceKind.POD, pod, metadata));
        List<String> finalizers = Stream.concat(
                        node.metadata().words("finalizers").stream(), Stream.of(V06Calls.NODE_FINALIZER))
                .distinct()
                .toList();
        calls.patch(
                ResourceKind.NODE,
                node,
                "",
                Map.of("labels", labels, "finalizers", finalizers),
                Map.of("spec", removing("shard", "ordinal")));
    }

    /** Stores the result in the mirror at once. Otherwise the planner would take one more step. */
    private KubeObject annotate(KubeObject cluster, Map<String, Object> annotations) {
        KubeObject changed = calls.patchMetadata(ResourceKind.CLUSTER, cluster, Map.of("annotations", annotations));
        mirror.clusters.written(changed, System.nanoTime());
        return changed;
    }

    /** Returns a merge patch that removes these fields. */
    static Map<String, Object> removing(String... names) {
        Map<String, Object> patch = new TreeMap<>();
        Stream.of(names).forEach(name -> patch.put(name, null));
        return patch;
    }
}
