package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Psync;
import com.gomomento.valkey.operator.mover.wire.Snapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A connection to the server that the task names, verified by its id. Each error is a {@link Failure} that names the pod. */
final class PodConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClusterMode mode;
    private final Cluster.Node node;
    private final Connection connection;

    private PodConnection(ClusterMode mode, Cluster.Node node, Connection connection) {
        this.mode = mode;
        this.node = node;
        this.connection = connection;
    }

    static PodConnection open(Cluster cluster, Cluster.Node node) {
        PodConnection server = new PodConnection(cluster.mode(), node, Servers.connect(cluster, node, TIMEOUT));
        try {
            // Another pod may have got the address.
            if (Servers.id(cluster, server.connection).equals(node.id())) {
                return server;
            }
        } catch (IOException e) {
            server.close();
            throw server.lost(e);
        }
        server.close();
        throw new Failure("pod " + node.pod() + " was restarted or replaced during the backup");
    }

    Cluster.Node node() {
        return node;
    }

    Info info(String section) {
        try {
            return Info.read(connection, section);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /** Returns the names of the loaded modules. All their lines in INFO have the same field name, so {@link Info} would keep only one. */
    List<String> modules() throws IOException {
        return connection
                .call("INFO", "modules")
                .text()
                .lines()
                .filter(line -> line.startsWith("module:"))
                .flatMap(line -> Info.parse(line).parts("module").find("name").stream())
                .sorted()
                .toList();
    }

    /** Returns the server's slots. Fails if the server is no primary, or is migrating or importing a slot. */
    SlotSet slots() {
        if (!info("replication").is("role", "master")) {
            throw new Failure("pod " + node.pod() + " is no longer a primary");
        }
        if (mode == ClusterMode.STANDALONE) {
            return SlotSet.ALL;
        }
        NodeLine myself = myself();
        if (!myself.open().isEmpty()) {
            throw new Failure("slot " + myself.open().ranges().getFirst().first() + " of pod " + node.pod()
                    + " is being moved; a backup needs slots that stay where they are");
        }
        return myself.slots();
    }

    private NodeLine myself() {
        try {
            return ClusterNodes.read(connection).myself();
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /** Requests a snapshot, and returns once the server has forked. The connection can't be used for anything else afterwards. */
    Snapshot snapshot() {
        try {
            return Psync.snapshot(connection);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    Failure lost(IOException e) {
        return Servers.lost(node, e);
    }

    @Override
    public void close() {
        connection.close();
    }
}
