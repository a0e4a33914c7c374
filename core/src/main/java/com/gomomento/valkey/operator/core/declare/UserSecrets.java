package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.ObjectNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code secret} of the users in {@code spec.acl}. Their generated passwords are further keys of {@link Password#generatedSecret}. */
public final class UserSecrets {

    /** What Kubernetes allows in the key of a Secret. */
    private static final Pattern KEY = Pattern.compile("[-._a-zA-Z0-9]+");

    private UserSecrets() {}

    /** Returns the users that get a Secret, by its name. */
    public static SortedMap<String, UserDeclaration> of(ClusterDeclaration cluster) {
        SortedMap<String, UserDeclaration> users = new TreeMap<>();
        cluster.acl()
                .forEach(user ->
                        user.secret().usable(cluster.key()).name().ifPresent(name -> users.putIfAbsent(name, user)));
        return users;
    }

    /** Returns where the generated password of a user is. */
    public static UserDeclaration.SecretKey generated(ClusterKey cluster, String username) {
        return new UserDeclaration.SecretKey(
                Password.generatedSecret(cluster),
                KEY.matcher(username).matches()
                        ? "password-" + username
                        : "password." + Fingerprint.of(username).hex());
    }

    /** Returns the users whose passwords the operator generates. */
    public static List<UserDeclaration> withGeneratedPassword(ClusterDeclaration cluster) {
        return cluster.acl().stream()
                .filter(user -> user.secret().name().isPresent()
                        && user.passwordSecretRefs().contains(generated(cluster.key(), user.username())))
                .toList();
    }

    /** Returns the user with the reference to its generated password, if it has a Secret and names no password. */
    static UserDeclaration completed(UserDeclaration user, ClusterKey cluster) {
        if (user.secret().name().isEmpty()
                || !user.passwordSecretRefs().isEmpty()
                || !user.passwordHashes().isEmpty()
                || user.options().noPassword()) {
            return user;
        }
        return new UserDeclaration(
                user.username(),
                List.of(),
                user.permissions(),
                List.of(generated(cluster, user.username())),
                user.enabled(),
                user.options(),
                user.secret());
    }

    /** Returns a sentence for each Secret that can't be written. */
    static List<String> faults(ClusterDeclaration cluster) {
        List<String> faults = new ArrayList<>();
        Set<String> taken = Stream.concat(
                        cluster.password().flatMap(Password::secretRef).stream(),
                        cluster.acl().stream().flatMap(user -> user.passwordSecretRefs().stream()))
                .map(UserDeclaration.SecretKey::name)
                .collect(Collectors.toCollection(HashSet::new));
        taken.add(Password.bindingSecret(cluster));
        for (UserDeclaration user : cluster.acl()) {
            user.secret().name().ifPresent(name -> {
                String field = "spec.acl user '" + AccessRules.printable(user.username()) + "': secret";
                faults.addAll(user.secret().faults(field, cluster.key()));
                if (user.username().equals(AclUser.DEFAULT)) {
                    faults.add(field + " is only for other users; write spec.password for the user default");
                } else if (user.passwordSecretRefs().isEmpty()) {
                    faults.add(
                            field
                                    + " needs the password itself; remove passwordHashes and noPassword, or add passwordSecretRefs");
                } else if (!taken.add(name)) {
                    faults.add(field + ".name is " + ObjectNames.quote(name)
                            + ", but this cluster already reads or writes that Secret; choose another name");
                }
            });
        }
        return faults;
    }
}
