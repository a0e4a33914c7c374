package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster with volumes sits out a short outage of its primary's Kubernetes node. After a failover, it would lose what a producer beside
 * the primary has written. 0 shards stand for a standalone cluster, and all times are virtual.
 */
@Tag("long")
class ShortOutagesTest {

    private static final long FAULT_AT = 30_000;
    private static final long WATCHED = 35_000;
    private static final long TICK = 100;

    private FailoverPolicy policy = FailoverPolicy.DEFAULT;
    private long seed = 1;
    private int operators = 1;
    private OptionalLong promotedAfter = OptionalLong.empty();

    /** The acknowledged writes of the producer that no primary has in the end. */
    private final Set<Long> lost = new HashSet<>();

    private record Stage(World world, String machine, Server primary, Server replica) {

        Set<String> addresses() {
            return world.machines().on(machine).stream()
                    .map(Machines.Container::ip)
                    .collect(Collectors.toSet());
        }

        void cut(long millis) {
            Partition line = new Partition(addresses(), Partition.Effect.DROP);
            world.network().divide(line);
            world.operators().forEach(operator -> operator.commandWeather().divide(line, false));
            world.machines().cutOff(machine, false);
            world.timeline().after(millis, () -> {
                world.network().unite();
                world.operators().forEach(operator -> operator.commandWeather().unite());
                world.machines().reconnect(machine);
            });
        }

        void stall(long millis) {
            world.network().freeze(primary);
            world.timeline().after(millis, () -> world.network().thaw(primary));
        }

        /** The kernel and the kubelet stand still, too. */
        void freeze(long millis) {
            cut(millis);
            stall(millis);
        }

        void die() {
            addresses().forEach(world.network()::silence);
            world.machines().cutPower(machine);
            world.timeline().after(WATCHED, () -> world.machines().reconnect(machine));
        }
    }

    private void run(int shards, Consumer<Stage> fault) {
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(
                new ClusterKey("shop", "jobs"),
                "9.1.2",
                Math.max(1, shards),
                1,
                shards == 0 ? Reach.STANDALONE : Reach.DEFAULT,
                DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));
        World world =
                new World(new Scenario(seed, operators, 3, List.of(cluster), List.of(), FAULT_AT + WATCHED + 1), false);
        world.api().failover(policy);
        world.timeline().after(FAULT_AT, () -> {
            Stage stage = stageOf(world);
            world.invariants().faultAhead();
            fault.accept(stage);
            watch(stage);
        });
        assertThat(Course.run(world).violation()).isEmpty();
    }

    private static Stage stageOf(World world) {
        List<Stage> stages = new ArrayList<>();
        for (Machines.Container pod : world.machines().containers()) {
            Server primary = world.network().at(pod.ip()).orElseThrow();
            world.network().running().stream()
                    .filter(replica -> replica.inSyncWith(primary))
                    .forEach(replica -> stages.add(new Stage(world, pod.machine(), primary, replica)));
        }
        return stages.getFirst();
    }

    private void watch(Stage stage) {
        int slot = IntStream.range(0, SlotSet.COUNT)
                .filter(stage.primary().ownSlots()::contains)
                .findFirst()
                .orElseThrow();
        for (int tick = 0; tick < WATCHED / TICK; tick++) {
            int key = 100 + tick;
            long at = tick * TICK;
            stage.world().timeline().after(at, () -> {
                if (promotedAfter.isEmpty() && !stage.replica().ownSlots().isEmpty()) {
                    promotedAfter = OptionalLong.of(at);
                }
                if (at < WATCHED / 2) {
                    produce(stage.primary(), slot, key);
                }
            });
        }
        stage.world()
                .timeline()
                .after(
                        WATCHED,
                        () -> stage.world().network().running().stream()
                                .filter(server -> server.serves().contains(slot))
                                .forEach(server -> lost.removeAll(server.keys().keySet())));
    }

    private void produce(Server primary, int slot, int key) {
        Set<Long> before = Set.copyOf(primary.keys().keySet());
        if (primary.write(slot, key, 1).kind() == Reply.Kind.OK) {
            primary.keys().keySet().stream().filter(id -> !before.contains(id)).forEach(lost::add);
        }
    }

    private void assertNothingHappened() {
        assertThat(lost).isEmpty();
        assertThat(promotedAfter).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 10000", "0, 2, 10000", "1, 1, 10000", "2, 1, 10000", "3, 1, 4000"})
    void aShortPartitionLosesNothing(int shards, int operatorCount, long millis) {
        operators = operatorCount;
        run(shards, stage -> stage.cut(millis));
        assertNothingHappened();
    }

    @ParameterizedTest
    @CsvSource({"0, 10000", "1, 10000", "3, 4000"})
    void aShortFreezeOfTheKubernetesNodeLosesNothing(int shards, long millis) {
        run(shards, stage -> stage.freeze(millis));
        assertNothingHappened();
    }

    @ParameterizedTest
    @CsvSource({"0, 10000", "1, 10000", "3, 4000"})
    void aShortStallOfTheServerLosesNothing(int shards, long millis) {
        run(shards, stage -> stage.stall(millis));
        assertNothingHappened();
    }

    /**
     * With three shards, Valkey elects the replica by itself. The model of Kubernetes deletes the pods of a dead node after 10 to 30 s, which
     * ends the wait. In the world of this seed it is late.
     */
    @ParameterizedTest
    @CsvSource({"0, 15000, 17000", "1, 15000, 17000", "3, 5000, 9000"})
    void aDeadKubernetesNodeIsGivenUpAfterTheLongerSilence(int shards, long least, long most) {
        seed = 2;
        run(shards, Stage::die);
        assertThat(promotedAfter.orElseThrow()).isBetween(least, most);
    }

    @Test
    void theOperatorStartsNoElectionBeforeValkeyDoes() {
        run(3, stage -> {
            stage.world()
                    .network()
                    .running()
                    .forEach(server -> server.configSet(new TreeMap<>(Map.of("cluster-node-timeout", "20000"))));
            stage.die();
        });
        assertThat(promotedAfter.orElseThrow()).isGreaterThan(20_000);
    }

    @Test
    void theOperatorStartsTheElectionThatTheUserForbidsValkey() {
        seed = 7_400_003;
        assertThat(Trait.of(seed)).contains(Trait.REPLICA_NO_FAILOVER).doesNotContain(Trait.FULL_COVERAGE);
        run(3, Stage::die);
        assertThat(promotedAfter.orElseThrow()).isBetween(10_000L, 17_000L);
    }

    @Test
    void aPrimaryThatHangsForGoodIsGivenUp() {
        run(0, stage -> stage.world().network().freeze(stage.primary()));
        assertThat(promotedAfter.orElseThrow()).isBetween(15_000L, 22_000L);
    }

    @ParameterizedTest
    @CsvSource({"0, 4000, 5800", "3, 2000, 4000"})
    void aWrittenSilenceCounts(int shards, long least, long most) {
        policy = new FailoverPolicy(FailoverPolicy.OnNodeLoss.FAST, Optional.of((int) least / 1000));
        run(shards, Stage::die);
        assertThat(promotedAfter.orElseThrow()).isBetween(least, most);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aCrashIsServedAtOnce(int shards) {
        run(
                shards,
                stage -> stage.world().machines().on(stage.machine()).stream()
                        .filter(pod -> pod.ip().equals(stage.primary().ip()))
                        .forEach(pod -> stage.world().machines().killContainer(pod, "Error", 137)));
        assertThat(promotedAfter.orElseThrow()).isLessThan(2_000);
    }
}
