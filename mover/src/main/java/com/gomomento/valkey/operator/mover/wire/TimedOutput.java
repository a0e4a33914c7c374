package com.gomomento.valkey.operator.mover.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Gives writes a deadline, which sockets have only for reads: it closes a socket whose peer has stopped reading. */
final class TimedOutput extends OutputStream {
    private static final long IDLE = Long.MIN_VALUE;
    private static final ScheduledThreadPoolExecutor WATCH = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("write-deadlines").factory());

    private final Socket plain;
    private final OutputStream out;
    private final ScheduledFuture<?> watch;
    private volatile long timeoutNanos;
    private volatile long since = IDLE;
    private volatile boolean expired;

    TimedOutput(Socket plain, OutputStream out, long timeoutNanos) {
        this.plain = plain;
        this.out = out;
        this.timeoutNanos = timeoutNanos;
        this.watch = WATCH.scheduleWithFixedDelay(this::check, 250, 250, TimeUnit.MILLISECONDS);
    }

    void timeout(long nanos) {
        timeoutNanos = nanos;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        since = System.nanoTime();
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            throw expired ? new SocketTimeoutException("Write timed out") : e;
        } finally {
            since = IDLE;
        }
    }

    private void check() {
        long began = since;
        if (began != IDLE && System.nanoTime() - began > timeoutNanos) {
            expired = true;
            close();
        }
    }

    /** Closes the socket below TLS, because closing the encrypted one would write, and so could block. */
    @Override
    public void close() {
        watch.cancel(false);
        try {
            plain.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
