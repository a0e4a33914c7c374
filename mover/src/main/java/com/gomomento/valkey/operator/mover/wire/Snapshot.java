package com.gomomento.valkey.operator.mover.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.Objects;

/**
 * The RDB file that a server sends after {@code +FULLRESYNC}. The stream ends only where the server says that the file ends; a
 * connection that breaks earlier throws. The first read waits for the server's fork. Closing it leaves the connection open.
 */
public final class Snapshot extends InputStream {
    private static final int MARK = 40;
    private static final String MARKED = "$EOF:";

    private final RespReader reader;
    private final String replicationId;
    private final long offset;
    private final byte[] buffer = new byte[256 * 1024];
    private byte[] mark = new byte[0];
    private long remaining;
    private boolean begun;
    private boolean ended;
    private int next;
    private int end;

    Snapshot(RespReader reader, String replicationId, long offset) {
        this.reader = reader;
        this.replicationId = replicationId;
        this.offset = offset;
    }

    /** Returns the replication id to which {@link #offset} belongs. */
    public String replicationId() {
        return replicationId;
    }

    /** Returns the replication offset up to which the file has all writes. */
    public long offset() {
        return offset;
    }

    @Override
    public int read() throws IOException {
        return fill() ? buffer[next++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        Objects.checkFromIndexSize(from, length, into.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, available());
        System.arraycopy(buffer, next, into, from, count);
        next += count;
        return count;
    }

    /** The last bytes that came are held back, since they may be the beginning of the mark. */
    @Override
    public int available() {
        return Math.max(0, end - next - mark.length);
    }

    private boolean fill() throws IOException {
        if (!begun) {
            begin();
        }
        while (available() == 0 && !ended) {
            System.arraycopy(buffer, next, buffer, 0, end - next);
            end -= next;
            next = 0;
            int count = reader.read(buffer, end, (int) Math.min(buffer.length - end, remaining));
            if (count < 0) {
                throw RespReader.closed();
            }
            end += count;
            remaining -= count;
            // Nothing follows the mark until the replica acknowledges, so it can only be at the end.
            ended = mark.length == 0
                    ? remaining == 0
                    : end >= MARK && Arrays.equals(buffer, end - MARK, end, mark, 0, MARK);
        }
        return available() > 0;
    }

    private void begin() throws IOException {
        String line = Psync.nextLine(reader);
        if (line.startsWith(MARKED) && line.length() == MARKED.length() + MARK) {
            mark = line.substring(MARKED.length()).getBytes(US_ASCII);
            remaining = Long.MAX_VALUE;
        } else if (line.matches("\\$[1-9]\\d{0,17}")) {
            remaining = Long.parseLong(line.substring(1));
        } else {
            throw new ProtocolException("the server sent something else than a snapshot");
        }
        begun = true;
    }
}
