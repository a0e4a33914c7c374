package com.gomomento.valkey.operator.kubernetes.http;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns fabric8's models into the JSON that is sent, and that an answer is compared with. A plain mapper is enough, because
 * only reading needs fabric8's registry of all kinds.
 */
public final class Models {

    private static final JsonMapper MAPPER = new JsonMapper();
    private static final TypeReference<Map<String, Object>> FIELDS = new TypeReference<>() {};

    private Models() {}

    /**
     * Returns the fields of a model in a map that can be changed. Fields that are null, an empty list or an empty map are left out. A
     * patch that has to clear a field therefore sets it as an additional property, because those are always kept.
     */
    public static Map<String, Object> fields(KubernetesResource model) {
        return MAPPER.convertValue(model, FIELDS);
    }
}
