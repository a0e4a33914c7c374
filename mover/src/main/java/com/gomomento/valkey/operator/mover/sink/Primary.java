package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.Quoting;
import com.gomomento.valkey.operator.mover.rdb.Value;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The limits and settings of a shard's primary, read when the mover logged in.
 *
 * @param slots all of them in Standalone mode
 * @param databases how many there are
 * @param memoryBytes {@code maxmemory}; without it the container's limit; without both {@link Long#MAX_VALUE}
 * @param hasMaxmemory true if {@code memoryBytes} is the server's {@code maxmemory}
 * @param emptyBytes how much of that an empty server takes
 * @param backlogBytes {@code repl-backlog-size}
 * @param evictionPolicy {@code noeviction} if there is no {@code maxmemory}
 * @param evictedKeys how many keys the server had evicted before
 * @param longestWord the smaller of {@code proto-max-bulk-len} and {@code client-query-buffer-limit}
 * @param compactMembers a set, a sorted set or a hash with more members gets a hash table
 * @param modules the names of the loaded modules
 */
public record Primary(
        ClusterMode mode,
        Cluster.Shard shard,
        SlotSet slots,
        Version version,
        int databases,
        long memoryBytes,
        boolean hasMaxmemory,
        long emptyBytes,
        long backlogBytes,
        String evictionPolicy,
        long evictedKeys,
        long longestWord,
        long compactMembers,
        List<String> modules) {

    /** The rest of the heap is for the store's client, for buffers, and for the collector's work. */
    private static final long LARGEST_IN_HEAP = Runtime.getRuntime().maxMemory() / 5 * 3;

    private static final List<String> COMPACT_LIMITS = List.of(
            "hash-max-listpack-entries",
            "set-max-listpack-entries",
            "set-max-intset-entries",
            "zset-max-listpack-entries");

    /** What a server reports as its version, and the release with which that text begins. */
    record Version(String text, Optional<ServerVersion> release) {
        private static final Pattern RELEASE = Pattern.compile("\\d{1,4}\\.\\d{1,4}");

        static Version of(String text) {
            Matcher start = RELEASE.matcher(text);
            return new Version(
                    text, start.lookingAt() ? Optional.of(ServerVersion.parse(start.group())) : Optional.empty());
        }

        /** False for an unknown release. Such a server refuses by itself what it can't hold. */
        boolean isOlderThan(int major, int minor) {
            return release.isPresent() && release.get().compareTo(new ServerVersion(major, minor, 0)) < 0;
        }
    }

    static Primary read(ClusterMode mode, Cluster.Shard shard, Connection connection) throws IOException {
        SlotSet slots = Servers.slots(mode, shard.primary(), connection::call);
        Info info = Info.read(connection);
        Info config = config(connection, databasesDirective(mode));
        long maxmemory = info.number("maxmemory");
        long limit = shard.primary().memoryLimitBytes();
        long compact = 0;
        for (String directive : COMPACT_LIMITS) {
            compact = Math.max(compact, config.number(directive));
        }
        List<String> modules = new ArrayList<>();
        for (Reply module : connection.call("MODULE", "LIST").items()) {
            modules.add(module.items().get(1).text());
        }
        return new Primary(
                mode,
                shard,
                slots,
                Version.of(info.text("valkey_version")),
                (int) config.number(databasesDirective(mode), 1),
                maxmemory > 0 ? maxmemory : limit > 0 ? limit : Long.MAX_VALUE,
                maxmemory > 0,
                info.number("used_memory_startup"),
                config.number("repl-backlog-size"),
                maxmemory > 0 ? info.text("maxmemory_policy") : "noeviction",
                info.number("evicted_keys"),
                Math.min(config.number("proto-max-bulk-len"), config.number("client-query-buffer-limit")),
                compact,
                List.copyOf(modules));
    }

    private static Info config(Connection connection, String databases) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "CONFIG", "GET", databases, "repl-backlog-size", "proto-max-bulk-len", "client-query-buffer-limit"));
        command.addAll(COMPACT_LIMITS);
        List<Reply> pairs = connection.call(command.toArray(String[]::new)).items();
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            values.put(pairs.get(i).text(), pairs.get(i + 1).text());
        }
        return new Info(values);
    }

    private static String databasesDirective(ClusterMode mode) {
        return mode == ClusterMode.CLUSTER ? "cluster-databases" : "databases";
    }

    /** Returns the name of its pod. */
    public String pod() {
        return shard.primary().pod();
    }

    /** Returns how many bytes of data fit into the server when it is empty. */
    public long roomBytes() {
        return Math.max(0, memoryBytes - emptyBytes);
    }

    /** True if the server's policy lets it evict a key with or without a TTL. */
    public boolean mayEvict(boolean expires) {
        return evictionPolicy.startsWith("allkeys") || (expires && evictionPolicy.startsWith("volatile"));
    }

    /** Returns the longest payload that the server takes and the mover can hold. */
    public long largestValue() {
        return Math.min(Math.min(longestWord, LARGEST_IN_HEAP), Integer.MAX_VALUE);
    }

    /** Throws a {@link Refusal} unless the server has this database. */
    public void requireDatabase(int database) {
        if (database < databases) {
            return;
        }
        String remedy = "set " + databasesDirective(mode) + " to " + (database + 1L)
                + " or more in spec.valkey of the ValkeyConfig";
        throw new Refusal("the data has keys in database " + database + ", which the servers lack; "
                + (mode == ClusterMode.CLUSTER && version.isOlderThan(9, 0)
                        ? "use Standalone mode, or use Valkey 9 and " + remedy
                        : remedy));
    }

    /** Throws a {@link Refusal} if the server can't hold a key's type or size. The value's bytes are not needed. */
    public void requireRoomFor(Entry.Key key) {
        Value value = key.value();
        if (value.kind() == Value.Kind.HASH_WITH_TTLS) {
            requireFieldTtls(key.name());
        }
        if (value.kind() == Value.Kind.PATH_HASH && version.isOlderThan(9, 2)) {
            throw new Refusal("the key " + Quoting.quote(key.name()) + " is a path hash, which Valkey " + version.text()
                    + " can't hold; use Valkey 9.2 or later");
        }
        long longest = Math.max(value.longestWord(), key.name().length);
        if (longest > longestWord) {
            throw new Refusal("the key " + Quoting.quote(key.name()) + " takes " + longest
                    + " bytes in one piece, and the servers accept " + longestWord
                    + "; raise proto-max-bulk-len and client-query-buffer-limit in spec.valkey of the ValkeyConfig");
        }
        if (value.heldBytes() > largestValue()) {
            throw new Refusal("the key " + Quoting.quote(key.name()) + " takes " + value.heldBytes()
                    + " bytes in one piece, and the mover's memory and proto-max-bulk-len allow " + largestValue()
                    + "; raise spec.mover.resources.memory or that directive, or else split the key");
        }
    }

    /** Throws a {@link Refusal} unless the server can keep a key whose TTL has passed, because a later write may prolong it. */
    public void requireImportMode() {
        if (version.isOlderThan(8, 1)) {
            throw new Refusal(
                    "a restore to a time needs Valkey 8.1 or newer; use that, or restore a backup by its name");
        }
    }

    /** Throws a {@link Refusal} unless the server can hold a TTL on a field of this hash. */
    void requireFieldTtls(byte[] hash) {
        if (version.isOlderThan(9, 0)) {
            throw new Refusal("the hash " + Quoting.quote(hash) + " has fields with a TTL, which Valkey "
                    + version.text() + " can't hold; use Valkey 9 or later");
        }
    }

    /** Returns the refusal for a server that is too small, given what follows the pod's name in a sentence. */
    public Refusal tooSmall(String whatHappened) {
        return new Refusal("the data does not fit into shard " + shard.index() + ", because pod " + pod() + " "
                + whatHappened + "; raise spec.resources.memory of the ValkeyConfig"
                + (mode == ClusterMode.CLUSTER ? ", or add shards" : ""));
    }
}
