package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One fault at the Kubernetes node of a primary. 0 shards stand for a standalone cluster, and all times are virtual. */
class NodeLossesTest {
    private static final long FAULT_AT = 30_000;
    private static final long OVER_AT = 55_000;
    private static final long SERVED_AFTER_HANG = 13_000;

    /** A world of this seed has {@code onNodeLoss: WaitForKubernetes}. */
    private static final long PATIENT = 10;

    /** A world with the primary that the fault is about, and its replica. */
    private record Stage(World world, Machines.Container primary, Machines.Container replica) {
        Server server(Machines.Container container) {
            return world.network().at(container.ip()).orElseThrow();
        }

        void cutOperatorOff() {
            world.machines()
                    .on(primary.machine())
                    .forEach(container -> world.operators()
                            .forEach(operator -> operator.commandWeather().cutOff(container.ip())));
        }

        void until(long millis, Runnable end) {
            world.timeline().after(millis, end);
        }
    }

    /** Returns after how many ms the replica has taken over; empty if it has not before the faults end. */
    private static OptionalLong promotion(long seed, int shards, Consumer<Stage> fault) {
        List<Long> promoted = new ArrayList<>();
        assertThat(Course.run(world(seed, shards, Program.PRODUCTION, fault, promoted::add))
                        .violation())
                .isEmpty();
        return promoted.stream().mapToLong(Long::longValue).min();
    }

    private static World world(long seed, int shards, Program program, Consumer<Stage> fault, Consumer<Long> promoted) {
        Reach reach = shards == 0 ? Reach.STANDALONE : Reach.DEFAULT;
        Scenario.ClusterPlan cluster =
                new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "9.1.2", Math.max(1, shards), 1, reach);
        World world = new World(new Scenario(seed, 1, 3, List.of(cluster), List.of(), OVER_AT), false, program);
        world.timeline().after(FAULT_AT, () -> {
            Stage stage = stages(world).findFirst().orElseThrow();
            Server replica = stage.server(stage.replica());
            world.invariants().faultAhead();
            fault.accept(stage);
            for (long millis = 0; millis < OVER_AT - FAULT_AT; millis += 100) {
                long at = millis;
                world.timeline().after(at, () -> {
                    if (!replica.ownSlots().isEmpty()) {
                        promoted.accept(at);
                    }
                });
            }
        });
        return world;
    }

    private static Stream<Stage> stages(World world) {
        List<Machines.Container> all = world.machines().containers();
        Function<Machines.Container, Server> server =
                container -> world.network().at(container.ip()).orElseThrow();
        return all.stream()
                .flatMap(primary -> all.stream()
                        .filter(replica -> server.apply(replica).inSyncWith(server.apply(primary))
                                && !replica.machine().equals(primary.machine()))
                        .map(replica -> new Stage(world, primary, replica)));
    }

    private static void kill(Stage stage) {
        stage.world()
                .machines()
                .on(stage.primary().machine())
                .forEach(container -> stage.world().network().silence(container.ip()));
        stage.world().machines().killMachine(stage.primary().machine());
    }

    @ParameterizedTest
    @CsvSource({"0, 4000, 5800", "1, 4000, 5800", "2, 4000, 5800", "3, 2000, 4000"})
    void aDeadNodeCostsSeconds(int shards, long least, long most) {
        assertThat(promotion(1, shards, NodeLossesTest::kill).orElseThrow()).isBetween(least, most);
    }

    /** A cluster that has lost its primary writes its status, this long after the fault, while so many replicas are yet to be promoted. */
    private record StatusWrite(long millis, long waiting) {}

    @Test
    void clustersThatLoseTheirPrimariesTogetherWriteNoStatusBeforeTheirFailovers() {
        assertThat(statusesAfterDeadNode(4, 2))
                .anyMatch(write -> write.waiting() == 0 && write.millis() <= 5_800)
                .noneMatch(write -> write.millis() > 2_500 && write.millis() < 4_000);
    }

    /** The simulator takes one step at a time, so these failovers are seconds apart. */
    @Test
    @Tag("long")
    void theFirstOfACrowdOfClustersWaitWithTheirStatusForTheOthers() {
        assertThat(statusesAfterDeadNode(15, 5))
                .filteredOn(write -> write.millis() > 2_500 && write.millis() < 19_000)
                .noneMatch(write -> write.waiting() > 2);
    }

    private static List<StatusWrite> statusesAfterDeadNode(int count, int primaries) {
        List<Scenario.ClusterPlan> clusters = IntStream.range(0, count)
                .mapToObj(number -> Character.toString('a' + number))
                .map(name -> new Scenario.ClusterPlan(new ClusterKey("shop", name), "9.1.2", 1, 1, Reach.STANDALONE))
                .toList();
        World world = new World(new Scenario(1, 1, 3, clusters, List.of(), OVER_AT), false);
        List<Stage> lost = new ArrayList<>();
        List<StatusWrite> statuses = new ArrayList<>();
        world.timeline().after(FAULT_AT, () -> {
            lost.addAll(onBusiestMachine(world));
            world.invariants().faultAhead();
            kill(lost.getFirst());
            world.api().listen(change -> {
                if (change.object().key().kind() == Kind.CLUSTER
                        && lost.stream()
                                .anyMatch(stage -> stage.primary()
                                        .pod()
                                        .name()
                                        .startsWith(change.object().key().name() + "-"))) {
                    statuses.add(new StatusWrite(
                            world.timeline().nowMillis() - FAULT_AT,
                            lost.stream()
                                    .filter(stage -> world.network()
                                            .at(stage.replica().ip())
                                            .filter(replica ->
                                                    replica.ownSlots().isEmpty())
                                            .isPresent())
                                    .count()));
                }
            });
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(lost).hasSizeGreaterThanOrEqualTo(primaries);
        assertThat(statuses).isNotEmpty();
        return statuses;
    }

    /** The operator can't reach the other cluster, as behind a NetworkPolicy. So an inquiry runs long before the Kubernetes node dies. */
    @ParameterizedTest
    @ValueSource(longs = {4_000, 25_000})
    void anotherClustersSilenceDoesNotChangeAFailover(long earlierBy) {
        List<Scenario.ClusterPlan> clusters = Stream.of("a", "b", "c", "d")
                .map(name -> new Scenario.ClusterPlan(new ClusterKey("shop", name), "9.1.2", 1, 1, Reach.STANDALONE))
                .toList();
        World world = new World(new Scenario(1, 1, 3, clusters, List.of(), OVER_AT + earlierBy), false);
        List<Boolean> promoted = new ArrayList<>();
        world.timeline().after(FAULT_AT, () -> {
            List<Stage> neighbours = onBusiestMachine(world);
            Stage hidden = neighbours.getFirst();
            Stage victim = neighbours.get(1);
            world.invariants().faultAhead();
            world.operators()
                    .getFirst()
                    .commandWeather()
                    .cutOff(hidden.primary().ip());
            world.operators()
                    .getFirst()
                    .commandWeather()
                    .cutOff(hidden.replica().ip());
            victim.until(earlierBy, () -> kill(victim));
            Server heir = victim.server(victim.replica());
            for (long millis : List.of(3_000L, 9_000L)) {
                victim.until(
                        earlierBy + millis, () -> promoted.add(!heir.ownSlots().isEmpty()));
            }
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(promoted).containsExactly(false, true);
    }

    private static List<Stage> onBusiestMachine(World world) {
        return stages(world)
                .collect(Collectors.groupingBy(stage -> stage.primary().machine(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApiServerThatReachesNoKubeletIsReportedOnACalmDay(boolean firewall) {
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "9.1.2", 1, 1);
        World world = new World(new Scenario(1, 1, 3, List.of(cluster), List.of(), 90_000), false);
        if (firewall) {
            world.api().loseAllKubelets();
        }

        Course.Result result = Course.run(world);
        assertThat(result.violation()).isEmpty();
        assertThat(result.counters().keySet())
                .filteredOn(counter -> counter.startsWith("said logs of servers can't be fetched"))
                .hasSize(firewall ? 1 : 0);
    }

    @Test
    void aClusterThatWaitsForKubernetesHasNoFastPath() {
        assertThat(promotion(PATIENT, 3, NodeLossesTest::kill).orElseThrow()).isGreaterThan(5_000);
        assertThat(promotion(PATIENT, 0, stage -> stage.world().network().freeze(stage.server(stage.primary()))))
                .isEmpty();
    }

    @Test
    void anOperatorThatWasLostWithTheNodeNeedsNoLongerAfterItsStart() {
        assertThat(promotion(1, 0, stage -> {
                            stage.world().operators().getFirst().crash(15_000);
                            stage.world().machines().cutPower(stage.primary().machine());
                            stage.until(
                                    OVER_AT - FAULT_AT,
                                    () -> stage.world()
                                            .machines()
                                            .reconnect(stage.primary().machine()));
                        })
                        .orElseThrow())
                .isBetween(15_000L, 21_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryThatHangsIsGivenUpOnceItsKubeletMissesIt(int shards) {
        assertThat(promotion(1, shards, stage -> stage.world().network().freeze(stage.server(stage.primary())))
                        .orElseThrow())
                .isBetween(6_000L, 11_000L);
    }

    /** Valkey by itself would refuse clients for 5 s after such a late takeover. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theSuccessorOfAHungPrimaryServesSoon(int shards) {
        assertThat(promotion(1, shards, stage -> {
                            stage.world().network().freeze(stage.server(stage.primary()));
                            stage.until(
                                    SERVED_AFTER_HANG,
                                    () -> assertThat(stage.server(stage.replica())
                                                    .serves()
                                                    .isEmpty())
                                            .isFalse());
                        })
                        .orElseThrow())
                .isGreaterThan(SERVED_AFTER_HANG - 5_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aStallOfFourSecondsCausesNoFailover(int shards) {
        assertThat(promotion(1, shards, stage -> {
                    Server primary = stage.server(stage.primary());
                    stage.world().network().freeze(primary);
                    stage.until(4_000, () -> stage.world().network().thaw(primary));
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void anOperatorThatIsCutOffCausesNoFailoverEvenIfTheKubeletIsDown(int shards) {
        assertThat(promotion(1, shards, stage -> {
                    stage.cutOperatorOff();
                    stage.world().machines().cutKubeletOff(stage.primary().machine(), false);
                    stage.until(
                            8_000,
                            () -> stage.world()
                                    .machines()
                                    .reconnect(stage.primary().machine()));
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void anOperatorAndAReplicaThatAreCutOffCauseNoFailover(int shards) {
        assertThat(promotion(1, shards, NodeLossesTest::cutOffWithReplica)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void norDoTheyIfTheApiServerReachesNoKubelet(int shards) {
        assertThat(promotion(1, shards, stage -> {
                    stage.world().api().loseAllKubelets();
                    cutOffWithReplica(stage);
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOperatorThatDoesNotAskKubernetesBreaksAnInvariant(int shards) {
        Planning credulous = (declaration, resolution, seen, published, ledger, now) -> {
            SortedMap<NodeName, PodView> pods = new TreeMap<>(seen.kubernetes().pods());
            pods.replaceAll((name, pod) -> ledger.silentSince().containsKey(name)
                    ? pod.withNodeSilence(Optional.of(Duration.ofSeconds(10)))
                    : pod);
            Observation believed = new Observation(seen.kubernetes().withPods(pods), seen.reports(), seen.access());
            return Program.PRODUCTION.planning().plan(declaration, resolution, believed, published, ledger, now);
        };
        Program program = new Program(credulous, Program.PRODUCTION.guard());

        assertThat(Course.run(world(1, shards, program, NodeLossesTest::cutOffWithReplica, _ -> {}))
                        .violation())
                .hasValueSatisfying(
                        violation -> assertThat(violation.invariant()).matches("S[45] .*"));
    }

    private static void cutOffWithReplica(Stage stage) {
        stage.cutOperatorOff();
        stage.world().network().cut(stage.primary().ip(), stage.replica().ip());
        stage.until(
                OVER_AT - FAULT_AT,
                () -> stage.world()
                        .network()
                        .mend(stage.primary().ip(), stage.replica().ip()));
    }
}
