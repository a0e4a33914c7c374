package com.gomomento.valkey.operator.mover.backup;

import static com.gomomento.valkey.operator.mover.task.Sleep.sleep;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Position;
import com.gomomento.valkey.operator.mover.wire.Snapshot;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Copies one shard's snapshot into the store. The snapshot has every write that the primary had at {@code takenAt}, and the primary
 * owns the same slots before and after the fork.
 */
public final class ShardCopy {
    private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(30);
    private static final List<String> NOT_DATA = List.of(
            "used_memory_startup",
            "mem_clients_normal",
            "mem_clients_slaves",
            "mem_replication_backlog",
            "mem_aof_buffer",
            "mem_cluster_links");

    private final Cluster cluster;
    private final Cluster.Shard shard;
    private final SlotSet slots;
    private final Cancellation cancellation;
    private final Progress progress;

    ShardCopy(Cluster cluster, Cluster.Shard shard, SlotSet slots, Cancellation cancellation, Progress progress) {
        this.cluster = cluster;
        this.shard = shard;
        this.slots = slots;
        this.cancellation = cancellation;
        this.progress = progress;
    }

    /** Copies whatever a server has, also while slots move. The result names no slots, because only a journal's marks can tell which are whole. */
    public static Manifest.Shard ofAnySlots(
            Cluster cluster, Cluster.Node server, Store store, String folder, String file) {
        Cancellation cancellation = new Cancellation();
        Cluster.Shard alone = new Cluster.Shard(0, server, List.of(), server);
        try {
            return new ShardCopy(cluster, alone, SlotSet.EMPTY, cancellation, new Progress(_ -> {}))
                    .into(store, folder + "/" + file, file);
        } catch (Failure e) {
            throw cancellation.release().orElse(e);
        } finally {
            cancellation.release();
        }
    }

    Manifest.Shard into(Store store, String path, String file) {
        try (PodConnection primary = PodConnection.open(cluster, shard.primary());
                PodConnection source = PodConnection.open(cluster, shard.source());
                PodConnection stream = PodConnection.open(cluster, shard.source())) {
            cancellation.guard(stream);
            Instant takenAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            try {
                Snapshot snapshot = fork(primary, source, stream);
                Info info = source.info("default");
                List<String> modules = source.modules();
                long memory = memoryOfData(info);
                RdbCheck check = new RdbCheck(shard.source().pod());
                try (Store.Upload upload = store.upload(path, memory)) {
                    copy(snapshot, source, stream, check, upload);
                    check.end();
                    upload.complete();
                }
                List<Manifest.Database> databases = info.keysByDatabase().entrySet().stream()
                        .map(keys -> new Manifest.Database(keys.getKey(), keys.getValue()))
                        .toList();
                return new Manifest.Shard(
                        shard.index(),
                        slots,
                        file,
                        check.bytes(),
                        check.sha256(),
                        takenAt,
                        info.text("valkey_version"),
                        check.version(),
                        databases,
                        modules,
                        memory,
                        Optional.of(new Position(snapshot.replicationId(), snapshot.offset())));
            } catch (IOException e) {
                throw stream.lost(e);
            }
        }
    }

    private Snapshot fork(PodConnection primary, PodConnection source, PodConnection stream) throws ProtocolException {
        checkSlots(primary);
        Info before = primary.info("replication");
        String replicationId = before.text("master_replid");
        long offset = before.number("master_repl_offset");
        boolean fromReplica = !shard.source().equals(shard.primary());
        if (fromReplica) {
            awaitOffset(source, replicationId, offset);
        }
        ForkMemory.checkRoom(shard.source(), source.info("memory"));
        Snapshot snapshot = stream.snapshot();
        // A server may send a snapshot that it began earlier. A primary gets a new replication id with its first
        // replica.
        if (snapshot.offset() < offset
                || (fromReplica && !snapshot.replicationId().equals(replicationId))) {
            throw new Failure(
                    "the snapshot of pod " + shard.source().pod() + " lacks writes that its primary had before");
        }
        checkSlots(primary);
        return snapshot;
    }

    private void checkSlots(PodConnection primary) {
        if (!slots.isEmpty() && !primary.slots().equals(slots)) {
            throw new Failure("the slots of pod " + shard.primary().pod()
                    + " changed during the backup; a backup needs slots that stay where they are");
        }
    }

    /** Waits until the replica has reached the offset. Offsets are comparable only after the full sync, and with the same replication id. */
    private void awaitOffset(PodConnection replica, String replicationId, long offset) throws ProtocolException {
        long deadline = System.nanoTime() + TIME_TO_CATCH_UP.toNanos();
        while (true) {
            Info info = replica.info("replication");
            if (!info.is("role", "slave")
                    || !info.is("master_link_status", "up")
                    || !info.is("master_sync_in_progress", "0")
                    || !info.is("master_replid", replicationId)) {
                throw new Failure("pod " + shard.source().pod() + " is no replica in sync with pod "
                        + shard.primary().pod());
            }
            if (info.number("slave_repl_offset") >= offset) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new Failure("pod " + shard.source().pod() + " is more than " + TIME_TO_CATCH_UP.toSeconds()
                        + " s behind its primary; take backups when there are fewer writes");
            }
            sleep(Duration.ofMillis(5));
        }
    }

    private void copy(
            Snapshot snapshot, PodConnection source, PodConnection stream, RdbCheck check, Store.Upload upload)
            throws IOException {
        // The connection is closed first: closing an upload may wait for the store, and the fork must not.
        try (stream;
                ForkMemoryWatch _ = new ForkMemoryWatch(source, cancellation)) {
            new CopiedSnapshot(snapshot, check, upload, progress)
                    .copy(shard.source().pod());
        }
    }

    private static long memoryOfData(Info info) throws ProtocolException {
        long bytes = info.number("used_memory");
        for (String field : NOT_DATA) {
            bytes -= info.number(field, 0);
        }
        return Math.max(0, bytes);
    }
}
