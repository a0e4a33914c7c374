package com.gomomento.valkey.operator.kubernetes.http;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Estimates how many bytes of heap a value takes. It walks the value itself, so a new field is counted automatically. */
public final class HeapSize {

    /** An object without its content. */
    static final int OBJECT = 40;

    /** An entry of a map. */
    static final int ENTRY = 48;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return type.getName().startsWith("com.gomomento.")
                    ? Stream.of(type.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers())
                                    && !field.getType().isPrimitive()
                                    && field.trySetAccessible())
                            .toList()
                    : List.of();
        }
    };

    private HeapSize() {}

    public static long of(Object value) {
        return switch (value) {
            case String text -> OBJECT + (long) text.length() * (isLatin(text) ? 1 : 2);
            case Enum<?> _, Boolean _ -> 0;
            case Optional<?> optional ->
                optional.map(content -> 16 + of(content)).orElse(0L);
            case Collection<?> all -> OBJECT + sum(all);
            case Map<?, ?> map -> OBJECT + (long) ENTRY * map.size() + sum(map.keySet()) + sum(map.values());
            default -> OBJECT + fields(value);
        };
    }

    private static long sum(Collection<?> values) {
        long sum = 0;
        for (Object value : values) {
            sum += value == null ? 0 : of(value);
        }
        return sum;
    }

    private static long fields(Object value) {
        long sum = 0;
        for (Field field : FIELDS.get(value.getClass())) {
            try {
                Object content = field.get(value);
                sum += content == null ? 0 : of(content);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(field + " was made accessible", e);
            }
        }
        return sum;
    }

    private static boolean isLatin(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) {
                return false;
            }
        }
        return true;
    }
}
