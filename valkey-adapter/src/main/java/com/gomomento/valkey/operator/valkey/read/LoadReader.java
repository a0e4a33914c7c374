package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the load counters of one server. */
public final class LoadReader {

    /** The questions for one round trip. */
    public static final List<List<String>> QUESTIONS = List.of(
            List.of(
                    "INFO",
                    "server",
                    "clients",
                    "memory",
                    "cpu",
                    "stats",
                    "replication",
                    "commandstats",
                    "errorstats",
                    "keyspace"),
            OutcomesReader.SLOW_LOG);

    private static final Pattern CALLS = Pattern.compile("calls=(\\d{1,18})");

    private LoadReader() {}

    /** Returns the sample. Empty if the server refused or its answer can't be understood. */
    public static Optional<LoadSample> read(List<Reply> replies, Instant takenAt) {
        if (!(replies.getFirst() instanceof Reply.Text text)) {
            return Optional.empty();
        }
        try {
            InfoText info = InfoText.parse("INFO", text.value());
            MemoryUse memory = info.memory();
            Role role = ReportReader.role(info);
            long imported = info.orZero("total_net_cluster_slot_import_bytes");
            long exported = info.orZero("total_net_cluster_slot_export_bytes");
            long input = info.count("total_net_input_bytes") - info.orZero("total_net_repl_input_bytes") - imported;
            long output = info.count("total_net_output_bytes") - info.orZero("total_net_repl_output_bytes") - exported;
            long most = info.orZero("maxclients");
            return Optional.of(new LoadSample(
                    info.text("run_id"),
                    takenAt,
                    info.count("server_time_usec"),
                    info.decimal("used_cpu_user") + info.decimal("used_cpu_sys"),
                    memory.usedBytes(),
                    memory.maxBytes(),
                    commands(info, role),
                    info.count("connected_clients"),
                    Math.max(0, input),
                    Math.max(0, output),
                    role,
                    imported + calls(info, "restore-asking"),
                    info.orZero("master_repl_offset"),
                    WorkReader.read(info),
                    most == 0 ? 0 : 100.0 * info.clients().connections() / most,
                    OutcomesReader.read(info, replies.getLast())));
        } catch (MalformedReply | IllegalArgumentException e) {
            // A sample refuses sums that have overflowed.
            return Optional.empty();
        }
    }

    private static long commands(InfoText info, Role role) throws MalformedReply {
        if (role == Role.REPLICA) {
            return info.count("keyspace_hits") + info.count("keyspace_misses");
        }
        long ofPeers = Stream.of("replconf", "migrate", "cluster|setslot", "cluster|getkeysinslot")
                .mapToLong(command -> calls(info, command))
                .sum();
        return Math.max(0, info.count("total_commands_processed") - ofPeers);
    }

    static long calls(InfoText info, String command) {
        return info.find("cmdstat_" + command)
                .map(CALLS::matcher)
                .filter(Matcher::lookingAt)
                .map(calls -> Long.parseLong(calls.group(1)))
                .orElse(0L);
    }
}
