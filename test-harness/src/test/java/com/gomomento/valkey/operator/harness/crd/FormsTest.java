package com.gomomento.valkey.operator.harness.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Each new object of a spec needs the two lines of the schema whose effect {@code FormsIT} shows. */
class FormsTest {

    /** A rule refuses these if they are empty. */
    private static final Set<String> NEVER_EMPTY = Set.of("bootstrap", "restore", "store");

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER", "CONFIG", "IMAGE", "ROLE"})
    void eachObjectCanBeEmptiedAndNamesItsForm(ValkeyKind kind) {
        String text = CustomResourceApi.read(CustomResourceApi.DEFINITIONS.resolve(kind.plural() + ".yaml"));
        JsonNode spec = Serialization.unmarshal(text, JsonNode.class)
                .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        List<String> faults = new ArrayList<>();

        checkFields("spec", spec, faults);

        assertThat(spec.path("properties")).isNotEmpty();
        assertThat(faults).isEmpty();
    }

    private static void checkFields(String parent, JsonNode object, List<String> faults) {
        object.path("properties").forEachEntry((name, field) -> {
            String path = parent + "." + name;
            boolean mayBeEmpty = field.path("type").asString().equals("object")
                    && !field.has("required")
                    && !NEVER_EMPTY.contains(name);
            if (mayBeEmpty && !field.has("nullable") && !field.has("x-kubernetes-map-type")) {
                faults.add(path + " needs nullable: true, or x-kubernetes-map-type: atomic if {} has a meaning");
            }
            JsonNode value = field.has("items") ? field.path("items") : field;
            // An affinity has the form that Kubernetes documents, and its lists are replaced as a whole.
            if (name.equals("affinity")) {
                return;
            }
            if (value.has("properties")
                    && !value.at("/anyOf/0/enum/0").asString("").startsWith("an object, such as {")) {
                faults.add(path + " needs an anyOf with its form, as spec.storage has");
            }
            checkFields(path, value, faults);
        });
    }
}
