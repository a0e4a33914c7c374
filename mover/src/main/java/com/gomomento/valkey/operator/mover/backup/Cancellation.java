package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets another thread cancel the copy at once, whether the copy waits for a server or for the store. */
final class Cancellation implements AutoCloseable {
    private static final Duration LONGEST_STOP = Duration.ofSeconds(8);

    private final Thread copying = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private Optional<PodConnection> source = Optional.empty();
    private Optional<Failure> reason = Optional.empty();
    private boolean released;

    /** Registers the connection to close on cancellation, which ends the server's fork. Throws if the copy is already cancelled. */
    synchronized void guard(PodConnection server) {
        source = Optional.of(server);
        if (reason.isPresent()) {
            throw reason.get();
        }
    }

    synchronized void cancel(Failure why) {
        if (!released && reason.isEmpty()) {
            reason = Optional.of(why);
            source.ifPresent(PodConnection::close);
            copying.interrupt();
        }
    }

    /** Returns why the copy was cancelled, if it was. Later cancellations do nothing, so that finishing and cleaning are not cut short. */
    synchronized Optional<Failure> release() {
        released = true;
        Thread.interrupted();
        return reason;
    }

    void stopAndWait() {
        cancel(new Failure("the mover was stopped"));
        try {
            boolean _ = ended.await(LONGEST_STOP.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        ended.countDown();
    }
}
