package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What programs for commit 25bd4fb use of the simulator still works. japicmp shows only that they link. */
class EarlierApiTest {

    @Test
    void aScenarioWithAProbeAndWithoutAMemoryPlanRuns() {
        Scenario scenario = new Scenario(
                1,
                1,
                3,
                List.of(new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "9.1.2", 1, 1)),
                List.of(),
                1,
                Optional.of(new Probe(Probe.Kind.CRASH_AT_WRITE, 3)));

        Course.Result result = Course.run(scenario, false);

        assertThat(result.violation()).isEmpty();
        assertThat(result.counters()).containsKey("probed CRASH_AT_WRITE");
    }

    @Test
    void aWishIsTheSpecOfItsCluster() {
        Content.Wish first = new Content.Wish("small", 3, 1, new TreeMap<>(Map.of("team", "shop")), false);
        Content.Wish second = new Content.Wish("large", 4, 2, new TreeMap<>(), true);
        Content.Cluster cluster = new Content.Cluster(first, 1, Optional.empty(), Optional.empty());

        assertThat(cluster.wish()).isEqualTo(first);
        assertThat(cluster.withWish(first).generation()).isEqualTo(1);
        assertThat(cluster.withWish(second))
                .isEqualTo(new Content.Cluster(
                        new Content.Spec("large", 4, 2, new TreeMap<>(), true), 2, Optional.empty(), Optional.empty()));
    }
}
