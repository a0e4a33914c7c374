package com.gomomento.valkey.operator.mover.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** Reads replies, commands and plain bytes from one stream, through a buffer. For one thread at a time. */
public final class RespReader {
    private static final int LONGEST_LINE = 64 * 1024;
    private static final int DEEPEST = 32;
    private static final Reply OK = new Reply.Status("OK");
    private static final int LARGEST = Integer.MAX_VALUE - 16;

    private final InputStream in;
    private final byte[] buffer = new byte[64 * 1024];
    private int next;
    private int end;
    private long received;

    /** Creates a reader. The stream needs no buffer of its own. */
    public RespReader(InputStream in) {
        this.in = in;
    }

    /** Returns how many bytes have been consumed. */
    public long position() {
        return received - buffered();
    }

    /** Returns how many bytes can be consumed without reading from the stream. */
    public int buffered() {
        return end - next;
    }

    /** Reads one reply. An error is returned, not thrown. */
    public Reply reply() throws IOException {
        return reply(0);
    }

    private Reply reply(int depth) throws IOException {
        int type = type();
        return switch (type) {
            case '+' -> status();
            case '-' -> new Reply.Rejected(line());
            case ':' -> new Reply.Int(number());
            case '$' -> {
                long length = number();
                yield length < 0 ? new Reply.Nil() : new Reply.Bulk(bulk(length));
            }
            case '*' -> array(number(), depth);
            default -> throw notResp();
        };
    }

    private Reply status() throws IOException {
        if (buffered() >= 4 && buffer[next] == 'O' && buffer[next + 1] == 'K' && buffer[next + 2] == '\r') {
            next += 4;
            return OK;
        }
        return new Reply.Status(line());
    }

    private Reply array(long count, int depth) throws IOException {
        if (count < 0) {
            return new Reply.Nil();
        }
        if (depth > DEEPEST) {
            throw notResp();
        }
        List<Reply> items = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            items.add(reply(depth + 1));
        }
        return new Reply.Array(items);
    }

    /** Skips the comments of an append-only file. Returns false at its end. */
    public boolean hasCommand() throws IOException {
        while (true) {
            try {
                if (next == end) {
                    fill();
                }
            } catch (EOFException e) {
                return false;
            }
            if (buffer[next] != '#') {
                return true;
            }
            line();
        }
    }

    /** Reads one command of a replication stream: its name, then its arguments. */
    public byte[][] command() throws IOException {
        if (type() != '*') {
            throw notResp();
        }
        long count = number();
        if (count < 1) {
            throw notResp();
        }
        List<byte[]> words = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            if (take() != '$') {
                throw notResp();
            }
            words.add(bulk(number()));
        }
        return words.toArray(new byte[0][]);
    }

    /** Reads at least one plain byte, and returns how many; -1 at the end of the stream. */
    public int read(byte[] into, int offset, int length) throws IOException {
        if (next == end) {
            int count = in.read(into, offset, length);
            received += Math.max(count, 0);
            return count;
        }
        int count = Math.min(length, buffered());
        System.arraycopy(buffer, next, into, offset, count);
        next += count;
        return count;
    }

    /** Reads up to the next line feed, and returns the text without its line end. */
    String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = take(); b != '\n'; b = take()) {
            if (line.size() > LONGEST_LINE) {
                throw notResp();
            }
            if (b != '\r') {
                line.write(b);
            }
        }
        return line.toString(UTF_8);
    }

    /** A server that prepares a snapshot sends line feeds as signs of life. */
    private int type() throws IOException {
        int type = take();
        while (type == '\n') {
            type = take();
        }
        return type;
    }

    private long number() throws IOException {
        int b = take();
        boolean negative = b == '-';
        long value = 0;
        for (b = negative ? take() : b; b != '\r'; b = take()) {
            if (b < '0' || b > '9') {
                throw notResp();
            }
            value = value * 10 + (b - '0');
        }
        take();
        return negative ? -value : value;
    }

    private byte[] bulk(long length) throws IOException {
        if (length < 0 || length > LARGEST) {
            throw notResp();
        }
        byte[] value = new byte[(int) length];
        for (int filled = 0; filled < value.length; ) {
            if (next == end && value.length - filled < buffer.length) {
                fill();
            }
            int count = read(value, filled, value.length - filled);
            if (count < 0) {
                throw closed();
            }
            filled += count;
        }
        if (take() != '\r' || take() != '\n') {
            throw notResp();
        }
        return value;
    }

    private int take() throws IOException {
        if (next == end) {
            fill();
        }
        return buffer[next++] & 0xff;
    }

    private void fill() throws IOException {
        int count = in.read(buffer, 0, buffer.length);
        if (count <= 0) {
            throw closed();
        }
        next = 0;
        end = count;
        received += count;
    }

    static EOFException closed() {
        return new EOFException("the server closed the connection");
    }

    private static ProtocolException notResp() {
        return new ProtocolException("the server's answer is not RESP");
    }
}
