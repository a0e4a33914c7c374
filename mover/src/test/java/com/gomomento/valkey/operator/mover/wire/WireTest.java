package com.gomomento.valkey.operator.mover.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WireTest {
    private static final String MARK = "0123456789abcdef0123456789abcdef01234567";

    /** Gives its bytes in pieces of random sizes, as a network does. */
    private static RespReader inPieces(byte[] bytes, Random random) {
        int largest = 1 << random.nextInt(20);
        return new RespReader(new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, 1 + random.nextInt(largest)));
            }
        });
    }

    private static RespReader reader(String text) {
        return new RespReader(new ByteArrayInputStream(text.getBytes(ISO_8859_1)));
    }

    private static byte[] noise(Random random) {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(19))];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void readsTheCommandsThatWereWrittenAndCountsTheirBytes() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            byte[][] words = Stream.generate(() -> noise(random))
                    .limit(1 + random.nextInt(12))
                    .toArray(byte[][]::new);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            RespWriter writer = new RespWriter(out).begin(words.length);
            for (byte[] word : words) {
                writer.word(word);
            }
            writer.flush();

            RespReader reader = inPieces(out.toByteArray(), random);

            assertThat(Arrays.deepEquals(reader.command(), words))
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(reader.position()).isEqualTo(out.size());
        }
    }

    @Test
    void readsEachKindOfReply() throws IOException {
        List<Reply> items = Reply.read(
                        reader("*7\r\n+OK\r\n+OKAY\r\n:-12\r\n$-1\r\n*-1\r\n$2\r\n\r\n\r\n-OOM full\r\n"))
                .items();

        assertThat(items.subList(0, 5))
                .containsExactly(
                        new Reply.Status("OK"),
                        new Reply.Status("OKAY"),
                        new Reply.Int(-12),
                        new Reply.Nil(),
                        new Reply.Nil());
        assertThat(items.get(5).text()).isEqualTo("\r\n");
        assertThatThrownBy(items.get(6)::text)
                .isInstanceOfSatisfying(
                        ServerError.class, e -> assertThat(e.code()).isEqualTo("OOM"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 400\r\n", ":1x\r\n", "$1\r\nab\r\n", "$99999999999\r\n"})
    void refusesWhatIsNotResp(String text) {
        assertThatThrownBy(() -> Reply.read(reader(text))).isInstanceOf(ProtocolException.class);
    }

    /** A snapshot that ended quietly where the connection broke would be taken for a whole one. */
    @Test
    void aSnapshotEndsAtItsMarkOrLengthAndNowhereElse() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            String file = "REDIS" + MARK.substring(1) + new String(noise(random), ISO_8859_1);
            String sent =
                    seed % 2 == 0 ? "\n\n$EOF:" + MARK + "\r\n" + file + MARK : "\n$" + file.length() + "\r\n" + file;
            byte[] whole = sent.getBytes(ISO_8859_1);
            byte[] cut = Arrays.copyOf(whole, whole.length - 1 - random.nextInt(60) % whole.length % 45);

            assertThat(new Snapshot(inPieces(whole, random), "id", 0).readAllBytes())
                    .as("seed %d", seed)
                    .isEqualTo(file.getBytes(ISO_8859_1));
            assertThatThrownBy(new Snapshot(inPieces(cut, random), "id", 0)::readAllBytes)
                    .isInstanceOf(EOFException.class);
        }
    }

    @Test
    void leavesTheWritesBehindASnapshotWithALength() throws IOException {
        RespReader reader = reader("$3\r\nabc*1\r\n$4\r\nPING\r\n");

        assertThat(new Snapshot(reader, "id", 0).readAllBytes()).asString().isEqualTo("abc");
        assertThat(reader.command()[0]).asString().isEqualTo("PING");
    }

    @Test
    void aWriteEndsWhenThePeerDoesNotRead() throws IOException {
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Connection connection = Connection.open(
                        new Endpoint(
                                deaf.getInetAddress().getHostAddress(),
                                deaf.getLocalPort(),
                                Optional.empty(),
                                Optional.empty()),
                        Duration.ofSeconds(10))) {
            connection.timeout(Duration.ofMillis(50));
            byte[] word = new byte[1 << 20];

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1000; i++) {
                            connection.send(word);
                        }
                    })
                    .hasMessage("Write timed out");
        }
    }

    @ParameterizedTest
    @CsvSource({"123456789,12739", "foo,12182", "a{foo}b{c},12182", "{foo}},12182", "'',0", "foo{}{bar},8363"})
    void findsTheSlotOfAKey(String key, int slot) {
        assertThat(KeySlot.of(key.getBytes(UTF_8))).isEqualTo(slot);
    }

    @Test
    void readsClusterNodes() throws IOException {
        ClusterNodes view = ClusterNodes.parse("""
                a ::1:6379@16379,a.example,tls-port=0 myself,master - 0 0 7 connected 0-5 9 [9->-%1$s] [12-<-%1$s]
                b :0@0 slave,noaddr a 0 0 7 disconnected
                """.formatted("b".repeat(40)));

        assertThat(view.myself().ip()).contains("::1");
        assertThat(view.myself().hostname()).contains("a.example");
        assertThat(view.myself().slots()).hasToString("0-5,9");
        assertThat(view.myself().open()).hasToString("9,12");
        assertThat(view.nodes().getLast().primary()).contains("a");
        assertThatThrownBy(() -> ClusterNodes.parse("a b")).isInstanceOf(ProtocolException.class);
    }
}
