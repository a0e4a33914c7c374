package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A primary takes writes after another pod has replaced it. The condition DataLost reports them, and stays away if there were none. */
@ScenarioTest
@DisturbsKubernetes
class LostWritesIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final String REPORT = "and the former primary had further changes";

    /** It is longer than all pings of a network partition together. */
    private static final String VALUE = "x".repeat(2_000);

    /** The operator is paused meanwhile, so only the log of the new primary can tell it what has happened. */
    @Test
    void aShardedPrimaryThatHasWipedItselfIsFoundOutByTheLogOfItsSuccessor(Scenario scenario) throws IOException {
        ValkeyClusterHandle pair = scenario.formed("pair", 1, 1);
        Claims claims = new Claims(scenario, pair);

        replaceUnseen(scenario, pair, false);
        scenario.check(pair).settled(LIMIT);
        Pod first = pair.member(0, true);
        Patience.until(LIMIT, "the log to be read", () -> isExamined(pair, first));
        assertThat(claims.condition("DataLost")).isEmpty();

        replaceUnseen(scenario, pair, true);
        assertThat(pair.awaitEvent("DataLost", LIMIT)).contains(REPORT);
        scenario.check(pair).settled(LIMIT);

        String message = claims.condition("DataLost");
        assertThat(message).containsOnlyOnce(REPORT);
        scenario.bench()
                .kubectl()
                .run(message.replaceFirst("(?s).*kubectl (annotate .*)", "$1").split(" "));
        Patience.until(
                LIMIT, "DataLost to end", () -> claims.condition("DataLost").isEmpty());
    }

    private static boolean isExamined(ValkeyClusterHandle cluster, Pod pod) {
        return cluster.pod(pod.getMetadata().getName())
                .getMetadata()
                .getAnnotations()
                .containsKey("valkey.gomomento.com/examined-syncs");
    }

    private static void replaceUnseen(Scenario scenario, ValkeyClusterHandle pair, boolean writes) throws IOException {
        Pod old = pair.member(0, true);
        Pod heir = pair.member(0, false);
        pair.pause(LIMIT);
        try (RespConnection client = RespConnection.open(old.getStatus().getPodIP(), Door.USUAL, LIMIT);
                RespConnection admin = RespConnection.open(
                        heir.getStatus().getPodIP(),
                        Door.OPEN.as(
                                pair.operatorLogin().user(),
                                pair.operatorLogin().password()),
                        LIMIT)) {
            try (NetworkCut _ = scenario.faults().cut(old, NetworkCut.Way.BOTH, NetworkCut.Traffic.ofAllPods())) {
                assertThat(admin.call("CLUSTER", "FAILOVER", "TAKEOVER")).isEqualTo(new Reply.Text("OK"));
                if (writes) {
                    assertThat(client.call("SET", "lost", VALUE)).isEqualTo(new Reply.Text("OK"));
                }
                // The old primary pings once a second, which is enough to be refused a partial sync.
                Patience.pause(Duration.ofSeconds(3));
            }
        }
        Patience.until(
                LIMIT,
                "the old primary to be refused",
                () -> pair.view(heir).self().isPrimary() && isInSync(old));
        pair.patch(Map.of("paused", false));
    }

    private static boolean isInSync(Pod pod) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
            return connection.call("INFO", "replication").text().contains("master_link_status:up");
        } catch (IOException e) {
            return false;
        }
    }

    /** The kubelet stays frozen after the partition, so that it does not end the old primary before the operator has asked it. */
    @Test
    void aStandalonePrimaryIsAskedBeforeItIsStopped(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        NodeLossIT.movePrimaryAwayFromTheOperator(jobs);
        assertThat(jobs.cluster().view().conditions()).doesNotContain("DataLost=True");
        Pod old = jobs.primary();
        String node = old.getSpec().getNodeName();
        Machines machines = scenario.bench().machines();

        machines.freezeKubelet(node);
        try {
            machines.cut(node);
            try {
                jobs.awaitHeirOf(old);
                assertThat(jobs.call(old.getStatus().getPodIP(), "SET", "lost", VALUE))
                        .isEqualTo(new Reply.Text("OK"));
            } finally {
                machines.mend(node);
            }
            assertThat(jobs.cluster().awaitEvent("DataLost", LIMIT)).contains(REPORT);
        } finally {
            machines.thawKubelet(node);
        }
        jobs.replaced(Set.of(old.getMetadata().getName()));
        assertThat(new Claims(scenario, jobs.cluster()).condition("DataLost")).containsOnlyOnce(REPORT);
    }
}
