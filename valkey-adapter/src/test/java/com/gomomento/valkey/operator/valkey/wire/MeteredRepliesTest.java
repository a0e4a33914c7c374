package com.gomomento.valkey.operator.valkey.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever bytes a server sends, the reader either refuses them or builds no more than the budget from them. */
class MeteredRepliesTest {

    private static final List<String> LIST = List.of("ACL", "LIST");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<String> PIECES = List.of(
            "\r\n",
            "\r",
            "\n",
            "*",
            "$",
            "+",
            "-",
            ":",
            "-1",
            "0",
            "1",
            "7",
            "199999",
            "4194304",
            "2147483648",
            "99999999999999999999",
            "*1\r\n",
            "%1\r\n",
            "\0");

    private final NamespaceShares shares = new NamespaceShares();

    private ReplyBudget budget(String ip, Duration limit) {
        return new ReplyBudget(List.of(List.of("PING"), LIST), shares.of(ip), limit);
    }

    private static InputStream metered(String bytes, ReplyBudget budget) {
        MeteredReplies replies = new MeteredReplies(new ByteArrayInputStream(bytes.getBytes(ISO_8859_1)));
        replies.chargeTo(budget);
        return replies;
    }

    private void pass(String bytes) throws IOException {
        try (ReplyBudget budget = budget("", LIMIT)) {
            assertThat(new String(metered(bytes, budget).readAllBytes(), ISO_8859_1))
                    .isEqualTo(bytes);
        }
    }

    @Test
    void aReplyIsRefusedForWhatItAnnounces() {
        assertThatThrownBy(() -> pass("+PONG\r\n*2\r\n$73400320\r\n"))
                .hasMessage("its reply to ACL LIST exceeds the operator's limit of 4 MiB");
        assertThatThrownBy(() -> pass("*2\r\n*150000\r\n*150000\r\n"))
                .hasMessage("its reply to PING exceeds the operator's limit of 200000 values");
        assertThatThrownBy(() -> pass("+" + "x".repeat(5 << 20))).isInstanceOf(ReplyBudget.Exceeded.class);
        assertThatThrownBy(() -> pass("*1\r\n".repeat(9))).hasMessageContaining("not a valkey-server");
    }

    @Test
    void aLargeReplyThatNeverEndsDelaysOnlyItsOwnNamespace() throws IOException {
        shares.assign("loud", Set.of(), Set.of("a", "b"));
        shares.assign("quiet", Set.of(), Set.of("c"));
        try (ReplyBudget endless = budget("a", LIMIT);
                ReplyBudget beside = budget("b", Duration.ZERO);
                ReplyBudget elsewhere = budget("c", Duration.ZERO)) {
            endless.charge(1 << 20, 1);
            assertThatThrownBy(() -> beside.charge(1 << 20, 1)).hasMessageContaining("other large replies");
            assertThatNoException().isThrownBy(() -> elsewhere.charge(1 << 20, 1));
        }
        try (ReplyBudget later = budget("b", Duration.ZERO)) {
            assertThatNoException().isThrownBy(() -> later.charge(1 << 20, 1));
        }
    }

    @Test
    void drawnRepliesAreReadAsTheyWereWritten() throws IOException {
        for (int seed = 0; seed < 2000; seed++) {
            StringBuilder bytes = new StringBuilder();
            Reply written = draw(new Random(seed), 0, bytes);
            try (ReplyBudget budget = budget("", LIMIT)) {
                assertThat(Resp.read(new RespReader(metered(bytes.toString(), budget), 8192), ISO_8859_1))
                        .as("seed %d", seed)
                        .isEqualTo(written);
            }
        }
    }

    @Test
    void damagedRepliesAreRefusedOrReadWithinTheirSize() {
        int refused = 0;
        for (int seed = 0; seed < 20_000; seed++) {
            Random random = new Random(seed);
            StringBuilder bytes = new StringBuilder();
            draw(random, 0, bytes);
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                int at = random.nextInt(bytes.length() + 1);
                bytes.replace(at, at + random.nextInt(3), PIECES.get(random.nextInt(PIECES.size())));
            }
            try (ReplyBudget budget = budget("", LIMIT)) {
                assertThat(size(Resp.read(new RespReader(metered(bytes.toString(), budget), 8192), ISO_8859_1)))
                        .as("seed %d", seed)
                        .isLessThan(bytes.length());
            } catch (IOException e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(5_000, 19_000);
    }

    private static int size(Reply reply) {
        return 1
                + switch (reply) {
                    case Reply.Text(String text) -> text.length();
                    case Reply.Refusal(String words) -> words.length();
                    case Reply.Items(List<Reply> items) ->
                        items.stream().mapToInt(MeteredRepliesTest::size).sum();
                };
    }

    private static Reply draw(Random random, int depth, StringBuilder bytes) {
        int kind = random.nextInt(depth < 5 ? 6 : 4);
        String text = switch (kind) {
            case 0 -> Long.toString(random.nextLong());
            case 1 -> "ERR " + random.nextInt();
            case 2 -> "";
            default -> PIECES.get(random.nextInt(PIECES.size())).repeat(random.nextInt(4));
        };
        if (kind < 4) {
            bytes.append(List.of(":", "-", "$-1", "$" + text.length() + "\r\n").get(kind))
                    .append(text)
                    .append("\r\n");
            return kind == 1 ? new Reply.Refusal(text) : new Reply.Text(text);
        }
        int count = random.nextInt(4);
        bytes.append('*').append(count).append("\r\n");
        return new Reply.Items(Stream.generate(() -> draw(random, depth + 1, bytes))
                .limit(count)
                .toList());
    }
}
