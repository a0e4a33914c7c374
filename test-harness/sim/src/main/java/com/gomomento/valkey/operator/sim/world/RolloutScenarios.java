package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.declare.RolloutLimits;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.world.Happening.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Worlds in which several small clusters share a ValkeyConfig that changes. */
final class RolloutScenarios {

    /** Operators roll changes out in worlds with so many clusters. In the others, a change reaches all at once, unless a happening says otherwise. */
    static final int LEAST_CLUSTERS = 4;

    /** One at a time of four clusters, and two of five. */
    static final RolloutLimits LIMITS = new RolloutLimits(Optional.of("25%"), Optional.empty());

    static final List<Kind> CHANGES =
            List.of(Kind.WISH_TEMPLATE, Kind.WISH_TEMPLATE, Kind.WISH_POISON, Kind.WISH_MEMORY, Kind.WISH_DIRECTIVE);

    private RolloutScenarios() {}

    /** Gives the faults of a scenario other clusters, and adds changes of their ValkeyConfig. The first can elect a primary by itself. */
    static Scenario from(Scenario plain) {
        Dice dice = new Dice(plain.seed() ^ 0x5011);
        String version = plain.clusters().getFirst().version();
        List<Scenario.ClusterPlan> clusters = IntStream.range(0, LEAST_CLUSTERS + dice.below(2))
                .mapToObj(i -> new Scenario.ClusterPlan(
                        new ClusterKey("shop", "cache" + i),
                        version,
                        i == 0 ? 3 : 1,
                        i == 0 ? 1 : dice.below(2),
                        i > 0 && dice.chance(300) ? Reach.STANDALONE : Reach.DEFAULT))
                .toList();
        List<Happening> happenings = new ArrayList<>(plain.happenings());
        for (int i = dice.below(3); i >= 0; i--) {
            happenings.add(
                    new Happening(plain.healMillis() - dice.between(1, 45_000), dice.pick(CHANGES), dice.next()));
        }
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        return new Scenario(
                plain.seed(), 1 + dice.below(2), plain.machines(), clusters, happenings, plain.healMillis());
    }

    /** True if operators roll changes out in turn. */
    static boolean arePartOf(Scenario scenario) {
        return scenario.clusters().size() >= LEAST_CLUSTERS || scenario.has(Kind.ROLLOUTS_IN_TURN);
    }

    /** The last cluster is that of staging. */
    static Map<ClusterKey, String> orders(Scenario scenario) {
        return Map.of(scenario.clusters().getLast().key(), "1");
    }
}
