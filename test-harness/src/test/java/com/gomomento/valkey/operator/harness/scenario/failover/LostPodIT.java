package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.Faults;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** However a pod ends, another one takes its place under a new name, and the data that had a copy stays. */
@ScenarioTest
@LeavesOperatorAlone
class LostPodIT {

    private static final Duration FORMING = Duration.ofMinutes(2);
    private static final Duration HEALING = Duration.ofSeconds(90);

    /** Pods that were evicted, rejected or ended with code 0 must not be taken for running ones. */
    @Test
    void replicasThatEndInAnyWay(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Canaries canaries = cluster.writeCanaries();
        CommonChecks checks = scenario.check(cluster);
        Faults faults = scenario.faults();

        Pod evicted = cluster.member(0, false);
        faults.fail(evicted, "Evicted", "The node was low on resource: memory.");
        checks.replaced(evicted, HEALING);

        Pod misplaced = cluster.member(1, false);
        faults.fail(misplaced, "NodeAffinity", "Pod was rejected: Predicate NodeAffinity failed");
        checks.replaced(misplaced, HEALING);

        Pod rejected = cluster.member(2, false);
        faults.fail(rejected, "OutOfcpu", "Pod was rejected: Node didn't have enough resource: cpu");
        checks.replaced(rejected, HEALING);

        Pod succeeded = cluster.member(0, false);
        shutDown(succeeded);
        checks.replaced(succeeded, HEALING);

        Pod killed = cluster.member(1, false);
        faults.kill(killed);
        checks.replaced(killed, HEALING);

        Pod deleted = cluster.member(2, false);
        faults.delete(deleted);
        checks.replaced(deleted, HEALING);

        Pod vanished = cluster.member(0, false);
        faults.deleteAtOnce(vanished);
        checks.replaced(vanished, HEALING);

        canaries.assertAll();
        Expectations.podsMade(scenario, 6 + 7, "a pod for each that was lost");
    }

    @Test
    void primariesWithReplicaThatEndInAnyWay(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Canaries canaries = cluster.writeCanaries();
        CommonChecks checks = scenario.check(cluster);
        Faults faults = scenario.faults();

        try (Writer writer = cluster.startWriter()) {
            Pod killed = cluster.member(0, true);
            writer.excuse(killed);
            faults.kill(killed);
            checks.replaced(killed, HEALING);

            Pod outOfMemory = cluster.member(1, true);
            writer.excuse(outOfMemory);
            useUpMemory(outOfMemory);
            checks.replaced(outOfMemory, HEALING);
            assertThat(scenario.history().events())
                    .as("kubelet calls it by its name")
                    .anyMatch(event -> event.what().contains("OOMKilled 137"));

            // Those that are told to go hand on all that they have.
            Pod deleted = cluster.member(2, true);
            faults.delete(deleted);
            checks.replaced(deleted, HEALING);

            Pod vanished = cluster.member(0, true);
            faults.deleteAtOnce(vanished);
            checks.replaced(vanished, HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();

        Expectations.podsMade(scenario, 6 + 4, "a pod for each that was lost");
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("primary has ended, issued FAILOVER FORCE on replica"));
        checks.calm(Duration.ofSeconds(10));
    }

    @Test
    void evictionsOneAtATime(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Pod first = cluster.member(0, false);
        Pod second = cluster.member(1, false);
        Patience.until(
                FORMING,
                "the first eviction to be allowed",
                () -> scenario.faults().evict(first));
        assertThat(scenario.faults().evict(second))
                .as("a second eviction while the first pod is not replaced")
                .isFalse();
        checks.replaced(first, HEALING);
        Patience.until(
                HEALING,
                "the second eviction to be allowed",
                () -> scenario.faults().evict(second));
        checks.replaced(second, HEALING);
        Expectations.podsMade(scenario, 8, "a pod for each that was evicted");
    }

    @Test
    void serverThatDiesAgainAndAgain(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        String primary = cluster.member(0, true).getMetadata().getName();
        List<String> killed = new ArrayList<>();
        Pod replica = cluster.member(0, false);
        try (Writer writer = cluster.startWriter()) {
            // The first replica may be too old to count as a crash. Then the third death is the second in a row.
            for (int leastSeconds : List.of(0, 0, 2, 4, 8)) {
                Patience.pause(Duration.ofSeconds(2));
                Instant death = Instant.now().truncatedTo(ChronoUnit.SECONDS);
                killed.add(replica.getMetadata().getName());
                scenario.faults().kill(replica);
                replica = Patience.untilFound(HEALING, "the next replica", () -> {
                    assertThat(cluster.pods()).filteredOn(LostPodIT::isDead).hasSizeLessThanOrEqualTo(2);
                    return cluster.livePods().stream()
                            .filter(pod -> ValkeyClusterHandle.shardOf(pod) == 0)
                            .filter(pod -> !pod.getMetadata().getName().equals(primary))
                            .filter(pod -> !killed.contains(pod.getMetadata().getName()))
                            .findFirst();
                });
                assertThat(Instant.parse(replica.getMetadata().getCreationTimestamp()))
                        .as("the delay doubles with each death")
                        .isAfterOrEqualTo(death.plusSeconds(leastSeconds));
            }
            assertThat(writer.failures()).as("shards with a primary serve on").isEmpty();
        }
        assertThat(scenario.history().statuses("shop"))
                .extracting(ClusterView::message)
                .anyMatch(message -> message.contains(killed.getLast() + " of shard 0 crashed soon after its start"));
        scenario.check(cluster).settled(HEALING.plusSeconds(60));
    }

    private static boolean isDead(Pod pod) {
        return List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase());
    }

    /** Ends a server in good order: exit code 0, phase Succeeded. */
    private static void shutDown(Pod pod) throws IOException {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(3))) {
            Reply reply = connection.call("SHUTDOWN", "NOSAVE");
            throw new ScenarioFailure("SHUTDOWN was answered: " + reply);
        } catch (EOFException e) {
            // It went without an answer, as it should.
        }
    }

    /** Has a server take more memory than its pod may have. */
    private static void useUpMemory(Pod pod) throws IOException {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(10))) {
            connection
                    .call("CONFIG", "SET", "maxmemory", "0", "proto-max-bulk-len", "512mb")
                    .text();
            for (int i = 0; true; i++) {
                Reply reply = connection.call("SETRANGE", "big:" + i, "300000000", "x");
                boolean elsewhere = reply instanceof Reply.Failure(String error) && error.startsWith("MOVED");
                if (!elsewhere) {
                    throw new ScenarioFailure("300 MB fitted into the pod: " + reply);
                }
            }
        } catch (EOFException | SocketException e) {
            // The kernel ended it.
        }
    }
}
