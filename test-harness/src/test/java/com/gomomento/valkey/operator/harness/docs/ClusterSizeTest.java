package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of "Size and placement" follows from its rules and from the operator's own budget for memory. */
class ClusterSizeTest {
    private static final String PAGE = "docs/user/CLUSTER_SIZE.md";
    private static final String CLUSTER = "ValkeyCluster";
    private static final long GIB = 1L << 30;
    private static final int PODS_IN_A_SHARD = 2;

    /** What a column of the table chooses, in bytes where it is a size. Its other cells follow from that. */
    private record Choice(int shards, long memory, long volume, int nodes) {
        static Choice of(List<String> column) {
            return new Choice(
                    Integer.parseInt(column.get(0)),
                    bytes(column.get(2)),
                    bytes(column.get(4)),
                    Integer.parseInt(column.get(8)));
        }

        private static long bytes(String gibibytes) {
            return Long.parseLong(gibibytes.replace("Gi", "")) * GIB;
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 20", "2, 200"})
    void theTableHasTheRightSums(int example, int gigabytes) {
        List<String> column = column(example);
        Choice choice = Choice.of(column);
        int shards = choice.shards();
        long memory = choice.memory();
        long volume = choice.volume();
        int pods = shards * PODS_IN_A_SHARD;
        int perNode = Math.ceilDiv(pods, choice.nodes()) + 1;
        long maxmemory = MemoryBudget.dataBytes(new Resources("1", Long.toString(memory), memory));

        assertThat(maxmemory)
                .as("room for the data to grow by half")
                .isGreaterThan(gigabytes * 1_500_000_000L / shards);
        assertThat(volume).isGreaterThanOrEqualTo(3 * maxmemory);
        assertThat(column)
                .containsExactly(
                        Integer.toString(shards),
                        gigabytes / shards + " GB",
                        memory / GIB + "Gi",
                        String.format(Locale.ROOT, "%.1f GiB", (double) maxmemory / GIB),
                        volume / GIB + "Gi",
                        Integer.toString(pods),
                        pods * memory / GIB + "Gi",
                        pods * volume / GIB + "Gi",
                        Integer.toString(choice.nodes()),
                        perNode + " CPUs, " + perNode * memory / GIB + "Gi",
                        (pods + 3) + " CPUs, " + (pods + 3) * memory / GIB + "Gi",
                        (pods + shards) + ", with " + (pods + shards) * volume / GIB + "Gi");
    }

    @Test
    void theManifestIsTheColumnForTwentyGigabytes() {
        Guide.Manifest manifest =
                Guide.Manifest.parse(Pages.blocks(PAGE, "yaml").getFirst().commands());
        Choice choice = Choice.of(column(1));

        assertThat(manifest.spec(CLUSTER).path("shards").asInt()).isEqualTo(choice.shards());
        assertThat(manifest.spec(CLUSTER).path("replicasPerShard").asInt()).isEqualTo(PODS_IN_A_SHARD - 1);
        assertThat((long) manifest.amount(CLUSTER, "/resources/memory")).isEqualTo(choice.memory());
        assertThat((long) manifest.amount(CLUSTER, "/storage/size")).isEqualTo(choice.volume());
    }

    private static List<String> column(int example) {
        return Pages.lines(PAGE).stream()
                .dropWhile(line -> !line.startsWith("| shards |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|", -1)[2 + example].strip())
                .toList();
    }
}
