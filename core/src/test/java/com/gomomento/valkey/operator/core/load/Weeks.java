package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.observe.Work;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Two weeks of load on a model cluster, in rounds of 30 s. A change of its size takes 2 min. */
final class Weeks {
    static final int DAY = 2880;
    static final int ROUNDS = 14 * DAY;
    static final int TARGET = 60;
    private static final int MOVE = 4;

    /** So many commands per second take one percent of a shard's CPU. */
    private static final int COMMANDS = 500;

    private static final Autoscaling SPEC = new Autoscaling(
            3,
            30,
            Policy.Targets.of(Map.of(Measure.CPU, TARGET, Measure.MEMORY, TARGET)),
            Autoscaling.Timing.OUT,
            Autoscaling.Timing.IN,
            false);

    /** They add a shard where the targets' tolerance ends, and remove one at half of the target. */
    private static final Autoscaling THRESHOLDS = new Autoscaling(
            SPEC.minShards(),
            SPEC.maxShards(),
            Policy.Thresholds.of(
                    Map.of(Measure.CPU, 66, Measure.MEMORY, 66), Map.of(Measure.CPU, 30, Measure.MEMORY, 30)),
            Autoscaling.Timing.THRESHOLD_OUT,
            Autoscaling.Timing.THRESHOLD_IN,
            false);

    private Weeks() {}

    /** What clients do. A leak and a cache fill memory, all others need CPU. */
    enum Load {
        DAILY,
        SPIKE,
        STEP,
        RAMP,
        NOISE,
        LEAK,
        HOT_SHARD,
        PUBLISH,
        OVERHEAD,
        FULL_CACHE;

        /** Returns the load that all shards share, in percent of one shard. For the cache, it is what one round writes. */
        double shared(int round) {
            return switch (this) {
                case DAILY -> 400 - 250 * Math.cos(2 * Math.PI * round / DAY);
                case SPIKE -> round % (DAY / 4) == 100 || round % DAY / 60 == 20 ? 600 : 150;
                case STEP -> round / (3 * DAY) % 2 == 0 ? 150 : 700;
                case RAMP -> 120 + 24 * Math.clamp(round % DAY - DAY / 2, 0, 40);
                case NOISE -> 400;
                case LEAK -> 100 + 900.0 * round / ROUNDS;
                case HOT_SHARD -> 160;
                case PUBLISH, OVERHEAD -> DAILY.shared(round) / 50;
                case FULL_CACHE -> 5;
            };
        }

        /** Returns the load that each shard has in full, however many there are. */
        double undivided() {
            return this == PUBLISH || this == OVERHEAD ? 80 : 0;
        }

        double scatter() {
            return this == NOISE ? 0.2 : this == LEAK ? 0 : 0.04;
        }

        boolean isMemory() {
            return this == LEAK || this == FULL_CACHE;
        }
    }

    /** Returns the size that a round asks for. */
    interface Rule {
        int shards(List<ShardLoad> loads, Optional<Instant> lastScale, Instant now);
    }

    /** What happened, with the load of one shard in percent, which may exceed 100, and the size of each round. */
    record Run(int changes, List<Double> percents, List<Integer> sizes) {
        double percentOver(double utilization) {
            return 100.0
                    * percents.stream().filter(percent -> percent > utilization).count()
                    / ROUNDS;
        }

        double meanSize() {
            return sizes.stream().mapToInt(size -> size).average().orElseThrow();
        }
    }

    static Rule targets() {
        return operator(SPEC);
    }

    static Rule thresholds() {
        return operator(THRESHOLDS);
    }

    private static Rule operator(Autoscaling spec) {
        Autoscaler autoscaler = new Autoscaler();
        AtomicReference<Findings> stored = new AtomicReference<>(Findings.NONE);
        return (loads, lastScale, now) -> {
            Autoscaler.Outcome outcome = autoscaler.round(
                    spec,
                    loads,
                    new Scale(loads.size(), lastScale, Objects.requireNonNull(stored.get())),
                    Optional.empty(),
                    now);
            stored.set(outcome.findings());
            return outcome.decision() instanceof Decision.Change change ? change.shards() : loads.size();
        };
    }

    /** Its documented defaults: the ratio with a tolerance of 10 %, up at once, and down to the highest wish of 5 min. */
    static Rule horizontalPodAutoscaler() {
        SortedMap<Instant, Integer> wishes = new TreeMap<>();
        return (loads, _, now) -> {
            int shards = loads.size();
            double ratio = loads.stream()
                            .mapToDouble(load -> Math.max(load.cpuPercent(), load.memoryPercent()))
                            .sum()
                    / shards
                    / TARGET;
            int wish = Math.abs(ratio - 1) <= 0.1 ? shards : SPEC.bounded((int) Math.ceil(shards * ratio));
            wishes.put(now, wish);
            wishes.headMap(now.minusSeconds(300)).clear();
            return wish > shards ? wish : Math.min(shards, Collections.max(wishes.values()));
        };
    }

    /** Runs a rule against a load whose shared part is multiplied by {@code amplitude}. One seed gives every rule the same load. */
    static Run run(Load load, Rule rule, long seed, double amplitude) {
        Random random = new Random(seed);
        Random costs = new Random(-seed);
        List<Double> percents = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();
        Optional<Instant> lastScale = Optional.empty();
        int shards = SPEC.minShards();
        int next = shards;
        int readyAt = 0;
        int changes = 0;
        double cached = 100.0 * shards;
        for (int round = 0; round < ROUNDS; round++) {
            shards = round >= readyAt ? next : shards;
            double noise = Math.max(0, 1 + random.nextGaussian() * load.scatter());
            double shared = amplitude * load.shared(round) * noise;
            cached = Math.min(100.0 * shards, cached + shared);
            double percent = (load == Load.FULL_CACHE ? cached : shared) / shards + load.undivided() * noise;
            percents.add(percent);
            sizes.add(shards);
            // A command does not always cost the same, and a saturated server answers only a part of them.
            double served = COMMANDS * (1 + 0.03 * costs.nextGaussian()) / Math.max(1, percent / 100);
            Work work = Work.NONE
                    .withCommands(served * shared / shards)
                    .withPublishes(load == Load.PUBLISH ? served * load.undivided() * noise / shards : 0)
                    .withEviction(load == Load.FULL_CACHE);
            if (round >= readyAt) {
                Instant now = Instant.ofEpochSecond(30L * round);
                next = rule.shards(spread(load, percent, work, shards), lastScale, now);
                if (next != shards) {
                    changes++;
                    lastScale = Optional.of(now);
                    readyAt = round + 1 + MOVE;
                }
            }
        }
        return new Run(changes, percents, sizes);
    }

    private static List<ShardLoad> spread(Load load, double usual, Work work, int shards) {
        return IntStream.range(0, shards)
                .mapToObj(shard -> {
                    double percent = load == Load.HOT_SHARD && shard == 0 ? 100 : Math.min(100, usual);
                    return Loads.shard(shard, load.isMemory() ? 0 : percent, load.isMemory() ? percent : 0, work);
                })
                .toList();
    }
}
