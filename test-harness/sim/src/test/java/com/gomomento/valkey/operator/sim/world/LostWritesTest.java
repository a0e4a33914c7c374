package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A primary is replaced while it still runs. Without these tests, the writes that it takes meanwhile could be lost in silence, or every
 * network partition could call for a person. 0 shards stand for a standalone cluster, and all times are virtual.
 */
@Tag("long")
class LostWritesTest {
    private static final ClusterKey KEY = new ClusterKey("shop", "cache");
    private static final long FAULT_AT = 30_000;
    private static final long OVER_AT = 100_000;
    private static final long FREEZE = 9_000;

    /** Long enough for a ping of the old primary. */
    private static final long CUT = 14_000;

    /** A world whose clients have stopped, with the primary that the fault is about. */
    private record Stage(World world, Machines.Container container, Server primary) {
        void after(long millis, Runnable what) {
            world.timeline().after(millis, what);
        }

        void write(int count) {
            int slot = primary.ownSlots().ranges().getFirst().first();
            for (int key = 0; key < count; key++) {
                assertThat(primary.write(slot, 5, key + 1).kind()).isEqualTo(Reply.Kind.OK);
            }
        }

        /** After the thaw, the server answers the writes that have waited, before it hears of its successor. */
        void freeze(int writes) {
            world.network().freeze(primary);
            after(FREEZE, () -> {
                world.network().thaw(primary);
                write(writes);
            });
        }

        /** The kubelet comes back after the servers, so that it does not end the old primary before anybody can ask it. */
        void cut(int writes) {
            String machine = container.machine();
            Set<String> inside = world.machines().on(machine).stream()
                    .map(Machines.Container::ip)
                    .collect(Collectors.toSet());
            Partition line = new Partition(inside, Partition.Effect.DROP);
            world.network().divide(line);
            world.operators().forEach(operator -> operator.commandWeather().divide(line, false));
            world.machines().cutOff(machine, false);
            after(1_000, () -> write(writes));
            after(CUT, () -> {
                world.network().unite();
                world.operators().forEach(operator -> operator.commandWeather().unite());
            });
            after(CUT + 3_000, () -> world.machines().reconnect(machine));
        }

        void acknowledge() {
            Stored cluster = world.api().get(ObjectKey.cluster(KEY)).orElseThrow();
            String message = loss(cluster).orElseThrow().message();
            String[] annotation =
                    message.substring(message.lastIndexOf(' ') + 1).split("=", -1);
            world.api().change(cluster.key(), cluster.uid(), content -> {
                Content.Cluster now = (Content.Cluster) content;
                return now.withSpec(now.spec().with(now.spec().data().annotated(annotation[0], annotation[1])));
            });
        }
    }

    private static Optional<Condition> loss(Stored cluster) {
        return cluster.cluster().status().flatMap(status -> status.condition(ClusterStatus.DATA_LOST));
    }

    /** Returns each value that the condition DataLost has had after a first one without it. An empty one means that it has ended. */
    private static List<Optional<Condition>> reports(int shards, Consumer<Stage> fault) {
        Reach reach = shards == 0 ? Reach.STANDALONE : Reach.DEFAULT;
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(KEY, "9.1.2", Math.max(1, shards), 1, reach);
        World world = new World(new Scenario(1, 1, 6, List.of(plan), List.of(), OVER_AT), false);
        List<Optional<Condition>> reports = new ArrayList<>(List.of(Optional.empty()));
        world.api().listen(change -> {
            if (change.object().key().equals(ObjectKey.cluster(KEY))
                    && !loss(change.object()).equals(reports.getLast())) {
                reports.add(loss(change.object()));
            }
        });
        world.timeline().after(FAULT_AT - 1_000, () -> world.clients().forEach(Clients::stop));
        world.timeline().after(FAULT_AT, () -> {
            Stage stage = world.machines().containers().stream()
                    .map(container -> new Stage(
                            world, container, world.network().at(container.ip()).orElseThrow()))
                    .filter(one -> !one.primary().ownSlots().isEmpty())
                    .filter(one ->
                            world.machines().on(one.container().machine()).size() == 1)
                    .findFirst()
                    .orElseThrow();
            world.invariants().faultAhead();
            SlotSet slots = stage.primary().ownSlots();
            fault.accept(stage);
            stage.after(
                    CUT - 200,
                    () -> assertThat(world.network().running())
                            .as("the primary has been replaced")
                            .anyMatch(server -> server != stage.primary()
                                    && server.ownSlots().equals(slots)));
        });
        assertThat(Course.run(world).violation()).isEmpty();
        return reports.subList(1, reports.size());
    }

    private static void assertOneReport(List<Optional<Condition>> reports, String evidence) {
        assertThat(reports).hasSize(1);
        Condition told = reports.getFirst().orElseThrow();
        assertThat(told.reason()).as(told.message()).isEqualTo("WritesLost");
        assertThat(told.message())
                .containsOnlyOnce("may have lost acknowledged writes")
                .contains(evidence);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void writesBehindAPartitionAreReportedOnce(int shards) {
        assertOneReport(reports(shards, stage -> stage.cut(3)), "the former primary had further changes, as after");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aPartitionWithoutWritesStaysQuiet(int shards) {
        assertThat(reports(shards, stage -> stage.cut(0))).isEmpty();
    }

    @Test
    void writesAfterAFreezeAreReportedThoughTheOldPrimaryWipesItself() {
        assertOneReport(reports(3, stage -> stage.freeze(1)), "the former primary had further changes, as after");
    }

    @Test
    void aFreezeWithoutWritesStaysQuiet() {
        assertThat(reports(3, stage -> stage.freeze(0))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aCrashStaysQuietThoughItLosesTheLastWrites(int shards) {
        assertThat(reports(shards, stage -> {
                    stage.write(3);
                    stage.world().machines().killContainer(stage.container(), "Error", 137);
                }))
                .isEmpty();
    }

    @Test
    void anOperatorThatHasMissedTheWholeFreezeFindsTheLossInTheLog() {
        assertOneReport(
                reports(3, stage -> {
                    stage.world().operators().getFirst().crash(25_000);
                    stage.freeze(1);
                }),
                "the former primary had further changes, as after");
    }

    @Test
    void withoutLogsTheRefusedSyncAloneIsReported() {
        assertOneReport(
                reports(3, stage -> {
                    stage.world().api().loseAllKubelets();
                    stage.world().operators().getFirst().crash(25_000);
                    stage.freeze(1);
                }),
                "could not find out");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void theReportOutlivesAnOperatorAndDoesNotReturnOnceItIsAcknowledged(int shards) {
        List<Optional<Condition>> reports = reports(shards, stage -> {
            stage.cut(3);
            stage.after(30_000, () -> stage.world().operators().getFirst().crash(1_000));
            stage.after(45_000, stage::acknowledge);
            stage.after(55_000, () -> stage.world().operators().getFirst().crash(1_000));
        });

        assertThat(reports).map(Optional::isPresent).containsExactly(true, false);
    }

    @Test
    void theLastWordsOfAStandalonePrimaryWaitUntilTheStatusCanBeWritten() {
        assertOneReport(
                reports(0, stage -> {
                    stage.cut(3);
                    OperatorHost operator = stage.world().operators().getFirst();
                    stage.after(CUT - 100, () -> operator.apiWeather().lose(1_000));
                    stage.after(CUT + 8_000, () -> operator.apiWeather().lose(0));
                }),
                "the former primary had further changes, as after");
    }
}
