package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;

/**
 * A queue of bytes on disk, between one writing and one reading thread. A source drops a replica that reads slowly, so the mover
 * takes all that comes, however slow the target is. The files are unlinked, so they vanish with the process. Each is freed
 * once it is read.
 */
final class Spool extends InputStream {
    private static final int SEGMENT = 16 * 1024 * 1024;

    private final Path folder;
    private final int segmentBytes;
    private final Deque<FileChannel> segments = new ArrayDeque<>();
    private long written;
    private long read;
    private boolean ended;
    private boolean closed;

    Spool() {
        this(Path.of(System.getProperty("java.io.tmpdir")), SEGMENT);
    }

    Spool(Path folder, int segmentBytes) {
        this.folder = folder;
        this.segmentBytes = segmentBytes;
    }

    synchronized void append(byte[] bytes, int length) {
        try {
            for (int done = 0; done < length && !closed; ) {
                int at = (int) (written % segmentBytes);
                if (at == 0) {
                    segments.add(FileChannel.open(
                            folder.resolve("spool-" + UUID.randomUUID()),
                            StandardOpenOption.CREATE_NEW,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE));
                }
                int count = segments.getLast()
                        .write(ByteBuffer.wrap(bytes, done, Math.min(length - done, segmentBytes - at)), at);
                done += count;
                written += count;
            }
            notifyAll();
        } catch (IOException e) {
            throw new Failure(
                    "the mover can't keep what the source sends in " + folder + " (" + e.getMessage()
                            + "); its Kubernetes node needs free disk space for the source's snapshot",
                    e);
        }
    }

    /** Says that nothing more will be appended. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    synchronized long written() {
        return written;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** Waits without a deadline. The writer has a deadline, and the spool is closed when the writer fails. */
    @Override
    public synchronized int read(byte[] into, int offset, int length) throws IOException {
        try {
            while (read == written && !ended && !closed && length > 0) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        if (closed) {
            throw new IOException("the spool is closed");
        }
        if (length == 0 || read == written) {
            return length == 0 ? 0 : -1;
        }
        int at = (int) (read % segmentBytes);
        int wanted = (int) Math.min(Math.min(length, segmentBytes - at), written - read);
        int count = segments.getFirst().read(ByteBuffer.wrap(into, offset, wanted), at);
        read += count;
        if (at + count == segmentBytes) {
            segments.removeFirst().close();
        }
        return count;
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        while (!segments.isEmpty()) {
            try {
                segments.removeFirst().close();
            } catch (IOException e) {
                // Nobody will read the file.
            }
        }
    }
}
