package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Writes the Secrets for the rotation of passwords and for TLS. */
public record InternalSecretWriter(OwnedWriter writer, Mirror mirror) {
    private static final int PASSWORD_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    static Credentials randomCredentials(ClusterDeclaration owner) {
        return new Credentials(password(), password(), owner.rotation());
    }

    static SecretText password() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(bytes);
        return SecretText.of(HexFormat.of().formatHex(bytes));
    }

    public ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        ObjectName rotation = Names.rotation(owner.key());
        return switch (write) {
            case SecretWrite.BeginRotation(Credentials previous) ->
                create(
                        owner,
                        OwnedObjects.rotation(owner, new Rotation(previous, randomCredentials(owner))),
                        _ -> new ActionResult.AlreadyDone());
            case SecretWrite.SwitchCredentials(Credentials next) -> switchTo(owner, next);
            case SecretWrite.EndRotation _ -> writer.deleteOwn(ResourceKind.SECRET, owner, rotation);
            case SecretWrite.MountCertificates(MountedCertificates content) -> mount(owner, content);
        };
    }

    /**
     * Deletes and creates the Secret, because it is immutable. If the operator stops in between, the Secret is created again with the old passwords,
     * which still work.
     */
    private ActionResult switchTo(ClusterDeclaration owner, Credentials next) {
        if (ClusterObserver.credentials(mirror, owner).equals(Optional.of(next))) {
            return new ActionResult.AlreadyDone();
        }
        ObjectName name = Names.credentials(owner.key());
        ActionResult deleted = writer.deleteOwn(ResourceKind.SECRET, owner, name);
        if (!(deleted instanceof ActionResult.Applied)) {
            return deleted;
        }
        return create(
                owner,
                OwnedObjects.credentials(owner, next),
                there -> there.terminating()
                        ? OwnedWriter.terminating(ResourceKind.SECRET, name)
                        : new ActionResult.AlreadyDone());
    }

    /** Replaces all keys, but only if the Secret still has the version that the plan has seen. The steps to a new CA must keep their order. */
    private ActionResult mount(ClusterDeclaration owner, MountedCertificates content) {
        ObjectName name = Names.certificates(owner.key());
        Optional<String> version = mirror.secrets.get(name).map(Cached::resourceVersion);
        Map<String, String> data = new HashMap<>();
        content.data().forEach((key, text) -> data.put(key, OwnedObjects.base64(text)));
        return create(owner, OwnedObjects.secret(owner, name, data).build(), there -> {
            if (!version.equals(Optional.of(there.resourceVersion()))) {
                return new ActionResult.AlreadyDone();
            }
            // A null removes the key.
            there.texts("data").keySet().forEach(key -> data.putIfAbsent(key, null));
            Map<String, Object> metadata = Map.of(
                    "uid", there.uid(),
                    "resourceVersion", there.resourceVersion(),
                    "labels", Markers.labels(owner.key()));
            return writer.merge(ResourceKind.SECRET, name, "", metadata, Map.of("data", data));
        });
    }

    private ActionResult create(ClusterDeclaration owner, Secret secret, Function<KubeObject, ActionResult> ifThere) {
        ObjectName name = ObjectName.of(secret);
        // A full quota refuses a creation even if the Secret is there.
        if (mirror.secrets.get(name).isPresent()
                && writer.fetch(ResourceKind.SECRET, name) instanceof Answer.Reply reply
                && mirror.secrets.read(reply.body()).ownedBy(owner.uid())) {
            return ifThere.apply(reply.body());
        }
        return writer.create(ResourceKind.SECRET, owner, secret).asResult(ifThere);
    }
}
