package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** One shard of a {@link Target}. Threads take turns at its connection, so one that waits for this shard holds up no other shard. */
final class ShardWriter implements AutoCloseable {

    private static final long NANOS_BETWEEN_CHECKS = Duration.ofSeconds(1).toNanos();

    private final ReentrantLock turn = new ReentrantLock();
    private final Pipeline pipeline;
    private final PrimaryWatch watch;
    private final AppendOnlyFiles files;
    private volatile long verifiedAt = System.nanoTime();

    /** {@code slots} are the slots that the primary must keep. */
    ShardWriter(Cluster cluster, Pipeline pipeline, SlotSet slots) {
        this.pipeline = pipeline;
        this.watch = new PrimaryWatch(pipeline, slots);
        this.files = new AppendOnlyFiles(cluster, pipeline);
    }

    Primary primary() {
        return pipeline.primary();
    }

    /** Only {@link Pipeline#confirmed} and {@link Pipeline#takenKeys} may be called outside of a turn. */
    Pipeline pipeline() {
        return pipeline;
    }

    /** Does something with the {@link #pipeline} while no other thread does. */
    <T> T inTurn(Supplier<T> work) {
        turn.lock();
        try {
            return work.get();
        } finally {
            turn.unlock();
        }
    }

    void inTurn(Runnable work) {
        turn.lock();
        try {
            work.run();
        } finally {
            turn.unlock();
        }
    }

    Reply ask(byte[]... words) {
        return inTurn(() -> pipeline.ask(words));
    }

    void restore(Entry.Key key, boolean replace) {
        inTurn(() -> {
            pipeline.select(key.database(), true);
            pipeline.restore(key, replace);
            pace();
        });
    }

    /** Lets the replicas and the disks catch up now and then. */
    void pace() {
        watch.pace();
        files.pace();
    }

    long evictedKeys() {
        return inTurn(watch::evicted);
    }

    void syncInBatches() {
        inTurn(files::syncInBatches);
    }

    void awaitFreeMemory(boolean all) {
        inTurn(() -> watch.awaitFreeMemory(all));
    }

    /** Follows a {@code FLUSHALL}. */
    void dropOldFiles() {
        inTurn(() -> {
            if (files.areSyncedInBatches()) {
                watch.caughtUp();
                files.rewriteIfEmpty();
            }
        });
    }

    void verify(ToIntFunction<Primary> evictablePercent) {
        inTurn(() -> {
            pipeline.await();
            watch.verify(evictablePercent);
            files.sync();
            verifiedAt = System.nanoTime();
        });
    }

    /** Leaves a shard to the thread that is writing to it, because that thread calls this, too. */
    void verifyIfDue(ToIntFunction<Primary> evictablePercent, long nowNanos) {
        if (nowNanos - verifiedAt >= NANOS_BETWEEN_CHECKS && turn.tryLock()) {
            try {
                verify(evictablePercent);
            } finally {
                turn.unlock();
            }
        }
    }

    /** Returns when the replicas and the disks have all that was sent. */
    void finish() {
        inTurn(() -> {
            watch.awaitReplicas();
            files.syncEachWrite();
        });
    }

    @Override
    public void close() {
        pipeline.close();
        files.close();
    }
}
