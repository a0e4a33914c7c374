package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Of two operators, one leads and both fail over. All times are virtual. */
class TwoOperatorsTest {
    private static final long FAULT_AT = 100_500;
    private static final long TICK = 50;
    private static final String TWO = "seed=1 heal=160000 operators=2 ";
    private static final String STANDALONE = "cluster=jobs replicas=1 standalone ";
    private static final long FIRST_SEED_WITH_A_LEASE = 9_800_000;

    private static Course.Result run(World world) {
        Course.Result result = Course.run(world);
        assertThat(result.violation()).isEmpty();
        return result;
    }

    private static World world(String words) {
        return new World(Scenarios.read(words), true);
    }

    /** Returns how long after the fault the first such line comes. */
    private static long millisUntil(Course.Result result, Predicate<Trace.Line> wanted) {
        return result.trace().lines().stream()
                        .filter(line -> line.millis() >= FAULT_AT && wanted.test(line))
                        .findFirst()
                        .orElseThrow()
                        .millis()
                - FAULT_AT;
    }

    /** Returns for how long some slots have no server that takes writes. */
    private static long outageMillis(String words) {
        World world = world(words);
        AtomicLong outage = new AtomicLong();
        for (long at = FAULT_AT + TICK; at < FAULT_AT + 30_000; at += TICK) {
            world.timeline().after(at, () -> {
                SlotSet served = SlotSet.union(
                        world.network().running().stream().map(Server::serves).toList());
                outage.addAndGet(served.equals(SlotSet.ALL) ? 0 : TICK);
            });
        }
        run(world);
        return outage.get();
    }

    /** The standby has not asked the servers for more than a minute by then. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                STANDALONE,
                STANDALONE + "volumes ",
                "cluster=cache replicas=1 ",
                "cluster=cache shards=2 replicas=1 ",
                "cluster=cache shards=3 replicas=1 "
            })
    void aFailoverIsNoSlowerThanWithoutALease(String cluster) {
        for (int salt = 1; salt <= 2; salt++) {
            String rest = "machines=6 " + cluster + "KILL_LEAD_WITH_PRIMARY@" + FAULT_AT + "/" + salt;
            assertThat(outageMillis(TWO + "LEASE " + rest)).isBetween(TICK, outageMillis(TWO + rest) + 500);
        }
    }

    @Test
    void theStandbyLetsTheOtherReplicaFollowBeforeItLeads() {
        World world = world(TWO + "LEASE cluster=jobs replicas=2 standalone KILL_PRIMARY@" + FAULT_AT + "/1");
        world.timeline().after(FAULT_AT - 1, () -> world.lead().pause(40_000));

        assertThat(millisUntil(run(world), line -> line.what().contains("replicate issued")))
                .isLessThan(3_000);
    }

    /** The salt 4 makes each fault last for more than 20 s. */
    @ParameterizedTest
    @CsvSource({"REPLACE_LEAD, 2000", "KILL_LEAD_WITH_PRIMARY, 20000", "LEAD_LOSES_API, 20000", "CUT_LEAD_OFF, 20000"})
    void theStandbyTakesOver(String fault, long withinMillis) {
        Course.Result result = run(world(TWO + "LEASE " + STANDALONE + fault + "@" + FAULT_AT + "/4"));

        assertThat(millisUntil(result, line -> line.what().contains("operator leads")))
                .isLessThan(withinMillis);
    }

    @Test
    void noPlannedFailoverIsReportedAsAFailure() {
        World world = world(
                TWO + "LEASE " + STANDALONE + "WISH_TEMPLATE@20000/1 WISH_TEMPLATE@50000/2 WISH_TEMPLATE@80000/3");
        world.timeline()
                .after(
                        110_000,
                        () -> world.api()
                                .delete(PowerCuts.primaries(world).getFirst().pod(), 30));
        run(world);

        assertThat(world.api().events())
                .filteredOn(event -> event.reason().equals("FailedOver"))
                .hasSizeGreaterThan(2)
                .noneMatch(ClusterEvent::warning);
    }

    @ParameterizedTest
    @CsvSource({"1, volumes, true", "2, volumes, false", "1, NOTES, false"})
    void aStandaloneClusterWithVolumesAsksForASecondOperator(int operators, String word, boolean asks) {
        World world = world("seed=1 heal=0 LEASE operators=" + operators + " " + STANDALONE + word);
        run(world);

        assertThat(world.api().events().stream()
                        .anyMatch(event -> event.message().contains("run two operators")))
                .isEqualTo(asks);
    }

    @Test
    @Tag("long")
    void noWorldWithALeaseFails() {
        Stream<Scenario> worlds = LongStream.iterate(FIRST_SEED_WITH_A_LEASE, seed -> seed + 1)
                .mapToObj(Scenarios::drawInAnyTier)
                .filter(world -> world.operators() > 1 && world.has(Trait.LEASE))
                .limit(60);

        assertThat(SeedsTest.countedWithoutFailure(worlds))
                .containsAll(LeadFaults.KINDS.stream().map(Sometimes::struck).toList());
    }
}
