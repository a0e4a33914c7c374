package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Traffic;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Way;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The network between pods is cut, and clients still reach all of them. Who is cut off from the other primaries stops serving,
 * a replica is elected, and of the acknowledged writes only those are lost that the cut-off one took alone.
 */
@ScenarioTest
@LeavesOperatorAlone
class NetworkCutIT {

    private static final Duration HEALING = Duration.ofSeconds(90);

    /**
     * What a primary may take before it notices that it is alone: a peer is asked after half of the node time-out of 5 s at the
     * latest, and has all of it to answer. That makes 7.5 s; the rest is for a busy machine.
     */
    private static final Duration NOTICING = Duration.ofSeconds(10);

    /** Whichever way the packets get lost, it is replaced while they do. */
    @Test
    void aPrimaryThatNoPodReaches(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();
        int shard = 0;
        for (Way way : Way.values()) {
            Pod primary = cluster.member(shard, true);
            try (Writer writer = cluster.startWriter();
                    NetworkCut cut = scenario.faults().cut(primary, way, Traffic.ofAllPods())) {
                checks.replaced(primary, HEALING);
                writer.stop();
                assertOnlyItsLastWritesAreLost(writer, primary, cut);
            }
            shard++;
        }
        canaries.assertAll();
        Expectations.podsMade(scenario, 6 + 3, "a pod for each that was cut off");
    }

    /** It answers the operator, so that it is not dead; once the cut is mended it follows whoever was elected. */
    @Test
    void aPrimaryThatItsPeersDoNotReach(Scenario scenario) throws IOException {
        Pod operator = scenario.bench().operator().pods().getFirst();
        comesBackAsAReplica(scenario, Traffic.ofAllPodsBut(operator));
    }

    /** Replication goes on, and so may the writes of a primary that the others have replaced already. */
    @Test
    void theClusterBusOfAPrimary(Scenario scenario) throws IOException {
        comesBackAsAReplica(scenario, Traffic.ofTheBus());
    }

    private static void comesBackAsAReplica(Scenario scenario, Traffic traffic) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();
        Set<String> pods = cluster.podNames();
        Pod primary = cluster.member(1, true);
        Pod replica = cluster.member(1, false);
        try (Writer writer = cluster.startWriter()) {
            NetworkCut cut = scenario.faults().cut(primary, Way.BOTH, traffic);
            try (cut) {
                Patience.until(
                        HEALING,
                        "the replica to be elected",
                        () -> cluster.view(replica).self().slotCount() > 0);
                cluster.awaitMessage(
                        "pod " + primary.getMetadata().getName() + " answers the operator, but most other pods",
                        HEALING);
                Patience.pause(NOTICING);
                assertThat(cluster.view(primary).clusterInfo()).containsEntry("cluster_state", "fail");
            }
            checks.settled(HEALING);
            writer.stop();
            assertOnlyItsLastWritesAreLost(writer, primary, cut);
        }
        canaries.assertAll();
        assertThat(cluster.podNames()).as("nothing was replaced").isEqualTo(pods);
        checks.calm(Duration.ofSeconds(5));
    }

    /** A server that only the operator can't reach is not dead: nothing is promoted or deleted, and clients notice nothing. */
    @Test
    void mostPrimariesOnlyFromTheOperator(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Set<String> pods = cluster.podNames();
        Pod operator = scenario.bench().operator().pods().getFirst();
        Pod one = cluster.member(0, true);
        Pod other = cluster.member(1, true);
        try (Writer writer = cluster.startWriter()) {
            try (NetworkCut _ = scenario.faults().cut(one, Way.BOTH, Traffic.of(operator));
                    NetworkCut _ = scenario.faults().cut(other, Way.OUT, Traffic.of(operator))) {
                cluster.awaitMessage("pod " + one.getMetadata().getName() + " has not answered the operator", HEALING);
                cluster.awaitMessage(
                        "pod " + other.getMetadata().getName() + " has not answered the operator", HEALING);
                Patience.throughout(
                        Duration.ofSeconds(20),
                        "what the operator does to nodes that only it can't reach",
                        () -> CommonChecks.coverage(
                                cluster.ask().values().stream().toList()));
            }
            scenario.check(cluster).settled(HEALING);
            writer.stop();
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
        assertThat(cluster.podNames()).isEqualTo(pods);
        assertThat(cluster.view(one).self().isPrimary()).isTrue();
        assertThat(cluster.view(other).self().isPrimary()).isTrue();
    }

    /** What it acknowledged alone, and it did so no longer than until it could notice. */
    private static void assertOnlyItsLastWritesAreLost(Writer writer, Pod primary, NetworkCut cut) throws IOException {
        String address = primary.getStatus().getPodIP();
        writer.assertNothingLostBut(write -> write.by().equals(address) && cut.lasted(write.at()));
        assertThat(writer.acknowledgedBy(address, cut.since().plus(NOTICING)))
                .as("writes that a primary took alone for too long")
                .noneMatch(write -> cut.lasted(write.at()));
    }

    @Test
    void aClosedBusPortOfANewClusterDelaysOnlyItsOwnNode(Scenario scenario) {
        Duration limit = Duration.ofSeconds(90);
        scenario.faults().limitPods(1);
        ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
        Pod first = Patience.untilFound(
                limit, "a first pod", () -> cluster.livePods().stream().findFirst());

        try (NetworkCut _ = scenario.faults().cut(first, NetworkCut.Way.BOTH, NetworkCut.Traffic.ofTheBus())) {
            scenario.faults().limitPods(9);
            cluster.awaitMessage(
                    "port 16379 of " + first.getMetadata().getName() + " at "
                            + first.getStatus().getPodIP() + " can't be reached",
                    limit);
            Patience.until(
                    Duration.ofSeconds(40),
                    "the other shards to have replicas",
                    () -> cluster.ask().values().stream()
                                    .filter(view -> !view.self().isPrimary())
                                    .count()
                            == 2);
        }

        scenario.check(cluster).settled(limit);
    }
}
