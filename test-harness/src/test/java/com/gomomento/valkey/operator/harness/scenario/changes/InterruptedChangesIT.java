package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Release;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Three clusters change at the same time, each under a writer: one gets a shard, one loses a shard, one is rolled. Whatever
 * happens to the operator meanwhile, they end as they would have, and no acknowledged write is lost.
 */
@ScenarioTest
@DisturbsOperator
class InterruptedChangesIT {

    private static final Duration FORMING = Duration.ofMinutes(2);
    private static final Duration CHANGING = Duration.ofMinutes(3);
    private static final int KILLS = 5;

    /** The seed is in the timeline; VALKEY_OPERATOR_IT_SEED repeats the pauses between the kills. */
    @Test
    void theOperatorIsKilledAgainAndAgain(Scenario scenario) throws IOException {
        long seed = Scenario.seed();
        scenario.history().note("random kills, seed " + seed);
        System.out.println("theOperatorIsKilledAgainAndAgain: seed " + seed);
        Random random = new Random(seed);
        Operator operator = scenario.bench().operator();
        try (Changes changes = new Changes(scenario)) {
            changes.begin();
            for (int kill = 0; kill < KILLS; kill++) {
                Patience.pause(Duration.ofMillis(500 + random.nextInt(4_000)));
                operator.kill();
                scenario.history().note("operator killed");
                operator.awaitRunning(1);
            }
            changes.assertDone();
        }
    }

    /** The lead sleeps until the standby has taken over a part of the changes, and wakes up in the middle of a step. */
    @Test
    void twoOperatorsOfWhichOneSleeps(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        try (Changes changes = new Changes(scenario)) {
            operator.scale(2);
            List<Long> sleeper = operator.processesOfLead();
            changes.begin();
            Patience.pause(Duration.ofSeconds(4));
            HostProcesses.signal(HostProcesses.Signal.STOP, sleeper);
            scenario.history().note("one operator frozen");
            try {
                Patience.pause(Duration.ofSeconds(20));
            } finally {
                HostProcesses.signal(HostProcesses.Signal.CONT, sleeper);
                scenario.history().note("operator thawed");
            }
            changes.assertDone();
        } finally {
            operator.scale(1);
        }
    }

    /** That operator knows no Lease, so both act until it stops. */
    @Test
    void theOperatorOfFormatFourIsUpgradedMeanwhile(Scenario scenario) throws IOException {
        Operator operator = scenario.bench().operator();
        try {
            operator.install(Release.FORMAT_FOUR, scenario.bench().machines());
            try (Changes changes = new Changes(scenario)) {
                changes.begin();
                operator.install();
                changes.assertDone();
            }
        } finally {
            operator.install();
        }
    }

    /** The three clusters, their data and their writers. */
    private static final class Changes implements AutoCloseable {
        private final Scenario scenario;
        private final ValkeyClusterHandle grows;
        private final ValkeyClusterHandle shrinks;
        private final ValkeyClusterHandle rolls;
        private final String config;
        private final List<Canaries> canaries;
        private final List<Writer> writers;

        Changes(Scenario scenario) {
            this.scenario = scenario;
            this.grows = scenario.cluster("grows", 2, 1);
            this.shrinks = scenario.cluster("shrinks", 3, 1);
            this.config = scenario.config("rolls", scenario.image(Scenario.SERVER_VERSION), Map.of());
            this.rolls = scenario.handle("rolls").create(Manifests.cluster(config, 2, 1));
            List<ValkeyClusterHandle> all = List.of(grows, shrinks, rolls);
            all.forEach(cluster -> scenario.check(cluster).settled(FORMING));
            this.canaries = all.stream().map(ValkeyClusterHandle::writeCanaries).toList();
            this.writers = all.stream().map(ValkeyClusterHandle::startWriter).toList();
        }

        void begin() {
            grows.patch(Map.of("shards", 3));
            shrinks.patch(Map.of("shards", 2));
            scenario.change(ValkeyKind.CONFIG, config, Map.of("valkey", Map.of("databases", "3")));
            rolls.awaitState("Updating", FORMING);
        }

        void assertDone() throws IOException {
            for (ValkeyClusterHandle cluster : List.of(grows, shrinks, rolls)) {
                scenario.check(cluster).settled(CHANGING);
            }
            for (Writer writer : writers) {
                writer.stop();
                writer.assertNothingLost();
            }
            canaries.forEach(Canaries::assertAll);
            assertThat(grows.slotCounts()).containsExactly(5461, 5461, 5462);
            assertThat(shrinks.slotCounts()).containsExactly(8192, 8192);
            Expectations.podsMade(scenario, 20, "nothing was made twice: 4 + 2, 6 and 4 + 4");
        }

        @Override
        public void close() {
            writers.forEach(Writer::close);
        }
    }
}
