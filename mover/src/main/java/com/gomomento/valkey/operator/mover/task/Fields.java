package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A JSON object. A field that is missing or of the wrong type is a {@link Refusal} that names it. Unknown fields are ignored. */
public final class Fields {
    /** Reads and writes trees. */
    public static final ObjectMapper JSON = new ObjectMapper();

    private final JsonNode node;
    private final String document;

    private Fields(JsonNode node, String document) {
        this.node = node;
        this.document = document;
    }

    /** Parses a document, which messages call by the given name. */
    public static Fields parse(byte[] json, String document) {
        try {
            JsonNode root = JSON.readTree(json);
            if (!root.isObject()) {
                throw new Refusal(document + " is damaged: it is no JSON object");
            }
            return new Fields(root, document);
        } catch (JacksonException e) {
            throw new Refusal(document + " is damaged: it is no JSON", e);
        }
    }

    /** Tells whether the field is there. */
    public boolean has(String name) {
        return node.hasNonNull(name);
    }

    /** Tells whether the field is there, and is a number. */
    public boolean isNumber(String name) {
        return node.path(name).isNumber();
    }

    /** Returns a text, unless it is absent or empty. */
    public Optional<String> optionalText(String name) {
        return field(name, JsonNode::isString).map(JsonNode::asString).filter(text -> !text.isEmpty());
    }

    /** Returns a text that is not empty. */
    public String text(String name) {
        return optionalText(name).orElseThrow(() -> wrong(name));
    }

    /** Returns a path, unless it is absent. */
    public Optional<Path> optionalPath(String name) {
        return optionalText(name).map(Path::of);
    }

    /** Returns a whole number of 0 or more, unless it is absent. */
    public Optional<Long> optionalNumber(String name) {
        return field(name, value -> value.isIntegralNumber() && value.canConvertToLong() && value.asLong() >= 0)
                .map(JsonNode::asLong);
    }

    /** Returns a whole number of 0 or more. */
    public long number(String name) {
        return optionalNumber(name).orElseThrow(() -> wrong(name));
    }

    /** Returns a whole number of 0 or more that fits an int. */
    public int smallNumber(String name) {
        long number = number(name);
        if (number > Integer.MAX_VALUE) {
            throw wrong(name);
        }
        return (int) number;
    }

    /** Returns true or false, unless it is absent. */
    public Optional<Boolean> optionalFlag(String name) {
        return field(name, JsonNode::isBoolean).map(JsonNode::asBoolean);
    }

    /** Returns a time that is written as RFC 3339 says. */
    public Instant time(String name) {
        try {
            return Instant.parse(text(name));
        } catch (DateTimeParseException e) {
            throw wrong(name);
        }
    }

    /** The same, unless it is absent. */
    public Optional<Instant> optionalTime(String name) {
        return has(name) ? Optional.of(time(name)) : Optional.empty();
    }

    /** Returns slots that are written as {@code 0-99,200}, or none if the text is absent or empty. */
    public SlotSet slots(String name) {
        List<SlotRange> ranges = new ArrayList<>();
        for (String range : optionalText(name).map(text -> text.split(",", -1)).orElse(new String[0])) {
            try {
                ranges.add(SlotRange.parse(range.strip()));
            } catch (IllegalArgumentException e) {
                throw wrong(name);
            }
        }
        return SlotSet.of(ranges);
    }

    /** Returns what {@link Provenance#fields} has written, unless it is absent. */
    public Optional<Provenance> provenance() {
        return optionalObject("provenance")
                .map(fields -> new Provenance(
                        fields.text("clusterUID"),
                        fields.time("formedAt"),
                        fields.texts("continues"),
                        fields.optionalText("restoredFrom"),
                        fields.optionalFlag("afterLoss").orElse(false),
                        fields.optionalText("goesBackTo")));
    }

    /** Returns the constant that the text names, in whatever case. */
    public <E extends Enum<E>> E choice(String name, Class<E> type) {
        String text = text(name);
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        throw wrong(name);
    }

    /** Returns an object, unless it is absent. */
    public Optional<Fields> optionalObject(String name) {
        return field(name, JsonNode::isObject).map(value -> new Fields(value, document));
    }

    /** Returns an object. */
    public Fields object(String name) {
        return optionalObject(name).orElseThrow(() -> wrong(name));
    }

    /** Returns a list of objects, which is empty if it is absent. */
    public List<Fields> objects(String name) {
        return list(name, JsonNode::isObject).stream()
                .map(value -> new Fields(value, document))
                .toList();
    }

    /** Returns a list of texts, which is empty if it is absent. */
    public List<String> texts(String name) {
        return list(name, JsonNode::isString).stream().map(JsonNode::asString).toList();
    }

    /** Returns the refusal for a field whose value can't be used. */
    public Refusal wrong(String name) {
        return new Refusal(document + " is damaged: its field " + name + " is missing or wrong");
    }

    private List<JsonNode> list(String name, Predicate<JsonNode> valid) {
        return field(name, value -> value.isArray() && value.valueStream().allMatch(valid))
                .map(value -> value.valueStream().toList())
                .orElse(List.of());
    }

    private Optional<JsonNode> field(String name, Predicate<JsonNode> valid) {
        if (!node.hasNonNull(name)) {
            return Optional.empty();
        }
        if (!valid.test(node.path(name))) {
            throw wrong(name);
        }
        return Optional.of(node.path(name));
    }
}
