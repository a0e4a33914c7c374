package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every kind of write loads as it was made. A command that failed in a load for a harmless reason would keep a shard down. */
@Execution(ExecutionMode.CONCURRENT)
class VolumeReplayIT {

    private static final long SEED = Long.getLong("replay.seed", 61);
    private static final int STEPS = 3_000;

    @ParameterizedTest
    @CsvSource({"V8_1, CLUSTER", "V8_1, STANDALONE", "V9_1, CLUSTER", "V9_1, STANDALONE"})
    void aServerWithUsersHasTheSameDataAfterALoad(Release release, ClusterMode mode, @TempDir Path scratch)
            throws IOException {
        boolean newest = release == Release.V9_1;
        try (Volumes volumes =
                new Volumes(scratch, release, mode, "appendfsync no", newest ? "cluster-databases 3" : "")) {
            ValkeyServer server = volumes.startPrimary(1, SlotSet.ALL);
            if (mode == ClusterMode.CLUSTER) {
                Volumes.awaitServing(server);
            }
            SortedMap<String, String> before;
            try (ImportSide client = ImportSide.of(List.of(server))) {
                try (ImportWorkload workload = new ImportWorkload(client, SEED, newest, mode)) {
                    workload.await(STEPS);
                    client.callAll("BGREWRITEAOF");
                    workload.await(STEPS);
                    assertThat(workload.variety()).isGreaterThan(0.8);
                }
                Patience.pause(ImportWorkload.SHORT_TTL.multipliedBy(10));
                before = client.contents(false);
            }
            Volumes.kill(server);
            assertThat(volumes.read(server).hasTransactions()).isTrue();
            assertThat(volumes.read(server).version()).startsWith(newest ? "9.1." : "8.1.");

            ValkeyServer next = volumes.restart(server, 2, SlotSet.ALL);
            if (mode == ClusterMode.CLUSTER) {
                Volumes.awaitServing(next);
            } else {
                assertThat(next.call("REPLICAOF", "NO", "ONE")).isEqualTo("OK");
            }
            Patience.pause(ImportWorkload.SHORT_TTL.multipliedBy(10));

            try (ImportSide client = ImportSide.of(List.of(next))) {
                assertThat(client.contents(false))
                        .as("seed " + SEED)
                        .hasSizeGreaterThan(100)
                        .containsExactlyInAnyOrderEntriesOf(before);
            }
        }
    }
}
