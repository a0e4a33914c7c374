package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Users find every field that they can set on docs/user/FIELDS.md or docs/user/PLACEMENT.md. */
class FieldsTest {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** Their own fields are explained on docs/user/AUTOSCALING.md, or by Kubernetes. */
    private static final Set<String> WITHOUT_PARTS = Set.of("autoscaling", "tolerations", "affinity");

    @Test
    void everyFieldIsExplained() throws IOException {
        Set<String> fields = new TreeSet<>();
        try (Stream<Path> schemas = Files.list(Pages.ROOT.resolve("deploy/crds"))) {
            for (Path file : schemas.toList()) {
                CustomResourceDefinition kind =
                        Serialization.unmarshal(Files.readString(file), CustomResourceDefinition.class);
                if (!kind.getSpec().getNames().getKind().equals("ValkeyNode")) {
                    JSONSchemaProps schema =
                            kind.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema();
                    addParts(Objects.requireNonNull(schema.getProperties().get("spec")), fields);
                }
            }
        }
        Set<String> explained = Stream.of("docs/user/FIELDS.md", "docs/user/PLACEMENT.md")
                .flatMap(page ->
                        CODE.matcher(String.join("\n", Pages.prose(page))).results())
                .flatMap(code -> Arrays.stream(code.group(1).split("\\W+")))
                .collect(Collectors.toSet());
        assertThat(fields).hasSizeGreaterThan(20);
        assertThat(explained).as("names in code font on both pages").containsAll(fields);
    }

    /** {@code kubectl explain} shows neither limits nor defaults, unless the description has them. */
    private static void assertDescribed(String name, JSONSchemaProps field) {
        Stream.<Number>of(field.getMaximum(), field.getMaxItems(), field.getMaxLength(), field.getMaxProperties())
                .filter(Objects::nonNull)
                .forEach(limit -> assertThat(field.getDescription()).as(name).contains("to " + limit.longValue()));
        if (field.getDefault() != null) {
            assertThat(field.getDescription()).as(name).contains("Default: " + field.getDefault());
        }
        if (Set.of("string", "integer").contains(String.valueOf(field.getType()))
                && field.getEnum().isEmpty()) {
            assertThat(field.getDescription()).as(name).containsAnyOf("Example: ", "such as ");
        }
    }

    private static void addParts(JSONSchemaProps schema, Set<String> fields) {
        schema.getProperties().forEach((name, part) -> {
            fields.add(name);
            assertDescribed(name, part);
            if (!WITHOUT_PARTS.contains(name)) {
                addParts(part, fields);
            }
        });
        if (schema.getItems() != null) {
            addParts(schema.getItems().getSchema(), fields);
        }
    }
}
