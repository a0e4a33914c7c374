package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Decides when the servers of one shard force a restore's keys to their volumes (docs/adr/0079-a-restore-that-scales.md). A server that
 * syncs each write does so after every 16 KiB that it reads, which takes longer than all other work of a restore.
 */
final class AppendOnlyFiles implements AutoCloseable {

    /** A server answers nobody while it syncs. A slow disk takes half a second for this much. */
    private static final long BATCH_BYTES = 16 << 20;

    private static final String ALWAYS = Storage.Fsync.ALWAYS.directive();

    /** A server with a volume. */
    private record Server(Cluster.Node node, Servers.Caller caller) {}

    private final Cluster cluster;
    private final Pipeline pipeline;
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<Connection> toReplicas = new CopyOnWriteArrayList<>();
    private boolean inBatches;
    private long syncedAt;

    AppendOnlyFiles(Cluster cluster, Pipeline pipeline) {
        this.cluster = cluster;
        this.pipeline = pipeline;
    }

    /** From now on, the servers with volumes sync only when they are told to. If the mover fails, the operator ends that. */
    void syncInBatches() {
        if (servers.isEmpty()) {
            logIn();
        }
        inBatches = !servers.isEmpty();
        setFsync(VolumeDirectives.FSYNC_BY_MOVER);
    }

    private void logIn() {
        Cluster.Shard shard = pipeline.primary().shard();
        if (shard.primary().hasVolume()) {
            servers.add(new Server(shard.primary(), words -> pipeline.ask(words).orThrow()));
        }
        for (Cluster.Node replica : shard.replicas()) {
            if (replica.hasVolume()) {
                Connection connection = Servers.logIn(cluster, replica);
                toReplicas.add(connection);
                servers.add(new Server(replica, connection::call));
            }
        }
    }

    boolean areSyncedInBatches() {
        return inBatches;
    }

    void pace() {
        if (pipeline.sentBytes() - syncedAt >= BATCH_BYTES) {
            sync();
        }
    }

    /** A server that is told to sync each write first syncs all that it has written. */
    void sync() {
        syncedAt = pipeline.sentBytes();
        setFsync(ALWAYS);
        if (inBatches) {
            setFsync(VolumeDirectives.FSYNC_BY_MOVER);
        }
    }

    /** Ends the batches. The servers have synced all at the latest when they answer the next {@link #sync}. */
    void syncEachWrite() {
        inBatches = false;
        sync();
    }

    /** Drops the deleted keys from the files, so that the volumes have room for the new ones. It costs nothing while a server is empty. */
    void rewriteIfEmpty() {
        for (Server server : servers) {
            try {
                Info info = Info.parse(
                        server.caller().call("INFO", "keyspace", "persistence").text());
                if (info.keysByDatabase().isEmpty() && info.is("aof_rewrite_in_progress", "0")) {
                    server.caller().call("BGREWRITEAOF");
                }
            } catch (ServerError e) {
                // The server has just begun a rewrite by itself, or can't fork. The operator reports a rewrite that
                // fails.
            } catch (IOException e) {
                throw Servers.lost(server.node(), e);
            }
        }
    }

    private void setFsync(String value) {
        for (Server server : servers) {
            try {
                server.caller().call("CONFIG", "SET", VolumeDirectives.FSYNC, value);
            } catch (IOException e) {
                throw Servers.lost(server.node(), e);
            }
        }
    }

    @Override
    public void close() {
        toReplicas.forEach(Connection::close);
    }
}
