package com.gomomento.valkey.operator.harness.scenario.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Denial;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Running servers get more or less memory. Where a machine has no room for it, users read why. */
@ScenarioTest
@LeavesOperatorAlone
class ResizeIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void twiceTheMemoryAndBackUnderWrites(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        SortedSet<String> before = members(cluster);
        // The operator has replaced pods by now if the scheduler has put them all on one Kubernetes node.
        int created = scenario.history().podNames().size();
        String maxmemory = Servers.directive(cluster.member(0, true), "maxmemory");
        try (Writer writer = cluster.startWriter()) {
            resize(scenario, cluster, "192Mi");
            assertThat(Long.parseLong(Servers.directive(cluster.member(0, true), "maxmemory")))
                    .isCloseTo(2 * Long.parseLong(maxmemory), Percentage.withPercentage(1));
            resize(scenario, cluster, "96Mi");
            assertThat(Servers.directive(cluster.member(0, true), "maxmemory")).isEqualTo(maxmemory);
            writer.stop();
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
        assertThat(members(cluster)).as("pods, node ids and roles").isEqualTo(before);
        assertThat(scenario.history().podNames()).hasSize(created);
        assertThat(scenario.history().events())
                .as("long waits of clients")
                .noneMatch(event -> event.what().contains("no write was acknowledged"));
    }

    /** The first new pod finds no machine either. Everything that runs is left alone, and the old size heals at once. */
    @Test
    void moreThanAnyMachineHas(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        SortedSet<String> before = members(cluster);
        try (Writer writer = cluster.startWriter()) {
            want(scenario, "900Gi");
            cluster.awaitMessage("Insufficient memory", LIMIT);
            assertThat(members(cluster)).isEqualTo(before);
            want(scenario, "96Mi");
            scenario.check(cluster).settled(LIMIT);
            awaitMemory(cluster, "96Mi");
            writer.stop();
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
        assertThat(members(cluster)).isEqualTo(before);
    }

    @Test
    void aPrimaryUsesMoreMemoryOnlyOnceItsReplicaHasIt(Scenario scenario, @TempDir Path folder) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Pod primary = cluster.member(0, true);
        String before = Servers.directive(primary, "maxmemory");
        String others = "request.operation == 'CREATE' || (object.spec != oldObject.spec && request.name != '"
                + primary.getMetadata().getName() + "')";

        try (Denial _ = Denial.of("pods, pods/resize", others, scenario, folder)) {
            want(scenario, "192Mi");
            cluster.awaitMessage("the test denies it", LIMIT);
            Patience.until(
                    LIMIT,
                    "the primary's pod to grow",
                    () -> Servers.memoryInForce(cluster.member(0, true)).equals(new Quantity("192Mi")));
            Patience.pause(Duration.ofSeconds(2));
            assertThat(Servers.directive(primary, "maxmemory")).isEqualTo(before);
        }

        awaitMemory(cluster, "192Mi");
        scenario.check(cluster).settled(LIMIT);
        assertThat(Long.parseLong(Servers.directive(primary, "maxmemory"))).isGreaterThan(Long.parseLong(before));
    }

    private static void resize(Scenario scenario, ValkeyClusterHandle cluster, String memory) {
        long begin = System.nanoTime();
        want(scenario, memory);
        awaitMemory(cluster, memory);
        scenario.check(cluster).settled(LIMIT);
        System.out.printf("%s for each of 6 running pods after %.1f s%n", memory, (System.nanoTime() - begin) / 1e9);
    }

    private static void want(Scenario scenario, String memory) {
        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("resources", Map.of("memory", memory)));
    }

    private static void awaitMemory(ValkeyClusterHandle cluster, String memory) {
        Quantity wanted = new Quantity(memory);
        Patience.untilNone(
                LIMIT,
                "each pod to have " + memory,
                () -> cluster.livePods().stream()
                        .filter(pod -> !Servers.memoryInForce(pod).equals(wanted))
                        .map(pod -> pod.getMetadata().getName() + " has " + Servers.memoryInForce(pod))
                        .toList());
    }

    /** Each pod with its server's id and role. */
    private static SortedSet<String> members(ValkeyClusterHandle cluster) {
        SortedSet<String> members = new TreeSet<>();
        cluster.ask()
                .forEach((pod, view) ->
                        members.add(pod + " " + view.id() + (view.self().isPrimary() ? " primary" : " replica")));
        return members;
    }
}
