package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.OtherServices;
import com.gomomento.valkey.operator.kubernetes.cache.TwinSlice;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.ClientManifests;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the objects by which clients find a cluster, each only over the version that its plan has seen. */
public record ClientWriter(OwnedWriter writer, Mirror mirror, OtherServices others) {

    public ActionResult run(ClusterDeclaration owner, ClientAction action) {
        if (!(action.object() instanceof ClientObject.EndpointSlice slice)) {
            return runAlone(owner, action);
        }
        // The twin is read first. So its write fails if another operator writes both in between.
        TwinSlice twin = TwinSlice.of(slice, owner, mirror);
        if (action instanceof ClientAction.Delete) {
            return twin.present()
                    .map(seen -> writer.delete(ResourceKind.ENDPOINT_SLICE, twin.name(), seen.uid(), Map.of()))
                    .filter(result -> !isDone(result))
                    .orElseGet(() -> runAlone(owner, action));
        }
        ActionResult result = runAlone(owner, action);
        boolean follows = !twin.isAsWanted()
                && isDone(result)
                && mirror.clientObjects(owner)
                        .like(slice)
                        .filter(seen -> seen.object().equals(slice))
                        .isPresent();
        if (!follows) {
            return result;
        }
        ActionResult ofTwin = write(owner, twin);
        return ofTwin instanceof ActionResult.AlreadyDone ? result : ofTwin;
    }

    private static boolean isDone(ActionResult result) {
        return result instanceof ActionResult.Applied || result instanceof ActionResult.AlreadyDone;
    }

    private ActionResult write(ClusterDeclaration owner, TwinSlice twin) {
        ResourceKind kind = ResourceKind.ENDPOINT_SLICE;
        Map<String, Object> manifest = manifest(owner, twin.wanted(), Optional.empty());
        OwnedObjects.metadata(manifest).put("name", twin.name().name());
        return twin.present()
                .map(seen -> writer.mergeUnlessOvertaken(
                        kind, twin.name(), "", metadata(manifest, seen.version()), manifest))
                .orElseGet(() -> writer.create(kind, owner, twin.name(), manifest)
                        .asResult(_ -> new ActionResult.AlreadyDone()));
    }

    private ActionResult runAlone(ClusterDeclaration owner, ClientAction action) {
        ResourceKind kind = ClientManifests.kind(action.object());
        ObjectName name = Names.forClients(owner.key(), action.object().suffix());
        return switch (action) {
            case ClientAction.Delete(ClientObject _, String uid) -> writer.delete(kind, name, uid, Map.of());
            case ClientAction.Write(ClientObject object, Optional<String> version)
            when version.isPresent() -> change(owner, object, version.get(), kind, name);
            case ClientAction.Write(ClientObject object, Optional<String> _) ->
                // An object that existed is in the mirror now, so the next plan can compare it.
                // Helm takes an object out of the watch when it applies its own labels.
                create(owner, object, kind, name)
                        .asResult(_ -> writer.others()
                                .leave(kind, owner, name, manifest(owner, object, Optional.empty()))
                                .orElseGet(ActionResult.AlreadyDone::new));
        };
    }

    /** A Service that takes the name of another asks for its cluster IP first. Kubernetes may have given that away meanwhile. */
    private Creation create(ClusterDeclaration owner, ClientObject object, ResourceKind kind, ObjectName name) {
        Map<String, Object> manifest = manifest(owner, object, Optional.empty());
        Optional<String> former = object instanceof ClientObject.Service
                ? others.formerAddress(owner.key(), name.name())
                : Optional.empty();
        if (former.isPresent()) {
            Creation creation = writer.create(kind, owner, name, ClientManifests.withClusterIp(manifest, former.get()));
            if (!(creation instanceof Creation.Failed(ActionResult.Rejected _))) {
                return creation;
            }
        }
        return writer.create(kind, owner, name, manifest);
    }

    private ActionResult change(
            ClusterDeclaration owner, ClientObject object, String version, ResourceKind kind, ObjectName name) {
        Optional<ClientObjects.Seen> before = atVersion(owner, object, version);
        if (before.isEmpty()) {
            return new ActionResult.AlreadyDone();
        }
        Map<String, Object> manifest = manifest(owner, object, before.map(ClientObjects.Seen::object));
        Map<String, Object> metadata = metadata(manifest, version);
        if (kind == ResourceKind.ENDPOINT_SLICE) {
            Map<String, Object> labels = new HashMap<>(new KubeObject(metadata).texts("labels"));
            // A null removes the label, so that a Service of somebody else no longer leads to these pods.
            labels.putIfAbsent(ClientManifests.SERVICE_NAME, null);
            metadata.put("labels", labels);
        } else {
            Optional<ActionResult> left = writer.others().leave(kind, owner, name, manifest);
            if (left.isPresent()) {
                return left.get();
            }
        }
        ActionResult result = writer.merge(kind, name, "", metadata, manifest);
        boolean overtaken = result instanceof ActionResult.Rejected(String reason)
                && !reason.endsWith(OwnedWriter.UNDONE)
                && atVersion(owner, object, version).isEmpty();
        return overtaken ? new ActionResult.AlreadyDone() : result;
    }

    private static Map<String, Object> metadata(Map<String, Object> manifest, String version) {
        SortedMap<String, Object> metadata = new TreeMap<>(OwnedObjects.metadata(manifest));
        metadata.keySet().retainAll(Set.of("labels", "annotations"));
        metadata.put("resourceVersion", version);
        return metadata;
    }

    private Map<String, Object> manifest(ClusterDeclaration owner, ClientObject object, Optional<ClientObject> before) {
        return ClientManifests.manifest(
                owner,
                object,
                before,
                name -> mirror.pod(owner, name),
                service -> mirror.ownsService(owner, service.of(owner.key())));
    }

    private Optional<ClientObjects.Seen> atVersion(ClusterDeclaration owner, ClientObject object, String version) {
        return mirror.clientObjects(owner)
                .like(object)
                .filter(seen -> seen.version().equals(version));
    }
}
