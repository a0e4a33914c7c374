package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a primary's volume after one fault. 0 shards stand for a standalone cluster. */
class KeptVolumesTest {

    private static final long FAULT_AT = 25_000;
    private static final long BACK_AFTER = 45_000;

    private String claim = "";
    private final List<String> standings = new ArrayList<>();

    /** Without the reading, the claim would be deleted with all writes of the partition, and nobody would hear of them. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void writesBehindAPartitionAreKeptAndReported(int shards) {
        World world = world(shards);
        run(world, machine -> cutOff(world, machine));

        assertThat(standings).contains("SKIPPED");
        assertThat(loss(world).orElseThrow()).contains("volume " + claim);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aPartitionWithoutWritesNeedsNoPerson(int shards) {
        World world = world(shards);
        run(world, machine -> {
            world.clients().forEach(Clients::stop);
            cutOff(world, machine);
        });

        assertThat(standings).doesNotContain("SKIPPED");
        assertThat(loss(world)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aDeadNodeThatComesBackNeedsNoPerson(int shards) {
        World world = world(shards);
        Course.Result result = run(world, machine -> {
            silence(world, machine);
            world.machines().cutPower(machine);
            world.timeline().after(BACK_AFTER, () -> world.machines().reconnect(machine));
        });

        assertThat(result.counters()).containsKey("read COMPLETE");
        assertThat(standings).doesNotContain("SKIPPED");
        assertThat(loss(world)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void theClaimOfALocalDiskThatNeverComesBackWaitsForItsTime(int shards) {
        World world = world(shards);
        run(world, machine -> {
            silence(world, machine);
            world.machines().killMachine(machine);
        });

        assertThat(unused(world))
                .anyMatch(line -> line.name().equals(claim) && line.expiresAt().isPresent());
        assertThat(loss(world)).isEmpty();
    }

    /** The clients write several times a second. */
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "3, 0", "0, 3000", "1, 3000", "3, 3000"})
    void aCrashIsReportedExactlyIfTheReplicaHasStalled(int shards, long stallMillis) {
        World world = world(shards);
        run(world, machine -> {
            Machines.Container primary = world.machines().on(machine).stream()
                    .filter(container -> !server(world, container).ownSlots().isEmpty())
                    .findFirst()
                    .orElseThrow();
            world.network().stallReplicas(server(world, primary), stallMillis);
            world.timeline().after(stallMillis, () -> world.clients().forEach(Clients::stop));
            // Without a stall, the last write needs some milliseconds to the replica.
            world.timeline()
                    .after(Math.max(stallMillis, 10), () -> world.machines().killContainer(primary, "Error", 137));
        });

        assertThat(loss(world).filter(text -> text.contains("volume " + claim)).isPresent())
                .isEqualTo(stallMillis > 0);
        if (stallMillis == 0) {
            assertThat(unused(world))
                    .singleElement()
                    .extracting(UnusedVolume::lostWrites)
                    .isEqualTo(UnusedVolume.Writes.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "standalone, WISH_DIRECTIVE@20000/1 WISH_TEMPLATE@22000/1",
        "standalone, DRAIN_MACHINE@20000/1",
        "standalone, DRAIN_MACHINE@20000/3",
        "shards=3, WISH_TEMPLATE@20000/1",
        "shards=3, DRAIN_MACHINE@20000/1",
        "shards=3, DRAIN_MACHINE@20000/2",
        "shards=4, WISH_SHARDS@20000/1 WISH_REPLICAS@30000/1"
    })
    void plannedChangesLeaveNoClaimBehind(String shape, String changes) {
        World world = new World(
                Scenarios.read(
                        "seed=1 heal=50000 REPLICAS_LAG cluster=cache replicas=1 " + shape + " volumes " + changes),
                false);
        Set<String> claims = new HashSet<>();
        world.api().listen(change -> {
            if (change.deleted() && change.object().key().kind() == Kind.CLAIM) {
                claims.add(change.object().key().name());
            }
        });

        assertThat(Course.run(world).violation()).isEmpty();

        assertThat(claims).as("deleted claims").isNotEmpty();
        assertThat(unused(world)).isEmpty();
        assertThat(loss(world)).isEmpty();
    }

    /** The volume of the dead Kubernetes node is read as soon as that is back. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1_500, 3_000, 6_000})
    void noFailoverWaitsForAReading(long crashAfterMillis) {
        World world = world(0);
        List<Boolean> servedAgain = new ArrayList<>();
        run(world, machine -> {
            silence(world, machine);
            world.machines().cutPower(machine);
            world.timeline().after(BACK_AFTER - 10_000, () -> world.machines().reconnect(machine));
            world.timeline().after(BACK_AFTER - 10_000 + crashAfterMillis, () -> {
                world.invariants().faultAhead();
                world.machines().killContainer(PowerCuts.primaries(world).getFirst(), "Error", 137);
                world.timeline()
                        .after(
                                2_000,
                                () -> servedAgain.add(
                                        !PowerCuts.primaries(world).isEmpty()));
            });
        });

        assertThat(servedAgain).containsExactly(true);
    }

    private static List<UnusedVolume> unused(World world) {
        return world.truth()
                .clusters()
                .getFirst()
                .cluster()
                .status()
                .orElseThrow()
                .unusedVolumes();
    }

    private static void silence(World world, String machine) {
        world.machines().on(machine).forEach(container -> world.network().silence(container.ip()));
    }

    private static void cutOff(World world, String machine) {
        List<String> inside = world.machines().on(machine).stream()
                .map(Machines.Container::ip)
                .toList();
        List<String> outside = world.machines().containers().stream()
                .map(Machines.Container::ip)
                .filter(ip -> !inside.contains(ip))
                .toList();
        CommandWeather operator = world.operators().getFirst().commandWeather();
        inside.forEach(in -> outside.forEach(out -> world.network().cut(in, out)));
        inside.forEach(operator::cutOff);
        world.machines().cutOff(machine, false);
        // The kubelet is back first. Otherwise a sharded server may replace its own files by a full sync before it is
        // ended.
        world.timeline().after(BACK_AFTER - 2_000, () -> world.machines().reconnect(machine));
        world.timeline().after(BACK_AFTER, () -> {
            inside.forEach(in -> outside.forEach(out -> world.network().mend(in, out)));
            inside.forEach(operator::mend);
        });
    }

    private static World world(int shards) {
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(
                new ClusterKey("shop", "cache"),
                "9.1.2",
                Math.max(1, shards),
                1,
                shards == 0 ? Reach.STANDALONE : Reach.DEFAULT,
                DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));
        return new World(new Scenario(1, 1, 3, List.of(cluster), List.of(), FAULT_AT + BACK_AFTER + 5_000), false);
    }

    private Course.Result run(World world, Consumer<String> fault) {
        world.api().listen(change -> watch(change.object()));
        world.timeline().after(FAULT_AT, () -> {
            Machines.Container primary = world.machines().containers().stream()
                    .filter(container -> !server(world, container).ownSlots().isEmpty())
                    .findFirst()
                    .orElseThrow();
            claim = world.api().get(primary.pod()).orElseThrow().pod().claim().orElseThrow();
            world.invariants().faultAhead();
            fault.accept(primary.machine());
        });
        Course.Result result = Course.run(world);
        assertThat(result.violation()).isEmpty();
        return result;
    }

    private void watch(Stored object) {
        if (object.key().kind() == Kind.CLAIM && object.key().name().equals(claim)) {
            standings.add(object.claim().annotations().getOrDefault(VolumeNotes.STANDING, ""));
        }
    }

    private static Server server(World world, Machines.Container container) {
        return world.network().at(container.ip()).orElseThrow();
    }

    private Optional<String> loss(World world) {
        return world.truth().clusters().getFirst().cluster().status().flatMap(ClusterStatus::loss);
    }
}
