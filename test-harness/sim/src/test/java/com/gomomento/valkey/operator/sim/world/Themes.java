package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Worlds in which only some kinds of things happen, to a formed cluster with replicas. Half of them have two operators. */
final class Themes {
    private Themes() {}

    /** Runs the seeds from 1 on, none of which may fail. Returns the names of all that was counted. */
    static Set<String> run(int seeds, Happening.Kind... kinds) {
        return run(seeds, seed -> draw(seed, List.of(kinds)));
    }

    static Set<String> run(int seeds, LongFunction<Scenario> worlds) {
        List<Course.Result> results = LongStream.rangeClosed(1, seeds)
                .parallel()
                .mapToObj(seed -> Course.run(worlds.apply(seed), false))
                .toList();
        assertThat(results.stream()
                        .flatMap(result -> result.violation().stream()
                                .map(violation -> "seed " + result.scenario().seed() + ": " + violation.getMessage())))
                .isEmpty();
        return results.stream()
                .flatMap(result -> result.counters().keySet().stream())
                .collect(Collectors.toSet());
    }

    static Scenario draw(long seed, List<Happening.Kind> kinds) {
        Dice dice = new Dice(seed);
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(
                new ClusterKey("shop", "cache"), dice.pick(Scenarios.VERSIONS), 1 + dice.below(5), 1 + dice.below(2));
        List<Happening> happenings = Stream.generate(
                        () -> new Happening(dice.between(20_000, 79_000), dice.pick(kinds), dice.next()))
                .limit(8)
                .sorted(Comparator.comparingLong(Happening::atMillis))
                .toList();
        return new Scenario(seed, 1 + dice.below(2), 3, List.of(cluster), happenings, 80_000);
    }
}
