package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import java.util.List;
import java.util.Optional;

/**
 * {@code spec.password}, which gives the user {@code default} a password and the rights of an application.
 *
 * @param secretRef where the user keeps the password; empty if the operator generates it
 * @param gracePeriodSeconds how long the previous password stays valid after a change
 */
public record Password(Optional<UserDeclaration.SecretKey> secretRef, long gracePeriodSeconds) {

    /** The operator generates the password, and a changed one stays valid for an hour. */
    public static final Password GENERATED = new Password(Optional.empty(), 3600);

    /** The key of the password in the Secrets that the operator writes. */
    public static final String KEY = "password";

    static final String USER = "default";

    /**
     * The category {@code admin} has the commands that change roles, slots, users and directives, that fork or end the server, and that show the
     * replicas' password. Its commands that only look are allowed again. Every server from 8.0 on must know each name.
     */
    static final String RIGHTS = "+@all -@admin +client|list +client|no-evict +client|unblock +lastsave +latency"
            + " +module|list +monitor +role +slowlog ~* &*";

    /** Returns the name of the Secret in which the operator keeps a generated password. Users tend to call their own {@code {cluster}-password}. */
    public static String generatedSecret(ClusterKey cluster) {
        return cluster.name() + "-generated-password";
    }

    /** Returns the name of the Secret from which applications take the address and the password. */
    public static String bindingSecret(ClusterKey cluster) {
        return cluster.name() + "-app";
    }

    /** Returns where the present password is. */
    public UserDeclaration.SecretKey source(ClusterKey cluster) {
        return secretRef.orElseGet(() -> new UserDeclaration.SecretKey(generatedSecret(cluster), KEY));
    }

    /** Returns the user without its rights. As with {@code requirepass}, connections outlive their password, unless the user wants it to end at once. */
    UserDeclaration user(ClusterKey cluster) {
        return new UserDeclaration(
                USER,
                List.of(),
                List.of(),
                List.of(source(cluster)),
                true,
                LoginOptions.DEFAULT
                        .withGracePeriodSeconds(gracePeriodSeconds)
                        .withKeepConnections(gracePeriodSeconds > 0));
    }
}
