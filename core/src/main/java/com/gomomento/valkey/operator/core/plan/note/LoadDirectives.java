package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The directives with which a server loads an old volume. By itself, a server skips a command that fails, cuts off what it can't read,
 * and evicts keys as soon as it has loaded. The operator sets the usual values before the server joins the cluster.
 */
public final class LoadDirectives {

    /** Directive: which keys a full server evicts. */
    public static final String POLICY = "maxmemory-policy";

    /** Directive: what a server does if a command of its primary or of its append-only file fails. */
    public static final String ON_FAILED_COMMAND = "propagation-error-behavior";

    private static final String CRASH_LOG = "crash-log-enabled";
    private static final String EXIT_ON_PANIC = "use-exit-on-panic";

    /** The server ends at the first command that fails, before it can rewrite its file. Without a crash report, its last lines have the cause. */
    private static final Map<String, String> STRICT =
            Map.of(ON_FAILED_COMMAND, "panic", CRASH_LOG, "no", EXIT_ON_PANIC, "yes");

    private static final Map<String, String> KEEP_KEYS = Map.of(POLICY, "noeviction");

    /** The number of replicas without which a primary refuses writes. */
    public static final String MIN_REPLICAS = "min-replicas-to-write";

    /**
     * Arguments that make a sharded server refuse writes until it joins, because it has no replica before. Clients can find it earlier, and it
     * is removed if newer data turns up. No Service leads to a standalone server at that time.
     */
    public static final List<String> NO_WRITES = List.of("--" + MIN_REPLICAS, "1");

    /** The server's own values. */
    private static final Map<String, String> USUAL = Map.of(
            ON_FAILED_COMMAND,
            "ignore",
            CRASH_LOG,
            "yes",
            EXIT_ON_PANIC,
            "no",
            POLICY,
            "noeviction",
            MIN_REPLICAS,
            "0");

    /** The directives that are set back after the load. */
    public static final Set<String> NAMES = USUAL.keySet();

    private LoadDirectives() {}

    /**
     * Returns the arguments for the server's command line.
     *
     * @param partial true if the user accepts a load that skips commands
     */
    public static List<String> arguments(boolean partial) {
        SortedMap<String, String> directives = new TreeMap<>(KEEP_KEYS);
        // The init container has cut off the torn end. Anything more would be data that was synced.
        directives.put("aof-load-truncated", "no");
        if (!partial) {
            directives.putAll(STRICT);
        }
        return directives.entrySet().stream()
                .flatMap(set -> Stream.of("--" + set.getKey(), set.getValue()))
                .toList();
    }

    private static Map<String, String> byName(Map<String, String> directives) {
        SortedMap<String, String> values = new TreeMap<>();
        directives.forEach((name, value) -> values.put(Directive.nameOf(name), value));
        return values;
    }

    /** True if servers of this version put the keys of a transaction into wrong slots when they load it (valkey-io/valkey issue 2995). */
    public static boolean duplicatesKeys(ClusterSpec spec, ServerVersion version) {
        return !spec.reach().isStandalone() && version.major() == 9 && version.minor() == 0 && version.patch() < 2;
    }

    /**
     * Returns what is left to set on a server that has loaded.
     *
     * @param told the directives as the server reports them
     * @param users the user's directives
     */
    public static SortedMap<String, String> afterwards(Map<String, String> told, Map<String, String> users) {
        SortedMap<String, String> forLoad = new TreeMap<>(STRICT);
        forLoad.putAll(KEEP_KEYS);
        forLoad.put(MIN_REPLICAS, NO_WRITES.getLast());
        Map<String, String> chosen = byName(users);
        SortedMap<String, String> changes = new TreeMap<>();
        USUAL.forEach((name, usual) -> {
            String wanted = Spelling.forCommand(chosen.getOrDefault(name, usual));
            String now = told.get(name);
            if (now != null && now.equals(forLoad.get(name)) && !now.equalsIgnoreCase(wanted)) {
                changes.put(name, wanted);
            }
        });
        return changes;
    }
}
