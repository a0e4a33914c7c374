package com.gomomento.valkey.operator.core.model;

import java.util.List;

/**
 * An ACL user of the cluster's clients, with all roles resolved.
 *
 * @param username name in the ACL file
 * @param passwordHashes SHA-256 of each valid password, as 64 hex digits; never print them
 * @param rules ACL rule tokens such as {@code +@read ~cache:*}, one entry per permission
 * @param login what a client needs to be this user
 */
public record AclUser(String username, List<String> passwordHashes, List<String> rules, Login login) {

    /** The user that a connection is until it logs in. */
    public static final String DEFAULT = "default";

    /** What a client needs to be a user. */
    public enum Login {
        /** One of the user's passwords, or a certificate with its name. */
        CREDENTIALS,
        /** Every client can log in as this user. */
        NO_PASSWORD,
        /** The user is shut out on purpose. */
        DISABLED
    }

    /** Copies the lists. */
    public AclUser {
        Check.notBlank("username", username);
        passwordHashes = List.copyOf(passwordHashes);
        rules = List.copyOf(rules);
    }

    /** Creates a user that logs in with credentials. */
    public AclUser(String username, List<String> passwordHashes, List<String> rules) {
        this(username, passwordHashes, rules, Login.CREDENTIALS);
    }

    /** Shows the number of passwords instead of the hashes, because hashes are credentials (invariant S19). */
    @Override
    public String toString() {
        return "AclUser[" + username + ", " + passwordHashes.size() + " passwords, " + rules + "]";
    }
}
