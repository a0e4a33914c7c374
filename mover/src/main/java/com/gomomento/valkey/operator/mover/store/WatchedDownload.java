package com.gomomento.valkey.operator.mover.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads ahead of its caller from the first read on, so that neither waits for the other after each block. */
final class WatchedDownload extends InputStream {
    private static final int BLOCKS = 4;
    private static final int BLOCK = StoreLimits.MIB / 2;

    private final String location;
    private final InputStream in;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(StoreCalls.THREADS);
    private final Deque<Future<ByteBuffer>> reads = new ConcurrentLinkedDeque<>();
    private ByteBuffer block = ByteBuffer.allocate(0);

    WatchedDownload(String location, InputStream in) {
        this.location = location;
        this.in = in;
    }

    @Override
    public int read() {
        return fill() ? block.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0 || !fill()) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(into, offset, count);
        return count;
    }

    private boolean fill() {
        if (!block.hasRemaining()) {
            for (byte[] free = block.array(); reads.size() < BLOCKS; free = new byte[0]) {
                byte[] bytes = free.length == BLOCK ? free : new byte[BLOCK];
                reads.add(thread.submit(() -> ByteBuffer.wrap(bytes, 0, in.readNBytes(bytes, 0, BLOCK))));
            }
            // A read that failed stays, so that no later one skips its bytes.
            block = StoreCalls.await(location, reads.element(), StoreLimits.STALL);
            reads.remove();
        }
        return block.hasRemaining();
    }

    /** Any thread may call it. It does not wait, because the stream may hang. */
    @Override
    public synchronized void close() {
        if (!thread.isShutdown()) {
            reads.reversed().forEach(read -> read.cancel(true));
            thread.execute(() -> {
                try {
                    in.close();
                } catch (IOException e) {
                    // Nothing that was read depends on it.
                }
            });
            thread.shutdown();
        }
    }
}
