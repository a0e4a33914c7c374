package com.gomomento.valkey.operator.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Installs logging with a filter and keeps the output. */
final class LogCapture {

    private static final ObjectMapper STRICT = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    static LogCapture install(String rustLog) {
        LogCapture capture = new LogCapture();
        LogSetup.install(rustLog, new PrintStream(capture.out), new PrintStream(capture.err));
        return capture;
    }

    String err() {
        return decode(err.toByteArray());
    }

    /** Parses the lines. Each must be valid UTF-8 and one JSON object without duplicate names. */
    List<JsonNode> lines() {
        return parse(out.toByteArray());
    }

    /** Returns the line, if there is exactly one. */
    JsonNode line() {
        List<JsonNode> lines = lines();
        assertThat(lines).hasSize(1);
        return lines.getFirst();
    }

    List<String> messages() {
        return lines().stream()
                .map(line -> line.at("/fields/message").asString())
                .toList();
    }

    static List<JsonNode> parse(byte[] output) {
        String text = decode(output);
        assertThat(text)
                .satisfiesAnyOf(t -> assertThat(t).isEmpty(), t -> assertThat(t).endsWith("\n"));
        return text.lines().map(LogCapture::parse).toList();
    }

    private static JsonNode parse(String line) {
        try {
            return STRICT.readTree(line);
        } catch (JacksonException e) {
            throw new AssertionError("not one JSON object: " + line, e);
        }
    }

    private static String decode(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
