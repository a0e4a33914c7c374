package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Ends a snapshot before the kernel would kill its server for lack of memory, and when the server can't be watched. */
final class ForkMemoryWatch implements AutoCloseable {
    /** A server measures its resident memory ten times a second. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final PodConnection source;
    private final Cancellation cancellation;
    private boolean closed;

    ForkMemoryWatch(PodConnection source, Cancellation cancellation) {
        this.source = source;
        this.cancellation = cancellation;
        if (source.node().memoryLimitBytes() > 0) {
            Thread.ofPlatform().daemon().name("memory").start(this::watch);
        }
    }

    private void watch() {
        try {
            ForkMemory memory = new ForkMemory(ForkMemory.Sample.of(System.nanoTime(), source.info("default")));
            while (!isClosed()) {
                LockSupport.parkNanos(PAUSE.toNanos());
                Info info = source.info("default");
                long bytes = memory.estimate(ForkMemory.Sample.of(System.nanoTime(), info));
                if (info.is("rdb_bgsave_in_progress", "1") && !ForkMemory.fits(source.node(), bytes)) {
                    giveUp(ForkMemory.tooMuch(source.node(), bytes));
                }
            }
        } catch (ProtocolException e) {
            giveUp(source.lost(e));
        } catch (Failure e) {
            giveUp(e);
        }
    }

    private synchronized void giveUp(Failure why) {
        if (!closed) {
            closed = true;
            cancellation.cancel(why);
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
