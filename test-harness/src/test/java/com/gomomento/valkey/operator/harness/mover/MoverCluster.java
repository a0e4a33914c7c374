package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Servers as the operator would have formed them, each with the mover's users. Closing the {@link ValkeyServers} ends them. */
public record MoverCluster(boolean standalone, List<ValkeyServer> primaries, List<ValkeyServer> replicas) {
    /** That of each of the mover's users. */
    public static final String PASSWORD = "the-movers-password";

    /** Forms a cluster with even shares of the slots. Replica {@code i} follows primary {@code i % shards}. */
    public static MoverCluster form(ValkeyServers servers, Release release, int shards, int replicas) {
        MoverCluster cluster =
                new MoverCluster(false, servers.start(release, shards), servers.start(release, replicas));
        for (int i = 0; i < shards; i++) {
            ValkeyServer primary = cluster.primaries.get(i);
            ok(primary, "CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            for (SlotRange range : SlotSet.share(i, shards).ranges()) {
                ok(
                        primary,
                        "CLUSTER",
                        "ADDSLOTSRANGE",
                        Integer.toString(range.first()),
                        Integer.toString(range.last()));
            }
        }
        List<ValkeyServer> all = cluster.all();
        for (int i = 0; i < all.size(); i++) {
            for (ValkeyServer other : all.subList(0, i)) {
                ok(all.get(i), "CLUSTER", "MEET", other.ip(), Integer.toString(ValkeyServer.PORT));
            }
        }
        for (int i = 0; i < replicas; i++) {
            ValkeyServer replica = cluster.replicas.get(i);
            String primary = cluster.primaries.get(i % shards).call("CLUSTER", "MYID");
            Eventually.holds(
                    "a replica",
                    Mover.LIMIT,
                    () -> replica.call("CLUSTER", "REPLICATE", primary).equals("OK"));
        }
        Eventually.holds(
                "a formed cluster",
                Mover.LIMIT,
                () -> all.stream()
                        .map(server -> Info.parse(server.call("CLUSTER", "INFO")))
                        .allMatch(info -> info.is("cluster_state", "ok") && info.is("cluster_slots_ok", "16384")));
        return cluster.ready();
    }

    /** Starts a standalone primary and its replicas. */
    public static MoverCluster standalone(ValkeyServers servers, Release release, int replicas) {
        MoverCluster cluster =
                new MoverCluster(true, servers.standalone().start(release, 1), servers.start(release, replicas));
        ValkeyServer primary = cluster.primaries.getFirst();
        ok(primary, "REPLICAOF", "NO", "ONE");
        cluster.replicas.forEach(
                replica -> ok(replica, "REPLICAOF", primary.ip(), Integer.toString(ValkeyServer.PORT)));
        return cluster.ready();
    }

    private MoverCluster ready() {
        all().forEach(MoverCluster::addUsers);
        Eventually.holds(
                "replicas in sync",
                Mover.LIMIT,
                () -> replicas.stream().allMatch(replica -> info(replica).is("master_link_status", "up")));
        return this;
    }

    static void addUsers(ValkeyServer server) {
        for (MoverUser user : MoverUser.values()) {
            ok(
                    server,
                    ("ACL SETUSER " + user.username() + " reset on >" + PASSWORD + " " + user.rights())
                            .split(" +", -1));
        }
    }

    /** Returns the primaries, and then the replicas. */
    public List<ValkeyServer> all() {
        return Stream.concat(primaries.stream(), replicas.stream()).toList();
    }

    /** Returns the part {@code cluster} of a task. A shard's source is its first replica, or else its primary. */
    public ObjectNode toTask(MoverUser user) {
        ObjectNode cluster = Fields.JSON
                .createObjectNode()
                .put("namespace", "shop")
                .put("name", "cache")
                .put("mode", standalone ? "Standalone" : "Cluster")
                .put("username", user.username())
                .put("passwordFile", passwordFile().toString());
        ArrayNode shards = cluster.putArray("shards");
        for (int index = 0; index < primaries.size(); index++) {
            List<ObjectNode> followers = new ArrayList<>();
            for (int i = index; i < replicas.size(); i += primaries.size()) {
                followers.add(node(replicas.get(i)));
            }
            ObjectNode primary = node(primaries.get(index));
            ObjectNode shard = shards.addObject().put("index", index).set("primary", primary);
            shard.putArray("replicas").addAll(followers);
            shard.set("source", (followers.isEmpty() ? primary : followers.getFirst()).path("pod"));
        }
        return cluster;
    }

    /** Returns the task that backs this cluster up. */
    public ObjectNode backupTask(ObjectNode store, String name, String id) {
        return Mover.task("backup", store, name, id).set("cluster", toTask(MoverUser.BACKUP));
    }

    private ObjectNode node(ValkeyServer server) {
        return Fields.JSON
                .createObjectNode()
                .put("pod", server.name().toString())
                .put("ip", server.ip())
                .put("port", ValkeyServer.PORT)
                .put("id", standalone ? info(server).find("run_id").orElseThrow() : server.call("CLUSTER", "MYID"))
                .put("memoryLimitBytes", 1L << 30);
    }

    private Path passwordFile() {
        Path file = primaries.getFirst().folder().resolve("mover-password");
        try {
            return Files.exists(file) ? file : Files.writeString(file, PASSWORD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a server's {@code INFO}. */
    public static Info info(ValkeyServer server) {
        return Info.parse(server.call("INFO"));
    }

    /** Runs a command that must answer OK. */
    public static void ok(ValkeyServer server, String... command) {
        assertThat(server.call(command))
                .as("%s at %s", List.of(command), server)
                .startsWith("OK");
    }
}
