package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.api.model.HasMetadata;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads single fields of objects. */
public final class Json {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    /** The object as JSON. */
    public static JsonNode tree(HasMetadata object) {
        return MAPPER.valueToTree(object);
    }

    /** The field's text, or an empty one where there is none. */
    public static String text(HasMetadata object, String... path) {
        JsonNode node = tree(object);
        for (String field : path) {
            node = node.path(field);
        }
        return node.asString();
    }
}
