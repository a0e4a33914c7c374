package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Writes the objects that a cluster owns, with the same calls as the real adapter. Objects are created first, never
 * applied over an object of somebody else. Later writes and deletions carry the UID. The mirror gets the result of
 * every write at once.
 */
final class OwnedWriter {

    private final ApiClient api;
    private final Mirror mirror;

    OwnedWriter(ApiClient api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
    }

    /** The result of an attempt to create an object. */
    sealed interface Creation {}

    /** The object was created now. */
    record Made(Stored object) implements Creation {}

    /** An object of this name exists and belongs to this cluster. */
    record Existed(Stored object) implements Creation {}

    /** The object was not created, and this cluster has none of this name. */
    record Failed(ActionResult result) implements Creation {}

    Creation create(ClusterDeclaration owner, ObjectKey key, Content content) {
        return switch (api.create(key, owner.uid(), content)) {
            case Reply.Found(Stored object) -> {
                mirror.of(key.kind()).written(object);
                yield new Made(object);
            }
            case Reply.AlreadyExists _ -> existing(owner, key);
            case Reply other -> new Failed(result(other));
        };
    }

    ActionResult apply(ClusterDeclaration owner, ObjectKey key, Content content) {
        Optional<Stored> seen = mirror.get(key).filter(object -> object.ownedBy(owner.uid()));
        if (seen.isPresent()) {
            return written(key, () -> api.apply(key, seen.get().uid(), content));
        }
        return switch (create(owner, key, content)) {
            case Made _ -> new ActionResult.Applied();
            case Existed(Stored object) when object.content().equals(content) -> new ActionResult.AlreadyDone();
            case Existed(Stored object) -> written(key, () -> api.apply(key, object.uid(), content));
            case Failed(ActionResult result) -> result;
        };
    }

    ActionResult merge(ObjectKey key, String uid, UnaryOperator<Content> how) {
        return written(key, () -> api.update(key, uid, how));
    }

    ActionResult mergeStatus(ObjectKey key, long version, UnaryOperator<Content> how) {
        return written(key, () -> api.updateStatus(key, version, how));
    }

    /** Changes an object only if nobody has since it was read. Otherwise reads it again. */
    ActionResult mergeUnchanged(ObjectKey key, long version, UnaryOperator<Content> how) {
        return afterConditional(key, api.updateStatus(key, version, how));
    }

    /** Returns the result of a write that named a version. An object that has another one is read again. */
    ActionResult afterConditional(ObjectKey key, Reply reply) {
        if (reply instanceof Reply.Conflict || reply instanceof Reply.NotFound) {
            return reread(key);
        }
        return written(key, () -> reply);
    }

    /** Reads an object into the mirror, or removes it there if it is gone. */
    ActionResult reread(ObjectKey key) {
        Optional<Stored> known = mirror.get(key);
        Reply now = fetch(key);
        if (now instanceof Reply.NotFound) {
            known.ifPresent(gone -> mirror.of(key.kind()).knownGone(key, gone.uid()));
        }
        return now instanceof Reply.Found || now instanceof Reply.NotFound
                ? new ActionResult.AlreadyDone()
                : result(now);
    }

    /** Resizes a running pod only if nobody has changed it since it was read. */
    ActionResult resize(ObjectKey key, long version, Limits limits) {
        Reply reply = api.resize(key, version, limits);
        if (reply instanceof Reply.Conflict) {
            fetch(key);
            return new ActionResult.AlreadyDone();
        }
        ActionResult result = written(key, () -> reply);
        // Admission may have put the old size back, so that nothing has changed.
        return reply instanceof Reply.Found(Stored pod)
                        && (pod.version() != version || !pod.pod().limits().equals(limits))
                ? new ActionResult.Applied()
                : result;
    }

    /** Sends a write. Nothing had to be done if the object still has the version that was known before. */
    private ActionResult written(ObjectKey key, Supplier<Reply> call) {
        long before = mirror.get(key).map(Stored::version).orElse(-1L);
        Reply reply = call.get();
        if (reply instanceof Reply.Found(Stored object)) {
            mirror.of(key.kind()).written(object);
            return object.version() == before ? new ActionResult.AlreadyDone() : new ActionResult.Applied();
        }
        return result(reply);
    }

    ActionResult delete(ClusterDeclaration owner, ObjectKey key, String uid, int graceSeconds) {
        if (belongsToAnother(owner, key, uid)) {
            return foreign(key);
        }
        return deleted(key, uid, api.delete(key, uid, graceSeconds));
    }

    /** Deletes an object only if nobody has changed it since it was read. */
    ActionResult deleteUnchanged(ObjectKey key, String uid, long version, int graceSeconds) {
        Reply reply = api.deleteUnchanged(key, uid, version, graceSeconds);
        return reply instanceof Reply.Conflict ? new ActionResult.AlreadyDone() : deleted(key, uid, reply);
    }

    private ActionResult deleted(ObjectKey key, String uid, Reply reply) {
        return switch (reply) {
            case Reply.NotFound _, Reply.Conflict _ -> {
                mirror.of(key.kind()).knownGone(key, uid);
                yield new ActionResult.AlreadyDone();
            }
            case Reply.Found(Stored object) -> {
                mirror.of(key.kind()).written(object);
                yield new ActionResult.Applied();
            }
            case Reply.Deleted _ -> {
                mirror.of(key.kind()).knownGone(key, uid);
                yield new ActionResult.Applied();
            }
            case Reply.AlreadyExists _,
                    Reply.Invalid _,
                    Reply.Forbidden _,
                    Reply.ServerError _,
                    Reply.Silence _,
                    Reply.NotSent _ -> result(reply);
        };
    }

    /** Reads an object from the API server instead of the mirror, and updates the mirror. */
    Reply fetch(ObjectKey key) {
        Reply reply = api.get(key);
        if (reply instanceof Reply.Found(Stored object)
                && (key.kind() == Kind.CLUSTER
                        || key.kind() == Kind.BACKUP
                        || key.kind() == Kind.CLAIM
                        || object.owner().isPresent())) {
            mirror.of(key.kind()).written(object);
        }
        return reply;
    }

    boolean belongsToAnother(ClusterDeclaration owner, ObjectKey key, String uid) {
        return mirror.get(key)
                .filter(object -> object.uid().equals(uid) && !object.ownedBy(owner.uid()))
                .isPresent();
    }

    static ActionResult foreign(ObjectKey key) {
        return new ActionResult.Rejected(key + " exists and belongs to somebody else");
    }

    static ActionResult terminating(ObjectKey key) {
        return new ActionResult.Rejected(key + " is being deleted");
    }

    private Creation existing(ClusterDeclaration owner, ObjectKey key) {
        return switch (fetch(key)) {
            case Reply.Found(Stored object) when object.ownedBy(owner.uid()) -> new Existed(object);
            case Reply.Found _ -> new Failed(foreign(key));
            case Reply other -> new Failed(result(other));
        };
    }

    /** Returns the result for an answer that needs no special treatment. */
    static ActionResult result(Reply reply) {
        return switch (reply) {
            case Reply.Found _, Reply.Deleted _ -> new ActionResult.Applied();
            case Reply.AlreadyExists(String message) -> new ActionResult.Rejected(message);
            case Reply.Conflict(String message) -> new ActionResult.Rejected(message);
            case Reply.Invalid(String message) -> new ActionResult.Rejected(message);
            case Reply.NotFound(String message) -> new ActionResult.Rejected(message);
            case Reply.Forbidden(String message) -> new ActionResult.Rejected(message);
            case Reply.NotSent(String reason) -> new ActionResult.Rejected(reason);
            case Reply.ServerError(String message) -> new ActionResult.Unknown(message);
            case Reply.Silence(String reason) -> new ActionResult.Unknown(reason);
        };
    }
}
