package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A change of configuration or image replaces every member, one at a time, and no acknowledged write is lost. */
@ScenarioTest
@LeavesOperatorAlone
class RollIT {

    private static final Duration FORMING = Duration.ofMinutes(2);
    private static final Duration ROLLING = Duration.ofMinutes(3);

    /** Each cluster replaces one member at a time, the new pod first. */
    @Test
    void aDirectiveOfTheConfigurationThatFiveClustersUse(Scenario scenario) throws IOException {
        ValkeyClusterHandle shop = scenario.cluster("shop", 3, 1);
        ValkeyClusterHandle bare = scenario.cluster("bare", 2, 0);
        List<ValkeyClusterHandle> small = Stream.of("one", "two", "three")
                .map(name -> scenario.cluster(name, 1, 0))
                .toList();
        List<ValkeyClusterHandle> all =
                Stream.concat(Stream.of(shop, bare), small.stream()).toList();
        all.forEach(cluster -> scenario.check(cluster).settled(FORMING));
        Set<String> before =
                all.stream().flatMap(cluster -> cluster.podNames().stream()).collect(Collectors.toSet());
        Canaries canaries = bare.writeCanaries();
        try (Writer writer = shop.startWriter();
                Writer other = bare.startWriter()) {
            scenario.change(
                    ValkeyKind.CONFIG,
                    scenario.plainConfig(),
                    Map.of("valkey", Map.of("databases", "3"), "rollout", Map.of("maxClusters", "100%")));
            all.reversed().forEach(cluster -> cluster.awaitState("Updating", FORMING));
            // Each goes by itself: the largest is still under way when the smallest are done.
            small.forEach(cluster -> scenario.check(cluster).settled(ROLLING));
            assertThat(shop.view().state()).isEqualTo("Updating");
            scenario.check(bare).settled(ROLLING);
            scenario.check(shop).settled(ROLLING);
            writer.stop();
            other.stop();
            writer.assertNothingLost();
            other.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(shop.livePods())
                .noneMatch(pod -> before.contains(pod.getMetadata().getName()));
        Expectations.podsMade(scenario, 2 * before.size(), "each pod was replaced once");
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("failover to up-to-date replica for rolling upgrade"));
    }

    @Test
    void fromServer81To91(Scenario scenario) throws IOException {
        String config = scenario.config("old", scenario.image("8.1.1"), Map.of());
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 2, 1));
        CommonChecks checks = scenario.check(cluster);
        checks.settled(FORMING);
        Canaries canaries = cluster.writeCanaries();
        try (Writer writer = cluster.startWriter()) {
            scenario.change(ValkeyKind.CONFIG, config, Map.of("imageRef", scenario.image("9.1.2")));
            cluster.awaitState("Updating", FORMING);
            checks.settled(ROLLING);
            writer.stop();
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
        canaries.assertAll();
        assertThat(cluster.view().version()).isEqualTo("9.1.2");
        assertThat(scenario.history().statuses("shop"))
                .extracting(ClusterView::message)
                .anyMatch(message -> message.startsWith("rolling update, 1 of 4 pods done"))
                .noneMatch(message -> message.contains("exit code"));
    }

    /**
     * The only copy of a shard is deleted once its successor has all the data and owns the slots, however long the hand-over
     * takes. A change of the number of shards comes in between.
     */
    @Test
    void anOnlyCopyWhoseSuccessorMayNotTakeOver(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 0);
        Canaries canaries = cluster.writeCanaries();
        Pod only = cluster.member(0, true);
        String old = only.getMetadata().getName();
        try (Writer writer = cluster.startWriter()) {
            // The successor's first sync waits for that long: time to take the right away.
            wish(scenario, Map.of("repl-diskless-sync-delay", "8"));
            Patience.until(
                    FORMING,
                    "the delay to be set at run time",
                    () -> ask(only, "CONFIG", "GET", "repl-diskless-sync-delay")
                            .items()
                            .getLast()
                            .text()
                            .equals("8"));
            wish(scenario, Map.of("repl-diskless-sync-delay", "8", "databases", "3"));
            Pod successor = Patience.untilFound(
                    FORMING,
                    "a successor that answers",
                    () -> cluster.livePods().stream()
                            .filter(pod -> !pod.getMetadata().getName().equals(old) && Readiness.isPodReady(pod))
                            .findFirst());
            ask(successor, "ACL", "SETUSER", "_operator", "-cluster|failover", "-acl")
                    .text();
            cluster.awaitMessage(
                    "could not failover to " + successor.getMetadata().getName(), FORMING);
            assertThat(cluster.member(0, true).getMetadata().getName()).isEqualTo(old);
            cluster.patch(Map.of("shards", 2));
            ask(successor, "ACL", "LOAD").text();
            scenario.check(cluster).settled(ROLLING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(cluster.podNames()).hasSize(2).doesNotContain(old);
    }

    private static void wish(Scenario scenario, Map<String, String> directives) {
        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", directives));
    }

    private static Reply ask(Pod pod, String... command) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(3))) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The first successor shows what is wrong; whatever serves is left alone, what is lost meanwhile is made from what the
     * others run with, and the old value heals at once.
     */
    @Test
    void aDirectiveThatNoServerAccepts(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 1);
        CommonChecks checks = scenario.check(cluster);
        Set<String> before = new HashSet<>(scenario.history().podNames());

        scenario.change(
                ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("loadmodule", "missing.so")));
        String told = cluster.awaitMessage("times in a row", ROLLING).message();
        assertThat(cluster.livePods())
                .extracting(pod -> pod.getMetadata().getName())
                .containsAll(before);

        Pod lost = cluster.member(told.contains("shard 0") ? 1 : 0, false);
        scenario.faults().kill(lost);
        Pod made = Patience.untilFound(
                ROLLING,
                "another pod in place of " + lost.getMetadata().getName() + " to be ready",
                () -> cluster.livePods().stream()
                        .filter(pod -> ValkeyClusterHandle.shardOf(pod) == ValkeyClusterHandle.shardOf(lost))
                        .filter(pod -> !before.contains(pod.getMetadata().getName()))
                        .filter(Readiness::isPodReady)
                        .findFirst());
        before.remove(lost.getMetadata().getName());
        before.add(made.getMetadata().getName());

        scenario.change(
                ValkeyKind.CONFIG,
                scenario.plainConfig(),
                Map.of("valkey", Collections.singletonMap("loadmodule", null)));
        checks.settled(FORMING);
        assertThat(cluster.livePods())
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactlyInAnyOrderElementsOf(before);
    }
}
