package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Sleep;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;

/** Checks a primary's role, slots, evictions and replicas, which the replies to writes don't show. */
final class PrimaryWatch {

    /** How long replicas may take to catch up. A second is added for each {@link #SLOWEST_COPY} bytes, in case they need a full sync. */
    private static final Duration REPLICAS_LIMIT = Duration.ofSeconds(60);

    private static final long SLOWEST_COPY = 5 << 20;

    /** A replica that was dropped is back within a second or two. */
    private static final Duration ABSENCE_LIMIT = Duration.ofSeconds(10);

    private static final Duration FREEING_LIMIT = Duration.ofMinutes(10);

    private static final long MOST_AHEAD = 16 << 20;

    private final Pipeline pipeline;
    private final Primary primary;
    private final SlotSet slots;
    private final int replicas;
    private final long mostAhead;
    private long pacedAt;
    private boolean freeing;
    private long freedAt;
    private long evicted;
    private OptionalLong absentSince = OptionalLong.empty();

    /** {@code slots} are the slots that the primary must keep. */
    PrimaryWatch(Pipeline pipeline, SlotSet slots) {
        this.pipeline = pipeline;
        this.primary = pipeline.primary();
        this.slots = slots;
        this.replicas = primary.shard().replicas().size();
        this.mostAhead = Math.clamp(primary.memoryBytes() / 16, 1 << 20, MOST_AHEAD);
    }

    /**
     * Lets the replicas catch up now and then. What they have not yet taken waits in the primary's memory, beyond {@code maxmemory}, and
     * a replica that falls too far behind is dropped and needs a full sync.
     */
    void pace() {
        if (freeing && pipeline.sentBytes() - freedAt >= Math.min(MOST_AHEAD, primary.memoryBytes() / 64)) {
            awaitFreeMemory(false);
        }
        if (replicas > 0 && pipeline.sentBytes() - pacedAt >= mostAhead) {
            caughtUp();
            pacedAt = pipeline.sentBytes();
        }
    }

    /** Returns how many keys the server has evicted since the login, as of the last {@link #verify}. */
    long evicted() {
        return evicted;
    }

    void verify(ToIntFunction<Primary> evictable) {
        int evictablePercent = evictable.applyAsInt(primary);
        Cluster.Node node = primary.shard().primary();
        try {
            SlotSet lost = slots.minus(Servers.slots(primary.mode(), node, pipeline::ask));
            if (!lost.isEmpty()) {
                throw new Failure(lost.size() + " slots have left pod " + node.pod() + ", or are leaving it");
            }
            long total = info("stats").number("evicted_keys");
            // It falls only by CONFIG RESETSTAT.
            evicted = total < primary.evictedKeys() ? total : total - primary.evictedKeys();
            if (evictablePercent < 100 && evicted * 100 > pipeline.restoredKeys() * evictablePercent) {
                throw primary.tooSmall("has evicted " + evicted + " keys");
            }
        } catch (IOException e) {
            throw Servers.lost(node, e);
        }
    }

    /**
     * Waits while the server frees deleted keys in the background. Unless {@code all}, a quarter of its memory is enough for now, and {@link #pace}
     * looks again long before new keys have filled that.
     */
    void awaitFreeMemory(boolean all) {
        long start = System.nanoTime();
        try {
            while (true) {
                Info memory = info("memory");
                freeing = memory.number("lazyfree_pending_objects") > 0;
                if (!freeing || (!all && memory.number("used_memory") < primary.memoryBytes() / 4 * 3)) {
                    freedAt = pipeline.sentBytes();
                    return;
                }
                if (System.nanoTime() - start > FREEING_LIMIT.toNanos()) {
                    throw new Failure("pod " + primary.pod() + " has not freed the memory of deleted keys in time");
                }
                Sleep.sleep(Duration.ofMillis(20));
            }
        } catch (IOException e) {
            throw Servers.lost(primary.shard().primary(), e);
        }
    }

    void awaitReplicas() {
        try {
            long start = System.nanoTime();
            long limit = REPLICAS_LIMIT
                    .plusSeconds(info("memory").number("used_memory") / SLOWEST_COPY)
                    .toNanos();
            while (!caughtUp()) {
                if (System.nanoTime() - start > limit) {
                    throw new Failure("a replica of pod " + primary.pod() + " has not caught up in "
                            + Duration.ofNanos(limit).toSeconds() + " s");
                }
            }
        } catch (IOException e) {
            throw Servers.lost(primary.shard().primary(), e);
        }
    }

    /** {@code WAIT} covers the writes of its own connection, and counts no replica that is still in its full sync. */
    boolean caughtUp() {
        try {
            boolean caughtUp = replicas == 0
                    || pipeline.ask("WAIT", Integer.toString(replicas), "1000").number() >= replicas;
            if (caughtUp || info("replication").number("connected_slaves") >= replicas) {
                absentSince = OptionalLong.empty();
            } else if (absentSince.isEmpty()) {
                absentSince = OptionalLong.of(System.nanoTime());
            } else if (System.nanoTime() - absentSince.getAsLong() > ABSENCE_LIMIT.toNanos()) {
                throw new Failure("a replica of pod " + primary.pod() + " is not connected");
            }
            return caughtUp;
        } catch (IOException e) {
            throw Servers.lost(primary.shard().primary(), e);
        }
    }

    private Info info(String section) throws IOException {
        return Info.parse(pipeline.ask("INFO", section).text());
    }
}
