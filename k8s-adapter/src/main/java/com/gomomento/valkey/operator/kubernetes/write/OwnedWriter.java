package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.NewObjectMetadata;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.objects.PodSizing;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Writes only objects that the cluster's UID owns (invariant S14). New objects are created and never applied, because
 * an apply could overwrite an object of somebody else. Every later write contains the object's UID, which the API
 * server checks. The result of each write is stored in the mirror at once.
 */
public final class OwnedWriter {

    public static final String OLD_CRDS = "the CRDs are older than this operator: kubectl apply -f deploy/crds";

    public static final String MANAGER = "?fieldManager=" + Markers.OPERATOR;

    static final String UNDONE = " did not keep the change; an admission webhook may have undone it";
    private static final int FORBIDDEN = 403;

    /** The changed object would be invalid, for instance with two ports of the same name. */
    private static final int UNPROCESSABLE = 422;

    private final ApiServer api;
    private final Mirror mirror;

    public OwnedWriter(ApiServer api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
    }

    /** The outcome of creating an object. */
    sealed interface Creation {
        /** The object was created. */
        record Made(KubeObject object) implements Creation {}

        /** An object with this name already existed and belongs to this cluster. */
        record Existed(KubeObject object) implements Creation {}

        /** The object was not created, or the API server did not say. */
        record Failed(ActionResult result) implements Creation {}
    }

    /** What is known of a pod that is no longer in the watch. */
    enum Stray {
        /** The pod exists and has its label again, so the watch will report it. */
        RECLAIMED,
        /** The pod does not exist, or no cluster owns it any more. */
        GONE,
        /** The pod may exist, but its label could not be restored yet. */
        UNSETTLED
    }

    /** Creates an object. If the name is taken, finds out whether the existing object belongs to this cluster. */
    Creation create(ResourceKind kind, ClusterDeclaration owner, ObjectName name, Map<String, ?> body) {
        Answer answer = api.post(
                kind.path(name.namespace()) + MANAGER,
                NewObjectMetadata.on(NewObjectMetadata.kind(kind).orElseThrow(), owner, body));
        if (answer instanceof Answer.Reply reply && reply.successful()) {
            mirror.of(kind).written(reply.body(), System.nanoTime());
            return new Creation.Made(reply.body());
        }
        return answer instanceof Answer.Reply reply && reply.alreadyExists()
                ? existing(kind, owner, name)
                : new Creation.Failed(result(kind, answer));
    }

    /** Creates an object. If this cluster already has it, resets the fields that the operator sets. */
    ActionResult apply(ResourceKind kind, ClusterDeclaration owner, ObjectName name, Map<String, Object> body) {
        Optional<String> seen = mirror.of(kind)
                .get(name)
                .filter(object -> object.ownedBy(owner.uid()))
                .map(Cached::uid);
        if (seen.isPresent()) {
            return applyOver(kind, name, seen.get(), body);
        }
        return switch (create(kind, owner, name, body)) {
            case Creation.Made _ -> new ActionResult.Applied();
            case Creation.Existed(KubeObject object) when object.has(body) -> new ActionResult.AlreadyDone();
            case Creation.Existed(KubeObject object) -> applyOver(kind, name, object.uid(), body);
            case Creation.Failed(ActionResult result) -> result;
        };
    }

    /** Changes only the given fields, and only if the object still has the UID in {@code metadata}. */
    ActionResult merge(
            ResourceKind kind,
            ObjectName name,
            String subresource,
            SortedMap<String, Object> metadata,
            Map<String, ?> rest) {
        SortedMap<String, Object> body = new TreeMap<>(rest);
        body.put("metadata", metadata);
        return write(kind, name, body, () -> api.merge(kind.path(name) + subresource + MANAGER, body));
    }

    /** Like {@link #merge}, but the result is {@code AlreadyDone} if the object is gone or has another version than {@code metadata}. */
    ActionResult mergeUnlessOvertaken(
            ResourceKind kind,
            ObjectName name,
            String subresource,
            SortedMap<String, Object> metadata,
            Map<String, ?> rest) {
        SortedMap<String, Object> body = new TreeMap<>(rest);
        body.put("metadata", metadata);
        Optional<String> before = knownVersion(kind, name);
        Answer answer = api.merge(kind.path(name) + subresource + MANAGER, body);
        ActionResult result = written(kind, name, body, before, answer);
        return answer instanceof Answer.Reply reply && (reply.conflict() || reply.notFound())
                ? new ActionResult.AlreadyDone()
                : result;
    }

    /**
     * Changes the resources of a pod's container, through the subresource that leaves its process running. Does nothing if the pod
     * has changed since {@code version}.
     */
    ActionResult resize(ObjectName pod, String version, Map<String, ?> container) {
        Map<String, Object> metadata = Map.of("resourceVersion", version);
        SortedMap<String, Object> body =
                new TreeMap<>(Map.of("metadata", metadata, "spec", Map.of("containers", List.of(container))));
        Answer answer = api.mergeByName(ResourceKind.POD.path(pod) + "/resize" + MANAGER, body);
        if (!(answer instanceof Answer.Reply reply)) {
            return answer.asResult();
        }
        if (reply.conflict()) {
            fetch(ResourceKind.POD, pod);
            return new ActionResult.AlreadyDone();
        }
        if (!reply.successful()) {
            return answer.asResult();
        }
        mirror.of(ResourceKind.POD).written(reply.body(), System.nanoTime());
        // Admission may have put the old size back, so that nothing has changed. The planner counts such tries.
        return version.equals(reply.body().resourceVersion()) && PodSizing.asksFor(reply.body(), container)
                ? new ActionResult.AlreadyDone()
                : new ActionResult.Applied();
    }

    /** Deletes an object if it still has this UID. */
    ActionResult delete(ResourceKind kind, ObjectName name, String uid, Map<String, ?> options) {
        return deleted(kind, name, uid, sendDelete(kind, name, Map.of("uid", uid), options));
    }

    /** Deletes an object if it hasn't changed since {@code version}. Otherwise reads it again, for the next plan. */
    ActionResult deleteUnchanged(
            ResourceKind kind, ObjectName name, String uid, String version, Map<String, ?> options) {
        Map<String, String> same = Map.of("uid", uid, "resourceVersion", version);
        Answer answer = sendDelete(kind, name, same, options);
        if (answer instanceof Answer.Reply reply && reply.conflict()) {
            fetch(kind, name);
            return new ActionResult.AlreadyDone();
        }
        return deleted(kind, name, uid, answer);
    }

    private Answer sendDelete(
            ResourceKind kind, ObjectName name, Map<String, String> preconditions, Map<String, ?> options) {
        SortedMap<String, Object> body = new TreeMap<>(options);
        body.put("apiVersion", "v1");
        body.put("kind", "DeleteOptions");
        body.put("preconditions", preconditions);
        body.put("propagationPolicy", "Background");
        return api.delete(kind.path(name), body);
    }

    private ActionResult deleted(ResourceKind kind, ObjectName name, String uid, Answer answer) {
        if (!(answer instanceof Answer.Reply reply)) {
            return answer.asResult();
        }
        if (reply.notFound() || reply.conflict()) {
            mirror.of(kind).knownGone(name, uid, System.nanoTime());
            return new ActionResult.AlreadyDone();
        }
        if (reply.successful()) {
            if (stays(reply.body(), kind)) {
                mirror.of(kind).written(reply.body(), System.nanoTime());
            } else {
                mirror.of(kind).knownGone(name, uid, System.nanoTime());
            }
        }
        return result(kind, answer);
    }

    /**
     * Reads an object directly from the API server and updates the mirror. Objects without an owner are not stored,
     * except ValkeyClusters, ValkeyBackups and the claims that the watch reports.
     */
    public Answer fetch(ResourceKind kind, ObjectName name) {
        Optional<String> known = mirror.of(kind).get(name).map(Cached::uid);
        Answer answer = api.get(kind.path(name));
        if (answer instanceof Answer.Reply reply && reply.notFound()) {
            known.ifPresent(uid -> mirror.of(kind).knownGone(name, uid, System.nanoTime()));
        }
        if (answer instanceof Answer.Reply reply
                && reply.successful()
                && (kind == ResourceKind.CLUSTER
                        || kind == ResourceKind.BACKUP
                        || (kind == ResourceKind.CLAIM
                                ? VolumeClaimManifests.isWatched(reply.body())
                                : Cached.owner(reply.body()).isPresent()))) {
            mirror.of(kind).seen(reply.body(), System.nanoTime());
        }
        return answer;
    }

    /**
     * Restores the label that the watch selects by, if the object still exists and a cluster owns it. An object that is
     * gone stays in the mirror, so that the caller can remove it and report the change.
     */
    Stray reclaim(ResourceKind kind, ObjectName name, String uid) {
        if (!(api.get(kind.path(name)) instanceof Answer.Reply reply)) {
            return Stray.UNSETTLED;
        }
        if (!reply.successful()) {
            return reply.notFound() ? Stray.GONE : Stray.UNSETTLED;
        }
        if (!reply.body().uid().equals(uid) || Cached.owner(reply.body()).isEmpty()) {
            return Stray.GONE;
        }
        mirror.of(kind).seen(reply.body(), System.nanoTime());
        SortedMap<String, Object> metadata =
                new TreeMap<>(Map.of("uid", uid, "labels", Map.of(Markers.MANAGED_BY, Markers.OPERATOR)));
        return switch (merge(kind, name, "", metadata, Map.of())) {
            case ActionResult.Applied _, ActionResult.AlreadyDone _, ActionResult.Told _ -> Stray.RECLAIMED;
            case ActionResult.Rejected _, ActionResult.Unknown _ -> Stray.UNSETTLED;
        };
    }

    /** Returns the pods of servers that the cluster owns, according to the mirror. */
    List<PodView> pods(ClusterDeclaration owner) {
        return mirror.pods.ownedBy(owner.key().namespace(), owner.uid()).stream()
                .flatMap(pod -> Mirror.readable(pod.value()).stream())
                .toList();
    }

    /** True if, according to the mirror, another owner or nobody owns the object with this UID. */
    boolean belongsToAnother(ResourceKind kind, ObjectName name, String uid, ClusterDeclaration owner) {
        return mirror.of(kind)
                .get(name)
                .filter(object -> object.uid().equals(uid) && !object.ownedBy(owner.uid()))
                .isPresent();
    }

    static ActionResult foreign(ResourceKind kind, ObjectName name) {
        return new ActionResult.Rejected(kind.kind() + " " + name.name() + " exists and belongs to somebody else");
    }

    /**
     * The result for an object that looks like ours but has no owner. It may be a copy made by somebody else, or
     * leftover pods may still use it. So a person has to decide.
     */
    private static ActionResult ownerless(ResourceKind kind, ObjectName name) {
        return new ActionResult.Rejected(kind.kind() + " " + name.name()
                + " exists and has no owner, as after a restored backup; delete it if nothing uses it");
    }

    static ActionResult terminating(ResourceKind kind, ObjectName name) {
        return new ActionResult.Rejected(kind.kind() + " " + name.name() + " is being deleted");
    }

    /** Finds out whose object has this name. */
    Creation existing(ResourceKind kind, ClusterDeclaration owner, ObjectName name) {
        Answer answer = fetch(kind, name);
        if (!(answer instanceof Answer.Reply reply) || !reply.successful()) {
            return new Creation.Failed(result(kind, answer));
        }
        boolean ours = Cached.owner(reply.body())
                .filter(found -> found.uid().equals(owner.uid()))
                .isPresent();
        if (ours) {
            return new Creation.Existed(reply.body());
        }
        return new Creation.Failed(leftOver(reply.body()) ? ownerless(kind, name) : foreign(kind, name));
    }

    /**
     * True if the object has the operator's label but no owner. This happens after (1) a restored backup, or (2) a
     * cluster deletion that kept the cluster's objects.
     */
    private static boolean leftOver(KubeObject object) {
        KubeObject metadata = object.metadata();
        return metadata.objects("ownerReferences").isEmpty()
                && Markers.OPERATOR.equals(metadata.texts("labels").get(Markers.MANAGED_BY));
    }

    /**
     * Applies {@code body} by force. The cluster owns the object, so the operator's values replace changes that others
     * made to these fields. All other fields stay as they are.
     */
    private ActionResult applyOver(ResourceKind kind, ObjectName name, String uid, Map<String, Object> body) {
        SortedMap<String, Object> metadata = new TreeMap<>(OwnedObjects.metadata(body));
        metadata.put("uid", uid);
        SortedMap<String, Object> guarded = new TreeMap<>(body);
        guarded.put("metadata", metadata);
        return write(kind, name, body, () -> {
            Answer answer = api.apply(kind.path(name) + MANAGER + "&force=true", guarded);
            return answer instanceof Answer.Reply reply && reply.code() == UNPROCESSABLE
                    ? api.merge(kind.path(name) + MANAGER, mergePatch(kind, guarded))
                    : answer;
        });
    }

    /**
     * Returns a merge patch for an object that can't be applied. An apply keeps what others have added, and the API
     * server refuses some combinations. Examples are two ports with the same name, or {@code minAvailable} beside
     * {@code maxUnavailable}. A merge patch replaces whole lists, and its nulls remove fields.
     */
    private static SortedMap<String, Object> mergePatch(ResourceKind kind, SortedMap<String, Object> body) {
        SortedMap<String, Object> mergePatch = new TreeMap<>(body);
        if (kind == ResourceKind.DISRUPTION_BUDGET && body.get("spec") instanceof Map<?, ?> spec) {
            Map<Object, Object> budget = new HashMap<>(spec);
            // A null removes the field.
            budget.put("maxUnavailable", Optional.empty().orElse(null));
            mergePatch.put("spec", budget);
        }
        return mergePatch;
    }

    /**
     * Sends a write and stores the result in the mirror. If the object is gone or has changed, reads it again.
     *
     * @return {@code AlreadyDone} if the object's version stayed the same; {@code Rejected} if the API server accepted
     *     the write but the object still lacks something in {@code asked}
     */
    private ActionResult write(ResourceKind kind, ObjectName name, Map<String, Object> asked, Supplier<Answer> call) {
        Optional<String> before = knownVersion(kind, name);
        return written(kind, name, asked, before, call.get());
    }

    /** Must be asked before a write, because the watch may bring the new version earlier than the answer does. */
    private Optional<String> knownVersion(ResourceKind kind, ObjectName name) {
        return mirror.of(kind).get(name).map(Cached::resourceVersion);
    }

    private ActionResult written(
            ResourceKind kind, ObjectName name, Map<String, Object> asked, Optional<String> before, Answer answer) {
        if (answer instanceof Answer.Reply reply && (reply.notFound() || reply.conflict())) {
            fetch(kind, name);
        }
        if (!(answer instanceof Answer.Reply reply && reply.successful())) {
            return result(kind, answer);
        }
        mirror.of(kind).written(reply.body(), System.nanoTime());
        Optional<String> lost = KeptFields.whyNot(kind.kind() + " " + name.name(), asked, reply.body());
        if (lost.isPresent()) {
            return new ActionResult.Rejected(lost.get());
        }
        return before.equals(Optional.of(reply.body().resourceVersion()))
                ? new ActionResult.AlreadyDone()
                : new ActionResult.Applied();
    }

    /**
     * True if the object still exists after a delete, because it has a grace period or finalizers. The answer to a
     * delete then contains the object. Otherwise it contains a Status or the object's last state.
     */
    private static boolean stays(KubeObject body, ResourceKind kind) {
        KubeObject metadata = body.metadata();
        boolean isObject = body.text("kind").equals(Optional.of(kind.kind()));
        boolean graceful = metadata.number("deletionGracePeriodSeconds").orElse(0L) > 0;
        return isObject && body.terminating() && (graceful || metadata.fields().containsKey("finalizers"));
    }

    /**
     * Turns an answer into a result. An error about a Secret may quote its content, so only the code and reason are
     * kept (invariant S19).
     */
    private static ActionResult result(ResourceKind kind, Answer answer) {
        if (kind == ResourceKind.SECRET
                && answer instanceof Answer.Reply reply
                && !reply.successful()
                && reply.code() != FORBIDDEN
                && !reply.notFound()) {
            String text = "the Secret was refused: " + reply.code() + " " + reply.reason();
            return reply.code() >= 500 ? new ActionResult.Unknown(text) : new ActionResult.Rejected(text);
        }
        return answer.asResult();
    }
}
