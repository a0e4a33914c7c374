package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.declare.UserSecrets;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.List;
import java.util.Optional;

/**
 * S38: without a fault, the Secret for applications gets a new password only when each primary accepts it. In the end, it has the
 * password of the spec, which is the only one of the user {@code default}.
 */
public final class WorkingPassword extends Invariant {

    /** Checks the world that {@code truth} shows. */
    public WorkingPassword(Truth truth) {
        super("S38 Working password", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        boolean isBinding = after.content() instanceof Content.Passwords
                && !after.key().namespace().isEmpty();
        if (!isBinding
                || verb != WriteListener.Verb.UPDATE
                || after.owner().isEmpty()
                || password(before).equals(password(after))
                || !truth().faults().areOver()) {
            return;
        }
        for (Roster.Instance process : truth().roster().existing(after.owner().get())) {
            if (truth().podStays(process)
                    && !process.server().serves().isEmpty()
                    && process.server().acl().servesClients()) {
                check(
                        process.server()
                                .acl()
                                .admits(
                                        Binding.username(((Content.Passwords) after.content()).secret()),
                                        password(after)),
                        process + " refuses the password in " + after.key());
            }
        }
    }

    /** Returns what is wrong with the password of a cluster that has {@code spec.password}. */
    static Optional<String> gap(Truth truth, Stored cluster, Password asked) {
        ClusterKey key = new ClusterKey(cluster.key().namespace(), cluster.key().name());
        Optional<Stored> source =
                truth.api().get(ObjectKey.catalog(Kind.SECRET, asked.source(key).name()));
        Optional<SecretText> wanted = source.map(WorkingPassword::password);
        if (wanted.isEmpty()
                || !truth.api()
                        .get(ObjectKey.binding(key, asked.secret().name().orElse(Password.defaultBindingSecret(key))))
                        .map(WorkingPassword::password)
                        .equals(wanted)) {
            return Optional.of("the Secret for applications of " + key + " lacks the password of the spec");
        }
        Optional<String> further = furtherUser(cluster)
                .filter(user -> !truth.api()
                        .get(ObjectKey.binding(key, user.secret().name().orElseThrow()))
                        .map(secret -> password(secret).reveal())
                        .equals(truth.api()
                                .get(ObjectKey.catalog(Kind.SECRET, Password.generatedSecret(key)))
                                .map(secret -> ((Content.Passwords) secret.content())
                                        .secret()
                                        .data()
                                        .get(user.passwordSecretRefs()
                                                .getFirst()
                                                .key()))))
                .map(user -> "the Secret of user " + user.username() + " of " + key + " lacks its generated password");
        if (further.isPresent()) {
            return further;
        }
        boolean retained = cluster.cluster()
                .spec()
                .data()
                .storage()
                .filter(storage -> storage.whenDeleted() == Storage.WhenDeleted.RETAIN)
                .isPresent();
        if (asked.secretRef().isEmpty() && source.orElseThrow().ownedBy(cluster.uid()) == retained) {
            return Optional.of("the generated password of " + key + " and its volumes would not be deleted together");
        }
        List<String> logins = List.of("on", "#" + wanted.get().sha256Hex());
        return truth.roster().existing(cluster.uid()).stream()
                .filter(process -> truth.podStays(process)
                        && process.server().acl().list().accounts().stream()
                                .noneMatch(user -> user.name().equals(AclUser.DEFAULT)
                                        && user.logins().containsAll(logins)
                                        && (user.logins().equals(logins) || hasLongGrace(cluster))))
                .findFirst()
                .map(process -> process + " has other passwords for the user default than that of the spec");
    }

    /** Returns the user that has a Secret of its own, with the reference to its generated password. */
    static Optional<UserDeclaration> furtherUser(Stored cluster) {
        ClusterKey key = new ClusterKey(cluster.key().namespace(), cluster.key().name());
        return cluster.cluster()
                .spec()
                .data()
                .own()
                .user()
                .map(user -> new UserDeclaration(
                        user.username(),
                        List.of(),
                        user.permissions(),
                        List.of(UserSecrets.generated(key, user.username())),
                        true,
                        user.options(),
                        user.secret()));
    }

    /** Without {@code spec.password}, an overwritten password stays valid for an hour, which outlasts a world. */
    private static boolean hasLongGrace(Stored cluster) {
        return cluster.cluster().spec().data().own().password().isEmpty()
                && cluster.cluster()
                        .status()
                        .flatMap(status -> status.condition("OldPasswordValid"))
                        .isPresent();
    }

    private static SecretText password(Stored secret) {
        return Binding.password(((Content.Passwords) secret.content()).secret()).orElseThrow();
    }
}
