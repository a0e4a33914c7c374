package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The two Secrets of {@code spec.password}. The generated one is in the catalog, as the Secrets of users are. */
record SimPasswordPort(ApiServer api, ApiClient client, Mirror mirror, OwnedWriter writer) implements PasswordPort {

    private static ObjectKey generated(ClusterDeclaration owner) {
        return ObjectKey.catalog(Kind.SECRET, Password.generatedSecret(owner.key()));
    }

    ViewDetails addTo(ViewDetails details, ClusterDeclaration owner) {
        SortedMap<String, Catalog.Secret> bindings = new TreeMap<>();
        for (Stored secret : mirror.ownedBy(Kind.SECRET, owner.uid())) {
            if (secret.content() instanceof Content.Passwords(Catalog.Secret data)
                    && !secret.key().equals(generated(owner))) {
                bindings.put(secret.key().name(), data);
            }
        }
        return details.withBindings(bindings)
                .withOwnsPassword(own(generated(owner), owner).isPresent());
    }

    private Optional<Stored> own(ObjectKey key, ClusterDeclaration owner) {
        return mirror.get(key).filter(secret -> secret.ownedBy(owner.uid()));
    }

    @Override
    public ActionResult createPassword(ClusterDeclaration owner, Optional<SecretText> known) {
        String password = known.map(SecretText::reveal)
                .orElseGet(() -> "password#" + client.dice().next());
        Reply reply = client.create(generated(owner), Optional.empty(), content(password));
        return reply instanceof Reply.AlreadyExists ? new ActionResult.AlreadyDone() : OwnedWriter.result(reply);
    }

    @Override
    public ActionResult keepPassword(ClusterDeclaration owner, SecretText password) {
        ActionResult created = createPassword(owner, Optional.of(password));
        ObjectKey key = generated(owner);
        return created instanceof ActionResult.AlreadyDone
                ? OwnedWriter.result(client.write(
                        key,
                        () -> api.get(key)
                                .map(there -> api.replace(there, there.owner(), content(password.reveal())))
                                .orElseGet(() -> new Reply.NotFound(key + " is gone"))))
                : created;
    }

    @Override
    public ActionResult changePasswords(
            ClusterDeclaration owner, SortedMap<String, Optional<SecretText>> added, Set<String> removed) {
        ObjectKey key = generated(owner);
        return writer.afterConditional(
                key,
                client.write(
                        key,
                        () -> api.get(key)
                                .map(there -> {
                                    SortedMap<String, String> data = new TreeMap<>(((Content.Passwords) there.content())
                                            .secret()
                                            .data());
                                    added.forEach((name, known) -> data.computeIfAbsent(
                                            name,
                                            _ -> known.map(SecretText::reveal)
                                                    .orElseGet(() -> "password#"
                                                            + client.dice().next())));
                                    data.keySet().removeAll(removed);
                                    return api.replace(
                                            there, there.owner(), new Content.Passwords(new Catalog.Secret(data)));
                                })
                                .orElseGet(() -> new Reply.NotFound(key + " is gone"))));
    }

    private static Content content(String password) {
        return new Content.Passwords(new Catalog.Secret(new TreeMap<>(Map.of(SecretText.PASSWORD_KEY, password))));
    }

    @Override
    public ActionResult ownPassword(ClusterDeclaration owner, boolean owned) {
        ObjectKey key = generated(owner);
        Optional<String> uid = owned ? Optional.of(owner.uid()) : Optional.empty();
        return writer.afterConditional(
                key,
                client.write(
                        key,
                        () -> api.get(key)
                                .map(there -> there.owner().isEmpty() || there.ownedBy(owner.uid())
                                        ? api.replace(there, uid, there.content())
                                        : new Reply.Forbidden(key + " belongs to somebody else"))
                                .orElseGet(() -> new Reply.NotFound(key + " is gone"))));
    }

    @Override
    public ActionResult writeBinding(ClusterDeclaration owner, String name, Catalog.Secret content) {
        return writer.apply(owner, ObjectKey.binding(owner.key(), name), new Content.Passwords(content));
    }

    @Override
    public ActionResult deleteBinding(ClusterDeclaration owner, String name) {
        return own(ObjectKey.binding(owner.key(), name), owner)
                .map(secret -> writer.delete(owner, secret.key(), secret.uid(), 0))
                .orElseGet(ActionResult.AlreadyDone::new);
    }
}
