package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads a store's file a few blocks ahead, on another thread, so that neither the store nor the servers wait for the other. */
final class ReadAhead extends InputStream {

    private static final int BLOCK_BYTES = 1 << 20;
    private static final int BLOCKS = 3;

    private final InputStream in;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("read-ahead").factory());
    private final Deque<Future<ByteBuffer>> coming = new ArrayDeque<>();
    private ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).limit(0);

    /** Takes a stream whose reads have a deadline. */
    ReadAhead(InputStream in) {
        this.in = in;
        for (int i = 1; i < BLOCKS; i++) {
            order(ByteBuffer.allocate(BLOCK_BYTES));
        }
    }

    private void order(ByteBuffer empty) {
        coming.add(thread.submit(
                () -> empty.clear().limit(in.readNBytes(empty.array(), empty.arrayOffset(), BLOCK_BYTES))));
    }

    @Override
    public int read() throws IOException {
        return fill() ? block.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        if (block.hasRemaining()) {
            return true;
        }
        try {
            // A block that failed stays first, so that no later read skips it.
            ByteBuffer next = coming.getFirst().get();
            if (!next.hasRemaining()) {
                return false;
            }
            coming.removeFirst();
            order(block);
            block = next;
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("the mover was stopped", e);
        }
    }

    @Override
    public void close() throws IOException {
        thread.shutdownNow();
        in.close();
    }
}
