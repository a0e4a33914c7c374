package com.gomomento.valkey.operator.mover.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Writes in the background, so that the caller and the store don't wait for each other after each block. A later call throws a failure. */
final class WatchedUpload implements Store.Upload {
    private static final int BLOCKS = 8;

    /** S3 may take minutes to join the parts of a large file. */
    private static final Duration COMPLETION = StoreLimits.STALL.multipliedBy(10);

    private final String location;
    private final Store.Upload upload;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(StoreCalls.THREADS);
    private final Deque<Future<byte[]>> writes = new ArrayDeque<>();

    /** Only the writing thread uses it. */
    private boolean broken;

    WatchedUpload(String location, Store.Upload upload) {
        this.location = location;
        this.upload = upload;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        byte[] free = writes.size() < BLOCKS ? new byte[0] : awaitOldest();
        byte[] block = free.length >= length ? free : new byte[length];
        System.arraycopy(bytes, offset, block, 0, length);
        writes.add(thread.submit(() -> {
            if (!broken) {
                broken = true;
                upload.write(block, 0, length);
                broken = false;
            }
            return block;
        }));
    }

    /** A write that failed stays, so that the file can't be completed without it. */
    private byte[] awaitOldest() {
        byte[] block = StoreCalls.await(location, writes.element(), StoreLimits.STALL);
        writes.remove();
        return block;
    }

    @Override
    public void complete() {
        while (!writes.isEmpty()) {
            awaitOldest();
        }
        StoreCalls.await(location, thread.submit(upload::complete, true), COMPLETION);
    }

    @Override
    public void close() {
        writes.reversed().forEach(write -> write.cancel(true));
        Future<Boolean> closed = thread.submit(upload::close, true);
        thread.shutdown();
        StoreCalls.awaitWhole(location, closed);
    }
}
