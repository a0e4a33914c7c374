package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Resizes;
import com.gomomento.valkey.operator.sim.kubernetes.Resizing;
import com.gomomento.valkey.operator.sim.valkey.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Full caches whose pods get their limits from somebody else, or whose kubelets don't finish a resize. No server may be killed for
 * memory, each must end with the {@code maxmemory} of its shard's smallest pod, and then the operator must come to rest.
 */
@Tag("long")
class OtherLimitsTest {

    private static final long MIB = 1 << 20;
    private static final String VERSION = "9.1.2";

    private static Experiment cache(long seed, Resizing resizing, long writes, long healMillis) {
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), VERSION, 2, 1);
        Scenario scenario = new Scenario(seed, 1, 3, List.of(cluster), List.of(), healMillis)
                .with(new MemoryPlan(new Workload(2_000 * MIB, writes, 500), true, resizing));
        return new Experiment(scenario).invariant(truth -> new Invariant("Nobody is killed", truth) {
            @Override
            public void outOfMemory(Roster.Instance instance) {
                check(false, instance + " is out of memory");
            }
        });
    }

    private static Course.Result passes(Experiment experiment) {
        Course.Result result = experiment.run();

        assertThat(result.violation()).isEmpty();
        return result;
    }

    private static long count(Course.Result result, String logged) {
        return result.counters().getOrDefault("said " + logged, 0L);
    }

    private static long pods(Course.Result result) {
        return count(result, "creating Pod for node");
    }

    private static Consumer<Truth> wish(Optional<String> cpu, Optional<String> memory, Map<String, String> directives) {
        SortedMap<String, String> all = ServerInputs.FIRST.evicting(true).directives();
        all.putAll(directives);
        Catalog.Config config =
                new Catalog.Config(Optional.empty(), Optional.of("valkey-" + VERSION), cpu, memory, all);
        ObjectKey key = ObjectKey.catalog(Kind.CONFIG, World.config(VERSION));
        return truth ->
                truth.api().change(key, truth.api().get(key).orElseThrow().uid(), _ -> new Content.Config(config));
    }

    private static Consumer<Truth> wish(String memory) {
        return wish(Optional.of("500m"), Optional.of(memory), Map.of());
    }

    private static Consumer<Truth> newPodsGet(long mebibytes) {
        return truth -> truth.api().admission().mutateNewPods((_, _) -> new Limits(300, mebibytes * MIB));
    }

    private static void evictOne(Truth truth) {
        truth.machines().evict(truth.machines().containers().getFirst());
    }

    private static ClusterStatus status(Truth truth) {
        return truth.clusters().getFirst().cluster().status().orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void aLimitRangeGivesLimitsToPodsThatAskForNone(Resizing resizing) {
        Course.Result result = passes(cache(1, resizing, 100, 50_000)
                .fault(0, "no resources", wish(Optional.empty(), Optional.empty(), Map.of()))
                .fault(0, "LimitRange", newPodsGet(128))
                .fault(40_000, "eviction", OtherLimitsTest::evictOne));

        assertThat(pods(result)).isEqualTo(5);
    }

    @Test
    void aPodUnderALimitRangeBorrowsMemoryForAFullSync() {
        Course.Result result = passes(cache(8, Resizing.COMPLETE, 20_000, 50_000)
                .fault(0, "no resources", wish(Optional.empty(), Optional.empty(), Map.of()))
                .fault(0, "LimitRange", newPodsGet(128))
                .fault(40_000, "eviction", OtherLimitsTest::evictOne));

        assertThat(count(result, "resizing Pod in place")).isPositive();
    }

    /** Drawn faults and changes, while a webhook gives each pod up to 48 MiB more or less than it asks for. */
    @Test
    void otherLimitsAmongOtherFaults() {
        // In world 162, the pods of a shard get a new size of the spec one after the other.
        List<String> failures = LongStream.iterate(162, seed -> seed + 1)
                .mapToObj(Scenarios::drawWithMemory)
                .filter(scenario -> scenario.memory().evicts()
                        && scenario.clusters().stream()
                                        .mapToInt(plan -> plan.shards() * (1 + plan.replicas()))
                                        .sum()
                                <= 6)
                .limit(Long.getLong("worlds", 5))
                .flatMap(scenario -> {
                    Dice dice = new Dice(scenario.seed());
                    return new Experiment(scenario)
                                    .fault(
                                            0,
                                            "webhook",
                                            truth -> truth.api()
                                                    .admission()
                                                    .mutateNewPods((_, asked) -> new Limits(
                                                            asked.cpuMillis(),
                                                            asked.memoryBytes() + (dice.below(7) - 3) * 16L * MIB)))
                                    .run()
                                    .violation()
                                    .stream()
                                    .map(violation -> scenario.seed() + ": " + violation.getMessage());
                })
                .toList();

        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aWebhookGivesEachPodAnotherLimit(Resizing resizing) {
        Dice dice = new Dice(2);
        Course.Result result = passes(cache(2, resizing, 100, 50_000)
                .fault(
                        0,
                        "webhook",
                        truth -> truth.api()
                                .admission()
                                .mutateNewPods(
                                        (_, asked) -> new Limits(asked.cpuMillis(), dice.between(100, 500) * MIB)))
                .fault(
                        40_000,
                        "a change that needs new pods",
                        wish(Optional.of("500m"), Optional.of("256Mi"), Map.of("tcp-backlog", "700"))));

        assertThat(pods(result)).isEqualTo(8);
    }

    @ParameterizedTest
    @EnumSource
    void aUsersMaxmemoryIsAboveTheRealLimit(Resizing resizing) {
        passes(cache(3, resizing, 100, 60_000)
                .fault(
                        0,
                        "maxmemory",
                        wish(Optional.of("500m"), Optional.of("256Mi"), Map.of("maxmemory", "170000000")))
                .fault(0, "webhook", newPodsGet(128))
                .fault(
                        40_000,
                        "more",
                        wish(Optional.of("500m"), Optional.of("256Mi"), Map.of("maxmemory", "190000000")))
                .fault(
                        60_000,
                        "look",
                        truth -> assertThat(status(truth)
                                        .condition("MemoryAtRisk")
                                        .orElseThrow()
                                        .message())
                                .contains("so the operator lowers it to 96 MiB")));
    }

    @Test
    void anAutoscalerThatInsistsHasItsWay() {
        Experiment experiment = cache(4, Resizing.COMPLETE, 100, 130_000);
        for (long at = 30_000; at <= 130_000; at += 20_000) {
            experiment.fault(
                    at,
                    "autoscaler",
                    truth -> truth.api()
                            .list(Kind.POD)
                            .forEach(pod -> truth.api().admission().resize(pod, new Limits(400, 230 * MIB))));
        }

        Course.Result result = passes(experiment);

        assertThat(count(result, "resizing Pod in place"))
                .as("once for each pod")
                .isEqualTo(4);
        assertThat(pods(result)).isEqualTo(4);
    }

    @Test
    void aWebhookThatOverrulesEveryResizeCausesOneRollingUpdate() {
        Course.Result result = passes(cache(5, Resizing.COMPLETE, 100, 30_000)
                .fault(0, "webhook", newPodsGet(200))
                .fault(
                        0,
                        "webhook",
                        truth -> truth.api().admission().mutateResizes((_, _) -> new Limits(300, 200 * MIB)))
                .fault(30_000, "more memory", wish("512Mi")));

        assertThat(count(result, "resizing Pod in place")).isEqualTo(4 * 3);
        assertThat(pods(result)).isEqualTo(8);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_SHRINKING", "MUTE"})
    void aResizeThatTheKubeletDoesNotFinishEndsWithNewPods(Resizes.Pace pace) {
        Course.Result result = passes(cache(6, Resizing.COMPLETE, 100, 240_000)
                .fault(0, "kubelets", truth -> truth.machines().resizes(pace))
                .fault(30_000, "less memory", wish("240Mi"))
                .fault(
                        70_000,
                        "look",
                        truth -> assertThat(status(truth).message())
                                .contains(
                                        pace == Resizes.Pace.MUTE ? "the kubelet has resized" : "below current usage"))
                .fault(
                        240_000,
                        "look",
                        truth -> assertThat(status(truth).state()).isEqualTo(ClusterState.ACTIVE)));

        assertThat(pods(result)).isEqualTo(8);
    }

    @ParameterizedTest
    @EnumSource(names = {"GROWS", "COMPLETE"})
    void theCpuOfAFullSyncGoesBackThoughItsMemoryStays(Resizing resizing) {
        Course.Result result = passes(cache(7, resizing, 20_000, 200_000)
                .fault(0, "page caches", truth -> truth.machines().resizes(Resizes.Pace.NO_SHRINKING))
                .fault(40_000, "eviction", OtherLimitsTest::evictOne)
                .fault(200_000, "look", truth -> {
                    assertThat(truth.api().list(Kind.POD))
                            .map(pod -> pod.pod().state().inForce().orElseThrow())
                            .allMatch(limits -> limits.cpuMillis() == 500)
                            .anyMatch(limits -> limits.memoryBytes() > 256 * MIB);
                    assertThat(status(truth).state()).isEqualTo(ClusterState.ACTIVE);
                    assertThat(status(truth)
                                    .condition("ResourcesDiffer")
                                    .orElseThrow()
                                    .reason())
                            .isEqualTo("NotResized");
                })
                .fault(
                        200_000,
                        "page caches are dropped",
                        truth -> truth.machines().resizes(Resizes.Pace.USUAL)));

        assertThat(pods(result)).isEqualTo(5);
    }
}
