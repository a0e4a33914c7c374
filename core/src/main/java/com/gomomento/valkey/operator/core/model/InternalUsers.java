package com.gomomento.valkey.operator.core.model;

import java.util.Set;

/**
 * The ACL users that the operator creates in every cluster. Users can't take these names: the custom resources refuse
 * them.
 */
public final class InternalUsers {

    /** The operator logs in as this user. */
    public static final String OPERATOR = "_operator";

    /** An operator subscribes to this channel on both ends while it moves slots key by key. Nothing is published there. */
    public static final String MOVE_CHANNEL = OPERATOR + ":moves-slots";

    /** Replicas log in to their primary as this user, and so does the target of a slot migration to the source. */
    public static final String REPLICATION = "_replication";

    /**
     * In a standalone cluster, this user asks for the id of a server whose address may belong to another pod by now. It may only run {@code INFO}.
     */
    public static final String IDENTITY = OPERATOR + "-identity";

    /** The exporter logs in as this user, unless its ValkeyConfig names another. */
    public static final String EXPORTER = OPERATOR + "-exporter";

    /** During an import, this user has the commands of the cluster's clients. Nobody can log in as it. The mover asks a server what it may run. */
    public static final String CLIENT_RIGHTS = OPERATOR + "-client-rights";

    /** The names of all of them, and of the mover's users. */
    public static final Set<String> ALL = Set.of(
            OPERATOR,
            REPLICATION,
            IDENTITY,
            EXPORTER,
            CLIENT_RIGHTS,
            OPERATOR + "-backup",
            OPERATOR + "-restore",
            OPERATOR + "-import",
            OPERATOR + "-journal");

    private InternalUsers() {}

    /** Returns the password of {@link #IDENTITY}. It may reach a stranger, who can't work out the operator's from it. */
    public static SecretText identityPassword(SecretText operator) {
        return SecretText.of(SecretText.of(IDENTITY + operator.reveal()).sha256Hex());
    }
}
