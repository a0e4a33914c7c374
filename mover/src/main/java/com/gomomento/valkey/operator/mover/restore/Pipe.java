package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.task.Sleep;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/** Hands bytes from one thread to another, and holds few of them. */
final class Pipe extends InputStream {

    private static final int MOST_BLOCKS = 4;

    private final Deque<ByteBuffer> blocks = new ArrayDeque<>();
    private boolean ended;
    private boolean closed;

    /** Waits while the reader is behind. Once the pipe is closed, the bytes are dropped. */
    synchronized void put(ByteBuffer block) {
        awaitWhile(() -> blocks.size() >= MOST_BLOCKS);
        if (!closed) {
            blocks.add(block);
            notifyAll();
        }
    }

    /** Says that no more bytes come. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public synchronized int read(byte[] into, int offset, int length) throws IOException {
        awaitWhile(() -> blocks.isEmpty() && !ended);
        if (closed) {
            throw new IOException("the restore has ended");
        }
        if (blocks.isEmpty()) {
            return -1;
        }
        int count = Math.min(length, blocks.getFirst().remaining());
        if (!blocks.getFirst().get(into, offset, count).hasRemaining()) {
            blocks.removeFirst();
            notifyAll();
        }
        return count;
    }

    private void awaitWhile(BooleanSupplier condition) {
        Sleep.waitWhile(this, () -> condition.getAsBoolean() && !closed);
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
