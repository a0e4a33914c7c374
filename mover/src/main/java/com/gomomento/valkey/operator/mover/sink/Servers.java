package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Sleep;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.FirstContact;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Logs in to the servers of the operator's cluster. An address may have gone to another server, so each must prove its id. */
public final class Servers {

    /** A server answers nothing while it restores a large value, or flushes many keys. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration LONGEST_WAIT_FOR_USER = Duration.ofMinutes(1);

    /** Asks one server. */
    interface Caller {
        Reply call(String... words) throws IOException;
    }

    private Servers() {}

    /**
     * Returns a connection to the server, after verifying its id.
     *
     * @throws Failure if it can't be reached, refuses the login, or has another id
     */
    public static Connection logIn(Cluster cluster, Cluster.Node node) {
        Connection connection = connect(cluster, node, TIMEOUT);
        try {
            if (id(cluster, connection).equals(node.id())) {
                return connection;
            }
        } catch (IOException e) {
            connection.close();
            throw lost(node, e);
        }
        connection.close();
        throw new Failure("another server has taken the place of the one in pod " + node.pod());
    }

    /**
     * Waits until all servers have the mover's user, which shows that they are closed to clients. A replica that is still open would let its
     * clients read half of the data.
     */
    public static void awaitUser(Cluster cluster) {
        long deadline = System.nanoTime() + LONGEST_WAIT_FOR_USER.toNanos();
        for (Cluster.Shard shard : cluster.shards()) {
            awaitUser(cluster, shard.primary(), deadline);
            shard.replicas().forEach(replica -> awaitUser(cluster, replica, deadline));
        }
    }

    private static void awaitUser(Cluster cluster, Cluster.Node node, long deadline) {
        while (true) {
            try {
                connect(cluster, node, TIMEOUT).close();
                return;
            } catch (Failure e) {
                if (!(e.getCause() instanceof ServerError) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            Sleep.sleep(Duration.ofMillis(100));
        }
    }

    /** Returns the id by which a task names the server at the other end. */
    public static String id(Cluster cluster, Connection connection) throws IOException {
        return cluster.mode() == ClusterMode.CLUSTER
                ? ClusterNodes.read(connection).myself().id()
                : Info.read(connection, "server").text("run_id");
    }

    /** Connects and logs in. The caller verifies the {@link #id}. */
    public static Connection connect(Cluster cluster, Cluster.Node node, Duration timeout) {
        try {
            return FirstContact.open(Endpoint.of(cluster, node), timeout);
        } catch (IOException e) {
            throw new Failure("the mover can't log in to pod " + node.pod() + ": " + why(e), e);
        }
    }

    /** Returns the slots that a server owns and is not giving away. It fails if the server is no primary. */
    static SlotSet slots(ClusterMode mode, Cluster.Node node, Caller server) throws IOException {
        if (!Info.parse(server.call("INFO", "replication").text()).is("role", "master")) {
            throw new Failure("pod " + node.pod() + " is no longer a primary");
        }
        if (mode == ClusterMode.STANDALONE) {
            return SlotSet.ALL;
        }
        NodeLine myself =
                ClusterNodes.parse(server.call("CLUSTER", "NODES").text()).myself();
        return myself.slots().minus(myself.open());
    }

    /** Returns what to tell the user about a request that failed. */
    public static Failure lost(Cluster.Node node, IOException e) {
        return new Failure(
                e instanceof ServerError
                        ? "pod " + node.pod() + " answered the mover with: " + why(e)
                        : "the mover lost its connection to pod " + node.pod() + ": " + why(e),
                e);
    }

    private static String why(IOException e) {
        return sentence(Optional.ofNullable(e.getMessage()).orElse(e.getClass().getSimpleName()));
    }

    /** Trims a server's error so that it can end a sentence. An unknown command's arguments are users' data, and are left out. */
    static String sentence(String line) {
        return line.replaceFirst(", with args beginning with.*", "").replaceFirst("[.\\s]+$", "");
    }
}
