package com.gomomento.valkey.operator.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.slf4j.event.KeyValuePair;
import tools.jackson.core.JsonGenerator;

/**
 * Writes an event as one line of JSON in UTF-8. Its members are {@code timestamp}, {@code level}, {@code fields} and
 * {@code target}, and inside a span also {@code span} and {@code spans}.
 *
 * <p>Markers and the MDC are not written; use key-value pairs and spans instead.
 *
 * <p>The open spans are read from the calling thread, so the appender must be synchronous. This class is public for
 * applications that configure logback themselves. All others use {@link LogSetup}.
 */
public final class JsonLineEncoder extends EncoderBase<ILoggingEvent> {

    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final String REPLACEMENT = Character.toString(0xfffd);

    private final RustLogFilter filter;

    /** Creates an encoder that shows every span. */
    public JsonLineEncoder() {
        this(RustLogFilter.parse("trace", ignored -> {}));
    }

    /** Creates an encoder that shows only the spans that {@code filter} lets through. */
    public JsonLineEncoder(RustLogFilter filter) {
        this.filter = filter;
    }

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }

    /** Returns the line. If the event can't be written, the line says so and is still valid JSON. */
    @Override
    public byte[] encode(ILoggingEvent event) {
        try {
            return line(
                    event,
                    out -> fields(event, out),
                    Spans.current().view(filter).json());
        } catch (RuntimeException | Error e) {
            Consumer<JsonGenerator> failure = out -> out.writeStringProperty(
                            "message", "log event could not be written")
                    .writeStringProperty(ThrowableText.ERROR, e.getClass().getName());
            return line(event, failure, List.of());
        }
    }

    private static byte[] line(ILoggingEvent event, Consumer<JsonGenerator> fields, List<String> spans) {
        Instant instant = event.getInstant() == null ? Instant.ofEpochMilli(event.getTimeStamp()) : event.getInstant();
        return utf8(JsonText.of(out -> {
            out.writeStartObject();
            out.writeStringProperty("timestamp", TIMESTAMP.format(instant));
            out.writeStringProperty(
                    "level", LogbackLevels.toSlf4j(event.getLevel()).name());
            out.writeObjectPropertyStart("fields");
            fields.accept(out);
            out.writeEndObject();
            out.writeStringProperty("target", RustLogFilter.targetOf(event.getLoggerName()));
            if (!spans.isEmpty()) {
                out.writeName("span").writeRawValue(spans.getLast());
                out.writeArrayPropertyStart("spans");
                spans.forEach(out::writeRawValue);
                out.writeEndArray();
            }
            out.writeEndObject().writeRaw('\n');
        }));
    }

    /** Half of a surrogate pair becomes the replacement character, where the JDK would write a question mark. */
    private static byte[] utf8(String text) {
        boolean hasSurrogates = text.chars().anyMatch(unit -> Character.isSurrogate((char) unit));
        return (hasSurrogates ? text.replaceAll("\\p{Cs}", REPLACEMENT) : text).getBytes(StandardCharsets.UTF_8);
    }

    private static void fields(ILoggingEvent event, JsonGenerator out) {
        String message = message(event);
        if (message != null) {
            out.writeStringProperty("message", message);
        }
        List<KeyValuePair> pairs = event.getKeyValuePairs();
        int count = pairs == null ? 0 : pairs.size();
        for (int i = 0; i < count; i++) {
            KeyValuePair pair = pairs.get(i);
            if (isLastOfItsKey(pairs, i) && (message == null || !"message".equals(pair.key))) {
                JsonText.value(out.writeName(String.valueOf(pair.key)), pair.value);
            }
        }
        if (event.getThrowableProxy() != null) {
            if (!hasKey(pairs, ThrowableText.ERROR)) {
                out.writeStringProperty(ThrowableText.ERROR, ThrowableText.summary(event.getThrowableProxy()));
            }
            if (!hasKey(pairs, ThrowableText.STACKTRACE)) {
                out.writeStringProperty(ThrowableText.STACKTRACE, ThrowableText.stackTrace(event.getThrowableProxy()));
            }
        }
    }

    private static String message(ILoggingEvent event) {
        Object[] arguments = event.getArgumentArray();
        String message = event.getMessage();
        return message == null || arguments == null ? message : MessageText.fill(message, arguments);
    }

    /**
     * True if no later pair has the same key. Otherwise the JSON object would have the same name twice, and readers
     * handle that differently.
     */
    private static boolean isLastOfItsKey(List<KeyValuePair> pairs, int index) {
        String key = String.valueOf(pairs.get(index).key);
        for (int i = index + 1; i < pairs.size(); i++) {
            if (key.equals(String.valueOf(pairs.get(i).key))) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasKey(List<KeyValuePair> pairs, String key) {
        return pairs != null && pairs.stream().anyMatch(pair -> key.equals(pair.key));
    }
}
