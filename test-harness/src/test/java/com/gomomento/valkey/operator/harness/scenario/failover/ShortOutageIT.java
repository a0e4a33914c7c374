package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A cluster with volumes sits out a short outage of its primary's Kubernetes node. After a failover, it would lose the writes that the
 * primary has acknowledged during a network partition, or just after a freeze.
 */
@ScenarioTest
@DisturbsKubernetes
class ShortOutageIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final String TOO_SHORT = "a silence of 15 s";

    @Test
    void aQueueSitsOutTenSecondsAndGivesUpADeadKubernetesNode(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.create(
                scenario, Door.USUAL, Backups.spec(scenario.plainConfig(), 1, 1, Map.of("storage", Claims.STORAGE)));
        jobs.settled();
        NodeLossIT.movePrimaryAwayFromTheOperator(jobs);
        Pod primary = jobs.primary();
        String node = primary.getSpec().getNodeName();
        Machines machines = scenario.bench().machines();
        PodResource producer = startProducerBeside(primary, scenario);
        Patience.until(LIMIT, "the first job", () -> length(jobs, primary) > 0);

        Instant end = Instant.now().plusSeconds(10);
        machines.cut(node);
        try {
            long atFirst = length(jobs, primary);
            pauseUntil(end);
            assertThat(length(jobs, primary)).as("jobs behind the partition").isGreaterThan(atFirst);
        } finally {
            machines.mend(node);
        }
        assertAllJobsKept(jobs, primary, producer);

        freeze(List.of(primary), Duration.ofSeconds(10), scenario);
        assertAllJobsKept(jobs, primary, producer);
        assertThat(scenario.bench().log().lines())
                .filteredOn(
                        line -> line.text().contains(TOO_SHORT) && line.text().contains(scenario.namespace()))
                .as("inquiries that the partition and the freeze have begun")
                .hasSizeGreaterThanOrEqualTo(2);

        producer.withGracePeriod(0).delete();
        jobs.store("before");
        machines.kill(node);
        try {
            jobs.awaitHeirOf(primary);
        } finally {
            machines.start(node);
        }
        jobs.replaced(Set.of(primary.getMetadata().getName()));
        jobs.awaitKey("primary", "before");
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("Kubernetes node of primary is lost, deleting its pod"));
    }

    @Test
    void threeShardsSitOutAFreezeOfFourSeconds(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 3, 1, Map.of());
        claims.settled();
        ValkeyClusterHandle shop = claims.cluster();
        Pod primary = shop.member(0, true);
        List<Pod> neighbours = shop.livePods().stream()
                .filter(pod ->
                        pod.getSpec().getNodeName().equals(primary.getSpec().getNodeName()))
                .toList();

        try (Writer writer = shop.startWriter()) {
            freeze(neighbours, Duration.ofSeconds(4), scenario);
            long before = writer.acknowledged();
            Patience.until(LIMIT, "further writes", () -> writer.acknowledged() > before + 100);
            scenario.check(shop).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        assertThat(shop.view(primary).self().isPrimary()).isTrue();
        assertThat(scenario.operatorLines()).noneMatch(line -> line.text().contains("FAILOVER FORCE"));
    }

    /** Stops the servers and the kubelet of one Kubernetes node. A frozen kernel answers no other pod either, so their packets are dropped. */
    private static void freeze(List<Pod> pods, Duration time, Scenario scenario) {
        String node = pods.getFirst().getSpec().getNodeName();
        List<Long> processes = pods.stream()
                .flatMap(pod -> scenario.bench().processes().of(pod).stream())
                .toList();
        List<NetworkCut> cuts = new ArrayList<>();
        scenario.bench().machines().freezeKubelet(node);
        try {
            Instant end = Instant.now().plus(time);
            pods.forEach(
                    pod -> cuts.add(scenario.faults().cut(pod, NetworkCut.Way.BOTH, NetworkCut.Traffic.ofAllPods())));
            HostProcesses.signal(HostProcesses.Signal.STOP, processes);
            pauseUntil(end);
        } finally {
            HostProcesses.signal(HostProcesses.Signal.CONT, processes);
            cuts.forEach(NetworkCut::close);
            scenario.bench().machines().thawKubelet(node);
        }
    }

    private static void pauseUntil(Instant end) {
        Duration left = Duration.between(Instant.now(), end);
        if (left.isPositive()) {
            Patience.pause(left);
        }
    }

    /** The producer adds a job every 20 ms, and prints the length of the list for each job that is acknowledged. */
    private static PodResource startProducerBeside(Pod primary, Scenario scenario) {
        Container server = primary.getSpec().getContainers().getFirst();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("producer")
                .withNamespace(scenario.namespace())
                .endMetadata()
                .withNewSpec()
                .withNodeName(primary.getSpec().getNodeName())
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds(1L)
                .withSecurityContext(primary.getSpec().getSecurityContext())
                .addNewContainer()
                .withName("producer")
                .withImage(server.getImage())
                .withImagePullPolicy(server.getImagePullPolicy())
                .withSecurityContext(server.getSecurityContext())
                .withCommand("valkey-cli", "-h", primary.getStatus().getPodIP(), "-r", "-1", "-i", "0.02")
                .withArgs("RPUSH", "jobs", "job")
                .endContainer()
                .endSpec()
                .build();
        scenario.bench().client().resource(pod).create();
        return scenario.bench()
                .client()
                .pods()
                .inNamespace(scenario.namespace())
                .withName("producer");
    }

    private static long length(Standalone jobs, Pod server) {
        return ((Reply.Amount) jobs.call(server.getStatus().getPodIP(), "LLEN", "jobs")).value();
    }

    private static void assertAllJobsKept(Standalone jobs, Pod primary, PodResource producer) {
        // An operator that had gone on counting would give the primary up within this time.
        Patience.pause(Duration.ofSeconds(8));
        jobs.settled();
        assertThat(jobs.primary().getMetadata().getName())
                .isEqualTo(primary.getMetadata().getName());
        long acknowledged = Patience.untilFound(LIMIT, "the producer's log", () -> Optional.of(producer.getLog()))
                .lines()
                .filter(line -> line.matches("\\d+"))
                .count();
        assertThat(acknowledged).isPositive();
        for (Pod server : jobs.cluster().livePods()) {
            Patience.until(LIMIT, "all acknowledged jobs", () -> length(jobs, server) >= acknowledged);
        }
    }
}
