package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.rdb.Crc64;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.task.Failure;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Checks the header, the end mark and the checksum of an RDB file while it is copied. It does not parse values. */
final class RdbCheck {
    private static final int HEAD = 9;

    /** The opcode that ends the file, and the checksum. */
    private static final int TAIL = 9;

    private final String pod;
    private final MessageDigest sha256 = Manifest.newDigest();
    private final byte[] head = new byte[HEAD];
    private final byte[] tail = new byte[TAIL];
    private long crc;
    private long bytes;

    RdbCheck(String pod) {
        this.pod = pod;
    }

    void add(byte[] block, int count) {
        if (bytes < HEAD) {
            System.arraycopy(block, 0, head, (int) bytes, Math.min(count, HEAD - (int) bytes));
        }
        int fresh = Math.min(count, TAIL);
        System.arraycopy(tail, fresh, tail, 0, TAIL - fresh);
        System.arraycopy(block, count - fresh, tail, TAIL - fresh, fresh);
        crc = Crc64.update(crc, block, 0, count);
        sha256.update(block, 0, count);
        bytes += count;
    }

    void end() {
        // Over bytes and their own checksum, this CRC is 0. With "rdbchecksum no", a server writes 0 in place of the
        // checksum.
        boolean unchecked = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getLong(1) == 0;
        if (bytes < HEAD + TAIL || !hasHeader() || tail[0] != (byte) 0xff || (crc != 0 && !unchecked)) {
            throw new Failure("the snapshot of pod " + pod + " arrived damaged; check its node and the network");
        }
    }

    boolean hasHeader() {
        return RdbReader.isHeader(header());
    }

    long bytes() {
        return bytes;
    }

    int version() {
        return Integer.parseInt(header().substring(HEAD - 3));
    }

    /** Returns the file's SHA-256. Only the first call is right, because it resets the digest. */
    String sha256() {
        return HexFormat.of().formatHex(sha256.digest());
    }

    private String header() {
        return new String(head, StandardCharsets.US_ASCII);
    }
}
