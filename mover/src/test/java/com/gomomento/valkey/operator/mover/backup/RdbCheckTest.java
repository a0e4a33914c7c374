package com.gomomento.valkey.operator.mover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.rdb.Crc64;
import com.gomomento.valkey.operator.mover.task.Failure;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RdbCheckTest {
    private final Random random = new Random(7);

    private byte[] file(String header) {
        byte[] body = new byte[100];
        random.nextBytes(body);
        ByteBuffer file = ByteBuffer.allocate(118).order(ByteOrder.LITTLE_ENDIAN);
        file.put(header.getBytes(StandardCharsets.US_ASCII)).put(body).put((byte) 0xff);
        return file.putLong(Crc64.update(0, file.array(), 0, 110)).array();
    }

    private RdbCheck check(byte[] file) {
        RdbCheck check = new RdbCheck("pod");
        for (int at = 0, count; at < file.length; at += count) {
            count = Math.min(1 + random.nextInt(20), file.length - at);
            check.add(Arrays.copyOfRange(file, at, at + count), count);
        }
        check.end();
        return check;
    }

    @Test
    void aWholeFilePassesInAnyBlocksAndWithoutAChecksum() {
        for (int i = 0; i < 100; i++) {
            assertThat(check(file("VALKEY080")).version()).isEqualTo(80);
        }
        byte[] unchecked = file("REDIS0011");
        Arrays.fill(unchecked, 110, 118, (byte) 0);
        assertThat(check(unchecked).version()).isEqualTo(11);
    }

    @Test
    void noCutOrChangedFilePasses() {
        byte[] file = file("REDIS0011");
        for (int at = 0; at < file.length; at++) {
            byte[] cut = Arrays.copyOf(file, at);
            byte[] changed = file.clone();
            changed[at] ^= (byte) (1 << random.nextInt(8));
            assertThatThrownBy(() -> check(cut)).isInstanceOf(Failure.class);
            assertThatThrownBy(() -> check(changed)).isInstanceOf(Failure.class);
        }
    }
}
