package com.gomomento.valkey.operator.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a check of its own effect, the autoscaler runs to maxShards. With a careless one, it leaves a cluster overloaded. */
class EffectTest {
    private static final int HOUR = 120;

    private Autoscaling spec = spec(Autoscaling.Timing.OUT);
    private Autoscaler autoscaler = new Autoscaler();
    private Scale stored = new Scale(3, Optional.empty());
    private Instant now = Instant.EPOCH;
    private Decision last = new Decision.Stay();

    // The load, in percent of one shard. Only the first is divided by shards.
    private double keys;
    private double publish;
    private double overhead;
    private double data;
    private double written;
    private double commandsForOnePercent = 500;
    private boolean evicts;

    private static Autoscaling spec(Autoscaling.Timing out) {
        return new Autoscaling(
                3,
                60,
                Policy.Targets.of(Map.of(Measure.CPU, 60, Measure.MEMORY, 60)),
                out,
                Autoscaling.Timing.IN,
                false);
    }

    private int after(int rounds) {
        for (int i = 0; i < rounds; i++) {
            int shards = stored.shards();
            double cpu = keys / shards + publish + overhead;
            double served = 1 / Math.max(1, cpu / 100) / shards;
            data = Math.min(100.0 * shards, data + written);
            Work work = Work.NONE
                    .withCommands(served * keys * commandsForOnePercent)
                    .withPublishes(served * publish * 500)
                    .withEviction(evicts);
            List<ShardLoad> loads = IntStream.range(0, shards)
                    .mapToObj(shard -> Loads.shard(shard, Math.min(100, cpu), data / shards, work))
                    .toList();
            now = now.plusSeconds(30);
            Autoscaler.Outcome outcome = autoscaler.round(spec, loads, stored, Optional.empty(), now);
            last = outcome.decision();
            stored = last instanceof Decision.Change change
                    ? new Scale(change.shards(), Optional.of(now), outcome.findings())
                    : new Scale(shards, stored.lastScaleTime(), outcome.findings());
        }
        return stored.shards();
    }

    private String hold() {
        assertThat(last)
                .isInstanceOfSatisfying(
                        Decision.Hold.class, hold -> assertThat(hold.cause()).isEqualTo(Decision.Cause.NO_EFFECT));
        return ((Decision.Hold) last).sentence();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 45, 60, 600})
    void publishGetsOneStepWhateverTheWindow(int seconds) {
        spec = spec(new Autoscaling.Timing(Duration.ofSeconds(seconds), Duration.ZERO));
        publish = 80;

        assertThat(after(HOUR)).isEqualTo(4);
        assertThat(hold())
                .isEqualTo(
                        "would scale out because CPU is at 80 % with a target of 60 %, but going from 3 to 4 shards brought nothing"
                                + " (CPU went from 80 % to 80 %); no shard is added until the load changes; every server handles each PUBLISH,"
                                + " so use SPUBLISH or raise resources.cpu");
    }

    @ParameterizedTest
    @ValueSource(strings = {"targetMemoryPercent", "scaleOut.memoryPercent"})
    void theHoldOfAFullCacheNamesTheFieldOfItsPolicy(String field) {
        Map<Measure, Integer> memory = Map.of(Measure.MEMORY, 60);
        Policy policy = field.startsWith("target") ? Policy.Targets.of(memory) : Policy.Thresholds.of(memory, Map.of());
        spec = new Autoscaling(3, 60, policy, Autoscaling.Timing.OUT, Autoscaling.Timing.IN, false);
        evicts = true;
        data = 300;
        written = 100;
        after(HOUR);

        assertThat(hold()).contains("remove " + field + ",");
    }

    @Test
    void anOverheadOfEachServerGetsOneStep() {
        overhead = 90;
        assertThat(after(HOUR)).isEqualTo(5);
        assertThat(hold()).contains("commands on keys do not cause this load");
    }

    @Test
    void smallStepsOfALargeClusterAreJudgedTogether() {
        stored = new Scale(30, Optional.empty());
        publish = 67;
        assertThat(after(HOUR)).isEqualTo(38);
        assertThat(hold()).contains("from 30 to 38 shards");
    }

    @Test
    void loadThatGrowsAsFastAsTheClusterIsFollowed() {
        while (stored.shards() < 40 && now.isBefore(Instant.EPOCH.plusSeconds(3600))) {
            keys = 80.0 * stored.shards();
            after(1);
        }
        assertThat(stored.shards()).isGreaterThanOrEqualTo(40);
    }

    @ParameterizedTest
    @ValueSource(doubles = {500, 0.02})
    void aClusterThatStaysSaturatedIsFollowed(double commands) {
        commandsForOnePercent = commands;
        keys = 1800;
        assertThat(after(HOUR)).isBetween(28, 31);
    }

    @Test
    void aNewOperatorInEachMomentHoldsAsWell() {
        publish = 80;
        for (int rounds : new int[] {3, 1, 2, 3, 4, HOUR}) {
            autoscaler = new Autoscaler();
            assertThat(after(rounds)).isEqualTo(4);
        }
    }

    @Test
    void morePublishOrAShortDipEndsNoHold() {
        for (double percent : new double[] {80, 55, 80, 95, 150, 80}) {
            publish = percent;
            assertThat(after(HOUR)).as("at %s", percent).isEqualTo(4);
        }
    }

    @Test
    void commandsInPlaceOfPublishEndTheHold() {
        publish = 80;
        after(HOUR);
        publish = 0;
        keys = 4 * 80;
        assertThat(after(HOUR)).isEqualTo(6);
        assertThat(stored.findings()).isEqualTo(Findings.NONE);
    }

    @ParameterizedTest
    @ValueSource(doubles = {70, 100})
    void commandsOnTopOfPublishEndTheHold(double percent) {
        publish = percent;
        int held = after(HOUR);
        keys = 400;
        assertThat(after(HOUR)).isGreaterThan(held).isLessThan(60);
    }

    @Test
    void loadThatLeavesDuringTheStepProvesNothing() {
        keys = 240;
        overhead = 5;
        assertThat(after(3)).isEqualTo(5);
        keys = 0;
        after(3);
        assertThat(stored.findings()).isEqualTo(Findings.NONE);
    }

    /** An application fills its cache with cheap commands, and then runs scripts. */
    @Test
    void aStepIsNotJudgedByCommandsOfAnotherKind() {
        keys = 1800;
        while (after(1) == 3) {
            assertThat(now).isBefore(Instant.EPOCH.plusSeconds(3600));
        }
        commandsForOnePercent /= 10;

        assertThat(after(HOUR)).isGreaterThanOrEqualTo(28);
    }

    @Test
    void aHeldClusterShrinksWhenTheLoadEnds() {
        publish = 80;
        after(HOUR);
        publish = 0;
        assertThat(after(HOUR)).isEqualTo(3);
        assertThat(stored.findings()).isEqualTo(Findings.NONE);
    }

    @Test
    void aHoldForCpuLeavesMemoryItsShards() {
        publish = 80;
        after(HOUR);
        written = 5;
        assertThat(100 * after(2 * HOUR)).isGreaterThan((int) (1.4 * data));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 5, 500})
    void aFullCacheGetsOneStep(double pace) {
        evicts = true;
        data = 300;
        written = pace;
        after(HOUR);
        autoscaler = new Autoscaler();

        assertThat(after(24 * HOUR)).isEqualTo(5);
        assertThat(hold()).contains("this cache was full before it grew from 3 to 5 shards");
    }

    @Test
    void aFullCacheStillGetsShardsForCpuAndNoMore() {
        evicts = true;
        data = 300;
        written = 5;
        after(HOUR);
        keys = 700;
        assertThat(after(5 * HOUR)).isEqualTo(12);
    }

    @Test
    void aCacheWhoseDataFitsGetsItsTarget() {
        evicts = true;
        data = 300;
        after(3);
        data = 400;
        assertThat(after(HOUR)).isEqualTo(7);
    }

    @Test
    void serversThatWouldRefuseWritesAreNeverHeld() {
        data = 300;
        written = 500;
        assertThat(after(HOUR)).isEqualTo(60);
    }

    @Test
    void aHoldEndsWhenTheServersStopEvicting() {
        evicts = true;
        written = 500;
        assertThat(after(HOUR)).isEqualTo(5);
        evicts = false;
        assertThat(after(3)).isEqualTo(9);
    }

    @Test
    void aRiseIsMetBeforeItLeavesTheTolerance() {
        keys = 170;
        while (after(1) == 3) {
            keys += 0.5;
        }
        assertThat(keys / 3).isBetween(60.0, 66.0);
        assertThat(((Decision.Change) last).why()).endsWith("and is about to pass 66 %");
    }

    @Test
    void steadyLoadWithinTheToleranceAddsNoShardDespiteShortSpikes() {
        for (int round = 0; round < HOUR; round++) {
            keys = round % 15 < 2 ? 300 : 3 * 64;
            assertThat(after(1)).isEqualTo(3);
        }
    }
}
