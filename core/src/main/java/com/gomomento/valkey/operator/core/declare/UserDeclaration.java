package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.List;

/**
 * One entry of {@code spec.acl}.
 *
 * @param username name of the ACL user
 * @param passwordHashes SHA-256 of each valid password, as 64 hex digits
 * @param permissions what the user may do; each permission stands on its own
 * @param passwordSecretRefs where further valid passwords are kept
 * @param enabled false takes all passwords and permissions away
 * @param options how the user logs in
 * @param secret shapes the Secret with the user's own login; {@link SecretTemplate#NONE} if the user gets none
 */
public record UserDeclaration(
        String username,
        List<String> passwordHashes,
        List<Permission> permissions,
        List<SecretKey> passwordSecretRefs,
        boolean enabled,
        LoginOptions options,
        SecretTemplate secret) {

    /** Copies the lists. */
    public UserDeclaration {
        Check.notBlank("username", username);
        passwordHashes = List.copyOf(passwordHashes);
        permissions = List.copyOf(permissions);
        passwordSecretRefs = List.copyOf(passwordSecretRefs);
    }

    /** Creates a user without a Secret of its own. */
    public UserDeclaration(
            String username,
            List<String> passwordHashes,
            List<Permission> permissions,
            List<SecretKey> passwordSecretRefs,
            boolean enabled,
            LoginOptions options) {
        this(username, passwordHashes, permissions, passwordSecretRefs, enabled, options, SecretTemplate.NONE);
    }

    /** Creates a user with {@link LoginOptions#DEFAULT}. */
    public UserDeclaration(
            String username,
            List<String> passwordHashes,
            List<Permission> permissions,
            List<SecretKey> passwordSecretRefs,
            boolean enabled) {
        this(username, passwordHashes, permissions, passwordSecretRefs, enabled, LoginOptions.DEFAULT);
    }

    /** Creates an enabled user whose passwords are all given as hashes. */
    public UserDeclaration(String username, List<String> passwordHashes, List<Permission> permissions) {
        this(username, passwordHashes, permissions, List.of(), true);
    }

    /** Leaves out the hashes, because they are credentials (invariant S19). */
    @Override
    public String toString() {
        return "UserDeclaration[" + username + ", " + permissions + "]";
    }

    /**
     * The rules of one role, limited to some keys and channels.
     *
     * @param roleRef name of a ValkeyRole
     * @param keys key patterns, each with its kind of access
     * @param channels patterns of Pub/Sub channels
     */
    public record Permission(String roleRef, List<KeyPattern> keys, List<String> channels) {

        /** Copies the lists. */
        public Permission {
            Check.notBlank("roleRef", roleRef);
            keys = List.copyOf(keys);
            channels = List.copyOf(channels);
        }
    }

    /** One key of a Secret in the cluster's namespace. */
    public record SecretKey(String name, String key) {}

    /** A glob over key names, and the kind of access to these keys. */
    public record KeyPattern(String pattern, KeyAccess access) {

        /** Refuses a blank pattern. */
        public KeyPattern {
            Check.notBlank("pattern", pattern);
        }
    }

    /** Kinds of access to keys, named as in the custom resource. */
    public enum KeyAccess {
        /** Read only ({@code %R~}). */
        READ("read"),
        /** Write only ({@code %W~}). */
        WRITE("write"),
        /** Read and write ({@code ~}). */
        READWRITE("readwrite");

        private final String word;

        KeyAccess(String word) {
            this.word = word;
        }

        /** Returns the word that custom resources use. */
        public String word() {
            return word;
        }
    }
}
