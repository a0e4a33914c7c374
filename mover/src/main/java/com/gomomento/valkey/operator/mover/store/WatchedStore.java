package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gives each call a deadline, by making it on another thread. Nothing else ends a write to a socket or to a network volume that
 * hangs. An interrupt ends the wait for an upload or a read. Other calls are awaited, so that their outcome is known.
 */
final class WatchedStore implements Store {
    /** S3 may take minutes to join the parts of a large file. */
    private static final Duration COMPLETION = Limits.STALL.multipliedBy(10);

    static final ThreadFactory THREADS =
            Thread.ofPlatform().daemon().name("store-", 0).factory();

    private final Store store;
    private final ExecutorService threads = Executors.newCachedThreadPool(THREADS);

    WatchedStore(Store store) {
        this.store = store;
    }

    @Override
    public String location(String path) {
        return store.location(path);
    }

    @Override
    public OptionalLong size(String path) {
        return call(path, () -> store.size(path));
    }

    @Override
    public InputStream read(String path) {
        InputStream in = call(path, () -> store.read(path));
        return new InputStream() {
            @Override
            public int read() {
                return await(path, threads.submit(() -> in.read()), Limits.STALL);
            }

            // Fills the array, because a change of threads for each TLS record would be slow.
            @Override
            public int read(byte[] into, int offset, int length) {
                int wanted = Math.min(length, Limits.MIB);
                int count = await(path, threads.submit(() -> in.readNBytes(into, offset, wanted)), Limits.STALL);
                return count == 0 && length > 0 ? -1 : count;
            }

            @Override
            public void close() {
                THREADS.newThread(() -> closeQuietly(in)).start();
            }
        };
    }

    @Override
    public Optional<byte[]> readSmall(String path) {
        return call(path, () -> store.readSmall(path));
    }

    @Override
    public Upload upload(String path, long expectedBytes) {
        Upload upload = call(path, () -> store.upload(path, expectedBytes));
        // One thread, so that closing comes after a call that was given up.
        ExecutorService thread = Executors.newSingleThreadExecutor(THREADS);
        return new Upload() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                await(path, thread.submit(() -> upload.write(bytes, offset, length), true), Limits.STALL);
            }

            @Override
            public void complete() {
                await(path, thread.submit(upload::complete, true), COMPLETION);
            }

            @Override
            public void close() {
                Future<Boolean> closed = thread.submit(upload::close, true);
                thread.shutdown();
                awaitWhole(path, closed);
            }
        };
    }

    @Override
    public boolean create(String path, byte[] content, String draft) {
        return call(path, () -> store.create(path, content, draft));
    }

    @Override
    public List<String> list(String folder, String start) {
        return call(folder, () -> store.list(folder, start));
    }

    @Override
    public List<Unfinished> unfinished(String folder, String start) {
        return call(folder, () -> store.unfinished(folder, start)).stream()
                .map(upload -> new Unfinished(upload.name(), () -> run(folder, upload.abort())))
                .toList();
    }

    @Override
    public void delete(String path) {
        run(path, () -> store.delete(path));
    }

    @Override
    public void deleteIfEmpty(String folder) {
        run(folder, () -> store.deleteIfEmpty(folder));
    }

    @Override
    public void close() {
        threads.shutdown();
        store.close();
    }

    private void run(String path, Runnable action) {
        awaitWhole(path, threads.submit(action, true));
    }

    private <T> T call(String path, Callable<T> action) {
        return awaitWhole(path, threads.submit(action));
    }

    private <T> T awaitWhole(String path, Future<T> call) {
        long deadline = System.nanoTime() + Limits.STALL.toNanos();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return result(store.location(path), call, Duration.ofNanos(deadline - System.nanoTime()));
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private <T> T await(String path, Future<T> call, Duration limit) {
        try {
            return result(store.location(path), call, limit);
        } catch (InterruptedException e) {
            call.cancel(true);
            throw interrupted(e);
        }
    }

    /** Returns what a call returned, or throws what it threw. */
    static <T> T result(String location, Future<T> call, Duration limit) throws InterruptedException {
        try {
            return call.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            call.cancel(true);
            throw new StoreFailure(
                    "the store has stalled for " + Limits.STALL.toSeconds() + " s at " + location
                            + "; check the store and the network",
                    e,
                    true);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            if (e.getCause() instanceof Error thrown) {
                throw thrown;
            }
            throw new StoreFailure(location + " can't be read: " + e.getCause(), e, false);
        }
    }

    static Failure interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Failure("the mover was stopped while it waited for the store", e);
    }

    private static void closeQuietly(InputStream in) {
        try {
            in.close();
        } catch (IOException e) {
            // Nothing that was read depends on it.
        }
    }
}
