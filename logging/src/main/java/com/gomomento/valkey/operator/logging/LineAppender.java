package com.gomomento.valkey.operator.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.util.ReentryGuard;
import ch.qos.logback.core.util.ReentryGuardFactory;
import java.io.PrintStream;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes each line as a whole, on the thread that logs. If the stream is closed or full, lines are lost without an
 * error. There is no other place to report it, and the work that logs must go on.
 */
final class LineAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    private final JsonLineEncoder encoder;
    private final LevelFilter max;
    private final PrintStream out;
    private final ReentrantLock lock = new ReentrantLock();

    LineAppender(JsonLineEncoder encoder, LevelFilter max, PrintStream out) {
        this.encoder = encoder;
        this.max = max;
        this.out = out;
        setName("stdout");
    }

    /**
     * Drops events that are logged while a line is being written. Encoding calls {@code toString} methods of other
     * code; if these log too, it could go on forever.
     */
    @Override
    protected ReentryGuard buildReentryGuard() {
        return ReentryGuardFactory.makeGuard(ReentryGuardFactory.GuardType.THREAD_LOCAL);
    }

    @Override
    protected void append(ILoggingEvent event) {
        // logback replays events from before its start without checking their level.
        if (!max.allows(LogbackLevels.toSlf4j(event.getLevel()))) {
            return;
        }
        byte[] line = encoder.encode(event);
        lock.lock();
        try {
            // A print stream doesn't throw. It records the error and goes on.
            out.write(line, 0, line.length);
            out.flush();
        } finally {
            lock.unlock();
        }
    }
}
