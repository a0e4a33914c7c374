package com.gomomento.valkey.operator.sim.manifest;

import com.gomomento.valkey.operator.core.model.Check;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads YAML 1.1, as kubectl does. */
final class Yaml {

    private Yaml() {}

    /** Returns the objects in a text. Empty documents are left out, and a {@code List} stands for its items. */
    static List<Map<String, Object>> objects(String text) {
        List<Map<String, Object>> objects = new ArrayList<>();
        try {
            parser().loadAll(text).forEach(document -> add(document, objects));
        } catch (YAMLException e) {
            throw new IllegalArgumentException("the manifest is no YAML: " + e.getMessage(), e);
        }
        return objects;
    }

    private static org.yaml.snakeyaml.Yaml parser() {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        return new org.yaml.snakeyaml.Yaml(new TimesAsText(options));
    }

    private static void add(Object document, List<Map<String, Object>> objects) {
        if (document == null) {
            return;
        }
        Map<String, Object> object = map(document);
        Check.that(
                object.get("kind") instanceof String,
                "the manifest has a document without a kind; each must be a Kubernetes object, and a file is given as a Path");
        if (object.get("items") instanceof List<?> items) {
            items.forEach(item -> add(item, objects));
        } else {
            objects.add(object);
        }
    }

    /** Returns the objects in a file that is packed beside this class. */
    static List<Map<String, Object>> shipped(String file) {
        try (InputStream in = Objects.requireNonNull(Yaml.class.getResourceAsStream(file), file)) {
            return objects(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a copy of the map under a path of keys, without its null values. It is empty if there is none. */
    static Map<String, Object> map(Object value, String... path) {
        Map<String, Object> copy = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> copy.compute(String.valueOf(key), (_, _) -> each));
        }
        return path.length == 0
                ? copy
                : map(copy.getOrDefault(path[0], Map.of()), Arrays.copyOfRange(path, 1, path.length));
    }

    /** Like {@link #map}, with each value as text. */
    static SortedMap<String, String> texts(Object value, String... path) {
        SortedMap<String, String> texts = new TreeMap<>();
        map(value, path).forEach((key, each) -> texts.put(key, each.toString()));
        return texts;
    }

    /** JSON has no times, so Kubernetes gets them as they were written. */
    private static final class TimesAsText extends SafeConstructor {
        TimesAsText(LoaderOptions options) {
            super(options);
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }
}
