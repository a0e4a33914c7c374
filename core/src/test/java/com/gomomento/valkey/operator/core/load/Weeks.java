package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Two weeks of load on a model cluster, in rounds of 30 s. A change of its size takes 2 min. */
final class Weeks {
    static final int DAY = 2880;
    static final int ROUNDS = 14 * DAY;
    static final int TARGET = 60;
    private static final int MOVE = 4;
    private static final Autoscaling SPEC = new Autoscaling(
            3, 30, Optional.of(TARGET), Optional.of(TARGET), Autoscaling.Timing.OUT, Autoscaling.Timing.IN, false);

    private Weeks() {}

    /** What clients do. A leak fills memory, all others need CPU. */
    enum Load {
        DAILY,
        SPIKE,
        STEP,
        NOISE,
        LEAK,
        HOT_SHARD;

        /** Returns the load that all shards share, in percent of one shard. */
        double at(int round, Random random) {
            double level = switch (this) {
                case DAILY -> 400 - 250 * Math.cos(2 * Math.PI * round / DAY);
                case SPIKE -> round % (DAY / 4) == 100 || round % DAY / 60 == 20 ? 600 : 150;
                case STEP -> round / (3 * DAY) % 2 == 0 ? 150 : 700;
                case NOISE -> 400;
                case LEAK -> 100 + 900.0 * round / ROUNDS;
                case HOT_SHARD -> 160;
            };
            return level * Math.max(0, 1 + random.nextGaussian() * (this == NOISE ? 0.2 : this == LEAK ? 0 : 0.04));
        }
    }

    /** Returns the size that a round asks for. */
    interface Rule {
        int shards(List<ShardLoad> loads, Optional<Instant> lastScale, Instant now);
    }

    /** What happened, with the load and the size of each round. */
    record Run(int changes, List<Double> loads, List<Integer> sizes) {
        double percentOver(double utilization) {
            return 100.0
                    * IntStream.range(0, ROUNDS)
                            .filter(i -> loads.get(i) / sizes.get(i) > utilization)
                            .count()
                    / ROUNDS;
        }

        double meanSize() {
            return sizes.stream().mapToInt(size -> size).average().orElseThrow();
        }
    }

    static Rule operator() {
        Autoscaler autoscaler = new Autoscaler();
        return (loads, lastScale, now) ->
                autoscaler.decide(SPEC, loads, lastScale, Optional.empty(), now) instanceof Decision.Change change
                        ? change.shards()
                        : loads.size();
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

    static Run run(Load load, Rule rule, long seed) {
        Random random = new Random(seed);
        List<Double> loads = IntStream.range(0, ROUNDS)
                .mapToObj(round -> load.at(round, random))
                .toList();
        List<Integer> sizes = new ArrayList<>();
        Optional<Instant> lastScale = Optional.empty();
        int shards = SPEC.minShards();
        int changes = 0;
        while (sizes.size() < ROUNDS) {
            Instant now = Instant.ofEpochSecond(30L * sizes.size());
            int next = rule.shards(spread(load, loads.get(sizes.size()), shards), lastScale, now);
            sizes.addAll(Collections.nCopies(next == shards ? 1 : 1 + MOVE, shards));
            if (next != shards) {
                changes++;
                lastScale = Optional.of(now);
                shards = next;
            }
        }
        return new Run(changes, loads, sizes);
    }

    private static List<ShardLoad> spread(Load load, double total, int shards) {
        return IntStream.range(0, shards)
                .mapToObj(shard -> {
                    double percent = load == Load.HOT_SHARD && shard == 0 ? 100 : Math.min(100, total / shards);
                    return new ShardLoad(
                            new ShardId(shard), load == Load.LEAK ? 0 : percent, load == Load.LEAK ? percent : 0);
                })
                .toList();
    }
}
