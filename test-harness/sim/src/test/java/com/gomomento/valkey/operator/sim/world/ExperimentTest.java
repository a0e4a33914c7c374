package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.check.Roster;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExperimentTest {
    private static Experiment on(String version) {
        return new Experiment(new Scenario(
                1,
                1,
                3,
                List.of(new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), version, 3, 1)),
                List.of(),
                30_000));
    }

    @Test
    void anInvariantOfOnesOwnNoticesAFaultOfOnesOwn() {
        Experiment experiment = on("9.1.2").invariant(truth -> new Invariant("Nobody ends", truth) {
            @Override
            public void ending(Roster.Instance instance) {
                check(false, instance + " ends");
            }
        });
        assertThat(experiment.run().violation()).isEmpty();

        experiment.fault(
                20_000,
                "evict the first pod",
                truth -> truth.machines().evict(truth.machines().containers().getFirst()));
        assertThat(experiment.run().violation().orElseThrow()).hasMessageContaining("Nobody ends");
    }

    @Test
    void mistakesAreTheCallers() {
        assertThatThrownBy(() -> on("7.2")).hasMessageContaining("is '7.2', allowed are");
        assertThatThrownBy(() -> on("9.1.2").fault(30_001, "late", _ -> {}))
                .hasMessageContaining("allowed is 0 to healMillis");
        Experiment early = on("9.1.2")
                .fault(
                        0,
                        "no pod yet",
                        truth -> truth.machines()
                                .evict(truth.machines().containers().getFirst()));
        assertThat(early.run().violation().orElseThrow()).hasMessageContaining("Your fault 'no pod yet'");
    }
}
