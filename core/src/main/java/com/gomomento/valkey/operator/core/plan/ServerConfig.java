package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.plan.note.Defaults;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.plan.note.NodeTimeout;
import com.gomomento.valkey.operator.core.plan.note.PingPeriod;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration that a server starts with. It has three sources:
 *
 * <ol>
 *   <li>{@code valkey.conf} is the same for every member of every cluster. It has what the operator manages, and the operator's
 *       defaults.
 *   <li>The user's directives come with the pod, in its annotation {@link Markers#DIRECTIVES}. The kubelet shows the annotation
 *       to the server as a file. So what a pod notes and what its server reads can't differ, whenever the server starts.
 *   <li>All other directives that depend on the spec are on the server's command line.
 * </ol>
 */
public final class ServerConfig {

    /** Folder in which the container finds {@code valkey.conf}, from the ConfigMap. */
    public static final String CONFIG_DIR = "/etc/valkey/config";

    /** Folder in which the container finds {@link #DIRECTIVES_FILE}. */
    public static final String DIRECTIVES_DIR = "/etc/valkey/directives";

    /** The file with the user's directives, as the pod's annotation has them. */
    public static final String DIRECTIVES_FILE = "user.conf";

    /** Folder in which the container finds {@code users.acl} and {@code replication.conf}, from the Secret. */
    public static final String ACCESS_DIR = "/etc/valkey/access";

    /** The only folder that a server can write to. It is lost with the pod. */
    public static final String DATA_DIR = "/data";

    /** Port of the client protocol. */
    public static final int CLIENT_PORT = 6379;

    /** Port of the cluster bus. */
    public static final int BUS_PORT = 16379;

    /**
     * How far a replica may be behind when it takes over. Clients wait until it has received the rest, which a link carries in a
     * fraction of a second.
     */
    public static final long MAX_BEHIND_BYTES = 16 << 20;

    /** Directive: how much may wait for clients of each kind before the server drops them. */
    public static final String BUFFER_LIMIT = "client-output-buffer-limit";

    /** Directive: how many of its latest changes a server keeps, so that a replica which was away needs no full sync. */
    public static final String BACKLOG = "repl-backlog-size";

    /** Directive: what a replica does if a command of its primary fails. */
    public static final String ON_FAILED_COMMAND = LoadDirectives.ON_FAILED_COMMAND;

    /** Directive: keys expire only when a command says so, and none is evicted. Valkey 8.0 lacks it. */
    public static final String IMPORT_MODE = "import-mode";

    private static final SortedMap<String, String> MANAGED = new TreeMap<>(Map.of(
            "port", Integer.toString(CLIENT_PORT),
            "cluster-port", Integer.toString(BUS_PORT),
            "cluster-enabled", "yes",
            "cluster-config-file", "nodes.conf",
            // The engine must not move replicas between shards by itself. Otherwise a primary without slots would
            // follow the node that received them.
            "cluster-allow-replica-migration", "no",
            "dir", DATA_DIR,
            "aclfile", ACCESS_DIR + "/users.acl",
            // Without a password on the default user, a server refuses every address but its own loopback.
            "protected-mode", "no",
            "daemonize", "no"));

    /** Servers redirect clients to names, because certificates cover no addresses of pods. */
    private static final Map<String, String> TLS_ONLY = Map.of(
            "port", "0",
            "tls-port", Integer.toString(CLIENT_PORT),
            "tls-cluster", "yes",
            "tls-replication", "yes",
            "cluster-preferred-endpoint-type", "hostname");

    /**
     * A standalone server starts as a replica of a port at which nothing listens. As a primary, it would empty a replica that still looks
     * for a dead primary at its address.
     */
    private static final Map<String, String> STANDALONE = Map.of("cluster-enabled", "no", "replicaof", "127.0.0.1 1");

    /** Directive: the seconds between the pings by which a replica knows that its primary is alive. */
    public static final String PING_PERIOD = "repl-ping-replica-period";

    /** The defaults for full syncs, which the user may override. Servers take these at run time, too. */
    public static final SortedMap<String, String> COPY_DEFAULTS =
            Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(
                    // Otherwise every first sync waits 5 s for more replicas to join in.
                    "repl-diskless-sync-delay", "0",
                    // A server that compresses its snapshot may need twice its memory for it, and four times as long.
                    "rdbcompression", "no",
                    // If memory runs out all the same, the kernel ends the forked child, and not the server.
                    // That helps where the kernel may end a single process of a container.
                    "oom-score-adj", "yes",
                    "oom-score-adj-values", "0 0 800")));

    /** The directives that the operator may set on any running server. */
    private static final Set<String> SET_AT_RUN_TIME = Stream.of(
                    COPY_DEFAULTS.keySet(),
                    ClientLimits.NAMES,
                    List.of(BUFFER_LIMIT, BACKLOG, PING_PERIOD, NodeTimeout.DIRECTIVE, ON_FAILED_COMMAND, IMPORT_MODE))
            .flatMap(Collection::stream)
            .collect(Collectors.toUnmodifiableSet());

    private static final SortedMap<String, String> DEFAULTS = new TreeMap<>(Map.of(
            // The cache is lost with its pod, so it gains nothing from snapshots, and a fork doubles its memory.
            "save",
            "\"\"",
            // After 5 s the engine declares a primary dead; see docs/adr/0006-cluster-node-timeout.md.
            NodeTimeout.DIRECTIVE,
            Long.toString(NodeTimeout.DEFAULT_MILLIS),
            PING_PERIOD,
            Long.toString(PingPeriod.DEFAULT_SECONDS),
            // Live shards go on serving while another one is down.
            "cluster-require-full-coverage",
            "no",
            // A server that has crashed would test all its memory with its ports open, which delays the failover.
            "crash-memcheck-enabled",
            "no",
            // Otherwise a first sync goes through the disk, which needs room for the whole shard.
            "repl-diskless-load",
            "on-empty-db"));

    private static final String FILE = lines(DEFAULTS) + lines(COPY_DEFAULTS) + "include " + DIRECTIVES_DIR
            + "/*.conf\n" + lines(MANAGED) + "include " + ACCESS_DIR + "/replication.conf\n";

    /** Since this release a primary can fail over before it shuts down, and has atomic slot migration. */
    private static final ServerVersion V9_0 = new ServerVersion(9, 0, 0);

    private ServerConfig() {}

    /**
     * Returns {@code valkey.conf}. Later lines win. The user's file is included by a pattern, because it may be missing: a pod
     * that an older release of the operator created, and that starts only now, has none.
     */
    public static String file() {
        return FILE;
    }

    private static String lines(SortedMap<String, String> directives) {
        return Directives.of(directives).text();
    }

    /**
     * Returns the arguments on the command line: directives that follow from the spec and are in no file. What the user has set
     * is left out.
     *
     * <ol>
     *   <li>How much memory the server uses, and how much of it for replicas.
     *   <li>A primary that is told to end hands over first, for example when its Kubernetes node is drained. Otherwise the shard would
     *       wait for an election.
     *   <li>A slot migration may end with a short pause while some writes are still on their way. Otherwise it would have to wait for
     *       a moment without writes, and might never end.
     *   <li>With TLS, the plain port stays closed.
     * </ol>
     */
    public static List<String> arguments(ClusterSpec spec) {
        SortedMap<String, String> users = spec.server().directives();
        SortedMap<String, String> directives = new TreeMap<>();
        long maxmemory = maxmemory(spec);
        if (!users.containsKey("maxmemory") && maxmemory != Long.MAX_VALUE) {
            directives.put("maxmemory", Long.toString(maxmemory));
        }
        Resources resources = spec.server().resources();
        replicaBuffer(users, leftByData(resources, maxmemory)).ifPresent(limit -> directives.put(BUFFER_LIMIT, limit));
        if (spec.reach().isStandalone()) {
            directives.putAll(STANDALONE);
            if (spec.server().version().compareTo(V9_0) < 0) {
                // The shared valkey.conf says cluster-enabled yes.
                // Valkey 8 drops to one database when it has read that file, whatever follows.
                directives.put("databases", users.getOrDefault("databases", "16"));
            }
            if (users.keySet().stream().map(Directive::nameOf).noneMatch(PING_PERIOD::equals)) {
                directives.put(PING_PERIOD, Long.toString(PingPeriod.DEFAULT_SECONDS));
            }
        } else if (spec.server().version().compareTo(V9_0) >= 0) {
            // An older server does not start with these.
            SortedMap<String, String> ofV9 = new TreeMap<>(Map.of(
                    "shutdown-on-sigterm",
                    "failover",
                    "slot-migration-max-failover-repl-bytes",
                    Long.toString(MAX_BEHIND_BYTES)));
            ofV9.keySet().removeAll(users.keySet());
            directives.putAll(ofV9);
        }
        spec.endpoint().tls().ifPresent(tls -> {
            directives.putAll(TLS_ONLY);
            directives.putAll(TlsFiles.directives(""));
            directives.put("tls-auth-clients", tls.clientAuth().directive());
        });
        return directives.entrySet().stream()
                .flatMap(directive -> Stream.of(("--" + directive.getKey() + " " + directive.getValue()).split(" ")))
                .toList();
    }

    /**
     * Returns how much may wait for each replica ({@code client-output-buffer-limit}). That is half of what data leaves free. The other
     * half is for the pages that change during a full sync, which needs both. The engine's own 256 MB would be full before a large shard
     * is copied, and the full sync would start over for ever.
     *
     * @param users the user's directives
     * @param leftBytes what data leaves free of the container's memory
     * @return empty if the user has set it, or if nothing is left
     */
    public static Optional<String> replicaBuffer(SortedMap<String, String> users, long leftBytes) {
        // The directive has a limit for each kind of client. A user who sets only that of subscribers has said nothing
        // about replicas.
        boolean limited =
                users.getOrDefault(BUFFER_LIMIT, "").toLowerCase(Locale.ROOT).matches(".*(replica|slave).*");
        return limited || leftBytes < 2 ? Optional.empty() : Optional.of("replica " + leftBytes / 2 + " 0 0");
    }

    /** Returns how many bytes of a container data leaves free. A user may raise {@code maxmemory} at run time, which does not count. */
    public static long leftByData(Resources resources, long maxmemory) {
        return Math.min(
                resources.memoryBytes() - maxmemory, resources.memoryBytes() / 100 * (100 - resources.dataPercent()));
    }

    /** Returns how many bytes servers may use for data; {@link Long#MAX_VALUE} if nothing limits it. */
    public static long maxmemory(ClusterSpec spec) {
        return Optional.ofNullable(spec.server().directives().get("maxmemory"))
                .flatMap(MemorySize::parseBytes)
                .filter(bytes -> bytes > 0)
                .orElse(MemoryBudget.dataBytes(spec.server().resources()));
    }

    /** Returns the limits that Kubernetes makes of these quantities. It rounds fractions up. */
    public static PodView.Limits limits(String cpu, String memory) {
        return new PodView.Limits(
                whole(Quantity.parse(cpu).orElse(BigDecimal.ZERO).movePointRight(3)),
                whole(Quantity.parse(memory).orElse(BigDecimal.ZERO)));
    }

    /** Returns what a pod's server may use now: what the kubelet has put in force, else what the pod's spec says, else what it notes. */
    public static Optional<PodView.Limits> limits(PodView pod) {
        return pod.sizing()
                .map(PodView.Sizing::inForce)
                .or(pod::limits)
                .or(() -> PodRecipe.resources(pod).map(made -> limits(made.cpu(), made.memory())));
    }

    private static long whole(BigDecimal amount) {
        return amount.setScale(0, RoundingMode.UP).longValueExact();
    }

    /** Returns the names of the directives that a pod's server is asked for. They are the user's, and those that the operator sets. */
    public static SortedSet<String> directivesOf(PodView pod, Optional<ClusterSpec> known) {
        // ServerTargets caches the result. Whatever this method reads from the pod must be part of the key of that
        // cache.
        SortedSet<String> names = usersDirectives(pod, known);
        names.addAll(SET_AT_RUN_TIME);
        if (pod.volume().isPresent()) {
            names.addAll(VolumeDirectives.AT_RUN_TIME);
            names.add(LoadDirectives.MIN_REPLICAS);
        }
        if (pod.annotations().containsKey(Start.ANNOTATION)) {
            names.addAll(LoadDirectives.NAMES);
        }
        return names;
    }

    /** Like {@link #directivesOf(PodView, Optional)}, with those by which a server names itself to clients outside of Kubernetes. */
    public static SortedSet<String> directivesOf(PodView pod, Optional<ClusterSpec> spec, ClientObjects objects) {
        SortedSet<String> names = directivesOf(pod, spec);
        if (objects.service(ServiceName.EXTERNAL).isPresent()) {
            names.addAll(Announcement.DIRECTIVES);
        } else if (spec.filter(known -> !known.reach().isStandalone()).isPresent()) {
            names.add(Announcement.TYPE);
        }
        return names;
    }

    /** Returns the defaults of the directives that clients are known to change on a running server. Primaries are asked for them, too. */
    public static Map<String, String> defaults() {
        return Defaults.VALUES;
    }

    /** True if the operator sets this directive by itself, at run time, for replication, a failover, the append-only file, a restore or its clients. */
    public static boolean isSetByOperator(String directive) {
        return SET_AT_RUN_TIME.contains(directive) || VolumeDirectives.AT_RUN_TIME.contains(directive);
    }

    /**
     * Returns the names of the user's directives that a pod's server runs with. These are the ones that the pod notes. If an older
     * release of the operator wrote no note, they are the ones of the spec.
     */
    public static SortedSet<String> usersDirectives(PodView pod, Optional<ClusterSpec> known) {
        SortedSet<String> names =
                new TreeSet<>(Optional.ofNullable(pod.annotations().get(Markers.DIRECTIVES))
                        .map(Directives::names)
                        .or(() -> known.map(spec -> spec.server().directives().keySet()))
                        .orElseGet(Set::of));
        names.removeIf(name -> ModuleLine.listedAs(name).isPresent());
        return names;
    }

    /**
     * True if a replica whose link has been down for this long still stands for election. Otherwise its data is too old. Source:
     * {@code cluster-replica-validity-factor} in the server's own valkey.conf. With a factor of 0 the replica always stands.
     */
    public static boolean standsForElection(ClusterSpec spec, long downSeconds) {
        long factor = number(spec, "cluster-replica-validity-factor", 10);
        Duration limit = nodeTimeout(spec)
                .multipliedBy(factor + 1)
                .plusSeconds(number(spec, PING_PERIOD, PingPeriod.DEFAULT_SECONDS));
        return factor == 0 || downSeconds <= limit.toSeconds();
    }

    /** True if the user keeps replicas from standing for election by themselves. */
    public static boolean forbidsElections(ClusterSpec spec) {
        return spec.server().directives().entrySet().stream()
                .anyMatch(set -> Directive.nameOf(set.getKey()).equals("cluster-replica-no-failover")
                        && set.getValue().equalsIgnoreCase("yes"));
    }

    /** Returns the time after which a server flags an unreachable node as failing. */
    public static Duration nodeTimeout(ClusterSpec spec) {
        return Duration.ofMillis(number(spec, NodeTimeout.DIRECTIVE, 15_000));
    }

    /** Returns the number that a directive is set to. If it is not written as a number, returns what servers use without it. */
    private static long number(ClusterSpec spec, String directive, long unset) {
        String value = spec.server().directives().getOrDefault(directive, DEFAULTS.getOrDefault(directive, ""));
        return Check.isDigits(value, 9) ? Long.parseLong(value) : unset;
    }

    /** Returns the modules that a pod's server was started with; none if the pod does not note them. */
    public static List<ModuleLine> modules(PodView pod) {
        String note = pod.annotations().getOrDefault(Markers.DIRECTIVES, "");
        // Each step asks this of each pod, and few have modules.
        return note.contains(ModuleLine.DIRECTIVE)
                ? ModuleLine.in(Directives.read(note).values())
                : List.of();
    }

    /** Returns the values in a text of {@link PodRecipe#directives}, by name. */
    public static SortedMap<String, String> parseDirectives(String text) {
        return Directives.parse(text).values();
    }

    /** True if {@code CONFIG SET} can bring a running server from the first directives to the second. */
    public static boolean changesAtRunTime(SortedMap<String, String> from, SortedMap<String, String> to) {
        return Directives.of(from)
                .changeTo(to)
                .filter(change -> change.keySet().stream()
                        .allMatch(name ->
                                Directive.of(name).filter(Directive::live).isPresent()))
                .isPresent();
    }
}
