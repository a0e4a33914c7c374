package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.SecretText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a cluster and its ValkeyConfig say about passwords, beyond the users that they resolve to. */
public final class DeclaredUsers {

    private DeclaredUsers() {}

    /**
     * One entry of {@code passwordSecretRefs} of an enabled user.
     *
     * @param password what the Secret has under the key, a character for each byte
     */
    public record Reference(UserDeclaration user, UserDeclaration.SecretKey key, SecretText password) {

        /** Returns the hashes with which the user can log in. */
        public List<String> hashes() {
            return AccessRules.hashes(password.reveal());
        }
    }

    /** Returns the references whose Secrets have a password. */
    public static List<Reference> references(ClusterDeclaration cluster, Catalog catalog) {
        return of(cluster, catalog).stream()
                .filter(UserDeclaration::enabled)
                .flatMap(user -> user.passwordSecretRefs().stream()
                        .flatMap(key ->
                                password(key, catalog).map(password -> new Reference(user, key, password)).stream()))
                .toList();
    }

    /** Returns what a key of a Secret has, a character for each byte. Empty if that is missing or can't be a password. */
    public static Optional<SecretText> password(UserDeclaration.SecretKey key, Catalog catalog) {
        return Optional.ofNullable(catalog.secrets().get(key.name()))
                .map(secret -> secret.data().get(key.key()))
                .filter(password -> !password.isBlank() && password.length() <= AccessRules.LONGEST_PASSWORD)
                .map(SecretText::of);
    }

    /** Returns the names of the enabled users that have {@code keepConnections}. */
    public static Set<String> keepingConnections(ClusterDeclaration cluster, Catalog catalog) {
        return of(cluster, catalog).stream()
                .filter(user -> user.enabled() && user.options().keepConnections())
                .map(UserDeclaration::username)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** True if the ValkeyConfig and all users of a cluster could be read. */
    public static boolean areKnown(ClusterDeclaration cluster, Catalog catalog) {
        return catalog.tenant().unreadUsers().isEmpty()
                && ConfigChain.follow(cluster.configRef(), catalog, new Problems())
                        .isPresent();
    }

    /** True if the ValkeyConfig of a cluster has {@code authentication: None}. */
    public static boolean isOpenInConfig(ClusterDeclaration cluster, Catalog catalog) {
        return ConfigChain.follow(cluster.configRef(), catalog, new Problems())
                .flatMap(ConfigChain::authentication)
                .equals(Optional.of(Authentication.NONE));
    }

    /** Returns the {@link #listed} users, and the user of the cluster's {@link Password}. */
    static List<UserDeclaration> of(ClusterDeclaration cluster, Catalog catalog) {
        List<UserDeclaration> users = new ArrayList<>(listed(cluster, catalog));
        Password.of(cluster, catalog).ifPresent(password -> users.add(password.user(cluster.key())));
        return users;
    }

    /** Returns the users of {@code spec.acl}, followed by those of the ValkeyConfig. */
    public static List<UserDeclaration> listed(ClusterDeclaration cluster, Catalog catalog) {
        List<UserDeclaration> users = new ArrayList<>(cluster.acl());
        ConfigChain.follow(cluster.configRef(), catalog, new Problems())
                .flatMap(ConfigChain::acl)
                .ifPresent(shared -> users.addAll(shared.value()));
        return users;
    }
}
