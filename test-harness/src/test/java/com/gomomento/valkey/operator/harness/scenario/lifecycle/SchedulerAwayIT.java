package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A pod of which nobody has said yet whether it can be placed is neither placed nor refused. */
@ScenarioTest
@DisturbsKubernetes
class SchedulerAwayIT {

    @Test
    void podsWithoutAnyCondition(Scenario scenario) {
        List<Long> scheduler = scenario.bench().processes().daemon("scheduler");
        HostProcesses.signal(HostProcesses.Signal.STOP, scheduler);
        ValkeyClusterHandle cluster;
        try {
            cluster = scenario.cluster("shop", 1, 1);
            ClusterView told = cluster.awaitMessage("pods are starting", Duration.ofSeconds(30));
            assertThat(told.message()).contains("2 pods are starting").doesNotContain("scheduled");
            assertThat(cluster.pods())
                    .hasSize(2)
                    .allMatch(pod -> pod.getStatus().getConditions().isEmpty());
            assertThat(told.formedAt()).isEmpty();
        } finally {
            HostProcesses.signal(HostProcesses.Signal.CONT, scheduler);
        }
        Expectations.formedOnce(scenario, List.of(cluster), Duration.ofSeconds(60));
        assertThat(scenario.operatorLines()).noneMatch(line -> line.says("bootstrap blocked: pod cannot be scheduled"));
    }
}
