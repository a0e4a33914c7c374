package com.gomomento.valkey.operator.mover.store;

import java.io.InputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Gives each call a deadline, by making it on another thread. Nothing else ends a write to a socket or to a network volume that
 * hangs. An interrupt ends the wait for an upload or a read. Other calls are awaited, so that their outcome is known.
 */
final class WatchedStore implements Store {
    private final Store store;
    private final ExecutorService threads = Executors.newCachedThreadPool(StoreCalls.THREADS);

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
        return new WatchedDownload(location(path), call(path, () -> store.read(path)));
    }

    /** The thread that reads ahead feeds the digest, so that the caller has its core for the content. */
    @Override
    public InputStream read(String path, MessageDigest digest) {
        return new WatchedDownload(location(path), call(path, () -> store.read(path, digest)));
    }

    @Override
    public Optional<byte[]> readSmall(String path) {
        return call(path, () -> store.readSmall(path));
    }

    @Override
    public Upload upload(String path, long expectedBytes) {
        return new WatchedUpload(location(path), call(path, () -> store.upload(path, expectedBytes)));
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
    public List<String> folders(String folder) {
        return call(folder, () -> store.folders(folder));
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
        StoreCalls.awaitWhole(location(path), threads.submit(action, true));
    }

    private <T> T call(String path, Callable<T> action) {
        return StoreCalls.awaitWhole(location(path), threads.submit(action));
    }
}
