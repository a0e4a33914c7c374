package com.gomomento.valkey.operator.mover.rdb;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Collects the bytes of one value after another. It grows in chunks as bytes arrive, so a value is never held twice and a stated length
 * allocates nothing.
 */
final class Payload {

    /** The format's version and the checksum. */
    static final int FOOTER_BYTES = 10;

    private static final int CHUNK = 1 << 16;

    /** More than a value has that is sent whole because it is small. */
    private static final long LARGE = 2 << 20;

    private final List<byte[]> chunks = new ArrayList<>(List.of(new byte[256]));
    private final byte[] scratch = new byte[FOOTER_BYTES];
    private final long limit;
    private ReentrantLock largeValue = new ReentrantLock();
    private long size;
    private boolean keeping;
    private int generation;

    Payload(long limit) {
        this.limit = limit;
    }

    void holdLargeValuesWith(ReentrantLock shared) {
        largeValue = shared;
    }

    /** Waits until this many bytes of the present value may be in memory. */
    void reserve(long bytes) {
        if (bytes > LARGE && !largeValue.isHeldByCurrentThread()) {
            largeValue.lock();
        }
    }

    /** Forgets the last value, and lets another reader hold a large one. */
    void drop() {
        if (chunks.size() > 1) {
            chunks.subList(1, chunks.size()).clear();
        }
        generation++;
        if (largeValue.isHeldByCurrentThread()) {
            largeValue.unlock();
        }
    }

    /** Begins a value after {@link #drop}. Unless {@code keep}, it is only measured. */
    void begin(int type, boolean keep) {
        chunks.getFirst()[0] = (byte) type;
        size = 1;
        keeping = keep;
    }

    long size() {
        return size;
    }

    long limit() {
        return limit;
    }

    boolean isKept() {
        return keeping;
    }

    /** Hands the bytes over to a reader, and holds none afterwards. */
    Input release() {
        List<InputStream> parts = new ArrayList<>();
        chunks.forEach(chunk -> parts.add(new ByteArrayInputStream(chunk)));
        chunks.clear();
        chunks.add(new byte[256]);
        keeping = false;
        return new Input(new SequenceInputStream(Collections.enumeration(parts)), new Payload(0));
    }

    int generation() {
        return generation;
    }

    void add(byte[] bytes, int from, int to) throws RdbException {
        if (!keeping) {
            size += to - from;
            return;
        }
        if (size + (to - from) + FOOTER_BYTES > limit) {
            throw RdbException.unsupported("a value of more than " + limit
                    + " bytes, which is the most that proto-max-bulk-len and the mover's memory allow");
        }
        for (int at = from; at < to; ) {
            int index = (int) (size / CHUNK);
            int offset = (int) (size % CHUNK);
            if (index == chunks.size()) {
                reserve(size);
                chunks.add(new byte[CHUNK]);
            }
            int count = Math.min(to - at, CHUNK - offset);
            if (offset + count > chunks.get(index).length) {
                chunks.set(index, Arrays.copyOf(chunks.get(index), Math.min(CHUNK, 2 * (offset + count))));
            }
            System.arraycopy(bytes, at, chunks.get(index), offset, count);
            at += count;
            size += count;
        }
    }

    /** Adds a length in its form of 32 bits, which {@link #changeLength} can overwrite. */
    void addLength(int length) throws RdbException {
        scratch[0] = (byte) 0x80;
        for (int i = 1; i <= 4; i++) {
            scratch[i] = (byte) (length >>> (32 - 8 * i));
        }
        add(scratch, 0, 5);
    }

    void changeLength(long position, int length) {
        for (int i = 1; keeping && i <= 4; i++) {
            chunks.get((int) ((position + i) / CHUNK))[(int) ((position + i) % CHUNK)] =
                    (byte) (length >>> (32 - 8 * i));
        }
    }

    void addString(byte[] text) throws RdbException {
        addLength(text.length);
        add(text, 0, text.length);
    }

    void addMillis(long millis) throws RdbException {
        putLittleEndian(0, millis);
        add(scratch, 0, 8);
    }

    void writeTo(OutputStream out, int format) throws IOException {
        if (!keeping) {
            throw new IllegalStateException("the value was only measured");
        }
        long crc = 0;
        for (int i = 0; i < chunks.size(); i++) {
            int count = (int) Math.min(CHUNK, size - (long) i * CHUNK);
            crc = Crc64.update(crc, chunks.get(i), 0, count);
            out.write(chunks.get(i), 0, count);
        }
        scratch[0] = (byte) format;
        scratch[1] = 0;
        putLittleEndian(2, Crc64.update(crc, scratch, 0, 2));
        out.write(scratch, 0, FOOTER_BYTES);
    }

    private void putLittleEndian(int at, long number) {
        for (int i = 0; i < 8; i++) {
            scratch[at + i] = (byte) (number >>> (8 * i));
        }
    }
}
