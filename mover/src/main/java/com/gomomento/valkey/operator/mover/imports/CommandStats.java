package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The section {@code commandstats} of a source. It names no client, so this class tells applications from other callers by the commands alone.
 * Redis 6.2 counts all subcommands under the name of their command.
 */
record CommandStats(Info stats) {
    private static final String PREFIX = "cmdstat_";

    /** What replicas, Sentinels, the tools that form a cluster, probes, exporters and the import call. Clients ask for slots and shards. */
    private static final Pattern OF_MACHINERY =
            Pattern.compile("p?sync|replconf|replicaof|slaveof|failover|role|migrate"
                    + "|restore-asking|cluster(?!\\|(slots|shards)$).*|config\\|(rewrite|resetstat|help)|client\\|(pause|unpause|capa)"
                    + "|ping|info|hello|auth|(slowlog|latency|commandlog|command)(\\|.*)?");

    private static final Pattern OF_SCANS = Pattern.compile(
            "[hsz]?scan|select|dbsize|dump|pttl|h?pexpiretime|memory(\\|usage)?|function\\|list|type|strlen|getrange|lrange");

    /** What this operator and its movers call, if the source is another ValkeyCluster. */
    private static final Pattern OF_OPERATOR =
            Pattern.compile("(config|acl|module)\\|.*|client\\|(kill|no-evict|import-source)"
                    + "|script\\|kill|function\\|(kill|dump|restore|list|load)|shutdown");

    /**
     * Returns the commands that applications have run, as far as that can be told.
     *
     * @param source its default INFO
     * @param ownConfigCalls how often this mover has called {@code CONFIG}
     */
    SortedSet<String> ofApplications(Info source, boolean scans, long ownConfigCalls) {
        SortedSet<String> names = stats.fields().keySet().stream()
                .filter(field -> field.matches(PREFIX + "[\\w.|-]{1,60}"))
                .map(field -> field.substring(PREFIX.length()))
                .filter(name -> calls(name) > 0 && !OF_MACHINERY.matcher(name).matches())
                .collect(Collectors.toCollection(TreeSet::new));
        if (scans) {
            names.removeIf(OF_SCANS.asMatchPredicate());
        }
        if (source.find("config_file").orElse("").startsWith(ServerConfig.CONFIG_DIR + "/")) {
            names.removeIf(OF_OPERATOR.asMatchPredicate());
        }
        // A Sentinel closes the clients of each server whose role it changes.
        if (calls("config|rewrite") > 0 && calls("slaveof") + calls("replicaof") > 0) {
            names.remove("client|kill");
        }
        // With each CONFIG GET, the usual exporter calls LATENCY LATEST, and an import CONFIG HELP.
        long ofImports = calls("config|help") + count("config|help", "rejected_calls");
        if (calls("config|get") <= ofImports + calls("latency|latest")) {
            names.remove("config|get");
        }
        if (calls("config") <= ownConfigCalls + calls("latency")) {
            names.remove("config");
        }
        return names;
    }

    private long calls(String command) {
        return count(command, "calls");
    }

    private long count(String command, String counter) {
        return stats.parts(PREFIX + command)
                .find(counter)
                .filter(text -> text.matches("\\d{1,17}"))
                .map(Long::parseLong)
                .orElse(0L);
    }
}
