package com.gomomento.valkey.operator.harness.scenario.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A cluster of one shard whose server is full, under writes that never stop. Each step has primaries copied in full, and each must end
 * with all data and without a killed server.
 */
final class FullCache {

    /** Without eviction, a full server takes changes of its keys as long as it is a little below its limit. */
    private static final int PERCENT_KEPT = 90;

    /** With eviction, there are more keys than a server can hold. */
    private static final int PERCENT_EVICTED = 115;

    /** More than that, and one processor would be busy with the writes of 1 GiB. */
    private static final int MAX_WRITES = 3000;

    /** Writes a second for each MiB of the container. */
    private static final int WRITES_PER_MEBIBYTE = 8;

    private final Scenario scenario;
    private final ValkeyClusterHandle cluster;
    private final String config;
    private int mebibytes;
    private final boolean evicts;
    private final Duration limit;

    private FullCache(Scenario scenario, int mebibytes, boolean evicts, Duration limit) {
        this.scenario = scenario;
        this.mebibytes = mebibytes;
        this.evicts = evicts;
        this.limit = limit;
        this.config = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-full",
                Map.of(
                        "imageRef",
                        scenario.image("8.1.1"),
                        "resources",
                        Map.of("cpu", mebibytes < 1024 ? "100m" : "500m", "memory", mebibytes + "Mi"),
                        "valkey",
                        Map.of("maxmemory-policy", evicts ? "allkeys-lru" : "noeviction")));
        this.cluster = scenario.handle("full").create(Manifests.cluster(config, 1, 1));
    }

    /**
     * Loses a replica, is upgraded, and gets a second shard for a while.
     *
     * @param mebibytes memory of each pod
     * @param evicts whether servers may evict keys
     * @param limit for each step
     */
    static void live(Scenario scenario, int mebibytes, boolean evicts, Duration limit) throws IOException {
        new FullCache(scenario, mebibytes, evicts, limit).live();
    }

    private void live() throws IOException {
        scenario.check(cluster).settled(limit);
        Pod primary = cluster.member(0, true);
        long maxmemory = Long.parseLong(Servers.directive(primary, "maxmemory"));
        try (CacheWriter writer = CacheWriter.fill(
                cluster::addresses,
                maxmemory / 100 * PERCENT_EVICTED,
                () -> !evicts && Servers.dataBytes(primary) > maxmemory / 100 * PERCENT_KEPT,
                Math.min(MAX_WRITES, WRITES_PER_MEBIBYTE * mebibytes))) {
            step("replica lost", writer, () -> {
                Pod lost = cluster.member(0, false);
                scenario.faults().delete(lost);
                scenario.check(cluster).replaced(lost, limit);
            });
            step("upgrade", writer, () -> {
                scenario.change(ValkeyKind.CONFIG, config, Map.of("imageRef", scenario.image("9.1.2")));
                cluster.awaitState("Updating", limit);
                scenario.check(cluster).settled(limit);
            });
            step("scale-out", writer, () -> {
                cluster.patch(Map.of("shards", 2));
                scenario.check(cluster).settled(limit);
            });
            step("scale-in", writer, () -> {
                cluster.patch(Map.of("shards", 1));
                if (evicts) {
                    // One server has no room for all that two have. Users read that and give it more.
                    cluster.awaitMessage("the data would not fit", limit);
                }
                mebibytes *= 2;
                scenario.change(ValkeyKind.CONFIG, config, Map.of("resources", Map.of("memory", mebibytes + "Mi")));
                scenario.check(cluster).settled(limit);
            });
            writer.stop();
            assertThat(writer.failures()).isEmpty();
            assertThat(writer.lost(evicts))
                    .as("acknowledged writes that are lost")
                    .isEmpty();
            if (evicts) {
                assertThat(writer.percentPresent())
                        .as("percent of the keys left by eviction")
                        .isGreaterThan(60);
            }
        }
    }

    private void step(String name, CacheWriter writer, Runnable change) {
        long begin = System.nanoTime();
        change.run();
        long settled = System.nanoTime();
        Patience.untilNone(limit, "all pods to have the memory of the spec after " + name, this::resized);
        assertThat(scenario.history().events())
                .as("killed for memory: " + name)
                .noneMatch(event -> event.what().contains("OOMKilled"));
        assertThat(cluster.view().conditions()).as(name).doesNotContain("OutOfMemory=True", "DataLost=True");
        System.out.printf(
                "%d MiB, %s: %s took %.1f s, memory taken back after %.1f s more; %s%n",
                mebibytes,
                evicts ? "with eviction" : "without eviction",
                name,
                (settled - begin) / 1e9,
                (System.nanoTime() - settled) / 1e9,
                writer.tell());
    }

    private List<String> resized() {
        Quantity wanted = new Quantity(mebibytes + "Mi");
        List<String> problems = new ArrayList<>();
        for (Pod pod : cluster.pods()) {
            Quantity asked = Servers.memoryInForce(pod);
            if (!asked.equals(wanted)) {
                problems.add(pod.getMetadata().getName() + " has " + asked);
            }
        }
        return problems;
    }
}
