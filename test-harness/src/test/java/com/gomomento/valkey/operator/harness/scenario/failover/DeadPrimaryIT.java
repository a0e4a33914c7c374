package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.MainScenario;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** The operator promotes a replica as soon as a primary has ended, and never before. */
@ScenarioTest
@MainScenario
@LeavesOperatorAlone
class DeadPrimaryIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String FORCED = "primary has ended, issued FAILOVER FORCE on replica";

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void nobodyWaitsForTheNodeTimeout(String version, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(Manifests.cluster(
                        scenario.config("own", scenario.image(version), Map.of("cluster-node-timeout", 15_000)), 3, 1));
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        try (Writer writer = cluster.startWriter()) {
            Pod killed = cluster.member(0, true);
            writer.excuse(killed);
            promoted(killed, scenario.faults()::kill, cluster, scenario);

            // The operator can't try this one's bus port, so it needs the kubelet's word.
            Pod hidden = cluster.member(1, true);
            scenario.faults().cut(hidden, NetworkCut.Way.IN, NetworkCut.Traffic.toTheBusFrom(operator(scenario)));
            writer.excuse(hidden);
            promoted(hidden, scenario.faults()::kill, cluster, scenario);

            promoted(cluster.member(2, true), scenario.faults()::delete, cluster, scenario);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(scenario.operatorLines())
                .filteredOn(line -> line.says(FORCED))
                .hasSizeGreaterThanOrEqualTo(2);
    }

    private static void promoted(Pod primary, Consumer<Pod> fault, ValkeyClusterHandle cluster, Scenario scenario) {
        Pod replica = cluster.member(ValkeyClusterHandle.shardOf(primary), false);
        fault.accept(primary);
        // Servers may call the old primary failed later: if the operator misses the moment in which a deleted pod shows
        // its end, it forgets that server only after the node timeout.
        assertThat(Patience.untilFound(
                                LIMIT,
                                "the promotion",
                                () -> Optional.of(cluster.view(replica))
                                        .filter(view -> view.self().isPrimary()))
                        .clusterInfo())
                .as("no server has called another one failed")
                .doesNotContainKey("cluster_stats_messages_fail_received");
        scenario.check(cluster).replaced(primary, LIMIT);
    }

    /** The memory test takes seconds for each gigabyte, and the primary's ports stay open meanwhile. */
    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void aServerThatCrashesWritesItsReportAndTestsNoMemory(String version, Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(Manifests.cluster(scenario.config("own", scenario.image(version), Map.of()), 1, 0));
        scenario.check(cluster).settled(LIMIT);
        Pod primary = cluster.member(0, true);
        // The operator would delete the pod, and its log with it.
        cluster.pause(LIMIT);

        scenario.faults().crash(primary);

        String log = Patience.untilFound(
                LIMIT,
                "the end of the report",
                () -> Optional.of(scenario.bench()
                                .kubectl()
                                .run(
                                        "-n",
                                        scenario.namespace(),
                                        "logs",
                                        primary.getMetadata().getName()))
                        .filter(text -> text.contains("BUG REPORT END")));
        assertThat(log).contains("STACK TRACE").doesNotContain("MEMORY TEST");
    }

    /** With one shard, no vote would stop a wrong promotion. */
    @Test
    void aPrimaryThatOnlyLooksDeadKeepsItsShard(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Pod primary = cluster.member(0, true);
        Pod replica = cluster.member(0, false);
        try (Writer writer = cluster.startWriter();
                RespConnection admin = RespConnection.open(primary.getStatus().getPodIP(), LIMIT)) {
            NetworkCut.Traffic both = new NetworkCut.Traffic(
                    NetworkCut.Traffic.refusing(operator(scenario)).rule() + "; "
                            + NetworkCut.Traffic.refusing(replica).rule());
            try (NetworkCut _ = scenario.faults().cut(primary, NetworkCut.Way.IN, both)) {
                admin.call("CLIENT", "KILL", "TYPE", "replica");
                assertThat(admin.call("CLIENT", "KILL", "USER", "_operator"))
                        .as("the held connection, and the one for commands")
                        .isEqualTo(new Reply.Amount(2));
                Patience.pause(Duration.ofSeconds(3));
                assertThat(cluster.view(replica).replication()).containsEntry("master_link_status", "down");
            }
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        assertThat(cluster.view(primary).self().isPrimary()).isTrue();
    }

    private static Pod operator(Scenario scenario) {
        return scenario.bench().operator().pods().getFirst();
    }
}
