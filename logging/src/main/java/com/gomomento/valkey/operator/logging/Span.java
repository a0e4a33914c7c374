package com.gomomento.valkey.operator.logging;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.event.Level;

/**
 * A piece of work that log lines belong to, for instance the reconciling of one object.
 *
 * @param name the kind of work, a constant such as {@code reconciling object}
 * @param target the module path, for instance {@code operator::controller}. As in the name of a logger, a dot stands for {@code ::}
 * @param level a filter below this level hides the span, but not the events inside
 * @param fields in the given order. Names are unique and not empty. {@code name} is reserved, because the log line uses
 *     it
 */
public record Span(String name, String target, Level level, List<SpanField> fields) {

    /**
     * One field of a span.
     *
     * @param name not empty
     * @param value with a type, see {@link FieldValue}
     */
    public record SpanField(String name, FieldValue value) {
        /** Checks that the name is neither empty nor {@code name}. */
        public SpanField {
            if (name.isEmpty() || name.equals("name")) {
                throw new IllegalArgumentException(
                        "span field name is \"" + name + "\", allowed is any but \"\" and \"name\"");
            }
        }
    }

    /** Checks that no field name occurs twice. */
    public Span {
        target = RustLogFilter.targetOf(target);
        fields = List.copyOf(fields);
        Set<String> seen = new HashSet<>();
        for (SpanField field : fields) {
            if (!seen.add(field.name())) {
                throw new IllegalArgumentException("span field name \"" + field.name() + "\" occurs twice");
            }
        }
    }

    /** A span without fields. */
    public static Span of(Level level, String target, String name) {
        return new Span(name, target, level, List.of());
    }

    /** This span with one more text field. */
    public Span with(String field, String value) {
        return with(new SpanField(field, new FieldValue.Text(value)));
    }

    /** This span with one more whole-number field. */
    public Span with(String field, long value) {
        return with(new SpanField(field, new FieldValue.Whole(value)));
    }

    /** This span with one more floating-point field. */
    public Span with(String field, double value) {
        return with(new SpanField(field, new FieldValue.Real(value)));
    }

    /** This span with one more boolean field. */
    public Span with(String field, boolean value) {
        return with(new SpanField(field, new FieldValue.Bool(value)));
    }

    private Span with(SpanField field) {
        List<SpanField> more = new ArrayList<>(fields);
        more.add(field);
        return new Span(name, target, level, more);
    }

    Optional<FieldValue> field(String fieldName) {
        for (SpanField field : fields) {
            if (field.name().equals(fieldName)) {
                return Optional.of(field.value());
            }
        }
        return Optional.empty();
    }
}
