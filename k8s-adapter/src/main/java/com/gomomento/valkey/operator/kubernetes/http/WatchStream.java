package com.gomomento.valkey.operator.kubernetes.http;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;

/**
 * Reads an answer while it arrives: the lines of a watch, or a list. More is requested only after everything received
 * has been read. So a flood of events fills the network's buffers and not the heap.
 */
public final class WatchStream implements AsyncBody.Consumer<List<ByteBuffer>>, AutoCloseable {

    /** Either some bytes or the end of the answer. {@code broken} is the reason if the connection broke. */
    private record Piece(ByteBuffer bytes, boolean end, Optional<String> broken) {}

    static final String GZIP = "gzip";

    private static final int COMPRESSED_BUFFER_BYTES = 8192;

    private final BlockingQueue<Piece> pieces = new LinkedBlockingQueue<>();
    private final CompletableFuture<AsyncBody> body = new CompletableFuture<>();
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean ended;
    private boolean compressed;

    @Override
    public void consume(List<ByteBuffer> buffers, AsyncBody asyncBody) {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        for (ByteBuffer buffer : buffers) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            received.writeBytes(bytes);
        }
        pieces.add(new Piece(ByteBuffer.wrap(received.toByteArray()), false, Optional.empty()));
    }

    /** Starts reading, once the answer's headers have arrived. */
    void begin(HttpResponse<AsyncBody> response) {
        AsyncBody opened = response.body();
        compressed = response.headers("Content-Encoding").contains(GZIP);
        body.complete(opened);
        var _ = opened.done()
                .whenComplete((_, failure) -> pieces.add(new Piece(
                        ByteBuffer.allocate(0),
                        true,
                        failure == null ? Optional.empty() : Optional.of(failure.toString()))));
        opened.consume();
    }

    /**
     * Waits for the next line.
     *
     * @param deadline in {@link System#nanoTime}; after it the connection counts as dead
     * @return false if the API server has ended the watch
     * @throws WatchFailure if the connection broke or the deadline passed
     */
    public boolean hasMore(long deadline) throws InterruptedException, WatchFailure {
        do {
            while (current.hasRemaining()) {
                if (current.get(current.position()) != '\n') {
                    return true;
                }
                current.get();
            }
        } while (more(deadline));
        return false;
    }

    /** The present line, up to its line break, as {@link #bytes} gives it. */
    public InputStream line(long deadline) {
        return bytes(deadline, true);
    }

    /**
     * The answer as a stream of bytes.
     *
     * @param deadline in {@link System#nanoTime}. After it, or if the connection breaks, reading throws an
     *     {@code IOException}
     */
    public InputStream bytes(long deadline) throws IOException {
        InputStream sent = bytes(deadline, false);
        return compressed ? new GZIPInputStream(sent, COMPRESSED_BUFFER_BYTES) : sent;
    }

    private InputStream bytes(long deadline, boolean oneLine) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                try {
                    while (!current.hasRemaining()) {
                        if (!more(deadline)) {
                            return -1;
                        }
                    }
                } catch (WatchFailure e) {
                    throw new IOException(e.reason(), e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException("interrupted", e);
                }
                int count = Math.min(length, current.remaining());
                for (int i = 0; oneLine && i < count; i++) {
                    if (current.get(current.position() + i) == '\n') {
                        count = i;
                    }
                }
                if (count == 0 && length > 0) {
                    return -1;
                }
                current.get(target, offset, count);
                return count;
            }
        };
    }

    /** Closes the connection. */
    @Override
    public void close() {
        var _ = body.thenAccept(AsyncBody::cancel);
    }

    private boolean more(long deadline) throws InterruptedException, WatchFailure {
        if (ended) {
            return false;
        }
        long left = deadline - System.nanoTime();
        Piece piece = left < 0 ? null : pieces.poll(left, TimeUnit.NANOSECONDS);
        if (piece == null) {
            throw new WatchFailure("the answer did not end in time, so its connection was closed", false);
        }
        if (piece.broken().isPresent()) {
            throw new WatchFailure("the connection broke: " + piece.broken().get(), false);
        }
        ended = piece.end();
        current = piece.bytes();
        if (!ended) {
            body.join().consume();
        }
        return !ended;
    }
}
