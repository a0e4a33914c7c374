package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The two files that decide which clients and replicas may log in. Both contain credentials, so {@code toString} shows
 * only a fingerprint (invariant S19).
 *
 * @param users content of {@code users.acl}
 * @param replication content of {@code replication.conf}: {@code primaryuser} and {@code primaryauth}
 * @param further what is stored and written together with them, by the names in {@link #FURTHER}. Most clusters have none.
 */
public record AclFile(String users, String replication, SortedMap<String, String> further) {

    /** Which passwords the users' Secrets have had. No pod mounts it. */
    public static final String PASSWORD_HISTORY = "password-history";

    /** The file from which exporters read their passwords. */
    public static final String EXPORTER_PASSWORDS = "exporter-passwords.json";

    /** What the operator has to remember of the exporters' logins. No pod mounts it. */
    public static final String EXPORTER_HISTORY = "exporter-history";

    /** The hash of the replicas' password, if it is still the one from the time when the cluster was open. No pod mounts it. */
    public static final String EXPOSED_PASSWORD = "exposed-password";

    /** The names of all further texts. */
    public static final List<String> FURTHER =
            List.of(PASSWORD_HISTORY, EXPORTER_PASSWORDS, EXPORTER_HISTORY, EXPOSED_PASSWORD);

    /** Refuses a blank file. A server whose ACL file has no {@code default} line is open to everybody. */
    public AclFile {
        Check.notBlank("users.acl", users);
        Check.notBlank("replication.conf", replication);
        further = Check.sortedCopy(further);
    }

    /** Creates the two files, with nothing beside them. */
    public AclFile(String users, String replication) {
        this(users, replication, new TreeMap<>());
    }

    /** Returns one of the further texts; it is empty if there is none. */
    public String further(String name) {
        return further.getOrDefault(name, "");
    }

    /** Returns a copy with this further text, or without it if the text is empty. */
    public AclFile with(String name, String text) {
        SortedMap<String, String> others = new TreeMap<>(further);
        others.compute(name, (_, _) -> text.isEmpty() ? null : text);
        return new AclFile(users, replication, others);
    }

    /** Returns a digest that differs between two versions of the files that pods mount. */
    public Fingerprint fingerprint() {
        return Fingerprint.of(users, replication + further(EXPORTER_PASSWORDS));
    }

    @Override
    public String toString() {
        return "AclFile[" + fingerprint() + "]";
    }
}
