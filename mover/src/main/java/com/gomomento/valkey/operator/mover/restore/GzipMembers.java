package com.gomomento.valkey.operator.mover.restore;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Unpacks all members of a gzip file (RFC 1952). The JDK's own stream ends in silence at a member whose header is damaged or cut off, and
 * the rest of the file would be missing. Like {@code gzip -t}, this one allows only zeros after the last member.
 */
final class GzipMembers extends InputStream {

    private static final int MAGIC_AND_METHOD = 0x088B1F;
    private static final int HEADER_CHECKSUM = 2;
    private static final int EXTRA = 4;
    private static final int NAME = 8;
    private static final int COMMENT = 16;
    private static final int KNOWN_FLAGS = 31;

    private final InputStream in;
    private final ByteBuffer packed = ByteBuffer.allocate(64 << 10).limit(0);
    private final Inflater inflater = new Inflater(true);
    private final CRC32 checksum = new CRC32();
    private boolean inMember;

    GzipMembers(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (true) {
            if (!inMember && !beginMember()) {
                return -1;
            }
            int count = inflate(into, offset, length);
            checksum.update(into, offset, count);
            if (inflater.finished()) {
                endMember();
            }
            if (count > 0) {
                return count;
            }
        }
    }

    private int inflate(byte[] into, int offset, int length) throws IOException {
        // Even a member without content has bytes left, because its checksum follows.
        need();
        inflater.setInput(packed);
        try {
            return inflater.inflate(into, offset, length);
        } catch (DataFormatException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Reads a header. Returns false at the end of the file. */
    private boolean beginMember() throws IOException {
        boolean padded = false;
        for (; hasMore() && packed.get(packed.position()) == 0; packed.get()) {
            padded = true;
        }
        if (!hasMore()) {
            return false;
        }
        checksum.reset();
        if (padded || number(3) != MAGIC_AND_METHOD) {
            throw new IOException("other data follows its last member");
        }
        long flags = number(1);
        require(flags <= KNOWN_FLAGS, "a header has unknown flags");
        number(6);
        for (long left = (flags & EXTRA) == 0 ? 0 : number(2); left > 0; left--) {
            number(1);
        }
        for (int text : new int[] {NAME, COMMENT}) {
            for (boolean more = (flags & text) != 0; more; ) {
                more = number(1) != 0;
            }
        }
        long ofHeader = checksum.getValue() & 0xFFFF;
        require((flags & HEADER_CHECKSUM) == 0 || number(2) == ofHeader, "the checksum of a header is wrong");
        checksum.reset();
        inflater.reset();
        inMember = true;
        return true;
    }

    private void endMember() throws IOException {
        long ofContent = checksum.getValue();
        require(
                number(4) == ofContent && number(4) == (inflater.getBytesWritten() & 0xFFFFFFFFL),
                "its checksum is wrong");
        inMember = false;
    }

    /** Reads a number whose lowest byte comes first. */
    private long number(int bytes) throws IOException {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            need();
            int next = packed.get() & 0xFF;
            checksum.update(next);
            number |= (long) next << (8 * i);
        }
        return number;
    }

    private void need() throws IOException {
        require(hasMore(), "it breaks off");
    }

    private boolean hasMore() throws IOException {
        if (!packed.hasRemaining()) {
            packed.clear().limit(Math.max(0, in.read(packed.array())));
        }
        return packed.hasRemaining();
    }

    private static void require(boolean sound, String otherwise) throws IOException {
        if (!sound) {
            throw new IOException(otherwise);
        }
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        in.close();
    }
}
