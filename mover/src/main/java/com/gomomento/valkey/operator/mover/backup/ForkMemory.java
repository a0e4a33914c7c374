package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.OptionalDouble;

/**
 * Estimates what a server and its fork take together. The fork reports the pages that were copied at most once a second. It spends only
 * a hundredth of its time on that, so a report of a large or busy server can be ten seconds old. While the store stalls, there is no
 * report at all. What writes have copied since the last report is therefore estimated, from what they cost before.
 */
final class ForkMemory {
    /** The rest of the limit is for the kernel's own pages, and for growth until the fork has ended. */
    private static final double SAFE_SHARE = 0.92;

    /** The assumed cost of a write: a page for the value and one for its table. 4.6 to 5.5 KiB were measured. */
    private static final long WRITE_BYTES = 8192;

    /** Writes to a few keys cost nothing, so the guess waits until a report is overdue. */
    private static final long OVERDUE = Duration.ofMillis(1500).toNanos();

    private static final long WRITES_TO_LEARN = 100;

    /**
     * One reading of the server's INFO.
     *
     * @param copied the bytes of copy-on-write that the fork last reported
     * @param ageSeconds the age of that report, rounded down
     * @param keys how many keys the fork has sent, which it reports more often
     * @param writes counts changes of keys
     * @param received counts bytes from clients and from the primary
     */
    record Sample(long nanos, long resident, long copied, long ageSeconds, long keys, long writes, long received) {
        static Sample of(long nanos, Info info) throws ProtocolException {
            return new Sample(
                    nanos,
                    info.number("used_memory_rss"),
                    info.number("current_cow_size", 0),
                    info.number("current_cow_size_age", 0),
                    info.number("current_save_keys_processed", 0),
                    info.number("rdb_changes_since_last_save", 0),
                    info.number("total_net_input_bytes", 0));
        }
    }

    private final long residentAtFork;
    private Sample last;
    private Sample reported;
    private Sample advanced;
    private OptionalDouble bytesPerWrite = OptionalDouble.empty();

    ForkMemory(Sample first) {
        this.residentAtFork = first.resident();
        this.last = first;
        this.reported = first;
        this.advanced = first;
    }

    /** Returns the bytes that are in use, given each later sample in turn. */
    long estimate(Sample now) {
        long age = now.nanos() - reported.nanos();
        if (now.copied() != last.copied()
                || now.ageSeconds() < last.ageSeconds()
                || (now.ageSeconds() == 0 && age > OVERDUE)) {
            long writes = now.writes() - reported.writes();
            if (writes >= WRITES_TO_LEARN && age >= OVERDUE / 3) {
                bytesPerWrite = OptionalDouble.of((double) Math.max(0, now.copied() - reported.copied()) / writes);
            }
            reported = now;
        }
        if (now.keys() != last.keys()) {
            advanced = now;
        }
        last = now;
        return now.resident() + now.copied() + Math.min(unseen(now), Math.max(0, residentAtFork - now.copied()));
    }

    private long unseen(Sample now) {
        long writes = Math.max(0, now.writes() - reported.writes());
        long learned = (long) (bytesPerWrite.orElse(0) * writes);
        boolean stalled = now.nanos() - advanced.nanos() > 2 * OVERDUE;
        if (now.nanos() - reported.nanos() <= OVERDUE || (bytesPerWrite.isPresent() && !stalled)) {
            return learned;
        }
        double touched = (double) WRITE_BYTES * writes + Math.max(0, now.received() - reported.received());
        // Scattered writes hit more and more pages that were copied already.
        double shared = Math.max(1, residentAtFork - now.copied());
        return Math.max(learned, Math.round(shared * -Math.expm1(-touched / shared)));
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
                + " was given up, because writes may have brought the pod to " + share(node, bytes)
                + "; give the servers more memory, use a faster store, or take backups when there are fewer writes");
    }

    private static String share(Cluster.Node node, long bytes) {
        return (bytes >> 20) + " MiB of its limit of " + (node.memoryLimitBytes() >> 20) + " MiB";
    }
}
