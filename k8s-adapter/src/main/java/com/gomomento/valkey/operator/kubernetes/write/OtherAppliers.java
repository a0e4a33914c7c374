package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.DecodeLimits;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.AppliedObject;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gives up an object of a cluster once somebody else has applied an object of the same name over it. If the operator set its fields back,
 * the Service of an application would lead to Valkey, and its Secret would have Valkey's password.
 *
 * <p>The ConfigMap and the Secrets that servers mount are never given up, because no lost pod could be replaced without them. No
 * application has their keys, so both can use such an object.
 */
record OtherAppliers(ApiServer api, Mirror mirror) {

    /** Gives the object up if {@code wanted} would overwrite what somebody else applies. Returns empty if it may be written. */
    Optional<ActionResult> leave(
            ResourceKind kind, ClusterDeclaration owner, ObjectName name, Map<String, Object> wanted) {
        boolean mounted = kind == ResourceKind.SECRET
                ? !OwnedObjects.BINDING_TYPE.equals(wanted.get("type"))
                : kind == ResourceKind.CONFIG_MAP && name.equals(Names.serverConfig(owner.key()));
        if (mounted) {
            return Optional.empty();
        }
        return giveUp(kind, owner, name, new KubeObject(wanted).at("data")::has)
                .map(result -> result instanceof ActionResult.Applied ? left(kind, name) : result);
    }

    /** Gives the object up if its deletion would take away what somebody else applies. Returns empty if it may be deleted. */
    Optional<ActionResult> spare(ResourceKind kind, ClusterDeclaration owner, ObjectName name) {
        return giveUp(kind, owner, name, _ -> true);
    }

    private static ActionResult left(ResourceKind kind, ObjectName name) {
        return new ActionResult.Rejected(
                kind.kind() + " " + name.name()
                        + " is applied by somebody else, so the operator has left it to them; give one of the two another name");
    }

    private Optional<ActionResult> giveUp(
            ResourceKind kind, ClusterDeclaration owner, ObjectName name, Predicate<String> keys) {
        Answer answer = api.get(kind.path(name), DecodeLimits.WITH_MANAGED_FIELDS);
        if (!answer.conclusive()) {
            return Optional.of(OwnedWriter.result(kind, answer));
        }
        if (!answer.successful()) {
            return Optional.empty();
        }
        if (!Cached.isOwnedBy(answer.body(), owner.uid())) {
            // The mirror is late. A write would make the cluster its owner again.
            mirror.of(kind).seen(answer.body(), System.nanoTime());
            return Optional.of(OwnedWriter.foreign(kind, name));
        }
        AppliedObject object = new AppliedObject(answer.body());
        if (!object.isClaimed(keys)) {
            return Optional.empty();
        }
        Answer released = api.merge(kind.path(name) + OwnedWriter.MANAGER, object.withoutOurs(owner));
        if (released.successful()) {
            mirror.of(kind).written(released.body(), System.nanoTime());
        }
        return Optional.of(OwnedWriter.result(kind, released));
    }
}
