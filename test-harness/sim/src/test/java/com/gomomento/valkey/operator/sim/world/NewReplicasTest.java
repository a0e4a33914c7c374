package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica counts its votes against the primaries that it has heard from. A new one must not take a minority for a majority. */
@Tag("long")
class NewReplicasTest {

    private static final long FORMED_MILLIS = 20_000;
    private static final long CUT_MILLIS = 25_000;

    @Test
    void aReplicaThatIsCutOffAsSoonAsItIsInSyncIsNotElectedByAMinority() {
        List<Course.Result> results = LongStream.rangeClosed(1, 16)
                .parallel()
                .mapToObj(NewReplicasTest::run)
                .toList();

        assertThat(results.stream()
                        .flatMap(result -> result.violation().stream()
                                .map(found -> "seed " + result.scenario().seed() + ": " + found.getMessage())))
                .isEmpty();
        assertThat(results).allMatch(result -> result.looks().getOrDefault(Cut.NAME, 0L) == 1);
    }

    private static Course.Result run(long seed) {
        Dice dice = new Dice(seed);
        Scenario.ClusterPlan cluster =
                new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), dice.pick(Scenarios.VERSIONS), 5, 1);
        Happening death = new Happening(FORMED_MILLIS, Happening.Kind.KILL_SERVER, dice.next());
        World world = new World(new Scenario(seed, 1, 4, List.of(cluster), List.of(death), 70_000), false);
        world.invariants().add(new Cut(world));
        return Course.run(world);
    }

    /** Cuts the first new replica off, together with at most two primaries that it has heard from. */
    private static final class Cut extends Invariant {
        private static final String NAME = "Election by a minority";

        private final World world;
        private boolean begun;

        Cut(World world) {
            super(NAME, world.truth());
            this.world = world;
        }

        @Override
        public void afterCommand(ValkeyAction action, Server replica) {
            if (action instanceof ValkeyAction.Replicate order
                    && !begun
                    && world.timeline().nowMillis() > FORMED_MILLIS) {
                begun = true;
                cutWhenInSync(
                        replica,
                        world.roster().find(order.primary()).orElseThrow().server());
            }
        }

        private void cutWhenInSync(Server replica, Server primary) {
            if (!replica.inSyncWith(primary)) {
                world.timeline().after(10, () -> cutWhenInSync(replica, primary));
                return;
            }
            Set<String> inside = new HashSet<>(Set.of(replica.ip()));
            replica.view().voters().stream()
                    .filter(voter -> !voter.id().equals(primary.id()))
                    .limit(2)
                    .forEach(voter -> inside.add(voter.ip().orElseThrow()));
            Partition line = new Partition(inside, Partition.Effect.DROP);
            world.invariants().faultAhead();
            world.network().divide(line);
            world.operators().forEach(operator -> operator.commandWeather().divide(line, false));
            world.timeline().after(CUT_MILLIS, () -> {
                check(replica.ownSlots().isEmpty(), replica + " was elected in place of " + primary);
                world.invariants().faultAhead();
                world.network().unite();
                world.operators().forEach(operator -> operator.commandWeather().unite());
            });
        }
    }
}
