package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.LogLine;
import java.time.Duration;
import java.util.List;

/** What several scenarios expect in the same words. */
public final class Expectations {

    private Expectations() {}

    /**
     * Each cluster settles, none was ever called Failed, no pod was made beyond those that were needed, and no server was
     * forgotten that has not moved.
     *
     * @param clusters all of the scenario
     */
    public static void formedOnce(Scenario scenario, List<ValkeyClusterHandle> clusters, Duration limit) {
        int members = 0;
        for (ValkeyClusterHandle cluster : clusters) {
            scenario.check(cluster).settled(limit);
            members += cluster.view().members();
            assertThat(scenario.history().statuses(cluster.name()))
                    .as("states of " + cluster.name())
                    .noneMatch(view ->
                            view.state().equals("Failed") || view.state().equals("Invalid"));
        }
        podsMade(scenario, members, "all pods that ever were");
        List<OperatorLog.Line> lines = scenario.operatorLines();
        assertThat(lines).anyMatch(line -> line.says("cluster formed, transitioning to Active"));
        assertThat(lines.stream()
                        .filter(line -> line.says("cluster forget issued"))
                        .map(line -> LogLine.parse(line.text()).orElseThrow().field("forgotten_id"))
                        .distinct())
                .as("forgotten servers")
                .hasSizeLessThanOrEqualTo(scenario.history().movedApart());
    }

    /** Just so many pods were ever made, and those that the scheduler's choices made the operator move off a crowded Kubernetes node. */
    public static void podsMade(Scenario scenario, int pods, String why) {
        History history = scenario.history();
        assertThat(history.podNames()).as(why).hasSize(pods + history.movedApart());
    }
}
