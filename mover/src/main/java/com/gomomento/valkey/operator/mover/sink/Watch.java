package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.io.IOException;
import java.time.Duration;

/** Watches what no reply to a write shows: a primary's role and slots, its evictions, and its replicas. */
final class Watch {

    /** How long replicas may take to catch up, beside a second for each {@link #SLOWEST_COPY} bytes in case they copy everything. */
    private static final Duration REPLICAS_LIMIT = Duration.ofSeconds(60);

    private static final long SLOWEST_COPY = 5 << 20;

    /** A replica that was dropped is back within a second or two. */
    private static final Duration ABSENCE_LIMIT = Duration.ofSeconds(10);

    private static final long MOST_AHEAD = 16 << 20;

    private final Pipeline pipeline;
    private final Primary primary;
    private final SlotSet slots;
    private final int replicas;
    private final long mostAhead;
    private long pacedAt;

    /** Takes the slots that the primary must keep. */
    Watch(Pipeline pipeline, SlotSet slots) {
        this.pipeline = pipeline;
        this.primary = pipeline.primary();
        this.slots = slots;
        this.replicas = primary.shard().replicas().size();
        this.mostAhead = Math.clamp(primary.memoryBytes() / 16, 1 << 20, MOST_AHEAD);
    }

    /**
     * Lets the replicas catch up now and then. What they have not yet taken waits in the primary's memory, beyond {@code maxmemory}, and
     * a replica that falls too far behind is dropped and copies everything.
     */
    void pace() {
        if (replicas > 0 && pipeline.sentBytes() - pacedAt >= mostAhead) {
            caughtUp();
            pacedAt = pipeline.sentBytes();
        }
    }

    void verify(boolean mayEvict) {
        Cluster.Node node = primary.shard().primary();
        try {
            SlotSet lost = slots.minus(Servers.slots(primary.mode(), node, pipeline::ask));
            if (!lost.isEmpty()) {
                throw new Failure(lost.size() + " slots have left pod " + node.pod() + ", or are leaving it");
            }
            long evicted = info("stats").number("evicted_keys");
            // Any change counts, since CONFIG RESETSTAT may have come in between.
            if (!mayEvict && evicted != primary.evictedKeys() && evicted != 0) {
                throw primary.tooSmall("has evicted keys");
            }
        } catch (IOException e) {
            throw Servers.lost(node, e);
        }
    }

    void awaitReplicas() {
        try {
            long start = System.nanoTime();
            long limit = REPLICAS_LIMIT
                    .plusSeconds(info("memory").number("used_memory") / SLOWEST_COPY)
                    .toNanos();
            long allSeen = start;
            while (!caughtUp()) {
                long now = System.nanoTime();
                if (info("replication").number("connected_slaves") >= replicas) {
                    allSeen = now;
                }
                if (now - allSeen > ABSENCE_LIMIT.toNanos()) {
                    throw new Failure("a replica of pod " + primary.pod() + " is not connected");
                }
                if (now - start > limit) {
                    throw new Failure("a replica of pod " + primary.pod() + " has not caught up in "
                            + Duration.ofNanos(limit).toSeconds() + " s");
                }
            }
        } catch (IOException e) {
            throw Servers.lost(primary.shard().primary(), e);
        }
    }

    /** {@code WAIT} covers the writes of its own connection, and counts no replica that is still making its first copy. */
    private boolean caughtUp() {
        try {
            return replicas == 0
                    || pipeline.ask("WAIT", Integer.toString(replicas), "1000").number() >= replicas;
        } catch (IOException e) {
            throw Servers.lost(primary.shard().primary(), e);
        }
    }

    private Info info(String section) throws IOException {
        return Info.parse(pipeline.ask("INFO", section).text());
    }
}
