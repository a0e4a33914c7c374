package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.OwnFields;
import com.gomomento.valkey.operator.sim.kubernetes.Restores;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Acl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** S21: no operator writes a file that servers refuse. In the end, just the users of the spec are connected or can connect. */
public final class UsersInForce extends Invariant {
    private static final String OPEN = "default nopass";

    /** Checks the world that {@code truth} shows. */
    public UsersInForce(Truth truth) {
        super("S21 Users", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.content() instanceof Content.Access(AclFile file)) {
            check(Acl.readable(file.users()), "an operator writes users with which no server starts");
        }
    }

    /** Returns a sentence about the first server whose users differ from its spec. */
    public static Optional<String> firstGap(Truth truth) {
        for (Stored cluster : truth.clusters()) {
            List<UserDeclaration> shared = truth.api()
                    .get(ObjectKey.catalog(Kind.CONFIG, cluster.cluster().spec().config()))
                    .flatMap(config ->
                            ((Content.Config) config.content()).config().acl())
                    .orElse(List.of());
            OwnFields own = cluster.cluster().spec().data().own();
            Optional<Password> password = own.password().or(() -> implied(cluster, truth));
            boolean closed = password.isPresent() || own.authentication().equals(Optional.of(Authentication.REQUIRED));
            Optional<String> ofPassword = password.flatMap(asked -> WorkingPassword.gap(truth, cluster, asked));
            if (ofPassword.isPresent()) {
                return ofPassword;
            }
            Set<String> wanted = Optional.of(Stream.of(
                                    shared.stream(),
                                    cluster.cluster().spec().acl().stream(),
                                    WorkingPassword.furtherUser(cluster).stream())
                            .flatMap(users -> users)
                            .toList())
                    .filter(users -> !users.isEmpty() || closed)
                    .map(users -> users.stream()
                            .flatMap(user -> logins(user, truth).map(login -> user.username() + " " + login))
                            .collect(Collectors.toSet()))
                    .orElse(Set.of(OPEN));
            Optional<String> ofPolicy = truth.api()
                    .restores()
                    .filter(notes ->
                            notes.annotation(cluster, BusPolicy.MANAGED).isPresent())
                    .flatMap(Restores::busPolicies)
                    .flatMap(policies -> policies.gap(cluster, !wanted.contains(OPEN)));
            if (ofPolicy.isPresent()) {
                return ofPolicy;
            }
            for (Roster.Instance process : truth.roster().existing(cluster.uid())) {
                Acl acl = process.server().acl();
                Set<String> logins = new TreeSet<>(acl.logins());
                // The connections of spec.password outlive their password, so S38 looks only at who can connect.
                logins.removeIf(login -> password.isPresent() && login.startsWith(AclUser.DEFAULT + " "));
                if (wanted.contains(OPEN) && logins.contains(OPEN)) {
                    // Opening a cluster closes no connection.
                    logins.removeIf(login -> login.startsWith(AclUser.DEFAULT + " #"));
                }
                if (truth.podStays(process)
                        && !(logins.equals(wanted) && acl.list().changeable())) {
                    return Optional.of(process + " lets in " + acl.logins() + " in place of " + wanted);
                }
                if (truth.podStays(process) && acl.hasEditByHand()) {
                    return Optional.of(process + " has a user whose rights were changed by hand");
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a cluster gets such a password depends on its past, which S40 judges. */
    private static Optional<Password> implied(Stored cluster, Truth truth) {
        return truth.api()
                .restores()
                .flatMap(notes -> notes.annotation(cluster, Password.IMPLIED))
                .map(_ -> Password.GENERATED);
    }

    private static Stream<String> logins(UserDeclaration user, Truth truth) {
        if (!user.enabled()) {
            return Stream.empty();
        }
        Stream<String> inSecrets = user.passwordSecretRefs().stream()
                .flatMap(key -> truth
                        .api()
                        .get(ObjectKey.catalog(Kind.SECRET, key.name()))
                        .map(secret -> ((Content.Passwords) secret.content())
                                .secret()
                                .data()
                                .get(key.key()))
                        .stream())
                .map(password -> SecretText.of(password).sha256Hex());
        return user.options().noPassword()
                ? Stream.of("nopass")
                : Stream.concat(user.passwordHashes().stream(), inSecrets).map(hash -> "#" + hash);
    }
}
