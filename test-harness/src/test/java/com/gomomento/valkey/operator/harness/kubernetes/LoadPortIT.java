package com.gomomento.valkey.operator.harness.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Samples and the autoscaled size on a real API server. */
class LoadPortIT extends SharedBed {

    @Test
    void ofTwoDecisionsOnTheSameStateOneCounts() throws InterruptedException {
        bed.create(
                ValkeyKind.CLUSTER,
                bed.namespace(),
                "elastic",
                Map.of(
                        "configRef",
                        "none",
                        "replicasPerShard",
                        99,
                        "autoscaling",
                        Map.of("minShards", 2, "maxShards", 9, "targetCpuPercent", 50)));
        TestCluster cluster = new TestCluster(port, new ClusterKey(bed.namespace(), "elastic"));
        TestCluster.eventually("it is known", () -> port.clusters().contains(cluster.key()));
        LoadPort.Cluster seen = port.load().observe(cluster.key()).orElseThrow();
        assertThat(cluster.declaration().shards()).isEqualTo(2);

        assertThat(port.load().scale(seen, Optional.of(new Scale(8, Optional.empty()))))
                .isEqualTo(new ActionResult.Applied());
        assertThat(port.load().scale(seen, Optional.of(new Scale(3, Optional.empty()))))
                .isEqualTo(new ActionResult.AlreadyDone());

        TestCluster.eventually("it has 500 members", () -> cluster.declaration().shards() == 5);
    }

    /** With them, each sample would cost the API server twice as much. */
    @Test
    void theFirstSampleEndsTheManagedFieldsOfAValkeyNode() throws InterruptedException {
        TestCluster cluster = bed.cluster(port, "lean");
        cluster.run(cluster.member("0000a"));
        var node = bed.admin()
                .genericKubernetesResources("valkey.gomomento.com/v1alpha1", "ValkeyNode")
                .inNamespace(bed.namespace())
                .withName(cluster.name("0000a").value());
        var before = node.get().getMetadata();
        assertThat(before.getManagedFields()).isNotEmpty();

        for (int bytes = 1; bytes <= 2; bytes++) {
            Utilization sample = new Utilization(0, OptionalDouble.empty(), bytes, 0, 0, 0, 0, 0, Instant.EPOCH);
            assertThat(publish(cluster, cluster.name("0000a"), sample)).isEqualTo(new ActionResult.Applied());

            var after = node.get();
            assertThat(after.<Integer>get("status", "utilization", "memoryUsedBytes"))
                    .isEqualTo(bytes);
            assertThat(after.getMetadata().getManagedFields()).isEmpty();
            assertThat(after.getMetadata())
                    .usingRecursiveComparison()
                    .ignoringFields("managedFields", "resourceVersion")
                    .isEqualTo(before);
        }
    }

    /** Prints how much slower another call is meanwhile. */
    @Test
    void aThousandSamplesAtOnceWakeNobodyAndLeaveRoomForOtherCalls() throws Exception {
        TestCluster cluster = bed.cluster(port, "sampled");
        List<NodeName> nodes =
                IntStream.range(0, 10).mapToObj(i -> cluster.name("0000" + i)).toList();
        for (NodeName node : nodes) {
            bed.create(
                    ValkeyKind.NODE,
                    bed.namespace(),
                    node.value(),
                    Map.of("clusterName", "sampled", "shard", 0, "ordinal", 0));
        }
        cluster.run(cluster.member("0000a"));
        long idle = nanosOfCalls(cluster);
        bed.wakes().clear();

        long begin = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ActionResult>> writes = IntStream.range(0, 1000)
                    .mapToObj(i -> threads.submit(() -> publish(
                            cluster,
                            i % 11 == 10 ? cluster.name("0000a") : nodes.get(i % 11),
                            new Utilization(i / 10.0, OptionalDouble.empty(), 1, 0, 0, 0, 0, 0, Instant.EPOCH))))
                    .toList();
            double slower = (double) nanosOfCalls(cluster) / idle;
            assertThat(writes).as("other calls overtake the samples").anyMatch(write -> !write.isDone());
            for (Future<ActionResult> write : writes) {
                assertThat(write.get()).isEqualTo(new ActionResult.Applied());
            }
            System.out.printf(
                    "1000 samples in %.1f s; other calls take %.1f x as long%n",
                    (System.nanoTime() - begin) / 1e9, slower);
        }

        assertThat(bed.wakes()).noneMatch(wake -> wake.contains("ValkeyNode"));
    }

    /** A sample waits only one round for its turn. Where a thousand take longer than that, the next rounds bring the rest. */
    private ActionResult publish(TestCluster cluster, NodeName node, Utilization sample) {
        ActionResult late =
                new ActionResult.Rejected("not sent, because other samples are still waiting for the API server");
        ActionResult result = late;
        for (int round = 0; round < 10 && result.equals(late); round++) {
            result = port.load().publish(cluster.key(), node, sample);
        }
        return result;
    }

    private static long nanosOfCalls(TestCluster cluster) {
        long begin = System.nanoTime();
        for (int i = 0; i < 10; i++) {
            assertThat(cluster.port().refresh(cluster.declaration())).isTrue();
        }
        return System.nanoTime() - begin;
    }
}
