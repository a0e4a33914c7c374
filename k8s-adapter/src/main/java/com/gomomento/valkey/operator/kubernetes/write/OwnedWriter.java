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
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.NewObjectMetadata;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.objects.ServerLimitsReader;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Writes only objects that the cluster's UID owns (invariant S14). New objects are created and never applied, because
 * an apply could overwrite an object of somebody else. Every later write contains the object's UID, which the API
 * server checks. The result of each write is stored in the mirror at once.
 */
public final class OwnedWriter {

    public static final String OLD_CRDS = "the CRDs are older than this operator: kubectl apply -f deploy/crds";

    public static final String MANAGER = "?fieldManager=" + Markers.OPERATOR;

    static final String UNDONE = " did not keep the change; an admission webhook may have undone it";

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

        /** Returns the result of the action. {@code ifExisted} decides it from the object that was there. */
        default ActionResult asResult(Function<KubeObject, ActionResult> ifExisted) {
            return switch (this) {
                case Made _ -> new ActionResult.Applied();
                case Existed(KubeObject object) -> ifExisted.apply(object);
                case Failed(ActionResult result) -> result;
            };
        }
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
        Answer answer = post(kind, owner, name.namespace(), body);
        if (answer.successful()) {
            return new Creation.Made(answer.body());
        }
        return answer.alreadyExists() ? existing(kind, owner, name) : new Creation.Failed(result(kind, answer));
    }

    Creation create(ResourceKind kind, ClusterDeclaration owner, HasMetadata object) {
        return create(kind, owner, ObjectName.of(object), Models.fields(object));
    }

    /** Sends a new object with the cluster's common labels and annotations, and stores it in the mirror if it was created. */
    Answer post(ResourceKind kind, ClusterDeclaration owner, String namespace, Map<String, ?> body) {
        Answer answer = api.post(
                kind.path(namespace) + MANAGER,
                NewObjectMetadata.on(NewObjectMetadata.kind(kind).orElseThrow(), owner, body));
        if (answer.successful()) {
            mirror.of(kind).written(answer.body(), System.nanoTime());
        }
        return answer;
    }

    /** Returns a copy of {@code rest} with this metadata. */
    public static SortedMap<String, Object> withMetadata(Map<String, ?> rest, Map<String, ?> metadata) {
        SortedMap<String, Object> body = new TreeMap<>(rest);
        body.put("metadata", metadata);
        return body;
    }

    /** Creates an object. If this cluster already has it, resets the fields that the operator sets. */
    ActionResult apply(ResourceKind kind, ClusterDeclaration owner, ObjectName name, Map<String, Object> body) {
        Optional<String> seen = ownUid(kind, owner, name);
        if (seen.isPresent()) {
            return applyOver(kind, owner, name, seen.get(), body);
        }
        return create(kind, owner, name, body)
                .asResult(object -> object.has(body)
                        ? new ActionResult.AlreadyDone()
                        : applyOver(kind, owner, name, object.uid(), body));
    }

    ActionResult apply(ResourceKind kind, ClusterDeclaration owner, HasMetadata object) {
        return apply(kind, owner, ObjectName.of(object), Models.fields(object));
    }

    /** Changes only the given fields, and only if the object still has the UID in {@code metadata}. */
    ActionResult merge(
            ResourceKind kind, ObjectName name, String subresource, Map<String, Object> metadata, Map<String, ?> rest) {
        Map<String, Object> body = withMetadata(rest, metadata);
        Optional<String> before = knownVersion(kind, name);
        return written(kind, name, body, before, PodPatches.merge(api, kind, name, subresource, body));
    }

    /** Like {@link #merge}, but the result is {@code AlreadyDone} if the object is gone or has another version than {@code metadata}. */
    ActionResult mergeUnlessOvertaken(
            ResourceKind kind, ObjectName name, String subresource, Map<String, Object> metadata, Map<String, ?> rest) {
        Map<String, Object> body = withMetadata(rest, metadata);
        Optional<String> before = knownVersion(kind, name);
        Answer answer = PodPatches.merge(api, kind, name, subresource, body);
        if (!answer.conflict() && !answer.notFound()) {
            return written(kind, name, body, before, answer);
        }
        // After AlreadyDone, callers rely on the mirror to show the object as it is.
        Answer now = fetch(kind, name);
        return now.successful() || now.notFound() ? new ActionResult.AlreadyDone() : result(kind, now);
    }

    /**
     * Changes the resources of a pod's container, through the subresource that leaves its process running. Does nothing if the pod
     * has changed since {@code version}.
     */
    ActionResult resize(ObjectName pod, String version, Map<String, ?> container) {
        Map<String, Object> metadata = Map.of("resourceVersion", version);
        Map<String, Object> body = Map.of("metadata", metadata, "spec", Map.of("containers", List.of(container)));
        Answer answer = PodPatches.resize(api, pod, body);
        if (answer.conflict()) {
            fetch(ResourceKind.POD, pod);
            return new ActionResult.AlreadyDone();
        }
        if (!answer.successful()) {
            return answer.asResult();
        }
        mirror.of(ResourceKind.POD).written(answer.body(), System.nanoTime());
        // Admission may have put the old size back, so that nothing has changed. The planner counts such tries.
        return version.equals(answer.body().resourceVersion()) && ServerLimitsReader.asksFor(answer.body(), container)
                ? new ActionResult.AlreadyDone()
                : new ActionResult.Applied();
    }

    /** Deletes an object if it still has this UID. */
    ActionResult delete(ResourceKind kind, ObjectName name, String uid, Map<String, ?> options) {
        return deleted(kind, name, uid, sendDelete(kind, name, Map.of("uid", uid), options));
    }

    /** Deletes an object if the mirror shows that this cluster owns it. */
    ActionResult deleteOwn(ResourceKind kind, ClusterDeclaration owner, ObjectName name) {
        return ownUid(kind, owner, name)
                .map(uid -> delete(kind, name, uid, Map.of()))
                .orElseGet(ActionResult.AlreadyDone::new);
    }

    private Optional<String> ownUid(ResourceKind kind, ClusterDeclaration owner, ObjectName name) {
        return mirror.of(kind)
                .get(name)
                .filter(object -> object.ownedBy(owner.uid()))
                .map(Cached::uid);
    }

    /** Deletes an object if it hasn't changed since {@code version}. Otherwise reads it again, for the next plan. */
    ActionResult deleteUnchanged(
            ResourceKind kind, ObjectName name, String uid, String version, Map<String, ?> options) {
        Map<String, String> same = Map.of("uid", uid, "resourceVersion", version);
        Answer answer = sendDelete(kind, name, same, options);
        if (answer.conflict()) {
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
        if (answer.notFound() || answer.conflict()) {
            mirror.of(kind).knownGone(name, uid, System.nanoTime());
            return new ActionResult.AlreadyDone();
        }
        if (answer.successful()) {
            if (stays(answer.body(), kind)) {
                mirror.of(kind).written(answer.body(), System.nanoTime());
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
        if (answer.notFound()) {
            known.ifPresent(uid -> mirror.of(kind).knownGone(name, uid, System.nanoTime()));
        }
        boolean stored = kind == ResourceKind.CLAIM
                ? VolumeClaimManifests.isWatched(answer.body())
                : kind == ResourceKind.CLUSTER
                        || kind == ResourceKind.BACKUP
                        || Cached.owner(answer.body()).isPresent();
        if (answer.successful() && stored) {
            mirror.of(kind).seen(answer.body(), System.nanoTime());
        }
        return answer;
    }

    /**
     * Restores the label that the watch selects by, if the object still exists and a cluster owns it. An object that is
     * gone stays in the mirror, so that the caller can remove it and report the change.
     */
    Stray reclaim(ResourceKind kind, ObjectName name, String uid) {
        Answer answer = api.get(kind.path(name));
        if (!answer.successful()) {
            return answer.notFound() ? Stray.GONE : Stray.UNSETTLED;
        }
        if (!answer.body().uid().equals(uid) || Cached.owner(answer.body()).isEmpty()) {
            return Stray.GONE;
        }
        mirror.of(kind).seen(answer.body(), System.nanoTime());
        Map<String, Object> metadata = Map.of("uid", uid, "labels", Map.of(Markers.MANAGED_BY, Markers.OPERATOR));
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
        return new ActionResult.Rejected(kind.kind() + " " + name.name()
                + " exists and belongs to somebody else; rename it, or create this cluster under another name");
    }

    OtherAppliers others() {
        return new OtherAppliers(api, mirror);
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
        if (!answer.successful()) {
            return new Creation.Failed(result(kind, answer));
        }
        if (Cached.isOwnedBy(answer.body(), owner.uid())) {
            return new Creation.Existed(answer.body());
        }
        return new Creation.Failed(leftOver(answer.body()) ? ownerless(kind, name) : foreign(kind, name));
    }

    /** True if the object has the operator's label but no owner, as after a restored backup or a deletion that orphaned it. */
    static boolean leftOver(KubeObject object) {
        return object.metadata().objects("ownerReferences").isEmpty()
                && Markers.OPERATOR.equals(object.labels().get(Markers.MANAGED_BY));
    }

    /** Applies {@code body} by force, unless somebody else applies the object. That undoes edits of these fields, and keeps all others. */
    private ActionResult applyOver(
            ResourceKind kind, ClusterDeclaration owner, ObjectName name, String uid, Map<String, Object> body) {
        Optional<ActionResult> left = others().leave(kind, owner, name, body);
        if (left.isPresent()) {
            return left.get();
        }
        SortedMap<String, Object> metadata = new TreeMap<>(OwnedObjects.metadata(body));
        metadata.put("uid", uid);
        SortedMap<String, Object> guarded = withMetadata(body, metadata);
        Optional<String> before = knownVersion(kind, name);
        Answer answer = api.apply(kind.path(name) + MANAGER + "&force=true", guarded);
        if (answer.code() == UNPROCESSABLE) {
            answer = api.merge(kind.path(name) + MANAGER, OwnedObjects.mergePatch(kind, guarded));
        }
        return written(kind, name, body, before, answer);
    }

    /** Must be asked before a write, because the watch may bring the new version earlier than the answer does. */
    private Optional<String> knownVersion(ResourceKind kind, ObjectName name) {
        return mirror.of(kind).get(name).map(Cached::resourceVersion);
    }

    /**
     * Stores the answer to a write in the mirror. If the object is gone or has changed, reads it again.
     *
     * @return {@code AlreadyDone} if the object's version stayed the same; {@code Rejected} if the API server accepted
     *     the write but the object still lacks something in {@code asked}
     */
    private ActionResult written(
            ResourceKind kind, ObjectName name, Map<String, Object> asked, Optional<String> before, Answer answer) {
        if (answer.notFound() || answer.conflict()) {
            fetch(kind, name);
        }
        if (!answer.successful()) {
            return result(kind, answer);
        }
        mirror.of(kind).written(answer.body(), System.nanoTime());
        Optional<String> lost = KeptFields.whyNot(kind.kind() + " " + name.name(), asked, answer.body());
        if (lost.isPresent()) {
            return new ActionResult.Rejected(lost.get());
        }
        return before.equals(Optional.of(answer.body().resourceVersion()))
                ? new ActionResult.AlreadyDone()
                : new ActionResult.Applied();
    }

    /**
     * True if the object still exists after a delete, because it has a grace period or finalizers. The answer to a
     * delete then contains the object. Otherwise it contains a Status or the object's last state.
     */
    private static boolean stays(KubeObject body, ResourceKind kind) {
        KubeObject metadata = body.metadata();
        boolean isObject = body.hasText("kind", kind.kind());
        boolean graceful = metadata.number("deletionGracePeriodSeconds").orElse(0L) > 0;
        return isObject && body.terminating() && (graceful || metadata.fields().containsKey("finalizers"));
    }

    /** Turns an answer into a result. An error about a Secret may quote its content, so only the code and reason are kept (invariant S19). */
    static ActionResult result(ResourceKind kind, Answer answer) {
        if (kind == ResourceKind.SECRET
                && answer instanceof Answer.Reply reply
                && !reply.successful()
                && !reply.forbidden()
                && !reply.notFound()) {
            String text = "the Secret was refused: " + reply.code() + " " + reply.reason();
            return reply.code() >= 500 ? new ActionResult.Unknown(text) : new ActionResult.Rejected(text);
        }
        return answer.asResult();
    }
}
