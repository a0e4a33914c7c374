package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.net.ProtocolException;
import java.time.Duration;

/**
 * Estimates what a server and its fork take together. The fork reports the pages that were copied once a second, but only while
 * it gets rid of its data. So the figure is oldest when the store is slow, which is when it matters. What writes have copied since
 * the last report is therefore estimated, from what they cost before.
 */
final class ForkMemory {
    /** The rest is for the kernel's own pages, and for the time until the fork has ended. */
    private static final double SAFE_SHARE = 0.92;

    /** For a write whose cost is not known yet: a page for the value and one for its table. 4.6 KiB were measured. */
    private static final long WRITE_BYTES = 8192;

    /** Writes to a few keys cost nothing, so the guess waits until a report is overdue. */
    private static final Duration OVERDUE = Duration.ofMillis(1500);

    private static final long WRITES_TO_LEARN = 100;

    /**
     * One look at the server.
     *
     * @param copied as the fork last reported
     * @param report changes with each report
     * @param writes counts changes of keys
     * @param received counts bytes from clients and from the primary
     */
    record Sample(long nanos, long resident, long copied, long report, long writes, long received) {
        static Sample of(long nanos, Info info) throws ProtocolException {
            long copied = info.number("current_cow_size", 0);
            return new Sample(
                    nanos,
                    info.number("used_memory_rss"),
                    copied,
                    copied + info.number("current_save_keys_processed", 0),
                    info.number("rdb_changes_since_last_save", 0),
                    info.number("total_net_input_bytes", 0));
        }
    }

    private final long residentAtFork;
    private Sample reported;
    private double bytesPerWrite = -1;

    ForkMemory(Sample first) {
        this.residentAtFork = first.resident();
        this.reported = first;
    }

    /** Returns the bytes that are in use, given each later sample in turn. */
    long estimate(Sample now) {
        long writes = Math.max(0, now.writes() - reported.writes());
        long age = now.nanos() - reported.nanos();
        long unseen = 0;
        if (now.report() != reported.report()) {
            if (writes >= WRITES_TO_LEARN && age >= OVERDUE.toNanos() / 3) {
                bytesPerWrite = (double) Math.max(0, now.copied() - reported.copied()) / writes;
            }
            reported = now;
        } else if (bytesPerWrite >= 0 && age <= 2 * OVERDUE.toNanos()) {
            unseen = (long) (bytesPerWrite * writes);
        } else if (age > OVERDUE.toNanos()) {
            unseen = (long) (Math.max(WRITE_BYTES, bytesPerWrite) * writes)
                    + Math.max(0, now.received() - reported.received());
        }
        // No page is copied twice.
        return now.resident() + Math.max(now.copied(), Math.min(residentAtFork, now.copied() + unseen));
    }

    static boolean fits(Cluster.Node node, long bytes) {
        return node.memoryLimitBytes() == 0 || bytes <= SAFE_SHARE * node.memoryLimitBytes();
    }

    static void checkRoom(Cluster.Node node, Info memory) throws ProtocolException {
        long resident = memory.number("used_memory_rss");
        if (!fits(node, resident)) {
            throw new Failure("pod " + node.pod() + " uses " + share(node, resident)
                    + ", which leaves no room for a snapshot; give the servers more memory");
        }
    }

    static Failure tooMuch(Cluster.Node node, long bytes) {
        return new Failure("the snapshot of pod " + node.pod()
                + " was given up, because writes had brought the pod to about " + share(node, bytes)
                + "; give the servers more memory, use a faster store, or take backups when there are fewer writes");
    }

    private static String share(Cluster.Node node, long bytes) {
        return (bytes >> 20) + " MiB of its limit of " + (node.memoryLimitBytes() >> 20) + " MiB";
    }
}
