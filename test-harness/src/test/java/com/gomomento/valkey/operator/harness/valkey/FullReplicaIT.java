package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.kubernetes.objects.Allocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replica that has all data needs hardly more memory when it copies all again, as after it fell behind at a failover. */
class FullReplicaIT extends RealServers {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @ParameterizedTest
    @EnumSource
    void anotherFullSyncUsesTheMemoryOfTheOldData(Release release) throws IOException {
        Allocator.VARIABLES.forEach(variable -> servers.withVariable(variable.getName(), variable.getValue()));
        List<ValkeyServer> members = servers.standalone()
                .with("enable-debug-command yes")
                .with("rdbcompression no")
                .start(release, 2);
        ValkeyServer primary = members.getFirst();
        ValkeyServer replica = members.getLast();
        primary.call("REPLICAOF", "NO", "ONE");
        primary.call("DEBUG", "POPULATE", "20000", "page", "3500");
        replica.call("REPLICAOF", primary.ip(), Integer.toString(ValkeyServer.PORT));
        awaitSync(1, primary, replica);
        long first = peakKibibytes(replica);

        for (int syncs = 2; syncs <= 4; syncs++) {
            primary.call("DEBUG", "CHANGE-REPL-ID");
            primary.call("CLIENT", "KILL", "TYPE", "replica");
            awaitSync(syncs, primary, replica);
        }

        // By default, the data takes 70 % of a pod's memory.
        assertThat(peakKibibytes(replica)).isLessThan(first * 5 / 4);
    }

    private static void awaitSync(int number, ValkeyServer primary, ValkeyServer replica) {
        Eventually.holds(
                "full sync " + number,
                LIMIT,
                () -> number(primary.call("INFO", "stats"), "sync_full") >= number
                        && replica.call("INFO", "replication").contains("master_link_status:up"));
    }

    private static long peakKibibytes(ValkeyServer server) throws IOException {
        long pid = number(server.call("INFO", "server"), "process_id");
        return number(Files.readString(Path.of("/proc", Long.toString(pid), "status")), "VmHWM");
    }

    private static long number(String lines, String field) {
        return lines.lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
