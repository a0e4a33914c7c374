package com.gomomento.valkey.operator.core.declare;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The server directives that only the operator may set. The operator relies on them: they decide where the server
 * listens, stores data and logs, and how members find, trust and follow each other. An admission policy refuses
 * the same directives.
 */
public final class OwnedDirectives {

    /** Full names, in lower case. */
    public static final SortedSet<String> NAMES = Collections.unmodifiableSortedSet(new TreeSet<>(List.of(
            // Where the server listens and how it runs.
            "bind",
            "port",
            "protected-mode",
            "daemonize",
            "supervised",
            "pidfile",
            // Where the server stores data and logs.
            "dir",
            "logfile",
            // How members form a cluster.
            "cluster-allow-replica-migration",
            "cluster-config-file",
            "cluster-enabled",
            "cluster-port",
            "cluster-preferred-endpoint-type",
            "replicaof",
            "slaveof",
            // Logins and permissions.
            "aclfile",
            "user",
            "requirepass",
            "primaryauth",
            "primaryuser",
            "masterauth",
            "masteruser",
            "rename-command",
            // An included file could set any of the above.
            "include")));

    /** Prefixes of names, in lower case. */
    public static final List<String> PREFIXES = List.of("tls-", "cluster-announce-");

    /** Those of {@link #NAMES} that are overridden and not refused, because v0.6 did so and its manifests have to apply. */
    public static final Set<String> IGNORED =
            Set.of("aclfile", "bind", "cluster-config-file", "cluster-enabled", "dir", "port", "protected-mode");

    private OwnedDirectives() {}

    /** Returns true if only the operator may set the directive {@code name}. Ignores case, as the server does. */
    public static boolean owns(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return NAMES.contains(lower) || PREFIXES.stream().anyMatch(lower::startsWith);
    }
}
