package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.info;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Volumes.await;
import static com.gomomento.valkey.operator.harness.mover.Volumes.awaitServing;
import static com.gomomento.valkey.operator.harness.mover.Volumes.forgetPlaceholder;
import static com.gomomento.valkey.operator.harness.mover.Volumes.id;
import static com.gomomento.valkey.operator.harness.mover.Volumes.keys;
import static com.gomomento.valkey.operator.harness.mover.Volumes.meet;
import static com.gomomento.valkey.operator.harness.mover.Volumes.newPrimary;
import static com.gomomento.valkey.operator.harness.mover.Volumes.slot;
import static com.gomomento.valkey.operator.harness.mover.Volumes.slotsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Reading.State;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.RespConnection;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real servers start on what the volume program has prepared, and have the keys and the slots that the operator expects. */
@Execution(ExecutionMode.CONCURRENT)
class VolumeStartIT {

    /** Has the keys b and f. */
    private static final SlotSet LOW = SlotSet.share(0, 2);

    /** Has the keys a, d and e. */
    private static final SlotSet HIGH = SlotSet.share(1, 2);

    @ParameterizedTest
    @EnumSource
    void onlyTheOperatorLogsInToAPartOfARestore(Release release, @TempDir Path scratch) throws IOException {
        try (Volumes volumes = new Volumes(scratch, release, ClusterMode.STANDALONE)) {
            ValkeyServer killed = volumes.startPrimary(1, SlotSet.ALL);
            ok(killed, "EVAL", "redis.call('SET', 'a', 1) return redis.call('SET', 'b', 1)", "0");
            Volumes.kill(killed);

            ValkeyServer next = volumes.restartClosed(killed);

            try (var operator = next.connectAsOperator();
                    var client = next.connect()) {
                await("both keys", () -> operator.call("INFO", "keyspace").contains("keys=2"));
                assertThat(client.call("GET", "a")).contains("NOAUTH");
                assertThat(client.call("AUTH", ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD))
                        .contains("WRONGPASS");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReplicasVolumeStartsAsAPrimaryAndDropsOnlyForeignKeys(Release release, @TempDir Path scratch)
            throws IOException {
        boolean databases = release == Release.V9_1;
        try (Volumes volumes =
                new Volumes(scratch, release, ClusterMode.CLUSTER, databases ? "cluster-databases 4" : "")) {
            ValkeyServer primary = volumes.startPrimary(7, SlotSet.ALL);
            ValkeyServer replica = volumes.start();
            meet(replica, primary);
            await(
                    "a replica",
                    () -> replica.call("CLUSTER", "REPLICATE", id(primary).value())
                            .equals("OK"));
            awaitServing(primary);
            await(
                    "a first rewrite",
                    () -> info(replica).is("aof_rewrites", "1") && info(replica).is("aof_rewrite_in_progress", "0"));
            List.of("a", "b", "d", "e").forEach(key -> ok(primary, "SET", key, "1"));
            if (databases) {
                assertThat(inDatabase3(primary, "SET", "a", "3")).isEqualTo("OK");
                assertThat(inDatabase3(primary, "SET", "b", "3")).isEqualTo("OK");
            }
            ok(primary, "SET", "f", "1");
            await("the last key", () -> keys(replica).contains("f"));
            Position was = new Position(id(replica), Role.REPLICA, 7, SlotSet.ALL);
            NodeId giver = id(primary);
            replica.kill();
            primary.kill();
            Reading reading = volumes.read(replica);
            assertThat(reading.state()).isEqualTo(State.COMPLETE);
            assertThat(reading.nodes()).contains(new Reading.Nodes(was, 7, List.of()));

            // The slot of a is foreign, that of d is being imported, and that of e is nobody's.
            OpenSlot imported = new OpenSlot(slot("d"), false, giver);
            Position position = newPrimary(20, LOW);
            ValkeyServer next =
                    volumes.restart(replica, position, List.of(imported), HIGH.minus(SlotSet.of(slot("e"))));

            assertThat(id(next)).isEqualTo(position.id());
            assertThat(keys(next)).containsExactlyInAnyOrder("b", "f", "d", "e");
            assertThat(slotsOf(position.id(), next)).isEqualTo(LOW.plus(SlotSet.of(slot("e"))));
            assertThat(slotsOf(giver, next)).isEqualTo(SlotSet.of(slot("d")));
            assertThat(next.call("CLUSTER", "NODES")).contains(imported.toString(), Start.PLACEHOLDER.value());
            assertThat(next.call("CLUSTER", "INFO")).contains("cluster_my_epoch:20", "cluster_current_epoch:100");
            if (databases) {
                assertThat(inDatabase3(next, "KEYS", "*")).isEqualTo("b");
            }

            // The keys were dropped on the disk too. Otherwise the next server would claim their slots.
            next.kill();
            assertThat(volumes.read(next).stamp()).isNotEqualTo(reading.stamp());
            assertThat(keys(volumes.restart(next, 21, LOW))).containsExactlyInAnyOrder("b", "f", "d", "e");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLivePeerGivesTheSlotsOfTheDeadOwnerToItsSuccessor(Release release, @TempDir Path scratch) throws IOException {
        try (Volumes volumes = new Volumes(scratch, release, ClusterMode.CLUSTER)) {
            ValkeyServer dead = volumes.startPrimary(1, LOW);
            ValkeyServer peer = volumes.startPrimary(2, HIGH);
            meet(dead, peer);
            awaitServing(dead, peer);
            NodeId deadId = id(dead);
            await("the peer's belief", () -> slotsOf(deadId, peer).equals(LOW));
            ok(dead, "SET", "b", "kept");
            ok(peer, "SET", "a", "live");
            dead.kill();

            ValkeyServer next = volumes.restart(dead, newPrimary(20, LOW), List.of(), HIGH);
            assertThat(slotsOf(Start.PLACEHOLDER, next)).isEqualTo(HIGH);
            forgetPlaceholder(next);
            meet(next, peer);

            await(
                    "the slots",
                    () -> slotsOf(id(next), peer).equals(LOW)
                            && slotsOf(id(peer), next).equals(HIGH));
            awaitServing(next, peer);
            assertThat(next.call("GET", "b")).isEqualTo("kept");
            assertThat(peer.call("GET", "a")).isEqualTo("live");
            assertThat(peer.call("CLUSTER", "NODES")).doesNotContain(Start.PLACEHOLDER.value());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theServerOfASingleShardTakesNoWritesBeforeItIsAllowedTo(Release release, @TempDir Path scratch)
            throws IOException {
        try (Volumes volumes = new Volumes(scratch, release, ClusterMode.CLUSTER)) {
            ValkeyServer dead = volumes.startPrimary(1, SlotSet.ALL);
            awaitServing(dead);
            ok(dead, "SET", "b", "kept");
            dead.kill();

            volumes.with(LoadDirectives.NO_WRITES);
            ValkeyServer next = volumes.restart(dead, 2, SlotSet.ALL);
            awaitServing(next);

            assertThat(next.call("SET", "b", "too early")).contains("NOREPLICAS");
            assertThat(next.call("GET", "b")).isEqualTo("kept");
            ok(next, "CONFIG", "SET", "min-replicas-to-write", "0");
            ok(next, "SET", "b", "in time");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aStandaloneServerStartsAfterEachKindOfTornEnd(Release release, @TempDir Path scratch) throws IOException {
        String set = "*3\r\n$3\r\nSET\r\n$4\r\nlost\r\n$1\r\n1\r\n";
        List<IntFunction<String>> ends = List.of(
                size -> set.substring(0, 20),
                size -> "\0".repeat(5000),
                size -> set.substring(0, 20) + "\0".repeat(100),
                size -> "*1\r\n$5\r\nMULTI\r\n" + set,
                size -> "#TS:17",
                size -> "\0".repeat(4096 - size) + set.substring(9) + set);
        try (Volumes volumes = new Volumes(scratch, release, ClusterMode.STANDALONE, "aof-timestamp-enabled yes")) {
            ValkeyServer server = volumes.startPrimary(0, SlotSet.ALL);
            assertThat(volumes.read(server).state()).isEqualTo(State.BLANK);
            List<String> written = new ArrayList<>();
            for (IntFunction<String> end : ends) {
                written.add("key-" + written.size());
                ok(server, "SET", written.getLast(), "1");
                server.kill();
                Path file = volumes.folder(server).resolve("appendonlydir/appendonly.aof.1.incr.aof");
                String torn = end.apply((int) Files.size(file));
                Files.writeString(file, torn, StandardOpenOption.APPEND);
                Reading reading = volumes.read(server);
                assertThat(reading.state()).isEqualTo(State.COMPLETE);
                assertThat(reading.tornBytes()).isEqualTo(torn.length());
                assertThat(reading.nodes()).isEmpty();

                server = volumes.restart(server, 1, SlotSet.ALL);
                assertThat(info(server).is("role", "slave")).isTrue();
                ok(server, "REPLICAOF", "NO", "ONE");
                assertThat(keys(server)).containsExactlyInAnyOrderElementsOf(written);
            }
        }
    }

    /** A hole of one or two bytes is filled in another way than a longer one. */
    @ParameterizedTest
    @EnumSource
    void aServerLoadsTheCommandsBehindEachKindOfHole(Release release, @TempDir Path scratch) throws IOException {
        try (Volumes volumes = new Volumes(scratch, release, ClusterMode.STANDALONE)) {
            ValkeyServer server = volumes.startPrimary(0, SlotSet.ALL);
            List<String> written = new ArrayList<>();
            for (int zeros : List.of(1, 2, 3, 3074)) {
                server.kill();
                Path file = volumes.folder(server).resolve("appendonlydir/appendonly.aof.1.incr.aof");
                String padding = "#" + " ".repeat(Math.floorMod(-Files.size(file) - zeros - 3, 512)) + "\r\n";
                written.add("key" + written.size());
                String set = "*3\r\n$3\r\nSET\r\n$4\r\n" + written.getLast() + "\r\n$1\r\n1\r\n";
                Files.writeString(file, padding + "\0".repeat(zeros) + set, StandardOpenOption.APPEND);

                server = volumes.restart(server, 1, SlotSet.ALL);
                ok(server, "REPLICAOF", "NO", "ONE");
                assertThat(keys(server)).containsExactlyInAnyOrderElementsOf(written);
            }
        }
    }

    private static String inDatabase3(ValkeyServer server, String... command) {
        try (RespConnection connection = server.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
            assertThat(connection.call("SELECT", "3")).isEqualTo("OK");
            return connection.call(command);
        }
    }
}
