package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The Kubernetes node with most primaries is cut off for long. Its side elects its replicas of the other shards, and the operator takes over
 * on the other side. What clients wrote there must outlive the return of that Kubernetes node.
 */
@Tag("long")
class CutOffMajorityTest {

    private static final long CUT_MILLIS = 20_000;
    private static final long BACK_MILLIS = 110_000;
    private static final long END_MILLIS = 125_000;

    @Test
    void theSideThatWasGivenUpErasesNothingWhenItReturns() {
        assertThat(LongStream.rangeClosed(1, 8)
                        .parallel()
                        .mapToObj(seed -> Course.run(world(seed, false)))
                        .flatMap(result -> result.violation().stream()
                                .map(found -> "seed " + result.scenario().seed() + ": " + found.getMessage())))
                .isEmpty();
    }

    static World world(long seed, boolean keepTrace) {
        Dice dice = new Dice(seed);
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(
                new ClusterKey("shop", "cache"),
                dice.pick(Scenarios.VERSIONS),
                dice.pick(List.of(3, 5)),
                1 + dice.below(2));
        World world =
                new World(new Scenario(seed, 1 + dice.below(2), 2, List.of(cluster), List.of(), END_MILLIS), keepTrace);
        world.timeline().after(CUT_MILLIS, () -> cut(world));
        return world;
    }

    private static void cut(World world) {
        String machine = world.machines().up().stream()
                .max(Comparator.comparingLong(name -> serving(world).stream()
                        .filter(server -> addresses(world, name).contains(server.ip()))
                        .count()))
                .orElseThrow();
        Partition line = new Partition(addresses(world, machine), Partition.Effect.DROP);
        world.trace().tell("fault", machine + " is cut off");
        world.invariants().faultAhead();
        world.network().divide(line);
        world.operators().forEach(operator -> operator.commandWeather().divide(line, false));
        world.machines().cutOff(machine);

        Map<Long, Long> written = new HashMap<>();
        world.timeline().after(BACK_MILLIS - CUT_MILLIS, () -> {
            List<Server> here = serving(world).stream()
                    .filter(server -> !line.inside().contains(server.ip()))
                    .toList();
            here.forEach(server -> written.putAll(server.keys()));
            if (written.isEmpty()) {
                throw new Violation("Takeover", "the operator's side serves nothing");
            }
            world.trace().tell("fault", machine + " is back");
            world.invariants().faultAhead();
            world.network().unite();
            world.operators().forEach(operator -> operator.commandWeather().unite());
            // The servers find each other sooner than the kubelet ends them.
            world.timeline().after(5_000, () -> world.machines().reconnect(machine));
        });
        world.timeline().after(END_MILLIS - CUT_MILLIS - 1, () -> {
            serving(world)
                    .forEach(server -> server.keys()
                            .forEach((key, version) ->
                                    written.computeIfPresent(key, (_, old) -> version >= old ? null : old)));
            if (!written.isEmpty()) {
                throw new Violation("Takeover", written.size() + " keys have lost what was written during the cut");
            }
        });
    }

    private static Set<String> addresses(World world, String machine) {
        return world.machines().on(machine).stream().map(Machines.Container::ip).collect(Collectors.toSet());
    }

    private static List<Server> serving(World world) {
        return world.roster().all().stream()
                .filter(Roster.Instance::exists)
                .map(Roster.Instance::server)
                .filter(server -> !server.serves().isEmpty())
                .toList();
    }
}
