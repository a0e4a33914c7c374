package com.gomomento.valkey.operator.logging;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;

/**
 * One part of a filter: {@code target[span{field=value}]=level}. Each piece is optional. There is at most one field,
 * because {@link RustLogFilter} splits the text at every comma.
 */
record Directive(Optional<String> target, Optional<String> span, Optional<FieldMatch> field, LevelFilter level) {

    /** A field that must exist, and optionally the value it must have. */
    record FieldMatch(String name, Optional<ValueMatch> value) {}

    /**
     * Puts the most specific directive first: (1) the longer target in bytes, (2) a span name, (3) a field. The other
     * comparisons make the order total. So two directives that compare as equal differ only in their level.
     */
    static final Comparator<Directive> MOST_SPECIFIC_FIRST = Comparator.comparingInt(Directive::targetLength)
            .thenComparing(d -> d.span.isPresent())
            .thenComparing(d -> d.field.isPresent())
            .thenComparing(d -> d.target.orElse(""))
            .thenComparing(d -> d.span.orElse(""))
            .thenComparing(d -> d.field.map(FieldMatch::name).orElse(""))
            .thenComparing(d -> d.field.flatMap(FieldMatch::value).isPresent())
            .thenComparing(d ->
                    d.field.flatMap(FieldMatch::value).map(ValueMatch::identity).orElse(""))
            .reversed();

    /** True if the directive selects spans, by name or by field. */
    boolean isDynamic() {
        return span.isPresent() || field.isPresent();
    }

    /**
     * True if the directive selects events by their own properties and not by the spans around them. A bare field name
     * does both. It lets events pass inside spans with that field, and it selects events that have the field
     * themselves.
     */
    boolean isStatic() {
        return span.isEmpty() && !hasValue();
    }

    boolean hasValue() {
        return field.flatMap(FieldMatch::value).isPresent();
    }

    /**
     * True if {@code actual} starts with the directive's target. The target may end in the middle of a name, not only
     * at {@code ::}.
     */
    boolean matchesTarget(String actual) {
        return target.isEmpty() || actual.startsWith(target.get());
    }

    /** True if the span's target, name and fields match. The value of the field is ignored. */
    boolean concerns(Span actual) {
        return matchesTarget(actual.target())
                && (span.isEmpty() || span.get().equals(actual.name()))
                && (field.isEmpty() || actual.field(field.get().name()).isPresent());
    }

    /** True if the span's field has the required value, or no value is required. */
    boolean valueMatches(Span actual) {
        Optional<ValueMatch> required = field.flatMap(FieldMatch::value);
        return required.isEmpty()
                || actual.field(field.orElseThrow().name())
                        .filter(required.get()::matches)
                        .isPresent();
    }

    private int targetLength() {
        return target.map(text -> text.getBytes(StandardCharsets.UTF_8).length).orElse(-1);
    }
}
