package com.gomomento.valkey.operator.kubernetes.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Reads Kubernetes objects into maps and lists while they arrive, within the limits of {@link DecodeLimits}. No valid JSON makes it fail, because one
 * object would then hide the objects of all namespaces. A field such as {@code spec.acl} that is too large is left out as a whole, and
 * {@link KubeObject#leftOut} names it.
 */
public final class JsonReader implements AutoCloseable {

    /** Skipped while reading: the operator seldom needs it, and it makes up more than half of many objects. */
    private static final String SKIPPED = "managedFields";

    /** Each field of the metadata has a limit of its own, so that labels can't crowd out the name or the owner. */
    private static final int LARGEST_METADATA_FIELD = 512 << 10;

    private static final int DEEPEST = 32;
    private static final int MOST_NAMED = 16;
    private static final int LONGEST_NAME = 320;
    private static final int LONGEST_SHARED_NAME = 64;

    /** A cache of interned names. Without it, {@link String#intern} takes a quarter of the time of reading. */
    private static final AtomicReferenceArray<String> RECENT_NAMES = new AtomicReferenceArray<>(4096);

    /** Jackson's table of names would keep whatever names it has met, and its limits would end the whole answer. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    private final DecodeLimits limits;
    private final ClippedTexts texts;
    private final JsonParser parser;

    /** How many bytes of heap the current field may still take. Below zero, the rest of the field is skipped. */
    private long room;

    /** The answer came whole, but it is not what the API server sends. The message quotes none of it. */
    static final class NotJson extends IOException {
        private static final long serialVersionUID = 1L;

        NotJson(String message) {
            super(message);
        }
    }

    private interface Reading {
        KubeObject from(JsonReader reader) throws IOException;
    }

    private JsonReader(InputStream json, DecodeLimits limits) {
        this.limits = limits;
        this.texts = new ClippedTexts(json, limits.longestText());
        this.parser = FACTORY.createParser(ObjectReadContext.empty(), texts);
    }

    /** Reads one object. */
    static KubeObject object(InputStream json, DecodeLimits limits) throws IOException {
        return read(json, limits, "the answer is not a JSON object", JsonReader::resource);
    }

    /** Reads one event of a watch: its {@code type} and its {@code object}. */
    public static KubeObject event(InputStream json, DecodeLimits limits) throws IOException {
        return read(json, limits, "the watch sent an event that is not JSON", reader -> reader.envelope(_ -> {}));
    }

    /** Reads a list. Each item goes to {@code items} as soon as it is read. Returns the other fields of the list. */
    static KubeObject list(InputStream json, DecodeLimits limits, Consumer<KubeObject> items) throws IOException {
        return read(json, limits, "the answer is incomplete or not a JSON list", reader -> reader.envelope(items));
    }

    private static KubeObject read(InputStream json, DecodeLimits limits, String otherwise, Reading reading)
            throws IOException {
        try (JsonReader reader = new JsonReader(json, limits)) {
            if (reader.parser.nextToken() != JsonToken.START_OBJECT) {
                throw new NotJson(otherwise);
            }
            return reading.from(reader);
        } catch (JacksonIOException e) {
            // The connection has failed, which says nothing about the answer.
            throw e.getCause();
        } catch (JacksonException e) {
            throw new NotJson(otherwise);
        }
    }

    private KubeObject envelope(Consumer<KubeObject> items) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = name();
            JsonToken first = parser.nextToken();
            if (name.equals("items") && first == JsonToken.START_ARRAY) {
                while (parser.nextToken() == JsonToken.START_OBJECT) {
                    items.accept(resource());
                }
            } else if (name.equals("object") && first == JsonToken.START_OBJECT) {
                fields.put(name, resource().fields());
            } else {
                room = LARGEST_METADATA_FIELD;
                value(0).ifPresent(value -> fields.put(name, value));
            }
        }
        return new KubeObject(fields);
    }

    private KubeObject resource() throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        List<String> leftOut = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = name();
            room = limits.largestPart();
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                fields.put(name, part(name, leftOut));
            } else {
                field(fields, "", name, leftOut);
            }
        }
        if (!leftOut.isEmpty()) {
            fields.put(KubeObject.LEFT_OUT, leftOut);
        }
        return new KubeObject(fields);
    }

    /** Reads the fields of {@code metadata}, {@code spec}, {@code status} or {@code data}. */
    private Map<String, Object> part(String part, List<String> leftOut) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        boolean metadata = part.equals("metadata");
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = name();
            JsonToken first = parser.nextToken();
            room = metadata ? LARGEST_METADATA_FIELD : room;
            if (metadata && name.equals(SKIPPED) && !limits.managedFields()) {
                parser.skipChildren();
                fields.put(KubeObject.MANAGED, true);
            } else if (metadata && name.equals("ownerReferences") && first == JsonToken.START_ARRAY) {
                fields.put(name, owners());
            } else if (part.equals("data") && !limits.dataKeys().test(name)) {
                parser.skipChildren();
                if (fields.size() < MOST_NAMED && name.length() <= LONGEST_NAME) {
                    // A message about a missing key names the keys that are there.
                    fields.put(name, "");
                }
            } else {
                field(fields, part + ".", name, leftOut);
            }
        }
        return fields;
    }

    private void field(Map<String, Object> fields, String prefix, String name, List<String> leftOut)
            throws IOException {
        long before = room;
        charge(name, HeapSize.ENTRY);
        Optional<Object> value = value(0);
        if (room >= 0) {
            value.ifPresent(found -> fields.put(name, found));
            return;
        }
        room = before;
        if (leftOut.size() < MOST_NAMED) {
            leftOut.add(prefix + name.substring(0, Math.min(name.length(), LONGEST_NAME)));
        }
    }

    /** Keeps the first few owners, and the controller wherever it stands. */
    private List<Object> owners() throws IOException {
        List<Object> owners = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            room = HeapSize.ENTRY * 200L;
            value(0).filter(owner -> room >= 0
                            && (owners.size() < MOST_NAMED
                                    || (owner instanceof Map<?, ?> map && Boolean.TRUE.equals(map.get("controller")))))
                    .ifPresent(owners::add);
        }
        return owners;
    }

    /** Reads the value at the present token. Empty for null, and if there is no room. */
    private Optional<Object> value(int depth) throws IOException {
        room = depth > DEEPEST ? -1 : room - HeapSize.OBJECT;
        if (room < 0) {
            parser.skipChildren();
            return Optional.empty();
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> Optional.of(map(depth));
            case START_ARRAY -> Optional.of(array(depth));
            case VALUE_STRING -> Optional.of(charge(parser.getString(), 0));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                parser.getStringLength() > LONGEST_NAME ? Optional.empty() : Optional.of(parser.getNumberValue());
            case VALUE_TRUE -> Optional.of(true);
            case VALUE_FALSE -> Optional.of(false);
            case VALUE_NULL -> Optional.empty();
            case NOT_AVAILABLE, END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT ->
                throw new NotJson("unexpected " + parser.currentToken() + " in JSON");
        };
    }

    private Map<String, Object> map(int depth) throws IOException {
        Map<String, Object> map = new LinkedHashMap<>();
        room -= HeapSize.ENTRY;
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = charge(name(), HeapSize.ENTRY);
            parser.nextToken();
            value(depth + 1).ifPresent(value -> map.put(name, value));
        }
        return map;
    }

    private List<Object> array(int depth) throws IOException {
        List<Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            value(depth + 1).ifPresent(list::add);
        }
        return list;
    }

    /** Returns the current field's name, interned, because thousands of objects have the same few names. */
    private String name() {
        String name = parser.currentName();
        if (name.length() > LONGEST_SHARED_NAME) {
            return name;
        }
        int place = Math.floorMod(name.hashCode(), RECENT_NAMES.length());
        String shared = RECENT_NAMES.get(place);
        if (!name.equals(shared)) {
            shared = name.intern();
            RECENT_NAMES.set(place, shared);
        }
        return shared;
    }

    private String charge(String text, int overhead) {
        room = texts.clipped(text) ? -1 : room - overhead - text.length();
        return text;
    }

    @Override
    public void close() {
        parser.close();
    }
}
