package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * A primary with a volume refuses writes before its replica takes over behind a network partition. Without that, a client beside it would lose
 * all that it writes until the partition ends. The loss of the replica must not stop the primary.
 */
@ScenarioTest
@DisturbsKubernetes
class RequiredReplicaIT {

    private static final Duration LIMIT = Duration.ofSeconds(150);

    /** A primary refuses writes at most this long after it has last heard from a replica. */
    private static final Duration LAG = Duration.ofSeconds(12);

    private static final Duration PAUSE = Duration.ofMillis(10);

    /** Writes on one connection to a pod's own address, which this machine reaches also behind a partition. */
    private static final class Producer implements AutoCloseable {
        private final AtomicLong acknowledged = new AtomicLong();
        private final List<String> errors = new CopyOnWriteArrayList<>();
        private final Thread thread;
        private volatile boolean stopped;

        Producer(Pod server) {
            thread = Thread.ofPlatform().daemon().start(() -> write(server));
            awaitWrites();
        }

        private void write(Pod server) {
            try (RespConnection connection =
                    RespConnection.open(server.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
                while (!stopped) {
                    if (connection.call("INCR", "jobs") instanceof Reply.Failure(String error)) {
                        errors.add(error);
                    } else {
                        acknowledged.incrementAndGet();
                    }
                    Patience.pause(PAUSE);
                }
            } catch (IOException e) {
                errors.add(e.toString());
            }
        }

        void awaitWrites() {
            long before = acknowledged.get();
            Patience.until(LIMIT, "further writes", () -> acknowledged.get() > before + 10);
        }

        @Override
        public void close() {
            stopped = true;
            Patience.until(LIMIT, "the producer to stop", () -> !thread.isAlive());
        }
    }

    @Test
    void aPrimaryStopsBehindAPartitionAndGoesOnWithoutItsReplica(Scenario scenario) {
        Standalone jobs = Standalone.create(
                scenario, Door.USUAL, Backups.spec(scenario.plainConfig(), 1, 1, Map.of("storage", Claims.STORAGE)));
        jobs.settled();
        Claims claims = new Claims(scenario, jobs.cluster());
        Patience.until(
                LIMIT,
                "the operator to know that it is alone",
                () -> claims.condition("NeedsAttention").contains("only one operator"));
        endReplica(jobs, "deletion", scenario.faults()::delete);
        endReplica(jobs, "crash", scenario.faults()::kill);
        assertThat(replicaOf(jobs)
                        .getSpec()
                        .getAffinity()
                        .getNodeAffinity()
                        .getPreferredDuringSchedulingIgnoredDuringExecution())
                .singleElement()
                .asString()
                .contains("NotIn", scenario.bench().operator().lead().getSpec().getNodeName());
        cutPrimaryOff(jobs);
        killReplicasKubernetesNode(jobs);

        awaitRequirement(jobs, jobs.primary(), "1");
        jobs.cluster().pause(LIMIT);
        awaitRequirement(jobs, jobs.primary(), "0");
        jobs.cluster().patch(Map.of("paused", false));
        awaitRequirement(jobs, jobs.primary(), "1");
        scenario.bench().operator().scale(0);
        try {
            awaitRequirement(jobs, jobs.primary(), "0");
        } finally {
            scenario.bench().operator().scale(1);
        }
    }

    private static void endReplica(Standalone jobs, String how, Consumer<Pod> end) {
        Pod replica = replicaOf(jobs);
        awaitRequirement(jobs, jobs.primary(), "1");
        try (Producer producer = new Producer(jobs.primary())) {
            end.accept(replica);
            jobs.replaced(Set.of(replica.getMetadata().getName()));
            producer.awaitWrites();
            System.out.println(
                    "The " + how + " of the replica has cost " + producer.errors.size() + " writes, 10 ms apart.");
            assertThat(producer.errors).allMatch(error -> error.startsWith("NOREPLICAS"));
        }
        // A new replica would let the primary write again, too, but only after its full sync.
        assertThat(jobs.scenario().operatorLines())
                .anyMatch(line -> line.says("primary has no replica, letting it take writes alone"));
    }

    private static void cutPrimaryOff(Standalone jobs) {
        Pod old = NodeLossIT.movePrimaryAwayFromTheOperator(jobs);
        Machines machines = jobs.scenario().bench().machines();
        awaitRequirement(jobs, old, "1");
        try (Producer producer = new Producer(old)) {
            machines.cut(old.getSpec().getNodeName());
            try {
                jobs.awaitHeirOf(old);
                long acknowledged = producer.acknowledged.get();
                assertThat(producer.errors).isNotEmpty().allMatch(error -> error.startsWith("NOREPLICAS"));
                long kept = Long.parseLong(
                        jobs.call(jobs.host("primary"), "GET", "jobs").text());
                long had = Long.parseLong(
                        jobs.call(old.getStatus().getPodIP(), "GET", "jobs").text());
                System.out.println("The partition has cost " + (had - kept) + " writes, 10 ms apart.");
                assertThat(had - kept).isPositive().isLessThanOrEqualTo(LAG.dividedBy(PAUSE));
                Patience.pause(Duration.ofSeconds(2));
                assertThat(producer.acknowledged).hasValue(acknowledged);
            } finally {
                machines.mend(old.getSpec().getNodeName());
            }
        }
        jobs.replaced(Set.of(old.getMetadata().getName()));
    }

    private static void killReplicasKubernetesNode(Standalone jobs) {
        Scenario scenario = jobs.scenario();
        Pod replica = replicaOf(jobs);
        String node = replica.getSpec().getNodeName();
        assertThat(node).isNotEqualTo(jobs.primary().getSpec().getNodeName());
        moveOperatorOff(node, scenario);
        awaitRequirement(jobs, jobs.primary(), "1");
        try (Producer producer = new Producer(jobs.primary())) {
            scenario.bench().machines().kill(node);
            try {
                Patience.pause(LAG);
                producer.awaitWrites();
                assertThat(producer.errors).isEmpty();
            } finally {
                scenario.bench().machines().start(node);
            }
        }
        jobs.replaced(Set.of(replica.getMetadata().getName()));
    }

    private static void moveOperatorOff(String node, Scenario scenario) {
        Operator operator = scenario.bench().operator();
        if (operator.lead().getSpec().getNodeName().equals(node)) {
            operator.scale(0);
            scenario.faults().cordon(node, true);
            try {
                operator.scale(1);
            } finally {
                scenario.faults().cordon(node, false);
            }
        }
    }

    /** The rolling update has a planned failover, and then the last replica goes. */
    @Test
    void plannedChangesOfAShardRefuseNoWrite(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 1, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        scenario.check(shop).settled(LIMIT);
        try (Writer writer = shop.startWriter()) {
            Set<String> pods = shop.podNames();
            scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("tcp-backlog", "300")));
            claims.awaitGone(pods);
            scenario.check(shop).settled(LIMIT);
            shop.patch(Map.of("replicasPerShard", 0));
            Patience.until(LIMIT, "one pod", () -> shop.podNames().size() == 1);
            scenario.check(shop).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
        assertThat(scenario.operatorLines()).anyMatch(line -> line.text().contains("min-replicas-to-write=1"));
    }

    private static Pod replicaOf(Standalone jobs) {
        return jobs.cluster().pod(jobs.behind("replicas").getFirst());
    }

    private static void awaitRequirement(Standalone jobs, Pod server, String value) {
        Patience.until(
                LIMIT,
                "min-replicas-to-write " + value,
                () -> ((Reply.Items) jobs.call(server.getStatus().getPodIP(), "CONFIG", "GET", "min-replicas-to-write"))
                        .values()
                        .getLast()
                        .text()
                        .equals(value));
    }
}
