package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SecretText;

/** The ACL users of the mover. No right names a subcommand that Valkey 8.0 lacks, because a server would refuse the whole user. */
public enum MoverUser {
    /**
     * Takes snapshots, and reads the limits that a backup must fit. It can't write. Without {@code replconf}, a snapshot would go through the
     * server's disk.
     */
    BACKUP("backup", MoverUser.READ),
    /** Replaces all keys of a cluster with those of files. Append-only files are replayed like an import. See also {@link #REFILL_RIGHTS}. */
    RESTORE("restore", MoverUser.REPLAY + " +bgrewriteaof"),

    /** Repeats the writes of another server, and asks which of that server's commands the cluster's clients may run. */
    IMPORT("import", MoverUser.REPLAY + " +acl|dryrun"),
    /** Follows the replication streams. A server that is closed to clients lacks it, so no journal gets half-restored data. */
    JOURNAL("journal", MoverUser.READ);

    /**
     * The rights of {@link #RESTORE} on a server that may hold live keys of other slots. It can't flush, and can read only the keys in which it
     * builds large values.
     */
    public static final String REFILL_RIGHTS =
            "resetkeys resetchannels ~* -@all +restore +select +wait +info +cluster|nodes +config|get"
                    + " +config|set +module|list +function|load +client|no-evict"
                    + " (~{*}mover-scratch:* -@all +@hash +@set +@sortedset +@list +@stream +setrange +pexpire +pexpireat +persist +unlink)"
                    + " (~{*}mover-scratch:* %W~* -@all +renamenx)";

    private static final String READ =
            "resetkeys resetchannels -@all +psync +replconf +info +cluster|nodes +config|get +module|list";

    private static final String REPLAY =
            "resetkeys resetchannels ~* -@all +@write +dump +pexpiretime +scan +pfcount +select +wait +info +ping"
                    + " +cluster|nodes +command +config|get +config|set +module|list +client";

    private final String purpose;
    private final String rights;

    MoverUser(String purpose, String rights) {
        this.purpose = purpose;
        this.rights = rights;
    }

    /** Returns the name with which the mover logs in. */
    public String username() {
        return InternalUsers.OPERATOR + "-" + purpose;
    }

    /** Returns {@code backup}, {@code restore}, {@code import} or {@code journal}. */
    public String purpose() {
        return purpose;
    }

    /** Returns the rules that follow the password in {@code ACL SETUSER}. */
    public String rights() {
        return rights;
    }

    /**
     * Returns the password, from which nobody can work out the operator's.
     *
     * @param attempt another number locks the mover of an earlier attempt out
     */
    public SecretText password(SecretText operator, int attempt) {
        return SecretText.of(
                SecretText.of(username() + attempt + operator.reveal()).sha256Hex());
    }
}
