package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Traffic;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Way;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two operators look after the same clusters, and the result is the same as with one. */
@ScenarioTest
@DisturbsOperator
class TwoOperatorsIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void bothAtWork(Scenario scenario) {
        Operator operator = scenario.bench().operator();
        operator.scale(2);
        try {
            List<ValkeyClusterHandle> clusters = List.of(
                    scenario.cluster("single", 1, 0),
                    scenario.cluster("pair", 1, 1),
                    scenario.cluster("halves", 2, 0),
                    scenario.cluster("large", 3, 1));
            Expectations.formedOnce(scenario, clusters, LIMIT);
            Patience.pause(Duration.ofSeconds(5));
            Expectations.formedOnce(scenario, clusters, LIMIT);
        } finally {
            operator.scale(1);
        }
    }

    @Test
    void bothScaleAndRollAndHeal(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 1);
        Canaries canaries = cluster.writeCanaries();
        operator.scale(2);
        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("shards", 3));
            scenario.check(cluster).settled(LIMIT);
            assertThat(scenario.history().podNames()).as("two were added").hasSize(6);

            scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
            cluster.awaitState("Updating", LIMIT);
            scenario.check(cluster).settled(LIMIT.multipliedBy(2));
            assertThat(scenario.history().podNames())
                    .as("each was replaced once")
                    .hasSize(12);

            Pod lost = cluster.member(1, true);
            writer.excuse(lost);
            scenario.faults().kill(lost);
            scenario.check(cluster).replaced(lost, LIMIT);
            assertThat(scenario.history().podNames())
                    .hasSize(13 + scenario.history().movedApart());
            writer.stop();
            writer.assertNothingLost();
        } finally {
            operator.scale(1);
        }
        canaries.assertAll();
    }

    /** The operator that reaches no server closes the PodDisruptionBudget, and the other one opens it. Each write wakes the other. */
    @Test
    void oneThatIsCutOffStartsNoWriteStorm(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        AuditLog audit = scenario.bench().audit();
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        operator.scale(2);
        try (Writer writer = cluster.startWriter()) {
            long position = audit.position();
            Instant begin = Instant.now();
            // Dropped packets would slow the operator's steps down, and resets do not.
            Traffic toServers = Traffic.resetting(cluster.pods().toArray(Pod[]::new));
            try (NetworkCut _ = scenario.faults().cut(operator.pods().getFirst(), Way.OUT, toServers)) {
                Patience.until(LIMIT, "the operators to disagree", () -> budgetWrites(audit, position) > 3);
                Patience.pause(Duration.ofSeconds(15));
                long writes = budgetWrites(audit, position);
                long openings = 4 + Duration.between(begin, Instant.now()).toSeconds() / 2;
                // The operator that closes it may write twice before its watch has the first write.
                assertThat(writes).isLessThanOrEqualTo(3 * openings);
            }
            scenario.check(cluster).settled(LIMIT);
            assertThat(scenario.history().podNames()).as("no pod was replaced").hasSize(2);
            writer.stop();
            writer.assertNothingLost();
        } finally {
            operator.scale(1);
        }
    }

    private static long budgetWrites(AuditLog audit, long position) {
        return audit.since(position).stream()
                .filter(request -> request.isWrite() && request.resource().equals("poddisruptionbudgets"))
                .count();
    }

    @Test
    void oneWakesUpLate(Scenario scenario) {
        Operator operator = scenario.bench().operator();
        operator.scale(2);
        try {
            List<Long> sleeper = operator.processesOfOne();
            ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
            Patience.until(LIMIT, "half of the pods", () -> cluster.pods().size() >= 3);
            HostProcesses.signal(HostProcesses.Signal.STOP, sleeper);
            scenario.history().note("one operator frozen");
            try {
                Expectations.formedOnce(scenario, List.of(cluster), LIMIT);
            } finally {
                HostProcesses.signal(HostProcesses.Signal.CONT, sleeper);
                scenario.history().note("operator thawed");
            }
            Patience.throughout(
                    Duration.ofSeconds(5),
                    "what the late operator does",
                    () -> scenario.check(cluster).count());
            Expectations.formedOnce(scenario, List.of(cluster), LIMIT);
        } finally {
            operator.scale(1);
        }
    }
}
