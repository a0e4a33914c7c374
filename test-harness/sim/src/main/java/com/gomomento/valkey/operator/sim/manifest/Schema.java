package com.gomomento.valkey.operator.sim.manifest;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Checks names, types, allowed words and ranges of fields against a shipped CRD, and adds its defaults. It does not evaluate the CRD's rules in CEL. */
final class Schema {

    /** The CRDs never change, and reading them takes longer than most tests. */
    private static final Map<ValkeyKind, Map<String, Object>> OF_SPEC = new ConcurrentHashMap<>();

    private Schema() {}

    /** Returns a {@code spec} with its defaults, or throws {@link IllegalArgumentException}. */
    static Map<String, Object> admit(ValkeyKind kind, Object spec) {
        return Yaml.map(admit("spec", spec, OF_SPEC.computeIfAbsent(kind, Schema::read)));
    }

    private static Map<String, Object> read(ValkeyKind kind) {
        Map<String, Object> crd =
                Yaml.shipped("crds/" + kind.plural() + ".yaml").getFirst();
        Object version = list(Yaml.map(crd, "spec"), "versions").getFirst();
        return Yaml.map(version, "schema", "openAPIV3Schema", "properties", "spec");
    }

    private static Object admit(String path, Object value, Map<String, Object> schema) {
        String type = schema.getOrDefault("type", "").toString();
        boolean fits = switch (type) {
            case "object" -> value instanceof Map;
            case "array" -> value instanceof List;
            case "string" -> value instanceof String;
            case "boolean" -> value instanceof Boolean;
            case "integer" -> value instanceof Integer || value instanceof Long;
            default -> true;
        };
        Check.that(fits, path + " is '" + value + "', allowed is the type " + type);
        List<?> words = list(schema, "enum");
        Check.that(words.isEmpty() || words.contains(value), path + " is '" + value + "', allowed are " + words);
        if (value instanceof Number number) {
            if (schema.get("minimum") instanceof Number least) {
                Check.that(
                        number.longValue() >= least.longValue(),
                        path + " is " + value + ", allowed is at least " + least);
            }
            if (schema.get("maximum") instanceof Number most) {
                Check.that(
                        number.longValue() <= most.longValue(), path + " is " + value + ", allowed is at most " + most);
            }
        }
        if (value instanceof List<?> items) {
            return IntStream.range(0, items.size())
                    .mapToObj(i -> admit(
                            path + "[" + i + "]",
                            Objects.requireNonNullElse(items.get(i), "null"),
                            Yaml.map(schema, "items")))
                    .toList();
        }
        return value instanceof Map && schema.containsKey("properties")
                ? admitFields(path, Yaml.map(value), schema)
                : value;
    }

    private static Map<String, Object> admitFields(
            String path, Map<String, Object> fields, Map<String, Object> schema) {
        Map<String, Object> known = Yaml.map(schema, "properties");
        known.forEach((name, field) ->
                fields.computeIfAbsent(name, _ -> Yaml.map(field).get("default")));
        boolean open = schema.containsKey("x-kubernetes-preserve-unknown-fields");
        fields.replaceAll((name, value) -> {
            Check.that(
                    open || known.containsKey(name),
                    path + " has the field '" + name + "', allowed are " + known.keySet());
            return admit(path + "." + name, value, Yaml.map(known, name));
        });
        list(schema, "required")
                .forEach(name -> Check.that(fields.containsKey(name.toString()), path + "." + name + " is required"));
        return fields;
    }

    private static List<?> list(Map<String, Object> schema, String key) {
        return schema.get(key) instanceof List<?> list ? list : List.of();
    }
}
