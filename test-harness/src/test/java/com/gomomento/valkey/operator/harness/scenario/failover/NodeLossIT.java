package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The Kubernetes node of a primary dies or is cut off. A replica takes over on the operator's own evidence, while Kubernetes calls the node Ready. */
@ScenarioTest
@DisturbsKubernetes
class NodeLossIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);

    @Test
    void theOtherPrimariesElectAReplicaOfADeadOne(Scenario scenario) throws IOException {
        ValkeyClusterHandle shop = scenario.formed("shop", 3, 1);
        Canaries canaries = shop.writeCanaries();
        Pod lost = IntStream.range(0, 3)
                .mapToObj(shard -> shop.member(shard, true))
                .filter(pod -> !isBesideTheOperator(pod, scenario))
                .findFirst()
                .orElseThrow();
        Pod heir = shop.member(ValkeyClusterHandle.shardOf(lost), false);
        String node = lost.getSpec().getNodeName();

        try (Writer writer = shop.startWriter()) {
            writer.excuse(lost);
            scenario.bench().machines().kill(node);
            try {
                // An Event would not tell, because the primaries may have been spread by a failover before.
                Patience.until(
                        LIMIT,
                        "the replica to be elected",
                        () -> shop.view(heir).self().isPrimary());
            } finally {
                scenario.bench().machines().start(node);
            }
            scenario.check(shop).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("Kubernetes node of primary is lost, issued FAILOVER FORCE on replica"));
    }

    /** The kubelet stays frozen after the cut, so only the operator can stop the old primary. */
    @Test
    void aStandalonePrimaryThatWasCutOffIsReplacedAndStoppedWhenItIsBack(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        movePrimaryAwayFromTheOperator(jobs);
        jobs.store("before");
        Pod old = jobs.primary();
        String node = old.getSpec().getNodeName();
        Machines machines = scenario.bench().machines();

        machines.freezeKubelet(node);
        try {
            machines.cut(node);
            try {
                jobs.awaitHeirOf(old);
                assertThat(jobs.door().opens(old.getStatus().getPodIP())).isTrue();
            } finally {
                machines.mend(node);
            }
            Patience.until(
                    LIMIT,
                    "the old primary to be stopped",
                    () -> !jobs.door().opens(old.getStatus().getPodIP()));
        } finally {
            machines.thawKubelet(node);
        }
        jobs.replaced(Set.of(old.getMetadata().getName()));
        jobs.awaitKey("replicas", "before");
        jobs.awaitKey("primary", "before");
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("Kubernetes node of primary is lost, deleting its pod"));
    }

    /** To the operator and the replica, the Kubernetes node is dead. Only the API server knows better. */
    @Test
    void aCutThatSparesTheKubeletCausesNoFailover(Scenario scenario) throws IOException {
        ValkeyClusterHandle pair = scenario.formed("pair", 1, 1);
        Pod primary = pair.member(0, true);

        try (Writer writer = pair.startWriter()) {
            try (NetworkCut _ = scenario.faults().cut(primary, NetworkCut.Way.IN, NetworkCut.Traffic.ofAllPods())) {
                Patience.pause(Duration.ofSeconds(12));
            }
            scenario.check(pair).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        assertThat(pair.view(primary).self().isPrimary()).isTrue();
    }

    /** Returns the primary, once a fault at its Kubernetes node would spare the operator. */
    static Pod movePrimaryAwayFromTheOperator(Standalone jobs) {
        while (isBesideTheOperator(jobs.primary(), jobs.scenario())) {
            Pod primary = jobs.primary();
            jobs.scenario().faults().kill(primary);
            jobs.replaced(Set.of(primary.getMetadata().getName()));
        }
        return jobs.primary();
    }

    private static boolean isBesideTheOperator(Pod pod, Scenario scenario) {
        return scenario.bench().operator().pods().stream()
                .anyMatch(operator ->
                        operator.getSpec().getNodeName().equals(pod.getSpec().getNodeName()));
    }
}
