package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/user/API.md is made from the CRDs. {@code -Dtranscripts.write=true} writes it. */
class ApiPageTest {
    private static final List<String> KINDS =
            List.of("valkeyclusters", "valkeybackups", "valkeyconfigs", "valkeyimages", "valkeyroles", "valkeynodes");

    /** Descriptions repeat limits and defaults for {@code kubectl explain}. The page has a line for those. */
    private static final Pattern REPEATED = Pattern.compile(
            " ?(Up to \\d+ (characters|items|entries)|(From|It is from|(?<=\\.)) \\d+ to \\d+|Default: \"?\\w+\"?)\\.");

    private static final String HEAD = """
        # API reference

        <!-- ApiPageTest writes this page from deploy/crds. Change the descriptions there. -->

        All kinds have the `apiVersion` `valkey.gomomento.com/v1alpha1`. [Concepts](CONCEPTS.md#the-kinds) explains how they relate.
        `kubectl explain valkeycluster.spec` shows the same descriptions. In a field's name, `[]` stands for each item of a list.
        """;

    @Test
    void thePageIsWhatTheCrdsSay() throws IOException {
        StringBuilder text = new StringBuilder(HEAD);
        Structures structures = new Structures();
        for (String kind : KINDS) {
            text.append(section(read(kind), structures));
        }
        Path page = Pages.ROOT.resolve("docs/user/API.md");
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(page, text);
        }
        assertThat(page).hasContent(text.toString());
        try (Stream<Path> files = Files.list(Pages.ROOT.resolve("deploy/crds"))) {
            assertThat(files).hasSameSizeAs(KINDS);
        }
    }

    @Test
    void kubectlExplainShowsTheLimitsAndAnExampleOfEachFieldThatUsersWrite() throws IOException {
        for (String kind : KINDS.subList(0, KINDS.indexOf("valkeynodes"))) {
            List<Field> fields = fields("spec", part(schema(read(kind)), "spec"));
            assertThat(fields).isNotEmpty();
            fields.stream()
                    .filter(field -> !field.path().matches(".*\\.(autoscaling|tolerations..|affinity)\\..*"))
                    .forEach(field -> assertDescribed(field.path(), field.schema()));
        }
    }

    private record Field(String path, String name, JSONSchemaProps parent) {
        JSONSchemaProps schema() {
            return part(parent, name);
        }

        boolean required() {
            return parent.getRequired().contains(name);
        }
    }

    /** Remembers where the page first describes each structure. Structures are equal only if all their limits and descriptions are. */
    private static final class Structures {
        private record Key(String name, boolean required, Map<String, JSONSchemaProps> siblings) {}

        private record Place(String kind, String path, String anchor) {}

        private final Map<Key, Place> described = new HashMap<>();
        private final Set<String> anchors = new HashSet<>();

        /** Returns a link to the same field of an earlier, equal structure. Call it for every field, in the order of the page. */
        Optional<String> link(String kind, Field field) {
            Map<String, JSONSchemaProps> siblings = field.parent().getProperties();
            Key key = new Key(field.name(), field.required(), siblings);
            Place here = new Place(kind, field.path(), anchor(field));
            // GitHub and the site number repeated headings differently, so no link leads to one.
            if (anchors.add(here.anchor()) && siblings.size() > 1) {
                described.putIfAbsent(key, here);
            }
            Place first = described.getOrDefault(key, here);
            String label = first.kind().equals(kind) ? "`" + first.path() + "`" : first.kind();
            return first.equals(here) ? Optional.empty() : Optional.of("See [" + label + "](#" + first.anchor() + ").");
        }

        private static String anchor(Field field) {
            return field.path().toLowerCase(Locale.ROOT).replaceAll("\\W", "");
        }
    }

    private static CustomResourceDefinition read(String kind) throws IOException {
        return Serialization.unmarshal(
                Files.readString(Pages.ROOT.resolve("deploy/crds/" + kind + ".yaml")), CustomResourceDefinition.class);
    }

    private static JSONSchemaProps schema(CustomResourceDefinition kind) {
        return kind.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema();
    }

    private static JSONSchemaProps part(JSONSchemaProps schema, String name) {
        return Objects.requireNonNull(schema.getProperties().get(name));
    }

    private static List<Field> fields(String path, JSONSchemaProps schema) {
        if (schema.getItems() != null) {
            return fields(path + "[]", schema.getItems().getSchema());
        }
        List<Field> fields = new ArrayList<>();
        schema.getProperties().forEach((name, field) -> {
            fields.add(new Field(path + "." + name, name, schema));
            fields.addAll(fields(path + "." + name, field));
        });
        return fields;
    }

    private static String section(CustomResourceDefinition kind, Structures structures) {
        JSONSchemaProps root = schema(kind);
        StringBuilder text =
                new StringBuilder("\n## " + kind.getSpec().getNames().getKind() + "\n\n" + root.getDescription()
                        + " It is " + (kind.getSpec().getScope().equals("Cluster") ? "cluster-scoped" : "namespaced")
                        + ", and its short name is `"
                        + kind.getSpec().getNames().getShortNames().getFirst() + "`.\n");
        List<String> rules =
                Stream.concat(rules(root), rules(part(root, "spec"))).toList();
        if (!rules.isEmpty()) {
            text.append("\nBeside the limits of each field, `kubectl apply` checks these rules:\n\n");
            rules.forEach(rule -> text.append("- ").append(escaped(rule)).append('\n'));
        }
        List<Field> fields = fields("spec", part(root, "spec"));
        if (root.getProperties().containsKey("status")) {
            fields.addAll(fields("status", part(root, "status")));
        }
        String name = kind.getSpec().getNames().getKind();
        for (Field field : fields) {
            String body = structures.link(name, field).orElseGet(() -> entry(field));
            text.append(heading(field)).append(body).append('\n');
        }
        return text.toString();
    }

    /** Only the fields directly under spec and status are on the third level, where the site's contents end. */
    private static String heading(Field field) {
        String level = field.path().matches("\\w+\\.\\w+") ? "###" : "####";
        return "\n" + level + " `" + field.path() + "`\n\n";
    }

    private static String entry(Field field) {
        String facts = Stream.of("*" + type(field.schema()) + "*", fallback(field), escaped(limits(field.schema())))
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.joining("; "));
        String description = REPEATED.matcher(
                        Objects.requireNonNullElse(field.schema().getDescription(), ""))
                .replaceAll("")
                .strip();
        return description.isEmpty() ? facts : facts + "\n\n" + escaped(description);
    }

    private static String type(JSONSchemaProps field) {
        if (field.getItems() != null) {
            String item = type(field.getItems().getSchema());
            return "list of " + item.replace(" or ", "s or ") + "s";
        }
        if (field.getAdditionalProperties() != null) {
            return "map";
        }
        return "date-time".equals(field.getFormat())
                ? "time"
                : Objects.requireNonNullElse(field.getType(), "string or number");
    }

    private static String fallback(Field field) {
        if (field.schema().getDefault() != null) {
            return "default `" + field.schema().getDefault().toString().replace("\"", "") + "`";
        }
        if (field.path().startsWith("status")) {
            return "";
        }
        return Pattern.compile("Default: (\\w+)\\.")
                .matcher(String.valueOf(field.schema().getDescription()))
                .results()
                .findFirst()
                .map(found -> "default `" + found.group(1) + "`")
                .orElse(field.required() ? "required" : "");
    }

    private static String limits(JSONSchemaProps field) {
        List<String> limits = new ArrayList<>();
        if (!field.getEnum().isEmpty()) {
            limits.add(field.getEnum().stream()
                    .map(value -> value.asString())
                    .collect(Collectors.joining(", ", "one of ", "")));
        }
        if (field.getMinimum() != null) {
            limits.add(field.getMinimum().longValue()
                    + (field.getMaximum() == null
                            ? " or more"
                            : " to " + field.getMaximum().longValue()));
        }
        Optional.ofNullable(field.getMaxLength()).ifPresent(most -> limits.add("up to " + most + " characters"));
        Optional.ofNullable(field.getMaxItems()).ifPresent(most -> limits.add("up to " + most + " items"));
        Optional.ofNullable(field.getMaxProperties()).ifPresent(most -> limits.add("up to " + most + " entries"));
        rules(field).forEach(limits::add);
        return String.join("; ", limits);
    }

    private static Stream<String> rules(JSONSchemaProps field) {
        return field.getXKubernetesValidations().stream()
                .map(rule -> rule.getMessage())
                .filter(Objects::nonNull);
    }

    private static String escaped(String text) {
        return text.replace("<", "&lt;").replace("*", "\\*");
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
}
