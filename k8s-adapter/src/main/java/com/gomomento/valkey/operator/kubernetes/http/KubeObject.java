package com.gomomento.valkey.operator.kubernetes.http;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads one JSON object. A field that is absent or has another type than asked for counts as missing: the API server
 * has already checked built-in kinds against their schema.
 */
public record KubeObject(Map<String, Object> fields) {

    public static final KubeObject EMPTY = new KubeObject(Map.of());

    /** The key under which {@link JsonReader} notes {@link #leftOut}. No field of Kubernetes has such a name. */
    static final String LEFT_OUT = "#leftOut";

    /** The key of the metadata under which {@link JsonReader} notes {@link #hasManagedFields}. */
    static final String MANAGED = "#managed";

    /** True if the API server keeps track of who has written each field. */
    public boolean hasManagedFields() {
        return metadata().flag(MANAGED);
    }

    /** The paths of the first fields that were too large to be read, such as {@code spec.acl}. */
    public List<String> leftOut() {
        return words(LEFT_OUT);
    }

    /** Returns a sentence if a field was left out whose path begins with one of these. */
    public Optional<String> tooLarge(String... prefixes) {
        return leftOut().stream()
                .filter(path -> Stream.of(prefixes).anyMatch(path::startsWith))
                .findFirst()
                .map(path -> path + " is too large for the operator to read; make it smaller");
    }

    /** The object at {@code path}; without fields if there is none. */
    public KubeObject at(String... path) {
        KubeObject current = this;
        for (String step : path) {
            current = asObject(current.fields.getOrDefault(step, Map.of()));
        }
        return current;
    }

    public boolean isEmpty() {
        return fields.isEmpty();
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    /**
     * True if every field of {@code wanted} is here with the same value, and every element of its lists. Additional
     * fields and elements are ignored, for instance defaults that the API server fills in. A null in {@code wanted}
     * means that the field must be absent.
     */
    public boolean has(Map<String, ?> wanted) {
        return matches(fields, wanted);
    }

    public Optional<String> text(String name) {
        return fields.get(name) instanceof String text && !text.isEmpty() ? Optional.of(text) : Optional.empty();
    }

    public boolean hasText(String name, String value) {
        return text(name).filter(value::equals).isPresent();
    }

    /** The time in {@code name}. Another text there throws a {@code DateTimeException}. */
    public Optional<Instant> time(String name) {
        return text(name).map(Instant::parse);
    }

    public Optional<Long> number(String name) {
        return fields.get(name) instanceof Number number ? Optional.of(number.longValue()) : Optional.empty();
    }

    public boolean flag(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    /** The objects in the list {@code name}. */
    public List<KubeObject> objects(String name) {
        return fields.get(name) instanceof List<?> list
                ? list.stream().map(KubeObject::asObject).toList()
                : List.of();
    }

    /** The texts in the list {@code name}. */
    public List<String> words(String name) {
        return fields.get(name) instanceof List<?> list
                ? list.stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList()
                : List.of();
    }

    /** The texts in the map {@code name}. */
    public SortedMap<String, String> texts(String name) {
        SortedMap<String, String> texts = new TreeMap<>();
        at(name).fields.forEach((key, value) -> {
            if (value instanceof String text) {
                texts.put(key, text);
            }
        });
        return texts;
    }

    public ObjectName objectName() {
        KubeObject metadata = metadata();
        return new ObjectName(
                metadata.text("namespace").orElse(""), metadata.text("name").orElse(""));
    }

    public String uid() {
        return metadata().text("uid").orElse("");
    }

    public String resourceVersion() {
        return metadata().text("resourceVersion").orElse("");
    }

    public boolean terminating() {
        return metadata().has("deletionTimestamp");
    }

    public KubeObject metadata() {
        return at("metadata");
    }

    /** Returns a copy of the labels. */
    public SortedMap<String, String> labels() {
        return metadata().texts("labels");
    }

    /** Returns a copy of the annotations. */
    public SortedMap<String, String> annotations() {
        return metadata().texts("annotations");
    }

    private static boolean matches(Object actual, Object wanted) {
        return switch (wanted) {
            case null -> false;
            case Map<?, ?> map -> actual instanceof Map<?, ?> object && matchesAll(object, map);
            case List<?> list ->
                actual instanceof List<?> elements
                        && list.stream().allMatch(each -> elements.stream().anyMatch(found -> matches(found, each)));
            case Number number -> actual instanceof Number other && other.longValue() == number.longValue();
            default -> actual.equals(wanted);
        };
    }

    private static boolean matchesAll(Map<?, ?> actual, Map<?, ?> wanted) {
        return wanted.entrySet().stream().allMatch(field -> {
            Object value = actual.get(field.getKey());
            return value == null ? isAbsentOrEmpty(field.getValue()) : matches(value, field.getValue());
        });
    }

    /** True for null, false and an empty map or list, because the API server leaves those out. */
    public static boolean isAbsentOrEmpty(Object wanted) {
        return wanted == null
                || wanted.equals(false)
                || (wanted instanceof Map<?, ?> map && map.isEmpty())
                || (wanted instanceof List<?> list && list.isEmpty());
    }

    @SuppressWarnings("unchecked") // Json makes only maps with texts as keys
    private static KubeObject asObject(Object value) {
        return new KubeObject(value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of());
    }
}
