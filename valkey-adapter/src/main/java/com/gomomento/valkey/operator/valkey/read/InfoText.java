package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.observe.ClientCounts;
import com.gomomento.valkey.operator.core.observe.LoadDetails;
import com.gomomento.valkey.operator.core.observe.NodeReport.Fork;
import com.gomomento.valkey.operator.core.observe.NodeReport.Load;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The {@code name:value} lines of {@code INFO} and {@code CLUSTER INFO}. Headings such as {@code # Server} are skipped.
 */
public final class InfoText {

    private static final int KIBIBYTE = 1024;
    private static final int STREAM_ID_LENGTH = 40;

    private final String source;
    private final InfoLines values;

    private InfoText(String source, InfoLines values) {
        this.source = source;
        this.values = values;
    }

    /**
     * Reads all lines.
     *
     * @param source the command, for error messages
     * @throws MalformedReply if a line has another form, a name comes twice, or the text is cut off
     */
    public static InfoText parse(String source, String text) throws MalformedReply {
        return parse(source, text, false);
    }

    /** See {@link InfoLines#of}. */
    static InfoText parse(String source, String text, boolean withModules) throws MalformedReply {
        if (!text.endsWith("\n")) {
            throw new MalformedReply(source + " is cut off", text);
        }
        return new InfoText(source, InfoLines.of(source, text, withModules));
    }

    /** The value of {@code name}. Empty if there is no such line. */
    Optional<String> find(String name) {
        return values.find(name);
    }

    /** See {@link InfoLines#modules}. */
    Optional<List<String>> modules() {
        return values.modules();
    }

    /** The lines whose names begin with {@code prefix}. */
    SortedMap<String, String> startingWith(String prefix) {
        return values.startingWith(prefix);
    }

    /** The value of {@code name}. It is an error if there is none. */
    String text(String name) throws MalformedReply {
        String value = find(name).orElse("");
        if (value.isBlank()) {
            throw new MalformedReply(source + " has no value for", name);
        }
        return value;
    }

    /** The value of {@code name} as a whole number of 0 or more. Servers write -1 for "none yet"; it counts as 0. */
    public long count(String name) throws MalformedReply {
        String value = text(name);
        try {
            long number = Long.parseLong(value);
            if (number >= -1) {
                return Math.max(0, number);
            }
        } catch (NumberFormatException e) {
            // Not a number: throw below, as for a number that is too small.
        }
        throw new MalformedReply(source + " has no count for " + name, value);
    }

    /** The value of {@code name} in seconds. A negative value counts as 0; it appears after a clock was set back. */
    long age(String name) throws MalformedReply {
        String value = text(name);
        return value.matches("-\\d+") ? 0 : count(name);
    }

    /**
     * The server's memory use and limit, from the section {@code memory}. Buffers for replicas don't count towards the
     * limit, so they are subtracted.
     */
    MemoryUse memory() throws MalformedReply {
        long used = count("used_memory") - count("mem_not_counted_for_evict");
        return new MemoryUse(Math.max(0, used), count("maxmemory"), Math.max(used, orZero("used_memory_rss")));
    }

    /** True if the section {@code keyspace} lists a database. It lists only those with keys. */
    boolean hasKeys() {
        return !startingWith("db").subMap("db0", "db:").isEmpty();
    }

    /** The server's recent load, from the sections {@code persistence} and {@code stats}. */
    Load load() throws MalformedReply {
        double input = find("instantaneous_input_kbps").isPresent() ? decimal("instantaneous_input_kbps") : 0;
        return new Load(
                orZero("rdb_changes_since_last_save"),
                orZero("instantaneous_ops_per_sec"),
                (long) (input * KIBIBYTE),
                fork(),
                LoadDetails.NONE
                        .withAppendOnlyFile(appendOnlyFile())
                        .withHistory(history())
                        .withClients(clients())
                        .withSnapshotFailed(find("rdb_last_bgsave_status").equals(Optional.of("err"))));
    }

    ClientCounts clients() throws MalformedReply {
        return new ClientCounts(
                orZero("connected_clients") + orZero("connected_slaves") + orZero("cluster_connections"),
                orZero("evicted_clients") + orZero("client_output_buffer_limit_disconnections"));
    }

    /** From the sections {@code replication} and {@code stats}. A server without an earlier stream has -1 as its second offset. */
    private Optional<ReplicationHistory> history() throws MalformedReply {
        Optional<String> id = streamId("master_replid");
        if (id.isEmpty()) {
            return Optional.empty();
        }
        long next = orZero("second_repl_offset");
        return Optional.of(new ReplicationHistory(
                id.get(),
                next > 0 ? streamId("master_replid2").orElse("") : "",
                Math.max(0, next - 1),
                next > 0 && orZero("repl_backlog_first_byte_offset") <= next,
                awaitsStream(),
                orZero("sync_partial_err")));
    }

    /** A full sync empties the replica's backlog. The primary begins to send at the replica's next acknowledgement, which comes each second. */
    private boolean awaitsStream() throws MalformedReply {
        return find("master_link_status").equals(Optional.of("up"))
                && find("repl_backlog_histlen").equals(Optional.of("0"))
                && age("master_last_io_seconds_ago") <= 2;
    }

    private Optional<String> streamId(String name) {
        return find(name).filter(id -> id.length() == STREAM_ID_LENGTH);
    }

    /**
     * From the section {@code persistence}; empty with {@code appendonly no}. A replica that is still in a full sync reports the file of its old data
     * as complete. From the moment its link is up, it reports the rewrite that brings the new data to the disk.
     */
    public Optional<AppendOnlyFile> appendOnlyFile() throws MalformedReply {
        return orZero("aof_enabled") == 0
                ? Optional.empty()
                : Optional.of(new AppendOnlyFile(
                        orZero("aof_current_size") + orZero("aof_buffer_length"),
                        orZero("aof_base_size"),
                        orZero("aof_rewrite_in_progress") != 0 || orZero("aof_rewrite_scheduled") != 0,
                        !text("aof_last_bgrewrite_status").equals("ok"),
                        !text("aof_last_write_status").equals("ok"),
                        orZero("aof_delayed_fsync")));
    }

    /** The progress is only for people to read. So a value that makes no sense is left out, and does not spoil the report. */
    private Optional<Fork> fork() {
        try {
            return orZero("rdb_bgsave_in_progress") == 0
                    ? Optional.empty()
                    : Optional.of(new Fork(
                            (int) Math.min(100, decimal("current_fork_perc")), count("rdb_current_bgsave_time_sec")));
        } catch (MalformedReply e) {
            return Optional.empty();
        }
    }

    /** The value of {@code name}, or 0 if it is missing. A value that only refines a plan must not make a node count as unreachable. */
    public long orZero(String name) throws MalformedReply {
        return find(name).isPresent() ? count(name) : 0;
    }

    /** The value of {@code name} as a decimal number of 0 or more. */
    double decimal(String name) throws MalformedReply {
        String value = text(name);
        try {
            double number = Double.parseDouble(value);
            if (number >= 0 && Double.isFinite(number)) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Not a number: throw below, as for a number that is too small.
        }
        throw new MalformedReply(source + " has no decimal number for " + name, value);
    }
}
