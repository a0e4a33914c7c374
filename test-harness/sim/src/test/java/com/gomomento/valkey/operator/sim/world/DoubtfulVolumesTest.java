package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a primary's volume after one fault at its Kubernetes node. 0 shards stand for a standalone cluster. */
class DoubtfulVolumesTest {

    private static final long FAULT_AT = 25_000;
    private static final long BACK_AFTER = 45_000;

    private String claim = "";
    private final List<String> standings = new ArrayList<>();
    private final List<String> conditions = new ArrayList<>();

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
    void theClaimOfALocalDiskThatNeverComesBackStaysUntilTheUserGivesItUp(int shards) {
        World world = world(shards);
        run(world, machine -> {
            silence(world, machine);
            world.machines().killMachine(machine);
        });

        assertThat(conditions).anyMatch(text -> text.contains("kubectl delete pvc -n shop " + claim));
        assertThat(loss(world)).isEmpty();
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
        } else if (object.key().kind() == Kind.CLUSTER) {
            object.cluster()
                    .status()
                    .flatMap(status -> status.condition("NeedsAttention"))
                    .ifPresent(condition -> conditions.add(condition.message()));
        }
    }

    private static Server server(World world, Machines.Container container) {
        return world.network().at(container.ip()).orElseThrow();
    }

    private Optional<String> loss(World world) {
        return world.truth().clusters().getFirst().cluster().status().flatMap(ClusterStatus::loss);
    }
}
