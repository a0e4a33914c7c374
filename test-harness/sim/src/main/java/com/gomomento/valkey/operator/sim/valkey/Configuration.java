package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The directives of one server: those that it was started with, and later changes. Knows only the directives that the
 * simulator uses.
 */
final class Configuration {

    private static final String MAXMEMORY = "maxmemory";
    private static final String COPY_DELAY = "repl-diskless-sync-delay";
    private static final String POLICY = "maxmemory-policy";
    static final String NODE_TIMEOUT = "cluster-node-timeout";
    static final String NO_FAILOVER = "cluster-replica-no-failover";
    static final String FULL_COVERAGE = "cluster-require-full-coverage";
    static final String MIN_REPLICAS = "min-replicas-to-write";
    static final String HOSTNAME = "cluster-announce-hostname";

    /** Directives that can be changed at run time, and the values that they accept. */
    private static final Map<String, Pattern> LIVE = Map.ofEntries(
            Map.entry(VolumeDirectives.FSYNC, Pattern.compile("always|everysec|no")),
            Map.entry(VolumeDirectives.REWRITE_FROM, Pattern.compile("\\d{1,18}")),
            Map.entry(MIN_REPLICAS, Pattern.compile("[01]")),
            Map.entry("maxclients", Pattern.compile("\\d{1,9}")),
            Map.entry(ClientLimits.ALL_BUFFERS, Pattern.compile("\\d{1,18}")),
            Map.entry(ClientLimits.LONGEST_STRING, Pattern.compile("\\d{1,18}")),
            Map.entry(ClientLimits.IDLE, Pattern.compile("\\d{1,9}")),
            Map.entry(ServerConfig.BACKLOG, Pattern.compile("\\d{1,18}")),
            Map.entry(NODE_TIMEOUT, Pattern.compile("\\d{1,9}")),
            Map.entry(MAXMEMORY, Pattern.compile("\\d{1,18}")),
            Map.entry(POLICY, Pattern.compile("noeviction|(allkeys|volatile)-[a-z]+")),
            Map.entry("client-output-buffer-limit", Pattern.compile("(\\w+ \\d+ \\d+ \\d+ ?)+")),
            Map.entry(ServerConfig.ON_FAILED_COMMAND, Pattern.compile("ignore|panic|panic-on-replicas")),
            Map.entry(ServerConfig.IMPORT_MODE, Pattern.compile("yes|no")),
            Map.entry("crash-log-enabled", Pattern.compile("yes|no")),
            Map.entry("use-exit-on-panic", Pattern.compile("yes|no")),
            Map.entry(NO_FAILOVER, Pattern.compile("yes|no")),
            Map.entry(FULL_COVERAGE, Pattern.compile("yes|no")),
            Map.entry("notify-keyspace-events", Pattern.compile("[A-Za-z$]*")),
            Map.entry("rdbcompression", Pattern.compile("yes|no")),
            Map.entry(ServerConfig.PING_PERIOD, Pattern.compile("\\d{1,9}")),
            Map.entry(COPY_DELAY, Pattern.compile("\\d{1,9}")),
            Map.entry(HOSTNAME, Pattern.compile("[-.a-z0-9]+")),
            Map.entry("cluster-announce-client-port", Pattern.compile("\\d{1,5}")),
            Map.entry("cluster-preferred-endpoint-type", Pattern.compile("ip|hostname")));

    /** Directives that a server reads only when it starts. */
    private static final Set<String> IMMUTABLE = Set.of("tcp-backlog", "databases");

    private SortedMap<String, String> values;
    private long maxmemory;
    private boolean evicts;
    private final LoadedModules modules;

    Configuration(SortedMap<String, String> values) {
        this.values = Check.sortedCopy(values);
        this.modules = new LoadedModules(
                ModuleLine.in(values).stream()
                        .map(line -> line.path().replaceAll(".*/|\\.so$", ""))
                        .collect(Collectors.toCollection(TreeSet::new)),
                0);
        read();
    }

    /** Keeps what is asked for all the time. */
    private void read() {
        maxmemory = Optional.ofNullable(values.get(MAXMEMORY))
                .flatMap(MemorySize::parseBytes)
                .orElse(0L);
        evicts = values.getOrDefault(POLICY, "").startsWith("allkeys-");
    }

    long maxmemory() {
        return maxmemory;
    }

    /** Returns how long new replicas wait for their copy. */
    long copyDelayMillis() {
        return 1_000 * Long.parseLong(values.getOrDefault(COPY_DELAY, "0"));
    }

    /** Returns the modules. Each is named after its file. */
    LoadedModules modules() {
        return modules;
    }

    boolean evicts() {
        return evicts;
    }

    SortedMap<String, String> values() {
        return values;
    }

    /** {@code CONFIG SET}: applies all changes or none. */
    Reply set(Map<String, String> changes) {
        for (var change : new TreeMap<>(changes).entrySet()) {
            String name = change.getKey();
            if (IMMUTABLE.contains(name)) {
                return failed(name, "can't set immutable config");
            }
            Pattern accepted = LIVE.get(name);
            if (accepted == null) {
                return Reply.error("Unknown option or number of arguments for CONFIG SET - '" + name + "'");
            }
            if (!accepted.matcher(change.getValue()).matches()) {
                return failed(name, "argument couldn't be parsed into an integer");
            }
        }
        SortedMap<String, String> next = new TreeMap<>(values);
        next.putAll(changes);
        values = Check.sortedCopy(next);
        read();
        return Reply.OK;
    }

    private static Reply failed(String name, String why) {
        return Reply.error("CONFIG SET failed (possibly related to argument '" + name + "') - " + why);
    }
}
