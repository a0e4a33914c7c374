package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.List;
import java.util.Optional;

/**
 * {@code spec.password}, which gives the user {@code default} a password and the rights of an application.
 *
 * @param secretRef where the user keeps the password; empty if the operator generates it
 * @param gracePeriodSeconds how long the previous password stays valid after a change
 * @param secret shapes the Secret for applications
 */
public record Password(Optional<UserDeclaration.SecretKey> secretRef, long gracePeriodSeconds, SecretTemplate secret) {

    /** The operator generates the password, and a changed one stays valid for an hour. */
    public static final Password GENERATED = new Password(Optional.empty(), 3600, SecretTemplate.NONE);

    /** The operator sets this annotation on a ValkeyCluster that has a generated password without {@code spec.password}. */
    public static final String IMPLIED = SpecResolver.RESERVED_PREFIX + "password";

    /**
     * The category {@code admin} has the commands that change roles, slots, users and directives, that fork or end the server, and that show the
     * replicas' password. Its commands that only look are allowed again. {@code SCRIPT DEBUG} forks, too. Every server from 8.0 on must know each name.
     */
    static final String RIGHTS = "+@all -@admin -script|debug +client|list +client|unblock +lastsave +latency"
            + " +module|list +monitor +role +slowlog ~* &*";

    /** Returns the password of a cluster's user {@code default}: that of {@code spec.password}, or the one that is {@link #IMPLIED}. */
    public static Optional<Password> of(ClusterDeclaration cluster, Catalog catalog) {
        return cluster.password()
                .or(() -> cluster.requests().containsKey(IMPLIED) && !isRuledOut(cluster, catalog)
                        ? Optional.of(GENERATED)
                        : Optional.empty());
    }

    /** True if a cluster or its ValkeyConfig says in another way how the user {@code default} logs in. */
    public static boolean isRuledOut(ClusterDeclaration cluster, Catalog catalog) {
        return cluster.authentication().equals(Optional.of(Authentication.NONE))
                || DeclaredUsers.listed(cluster, catalog).stream()
                        .anyMatch(user -> user.username().equals(AclUser.DEFAULT));
    }

    /** Returns the name of the Secret in which the operator keeps a generated password. Users tend to call their own {@code {cluster}-password}. */
    public static String generatedSecret(ClusterKey cluster) {
        return cluster.name() + "-generated-password";
    }

    /** Returns the name of the Secret from which applications take the address and the password. */
    public static String bindingSecret(ClusterDeclaration cluster) {
        return template(cluster).name().orElseGet(() -> defaultBindingSecret(cluster.key()));
    }

    /** Returns the name of that Secret if the spec names none. */
    public static String defaultBindingSecret(ClusterKey cluster) {
        return cluster.name() + "-app";
    }

    /**
     * Returns the labels and annotations that the spec asks for on a Secret with this user's login. They go by the user and not by the Secret's
     * name, because an annotation may let a tool copy the password to another namespace.
     */
    public static Metadata bindingMetadata(ClusterDeclaration cluster, String username) {
        Metadata common = cluster.conventions().usable().common();
        if (username.equals(AclUser.DEFAULT)) {
            return common.with(template(cluster).metadata());
        }
        return UserSecrets.of(cluster).values().stream()
                .filter(user -> user.username().equals(username))
                .findFirst()
                .map(user -> common.with(user.secret().usable(cluster.key()).metadata()))
                .orElseGet(common::forInternalSecret);
    }

    private static SecretTemplate template(ClusterDeclaration cluster) {
        return cluster.password()
                .map(password -> password.secret().usable(cluster.key()))
                .orElse(SecretTemplate.NONE);
    }

    /** Returns where the present password is. */
    public UserDeclaration.SecretKey source(ClusterKey cluster) {
        return secretRef.orElseGet(
                () -> new UserDeclaration.SecretKey(generatedSecret(cluster), SecretText.PASSWORD_KEY));
    }

    /** Returns the user without its rights. As with {@code requirepass}, connections outlive their password, unless the user wants it to end at once. */
    UserDeclaration user(ClusterKey cluster) {
        return new UserDeclaration(
                AclUser.DEFAULT,
                List.of(),
                List.of(),
                List.of(source(cluster)),
                true,
                LoginOptions.DEFAULT
                        .withGracePeriodSeconds(gracePeriodSeconds)
                        .withKeepConnections(gracePeriodSeconds > 0));
    }
}
