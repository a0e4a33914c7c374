package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.info;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.volume.VolumeMain;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Servers with volumes, and the volume program between their lives. Each start is at a new address, as that of a new pod. */
final class Volumes implements AutoCloseable {

    private final ValkeyServers servers = new ValkeyServers();
    private final Map<ValkeyServer, Path> folders = new HashMap<>();
    private final List<ProcessHandle> processes = new ArrayList<>();
    private final Path scratch;
    private final Release release;
    private final ClusterMode mode;
    private Path users = Path.of("");

    Volumes(Path scratch, Release release, ClusterMode mode, String... directives) {
        this.scratch = scratch;
        this.release = release;
        this.mode = mode;
        if (mode == ClusterMode.STANDALONE) {
            servers.standalone();
        }
        with(VolumeDirectives.arguments(Storage.Fsync.ALWAYS));
        List.of(directives).forEach(servers::with);
    }

    /** Gives these arguments to the servers that start from now on. */
    void with(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i += 2) {
            servers.with(arguments.get(i).substring(2) + " " + arguments.get(i + 1));
        }
    }

    /** Starts a server on a new volume. */
    ValkeyServer start() throws IOException {
        return startOn(Files.createTempDirectory(scratch, "volume-"));
    }

    /** Starts a primary on a new volume. A standalone one ignores the epoch and the slots. */
    ValkeyServer startPrimary(long epoch, SlotSet slots) throws IOException {
        ValkeyServer server = start();
        if (mode == ClusterMode.STANDALONE) {
            ok(server, "REPLICAOF", "NO", "ONE");
        } else {
            ok(server, "CLUSTER", "SET-CONFIG-EPOCH", Long.toString(epoch));
            slots.ranges()
                    .forEach(range -> ok(server, "CLUSTER", "ADDSLOTSRANGE", "" + range.first(), "" + range.last()));
        }
        return server;
    }

    private ValkeyServer startOn(Path folder) {
        ValkeyServer server = servers.with("dir " + folder).start(release);
        folders.put(server, folder);
        await("the end of loading", () -> info(server).is("loading", "0"));
        processes.add(process(server));
        if (folders.size() == 1) {
            users = Path.of(
                    server.call("CONFIG", "GET", "aclfile").lines().toList().getLast());
        }
        return server;
    }

    /** Ends a server with its child process, as the end of its container does. */
    static void kill(ValkeyServer server) {
        List<ProcessHandle> children = children(server);
        server.kill();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    static List<ProcessHandle> children(ValkeyServer server) {
        return process(server).children().toList();
    }

    private static ProcessHandle process(ValkeyServer server) {
        return ProcessHandle.of(Long.parseLong(info(server).find("process_id").orElseThrow()))
                .orElseThrow();
    }

    /** Returns the volume of a server. */
    Path folder(ValkeyServer server) {
        return Objects.requireNonNull(folders.get(server));
    }

    /** Reads the volume of a server. */
    Reading read(ValkeyServer server) {
        return Reading.parse(run("read", server)).orElseThrow();
    }

    /** Prepares the volume of a killed server, and starts another on it, which ends at a command that fails. */
    ValkeyServer restart(ValkeyServer killed, Position position, List<OpenSlot> open, SlotSet foreign)
            throws IOException {
        prepare(killed, position, open, foreign, false);
        return startOn(folder(killed));
    }

    /** Does so as during a restore. The tests' own user can't log in to that server. */
    ValkeyServer restartClosed(ValkeyServer killed) throws IOException {
        prepare(killed, newPrimary(2, SlotSet.ALL), List.of(), SlotSet.EMPTY, true);
        return servers.with("dir " + folder(killed)).start(release);
    }

    private void prepare(ValkeyServer killed, Position position, List<OpenSlot> open, SlotSet foreign, boolean closed)
            throws IOException {
        Reading reading = read(killed);
        Start start = new Start(
                "volume",
                reading.stamp(),
                reading.writtenAt(),
                reading.tornBytes(),
                position,
                100,
                open,
                foreign,
                closed);
        Path file = Files.writeString(scratch.resolve("start"), start.text());
        Path forLoad = scratch.resolve("load.acl");
        run("prepare", killed, file.toString(), mode.name(), users.toString(), forLoad.toString());
        servers.with("aclfile " + forLoad);
        with(LoadDirectives.arguments(false));
    }

    /** Does so with a new node id, and without open or foreign slots. */
    ValkeyServer restart(ValkeyServer killed, long epoch, SlotSet slots) throws IOException {
        return restart(killed, newPrimary(epoch, slots), List.of(), SlotSet.EMPTY);
    }

    /** Returns the place of a primary whose node id follows from its epoch. */
    static Position newPrimary(long epoch, SlotSet slots) {
        return new Position(new NodeId("%040x".formatted(epoch)), Role.PRIMARY, epoch, slots);
    }

    private String run(String command, ValkeyServer server, String... more) {
        Path result = scratch.resolve("result");
        int code = VolumeMain.run(
                Stream.concat(Stream.of(command, folder(server).toString(), result.toString()), Stream.of(more))
                        .toArray(String[]::new));
        try {
            String text = Files.readString(result);
            assertThat(code).as(text).isZero();
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void forgetPlaceholder(ValkeyServer server) {
        ok(server, "CLUSTER", "FORGET", Start.PLACEHOLDER.value());
    }

    static void meet(ValkeyServer server, ValkeyServer other) {
        ok(server, "CLUSTER", "MEET", other.ip(), Integer.toString(ValkeyServer.PORT));
    }

    static NodeId id(ValkeyServer server) {
        return new NodeId(server.call("CLUSTER", "MYID"));
    }

    /** Returns the slots that a server believes a node to own. */
    static SlotSet slotsOf(NodeId node, ValkeyServer server) {
        try {
            return ClusterNodes.parse(server.call("CLUSTER", "NODES")).nodes().stream()
                    .filter(line -> line.id().equals(node.value()))
                    .findFirst()
                    .map(NodeLine::slots)
                    .orElse(SlotSet.EMPTY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the keys of the first database. A server tells them also while its cluster is down. */
    static List<String> keys(ValkeyServer server) {
        return server.call("KEYS", "*").lines().toList();
    }

    static int slot(String key) {
        return KeySlot.of(key.getBytes(StandardCharsets.UTF_8));
    }

    static void awaitServing(ValkeyServer... servers) {
        for (ValkeyServer server : servers) {
            await("cluster_state:ok", () -> server.call("CLUSTER", "INFO").contains("cluster_state:ok"));
        }
    }

    static void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, Duration.ofSeconds(40), condition);
    }

    @Override
    public void close() {
        // A child outlives its server, and some are slowed down.
        List<ProcessHandle> children =
                processes.stream().flatMap(ProcessHandle::children).toList();
        servers.close();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
