package com.gomomento.valkey.operator.harness.scenario.status;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code kubectl valkey}, as kubectl finds it on the path. */
@ScenarioTest
@LeavesOperatorAlone
class PluginIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void everyCommand(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Pod primary = cluster.member(0, true);
        String replica = cluster.member(0, false).getMetadata().getName();
        kubectl(scenario, "valkey cli shop -n -- set greeting 'hello you'");
        assertThat(kubectl(scenario, "__complete valkey status -n ''")).contains("shop");
        assertThatThrownBy(() -> kubectl(scenario, "valkey failover shop 7 -n")).hasMessageContaining("have a shard 7");
        assertThatThrownBy(() -> kubectl(scenario, "valkey status shoop -n"))
                .hasMessageContaining("found 0 ValkeyClusters");
        assertThatThrownBy(() -> kubectl(scenario, "valkey backup shop -n"))
                .hasMessageContaining("set its spec.backup.store");

        kubectl(scenario, "valkey failover shop 0 -n");
        scenario.check(cluster).replaced(primary, LIMIT);
        assertThat(kubectl(scenario, "valkey status shop -n"))
                .contains("shop is Active, 2/2")
                .containsPattern("0 +" + replica + " +primary +Active +node\\d +zone-\\w +0-16383 ");
        assertThat(kubectl(scenario, "get valkeyclusters,events -n -o json | kubectl valkey explain shop -f -"))
                .contains("FailedOver: pod " + replica + " is now the primary of shard 0 after a planned failover");
        assertThat(kubectl(scenario, "valkey logs shop -n"))
                .contains("INFO cluster formed, transitioning to Active shards=1");

        List<Pod> before = cluster.pods();
        cluster.patch(Map.of("paused", true));
        kubectl(scenario, "valkey restart shop -n");
        Patience.until(
                LIMIT,
                "the first step of the roll",
                () -> kubectl(scenario, "get valkeyclusters -n -o json | kubectl valkey explain shop -f -")
                        .matches("(?s).*it would:.*create pod \\S+ in shard 0 to replace.*"));
        cluster.patch(Map.of("paused", false));
        before.forEach(pod -> scenario.check(cluster).replaced(pod, LIMIT));
        assertThat(scenario.history().podNames()).hasSize(5);
        assertThat(kubectl(scenario, "valkey explain shop -n")).doesNotContain("Next");
        assertThat(kubectl(scenario, "valkey cli shop -n -- get greeting")).contains("hello you");
    }

    /** An Active cluster has no message, so its status would look as if all were well. */
    @Test
    void statusNamesTheConditionsThatNeedSomebody(Scenario scenario) {
        String saved = """
                {"kind": "ValkeyCluster", "metadata": {"name": "shop", "uid": "1"}, "status": {"state": "Active", "conditions": [
                  {"type": "Ready", "status": "True"}, {"type": "DataLost", "status": "True"}, {"type": "DrainBlocked", "status": "False"}]}}
                """;
        assertThat(kubectl(scenario, "valkey status shop -f - <<<'" + saved + "'"))
                .contains("Conditions: DataLost. To read them: kubectl valkey explain shop");
    }
}
