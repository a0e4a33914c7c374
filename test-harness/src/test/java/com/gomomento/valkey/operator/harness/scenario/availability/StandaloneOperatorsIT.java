package com.gomomento.valkey.operator.harness.scenario.availability;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.PlainWriter;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Only an operator can promote a standalone server, so it matters how many run. */
@ScenarioTest
@DisturbsOperator
class StandaloneOperatorsIT {

    @Test
    void withTwoOneAndNoOperators(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        operator.scale(2);
        try {
            try (PlainWriter writer = new PlainWriter(jobs)) {
                Set<String> pods = jobs.cluster().podNames();
                scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
                jobs.replaced(pods);
                writer.assertNothingLost();
            }
            failOverWhileOneSleeps(scenario, jobs);

            jobs.store("last");
            operator.killAndHold();
            Pod killed = jobs.primary();
            scenario.faults().kill(killed);
            Patience.pause(Duration.ofSeconds(2));
            jobs.awaitKey("replicas", "last");
            assertThat(jobs.behind("primary"))
                    .containsExactly(killed.getMetadata().getName());
            operator.scale(1);
            jobs.replaced(Set.of(killed.getMetadata().getName()));
            jobs.awaitKey("primary", "last");
        } finally {
            operator.scale(1);
        }
    }

    /** The one that wakes up knows only the old primary. */
    private static void failOverWhileOneSleeps(Scenario scenario, Standalone jobs) throws IOException {
        jobs.store("before");
        List<Long> sleeper = scenario.bench().operator().processesOfLead();
        Pod killed = jobs.primary();
        HostProcesses.signal(HostProcesses.Signal.STOP, sleeper);
        try {
            scenario.faults().kill(killed);
            jobs.replaced(Set.of(killed.getMetadata().getName()));
            jobs.store("after");
        } finally {
            HostProcesses.signal(HostProcesses.Signal.CONT, sleeper);
        }
        List<String> heir = jobs.behind("primary");
        Patience.throughout(
                Duration.ofSeconds(3),
                "what the late operator does",
                () -> jobs.behind("primary").equals(heir) ? List.of() : jobs.behind("primary"));
        jobs.settled();
        jobs.awaitKey("primary", "before");
        jobs.awaitKey("primary", "after");
    }
}
