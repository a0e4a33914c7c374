package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * All servers of a shard end, and end again at each single change of the recovery. A wrong choice loses no key while the replica keeps up,
 * so this checks the choice itself: every start is from the last primary's volume.
 */
class InterruptedRecoveryTest {

    private static final long FAILOVER_MILLIS = 15_000;
    private static final long OUTAGE_MILLIS = 16_000;
    private static final long HEAL_MILLIS = 40_000;

    /** What came before the outage. */
    enum Before {
        QUIET,
        FAILOVER,
        /** The claims can't be changed from just before the failover. */
        UNNOTED_FAILOVER,
        /** The same, but they never could. */
        NO_NOTES
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void aStandaloneClusterStaysWithTheLastPrimarysVolume(Before before) {
        interruptAtEachChange(Reach.STANDALONE, before);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void aShardStaysWithTheLastPrimarysVolume(Before before) {
        interruptAtEachChange(Reach.DEFAULT, before);
    }

    @Test
    void aTakeoverThatIsNotNotedIsFoundByTheLaterReading() {
        assertThat(new History(Reach.DEFAULT, Before.UNNOTED_FAILOVER, 0).check())
                .isPositive();
    }

    private static void interruptAtEachChange(Reach reach, Before before) {
        int changes = new History(reach, before, 0).check();
        assertThat(changes).isGreaterThan(10);
        for (int change = 1; change <= changes; change++) {
            new History(reach, before, change).check();
        }
    }

    private static final class History {

        private final World world;
        private final Before before;
        private final int interruptAt;
        private final Set<String> startedFrom = new HashSet<>();
        private String lastPrimarysVolume = "";
        private int changes;

        History(Reach reach, Before before, int interruptAt) {
            this.before = before;
            this.interruptAt = interruptAt;
            Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                    new ClusterKey("shop", "jobs"),
                    "9.1.2",
                    1,
                    1,
                    reach,
                    DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));
            world = new World(new Scenario(1, 1, 3, List.of(plan), List.of(), HEAL_MILLIS), false);
            if (before == Before.UNNOTED_FAILOVER || before == Before.NO_NOTES) {
                world.timeline()
                        .after(
                                before == Before.NO_NOTES ? 1 : FAILOVER_MILLIS - 1,
                                () -> world.operators().getFirst().apiWeather().refuseClaims());
            }
            if (before != Before.QUIET) {
                world.timeline().after(FAILOVER_MILLIS, () -> kill(List.of(primary())));
            }
            world.timeline().after(OUTAGE_MILLIS, () -> {
                lastPrimarysVolume = world.api()
                        .get(primary().pod())
                        .orElseThrow()
                        .pod()
                        .claim()
                        .orElseThrow();
                kill(world.machines().containers());
            });
            world.api().listen(this::heard);
        }

        /** Runs the history, and returns how many objects changed from the first start on. */
        int check() {
            String when = "interrupted at change " + interruptAt;
            assertThat(Course.run(world).violation()).as(when).isEmpty();
            assertThat(startedFrom).as(when).containsExactly(lastPrimarysVolume);
            // If no note says what the successor had received, its former primary's volume can't be compared.
            boolean unnoted = before == Before.UNNOTED_FAILOVER || before == Before.NO_NOTES;
            assertThat(world.truth()
                            .clusters()
                            .getFirst()
                            .cluster()
                            .status()
                            .orElseThrow()
                            .condition(ClusterStatus.DATA_LOST)
                            .filter(loss -> !(unnoted && loss.reason().equals("WritesLost"))))
                    .as(when)
                    .isEmpty();
            return changes;
        }

        private void heard(ApiServer.Change change) {
            if (change.object().content() instanceof Content.Pod pod
                    && pod.annotations().containsKey(Start.ANNOTATION)) {
                startedFrom.add(pod.claim().orElseThrow());
            }
            if (!startedFrom.isEmpty() && ++changes == interruptAt) {
                world.timeline().after(0, () -> {
                    kill(world.machines().containers());
                    world.operators().getFirst().crash(1_000);
                });
            }
        }

        private Machines.Container primary() {
            return PowerCuts.primaries(world).getFirst();
        }

        private void kill(List<Machines.Container> victims) {
            world.invariants().faultAhead();
            List.copyOf(victims).forEach(victim -> world.machines().killContainer(victim, "Error", 137));
        }
    }
}
