package com.gomomento.valkey.operator.kubernetes.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads JSON into maps and lists, and writes it. Nothing is read into typed models, because only {@link JsonReader} keeps an
 * object within its {@link DecodeLimits}.
 */
public final class Json {

    private static final JsonFactory FACTORY = new JsonFactory();

    private Json() {}

    /**
     * Reads one JSON object.
     *
     * @throws IOException if the text is not a JSON object
     */
    public static Map<String, Object> read(byte[] text) throws IOException {
        return JsonReader.object(new ByteArrayInputStream(text), DecodeLimits.USUAL)
                .fields();
    }

    /**
     * Writes maps in key order, so that equal values give equal bytes. Nulls are written, because a merge patch removes
     * a field with a null.
     */
    public static byte[] write(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            write(generator, value);
        }
        return bytes.toByteArray();
    }

    /** Like {@link #write(Object)}, but returns a string. */
    public static String text(Object value) {
        return new String(write(value), StandardCharsets.UTF_8);
    }

    private static void write(JsonGenerator generator, Object value) {
        switch (value) {
            case null -> generator.writeNull();
            case Map<?, ?> map -> writeObject(generator, map);
            case List<?> list -> writeArray(generator, list);
            case String text -> generator.writeString(text);
            case Boolean flag -> generator.writeBoolean(flag);
            case Integer number -> generator.writeNumber(number);
            case Long number -> generator.writeNumber(number);
            case Double number -> generator.writeNumber(number);
            default -> throw new IllegalArgumentException("no JSON for " + value.getClass());
        }
    }

    private static void writeArray(JsonGenerator generator, List<?> elements) {
        generator.writeStartArray();
        for (Object element : elements) {
            write(generator, element);
        }
        generator.writeEndArray();
    }

    private static void writeObject(JsonGenerator generator, Map<?, ?> fields) {
        SortedMap<String, Object> sorted = new TreeMap<>();
        fields.forEach((name, value) -> sorted.put(String.valueOf(name), value));
        generator.writeStartObject();
        for (Map.Entry<String, Object> field : sorted.entrySet()) {
            generator.writeName(field.getKey());
            write(generator, field.getValue());
        }
        generator.writeEndObject();
    }
}
