package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Writes the Secret with a generated password, and the Secret for applications. */
public record PasswordWriter(OwnedWriter writer) implements PasswordPort {

    @Override
    public ActionResult createPassword(ClusterDeclaration owner, Optional<SecretText> known) {
        Answer answer = writer.post(
                ResourceKind.SECRET,
                owner,
                owner.key().namespace(),
                Models.fields(OwnedObjects.generatedPassword(owner, known.orElseGet(InternalSecretWriter::password))));
        return answer.alreadyExists()
                ? new ActionResult.AlreadyDone()
                : OwnedWriter.result(ResourceKind.SECRET, answer);
    }

    @Override
    public ActionResult keepPassword(ClusterDeclaration owner, SecretText password) {
        ActionResult created = createPassword(owner, Optional.of(password));
        return created instanceof ActionResult.AlreadyDone
                ? change(
                        owner,
                        _ -> new HashMap<>(
                                OwnedObjects.generatedPassword(owner, password).getData()))
                : created;
    }

    @Override
    public ActionResult changePasswords(
            ClusterDeclaration owner, SortedMap<String, Optional<SecretText>> added, Set<String> removed) {
        if (added.isEmpty()
                && writer.fetch(ResourceKind.SECRET, Names.generatedPassword(owner.key()))
                        .notFound()) {
            return new ActionResult.AlreadyDone();
        }
        return change(owner, present -> {
            SortedMap<String, String> plain = new TreeMap<>();
            added.forEach((key, known) -> plain.put(
                    key, known.orElseGet(InternalSecretWriter::password).reveal()));
            plain.keySet().removeAll(present);
            Map<String, Object> data = new HashMap<>(OwnedObjects.encoded(plain));
            // A null removes the key.
            removed.stream().filter(present::contains).forEach(key -> data.put(key, null));
            return data;
        });
    }

    /** Patches the data of the generated Secret. {@code changes} gets its present keys. */
    private ActionResult change(ClusterDeclaration owner, Function<Set<String>, Map<String, Object>> changes) {
        ObjectName name = Names.generatedPassword(owner.key());
        Answer answer = writer.fetch(ResourceKind.SECRET, name);
        if (!answer.successful()) {
            return answer.asResult();
        }
        KubeObject secret = answer.body();
        if (!Cached.isOwnedBy(secret, owner.uid()) && !OwnedWriter.leftOver(secret)) {
            return OwnedWriter.foreign(ResourceKind.SECRET, name);
        }
        Map<String, Object> metadata = Map.of("uid", secret.uid(), "resourceVersion", secret.resourceVersion());
        Map<String, Object> data = changes.apply(secret.texts("data").keySet());
        return data.isEmpty()
                ? new ActionResult.AlreadyDone()
                : writer.merge(ResourceKind.SECRET, name, "", metadata, Map.of("data", data));
    }

    @Override
    public ActionResult ownPassword(ClusterDeclaration owner, boolean owned) {
        ObjectName name = Names.generatedPassword(owner.key());
        Answer answer = writer.fetch(ResourceKind.SECRET, name);
        if (!answer.successful()) {
            return answer.asResult();
        }
        KubeObject secret = answer.body();
        boolean owns = Cached.isOwnedBy(secret, owner.uid());
        if (owns == owned) {
            return new ActionResult.AlreadyDone();
        }
        if (!owns && !OwnedWriter.leftOver(secret)) {
            return OwnedWriter.foreign(ResourceKind.SECRET, name);
        }
        List<Map<String, Object>> owners = owned ? List.of(OwnedObjects.ownerReference(owner)) : List.of();
        Map<String, Object> metadata =
                Map.of("uid", secret.uid(), "resourceVersion", secret.resourceVersion(), "ownerReferences", owners);
        return writer.mergeUnlessOvertaken(ResourceKind.SECRET, name, "", metadata, Map.of());
    }

    @Override
    public ActionResult writeBinding(ClusterDeclaration owner, String name, Catalog.Secret content) {
        ObjectName secret = new ObjectName(owner.key().namespace(), name);
        ActionResult result = writer.apply(ResourceKind.SECRET, owner, OwnedObjects.binding(owner, name, content));
        return result.equals(OwnedWriter.foreign(ResourceKind.SECRET, secret))
                ? new ActionResult.Rejected("Secret " + name + " exists and belongs to somebody else; set "
                        + (Binding.username(content).equals(AclUser.DEFAULT)
                                ? "spec.password.secret.name"
                                : "the user's secret.name")
                        + " to another name")
                : result;
    }

    @Override
    public ActionResult deleteBinding(ClusterDeclaration owner, String name) {
        ObjectName secret = new ObjectName(owner.key().namespace(), name);
        return writer.others()
                .spare(ResourceKind.SECRET, owner, secret)
                .orElseGet(() -> writer.deleteOwn(ResourceKind.SECRET, owner, secret));
    }
}
