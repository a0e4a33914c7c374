package com.gomomento.valkey.operator.valkey.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the parts of replies, whole commands and plain bytes in RESP 2 from one stream, through a buffer. For one thread at a time. It throws
 * {@link EOFException} if the stream ends too early, and {@link ProtocolException} for anything that is not RESP.
 */
public final class RespReader {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int LONGEST_LINE = 64 * 1024;
    private static final int LARGEST = Integer.MAX_VALUE - 16;

    private final InputStream in;
    private final byte[] buffer;
    private int next;
    private int end;
    private long received;

    /** Creates a reader for much data. The stream needs no buffer of its own. */
    public RespReader(InputStream in) {
        this(in, BUFFER_BYTES);
    }

    /** Creates a reader with a buffer of this size. */
    public RespReader(InputStream in, int bufferBytes) {
        this.in = in;
        this.buffer = new byte[bufferBytes];
    }

    /** Returns how many bytes have been consumed. */
    public long position() {
        return received - buffered();
    }

    /** Returns how many bytes can be consumed without reading from the stream. */
    public int buffered() {
        return end - next;
    }

    /** Skips the rest of {@code +OK} if that is in the buffer, and returns whether it was. Most replies to a pipeline of writes are this one. */
    public boolean skipsOk() {
        boolean ok = buffered() >= 4 && buffer[next] == 'O' && buffer[next + 1] == 'K' && buffer[next + 2] == '\r';
        if (ok) {
            next += 4;
        }
        return ok;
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

    /** Reads a line of at most 64 KiB in UTF-8. */
    public String line() throws IOException {
        return line(LONGEST_LINE, UTF_8);
    }

    /** Reads up to the next line feed, and returns the text without its line end. */
    public String line(int mostBytes, Charset charset) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = take(); b != '\n'; b = take()) {
            if (line.size() > mostBytes) {
                throw notResp();
            }
            if (b != '\r') {
                line.write(b);
            }
        }
        return line.toString(charset);
    }

    /** Reads the first byte of a value. Before it, a server that prepares a snapshot sends line feeds as signs of life. */
    public int type() throws IOException {
        int type = take();
        while (type == '\n') {
            type = take();
        }
        return type;
    }

    /** Reads the rest of a line that has an integer or a length. */
    public long number() throws IOException {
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

    /** Reads a string of this length, with its line end. It allocates all of it at once. */
    public byte[] bulk(long length) throws IOException {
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

    /** Returns the error for a stream that has ended too early. */
    public static EOFException closed() {
        return new EOFException("the server closed the connection");
    }

    /** Returns the error for bytes that no server sends. */
    public static ProtocolException notResp() {
        return new ProtocolException("the server's answer is not RESP");
    }
}
