package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of "Size a cluster" follows from its manifests and from the operator's own budget for memory. */
class ClusterSizeTest {
    private static final String PAGE = "docs/user/CLUSTER_SIZE.md";
    private static final String CLUSTER = "ValkeyCluster";
    private static final long GIB = 1L << 30;

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 20", "2, 200"})
    void theTableHasTheSumsOfTheManifest(int example, int gigabytes) {
        Guide.Manifest manifest =
                Guide.Manifest.parse(Pages.blocks(PAGE, "yaml").get(example).commands());
        int shards = manifest.spec(CLUSTER).path("shards").asInt(1);
        int pods = shards * (1 + manifest.spec(CLUSTER).path("replicasPerShard").asInt());
        long memory = (long) manifest.amount(CLUSTER, "/resources/memory");
        long volume = (long) manifest.amount(CLUSTER, "/storage/size");
        long maxmemory = MemoryBudget.dataBytes(new Resources("1", Long.toString(memory), memory));

        assertThat(maxmemory)
                .as("room for the data to grow by half")
                .isGreaterThan(gigabytes * 1_500_000_000L / shards);
        assertThat(volume).isGreaterThanOrEqualTo(3 * maxmemory);
        assertThat(column(example, "| shards |"))
                .containsExactly(
                        Integer.toString(shards),
                        gigabytes / shards + " GB",
                        memory / GIB + "Gi",
                        String.format(Locale.ROOT, "%.1f GiB", (double) maxmemory / GIB),
                        volume / GIB + "Gi",
                        Integer.toString(pods),
                        pods * memory / GIB + "Gi",
                        pods * volume / GIB + "Gi");

        List<String> room = column(example, "| Kubernetes nodes |");
        int perNode = Math.ceilDiv(pods, Integer.parseInt(room.getFirst())) + 1;
        assertThat(room.subList(1, room.size()))
                .containsExactly(
                        perNode + " CPUs, " + perNode * memory / GIB + "Gi",
                        (pods + 3) + " CPUs, " + (pods + 3) * memory / GIB + "Gi",
                        (pods + shards) + ", with " + (pods + shards) * volume / GIB + "Gi");
    }

    private static List<String> column(int example, String firstRow) {
        return Pages.lines(PAGE).stream()
                .dropWhile(line -> !line.startsWith(firstRow))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|", -1)[2 + example].strip())
                .toList();
    }
}
