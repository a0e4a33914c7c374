package com.gomomento.valkey.operator.valkey.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespTest {
    private static Reply read(String text) throws IOException {
        return Resp.read(
                new RespReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1))),
                StandardCharsets.ISO_8859_1);
    }

    @Test
    void everyByteOfAKeySurvives() throws IOException {
        String key = IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining());
        assertThat(read(new String(
                        Resp.encode(List.of(List.of(key, "")), StandardCharsets.ISO_8859_1),
                        StandardCharsets.ISO_8859_1)))
                .isEqualTo(new Reply.Items(List.of(new Reply.Text(key), new Reply.Text(""))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "+OK", "$5\r\nab", "$x\r\n", "$2000000000\r\n", "*-2\r\n", "*2\r\n:1\r\n", "HTTP/1.1 400\r\n"
            })
    void rubbishAndHalfAnswersFail(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(IOException.class);
    }
}
