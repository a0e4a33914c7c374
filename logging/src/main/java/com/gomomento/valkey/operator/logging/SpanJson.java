package com.gomomento.valkey.operator.logging;

import java.util.Comparator;

/**
 * Writes spans as JSON. As in tracing-subscriber, fields are sorted by the bytes of their names, and {@code name} comes
 * last.
 */
final class SpanJson {

    /**
     * Compares code points, which gives the same order as UTF-8 bytes. Comparing Java strings would give another order
     * for characters above U+FFFF.
     */
    private static final Comparator<Span.SpanField> BY_NAME = (a, b) -> {
        int[] left = a.name().codePoints().toArray();
        int[] right = b.name().codePoints().toArray();
        return java.util.Arrays.compare(left, right);
    };

    private SpanJson() {}

    /** Returns the JSON object of a span. */
    static String of(Span span) {
        return JsonText.of(out -> {
            out.writeStartObject();
            for (Span.SpanField field : span.fields().stream().sorted(BY_NAME).toList()) {
                out.writeName(field.name());
                switch (field.value()) {
                    case FieldValue.Text(String text) -> out.writeString(text);
                    case FieldValue.Whole(long number) -> out.writeNumber(number);
                    case FieldValue.Real(double number) -> JsonText.value(out, number);
                    case FieldValue.Bool(boolean truth) -> out.writeBoolean(truth);
                }
            }
            out.writeStringProperty("name", span.name());
            out.writeEndObject();
        });
    }
}
