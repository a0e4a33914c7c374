package com.gomomento.valkey.operator.mover.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code gzip -t} and {@code zstd -t} refuse is refused, and what they accept is read. */
class UnpackingTest {

    private static final byte[] FIRST = "the first part, ".repeat(40).getBytes(UTF_8);
    private static final byte[] SECOND = "the second".getBytes(UTF_8);
    private static final RestoreFile FILE =
            new RestoreFile("a", "a", 0, SlotSet.ALL, Optional.empty(), Optional.empty(), Optional.empty(), false);

    private static byte[] pack(String format, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        // The largest window that zstd reads without being told to.
        try (OutputStream out = format.equals("gzip")
                ? new GZIPOutputStream(bytes)
                : new ZstdOutputStreamNoFinalizer(bytes).setLong(27).setChecksum(true)) {
            out.write(content);
            out.flush();
        }
        return bytes.toByteArray();
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        Stream.of(parts).forEach(whole::writeBytes);
        return whole.toByteArray();
    }

    private static byte[] unpack(byte[] file) throws IOException {
        try (InputStream in = Unpacking.of(new ByteArrayInputStream(file), FILE)) {
            return in.readAllBytes();
        }
    }

    private static void assertRefused(byte[] file) {
        assertThatThrownBy(() -> unpack(file), "%d bytes", file.length).hasMessageContaining("can't be unpacked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aFileMayEndOnlyAfterAWholePart(String format) throws IOException {
        byte[] first = pack(format, FIRST);
        byte[] whole = joined(first, pack(format, SECOND));

        assertThat(unpack(whole)).isEqualTo(joined(FIRST, SECOND));
        assertThat(unpack(joined(first, pack(format, new byte[0]), first))).isEqualTo(joined(FIRST, FIRST));
        for (int length = 4; length < whole.length; length++) {
            if (length != first.length) {
                assertRefused(Arrays.copyOf(whole, length));
            }
        }
        assertRefused(joined(first, SECOND));
        whole[first.length]++;
        assertRefused(whole);
    }

    @Test
    void gzipAllowsZerosAtTheEndAndAllFieldsOfAHeader() throws IOException {
        byte[] plain = pack("gzip", FIRST);
        byte[] header = HexFormat.of().parseHex("1f8b081e000000000003" + "02004142" + "6e00" + "6300");
        CRC32 sum = new CRC32();
        sum.update(header);
        byte[] ofHeader = {(byte) sum.getValue(), (byte) (sum.getValue() >> 8)};

        assertThat(unpack(joined(header, ofHeader, Arrays.copyOfRange(plain, 10, plain.length), new byte[512])))
                .isEqualTo(FIRST);
        assertRefused(joined(plain, new byte[1], plain));
        plain[plain.length - 5]++;
        assertRefused(plain);
    }

    @Test
    void zstdMayBeginWithAFrameToSkip() throws IOException {
        byte[] skipped = HexFormat.of().parseHex("502a4d18" + "02000000" + "ffff");

        assertThat(unpack(joined(skipped, pack("zstd", FIRST), skipped))).isEqualTo(FIRST);
    }

    @Test
    void theOwnPackingOfValkeyIsNotCalledDamaged() {
        assertThatThrownBy(() -> unpack("VCS\1\1".getBytes(UTF_8))).hasMessageContaining("rdbcompression");
    }
}
