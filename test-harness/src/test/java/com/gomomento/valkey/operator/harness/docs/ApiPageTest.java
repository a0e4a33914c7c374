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

    /** Descriptions repeat limits and defaults for {@code kubectl explain}. The page has a column for those. */
    private static final Pattern REPEATED = Pattern.compile(
            " ?(Up to \\d+ (characters|items|entries)|(From|It is from|(?<=\\.)) \\d+ to \\d+|Default: \"?\\w+\"?)\\.");

    private static final Pattern EXAMPLE = Pattern.compile(" ?Example: .*");

    /** A default that the operator applies, and not the API server. */
    private static final Pattern UNSET =
            Pattern.compile(" ?(?:Default:|If it is (?:not set(?: here or in a base)?|set neither here nor in a base),"
                    + "(?: it is| the key is)) ([\\w.]+)\\.(?= |$)");

    /** One row is enough for Kubernetes' own structures. */
    private static final Set<String> OF_KUBERNETES = Set.of("affinity", "tolerations", "namespaceSelector");

    /** Fields of a status that only {@code kubectl explain} describes: the operator's notes, and lists beside their counts. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("status\\.(targetSpec|formedAt|ancestry|clusterUID|leftovers|podUID|\\w+Clusters)");

    private static final Long LONGEST_NAME = 253L;

    /** A structure has a table of its own from this many rows: directly in spec, and further down. */
    private static final int ROWS_OF_A_TABLE = 3;

    private static final int ROWS_OF_AN_INNER_TABLE = 7;

    private static final String HEAD = """
        # API reference

        <!-- ApiPageTest writes this page from deploy/crds. Change the descriptions there. -->

        All kinds have the `apiVersion` `valkey.gomomento.com/v1alpha1`. [Concepts](CONCEPTS.md#the-kinds) explains how they relate.
        `kubectl explain valkeycluster.spec.storage` adds examples, and `kubectl explain valkeycluster.status` describes the whole status.

        - `[]` stands for each item of a list.
        - A *name* is a string of up to 253 characters.
        - A *reference* is an object with the `name` of a Secret or ConfigMap in the cluster's namespace. Some also take a `key`.
        - Labels and annotations follow Kubernetes' rules, and [some names are reserved](SETTINGS.md#labels).
        - `kubectl apply` also refuses malformed values and fields that do not go together, and says why.
        """;

    @Test
    void thePageIsWhatTheCrdsSay() throws IOException {
        StringBuilder text = new StringBuilder(HEAD);
        Tables tables = new Tables();
        for (String kind : KINDS) {
            text.append(section(read(kind), tables));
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

        boolean inStatus() {
            return path.startsWith("status");
        }

        /** The fields of this structure or of its items, without the description of the whole. */
        JSONSchemaProps shape() {
            JSONSchemaProps whole =
                    schema().getItems() == null ? schema() : schema().getItems().getSchema();
            JSONSchemaProps shape = new JSONSchemaProps();
            shape.setProperties(whole.getProperties());
            shape.setRequired(whole.getRequired());
            return shape;
        }

        /** The fields directly below this one that the page shows. */
        List<Field> children() {
            if (OF_KUBERNETES.contains(name) || isReference() || (inStatus() && path.contains("."))) {
                return List.of();
            }
            String prefix = path + (schema().getItems() == null ? "." : "[].");
            JSONSchemaProps shape = shape();
            return shape.getProperties().keySet().stream()
                    .map(child -> new Field(prefix + child, child, shape))
                    .filter(child -> !LEFT_OUT.matcher(child.path()).matches())
                    .toList();
        }

        boolean isReference() {
            return name.matches(".*(SecretRefs?|secretRef|ConfigMapRef|PullSecrets)")
                    && shape().getProperties().containsKey("name");
        }

        boolean hasOwnTable() {
            return rows() >= (path.matches("\\w+\\.\\w+") ? ROWS_OF_A_TABLE : ROWS_OF_AN_INNER_TABLE);
        }

        private int rows() {
            return children().stream().mapToInt(child -> 1 + child.rows()).sum();
        }
    }

    /** Writes the tables, and describes equal structures once. Structures are equal only if all their limits and descriptions are. */
    private static final class Tables {
        private record Place(String kind, String path, String table) {}

        private final Map<JSONSchemaProps, Place> described = new HashMap<>();
        private final Map<String, String> firstKindWithHeading = new HashMap<>();

        /** Returns the table of a structure, and then those of its larger parts. */
        String of(String kind, Field structure) {
            firstKindWithHeading.putIfAbsent(structure.path(), kind);
            remember(kind, structure, structure);
            StringBuilder parts = new StringBuilder();
            StringBuilder rows = new StringBuilder();
            addRows(kind, structure, structure, rows, parts);
            String columns = structure.inStatus()
                    ? "\n| field | meaning |\n|---|---|\n"
                    : "\n| field | values | meaning |\n|---|---|---|\n";
            return heading(structure) + (rows.isEmpty() ? "" : columns + rows) + parts;
        }

        private void addRows(String kind, Field table, Field structure, StringBuilder rows, StringBuilder parts) {
            for (Field field : structure.children()) {
                Place earlier = described.get(field.shape());
                if (earlier != null) {
                    rows.append(row(table, field, " " + link(kind, earlier)));
                } else if (field.hasOwnTable()) {
                    parts.append(of(kind, field));
                } else {
                    rows.append(row(table, field, ""));
                    remember(kind, table, field);
                    addRows(kind, table, field, rows, parts);
                }
            }
        }

        /** GitHub and the site number repeated headings differently, so no link leads to one. */
        private void remember(String kind, Field table, Field field) {
            if (field.children().size() > 1 && kind.equals(firstKindWithHeading.get(table.path()))) {
                described.putIfAbsent(field.shape(), new Place(kind, field.path(), table.path()));
            }
        }

        private static String link(String kind, Place place) {
            return "It has the fields of [`%s`](#%s)%s."
                    .formatted(
                            place.path(),
                            place.table().toLowerCase(Locale.ROOT).replaceAll("\\W", ""),
                            place.kind().equals(kind) ? "" : " of a " + place.kind());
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

    private static String section(CustomResourceDefinition kind, Tables tables) {
        JSONSchemaProps root = schema(kind);
        String name = kind.getSpec().getNames().getKind();
        StringBuilder text = new StringBuilder("\n## " + name + "\n\n" + root.getDescription()
                + " It is " + (kind.getSpec().getScope().equals("Cluster") ? "cluster-scoped" : "namespaced")
                + ", and its short name is `"
                + kind.getSpec().getNames().getShortNames().getFirst() + "`.\n");
        text.append(checked(Stream.concat(rules(root), rules(part(root, "spec")))));
        Stream.of("spec", "status")
                .filter(root.getProperties()::containsKey)
                .forEach(part -> text.append(tables.of(name, new Field(part, part, root))));
        return text.toString();
    }

    private static String checked(Stream<String> rules) {
        String list =
                rules.map(rule -> "- " + escaped(withoutRemedy(rule)) + "\n").collect(Collectors.joining());
        return list.isEmpty() ? "" : "\nThese rules apply:\n\n" + list;
    }

    /** Whoever breaks a rule gets its remedy from {@code kubectl apply}. */
    private static String withoutRemedy(String rule) {
        return rule.replaceFirst("(; (create|set|remove) |, because ).*", "");
    }

    private static String heading(Field structure) {
        String heading = "\n### `" + structure.path() + "`\n";
        if (!structure.path().contains(".")) {
            return heading;
        }
        String facts = facts(structure);
        return heading + "\n" + description(structure) + (facts.equals("object") ? "" : " (" + facts + ")") + "\n";
    }

    private static String row(Field table, Field field, String link) {
        String name = "`" + field.path().substring(table.path().length()).replaceFirst("^(\\[])?\\.", "") + "`";
        Stream<String> cells = field.inStatus()
                ? Stream.of(name, summary(field))
                : Stream.of(name, facts(field), description(field) + link);
        return cells.map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /** The first sentence about a field of a status, and its possible values. */
    private static String summary(Field field) {
        String sentence = description(field).split("(?<=\\.) (?=[A-Z])", 2)[0];
        return field.schema().getEnum().isEmpty() ? sentence : sentence + " (" + type(field.schema()) + ")";
    }

    private static String facts(Field field) {
        Stream<String> reserved = type(field.schema()).equals("map")
                ? Stream.empty()
                : rules(field.schema()).filter(rule -> rule.contains(" are reserved "));
        String type = field.isReference() ? reference(field) : type(field.schema());
        return Stream.of(Stream.of(type, fallback(field)), limits(field.schema()), reserved)
                .flatMap(facts -> facts)
                .filter(fact -> !fact.isEmpty())
                .map(ApiPageTest::escaped)
                .collect(Collectors.joining("; "));
    }

    private static String reference(Field field) {
        String type = field.schema().getItems() == null ? "reference" : "list of references";
        if (!field.shape().getProperties().containsKey("key")) {
            return type;
        }
        String key = fallback(new Field(field.path() + ".key", "key", field.shape()));
        return type + " with `key`" + (key.isEmpty() ? "" : " (" + key + ")");
    }

    private static String description(Field field) {
        String text = Objects.requireNonNullElse(field.schema().getDescription(), "");
        for (Pattern elsewhere : List.of(EXAMPLE, REPEATED, UNSET)) {
            text = elsewhere.matcher(text).replaceAll("");
        }
        return escaped(text.strip());
    }

    private static String type(JSONSchemaProps field) {
        if (!field.getEnum().isEmpty()) {
            return field.getEnum().stream()
                    .map(value -> value.asString())
                    .collect(Collectors.joining("`, `", "`", "`"));
        }
        if (field.getItems() != null) {
            String item = type(field.getItems().getSchema());
            return "list of " + item.replace(" or ", "s or ") + "s";
        }
        if (field.getAdditionalProperties() != null) {
            return "map";
        }
        return LONGEST_NAME.equals(field.getMaxLength())
                ? "name"
                : Objects.requireNonNullElse(field.getType(), "string or number");
    }

    private static String fallback(Field field) {
        if (field.schema().getDefault() != null) {
            return "default `" + field.schema().getDefault().toString().replace("\"", "") + "`";
        }
        return UNSET.matcher(String.valueOf(field.schema().getDescription()))
                .results()
                .findFirst()
                .map(found -> "default `" + found.group(1) + "`")
                .orElse(field.required() ? "required" : "");
    }

    private static Stream<String> limits(JSONSchemaProps field) {
        List<String> limits = new ArrayList<>();
        if (field.getMinimum() != null) {
            limits.add(field.getMinimum().longValue()
                    + (field.getMaximum() == null
                            ? " or more"
                            : " to " + field.getMaximum().longValue()));
        }
        // Names have their length in the page's head, and quantities have their range in the description.
        Optional.ofNullable(field.getMaxLength())
                .filter(most -> !most.equals(LONGEST_NAME) && field.getType() != null)
                .ifPresent(most -> limits.add("up to " + most + " characters"));
        Optional.ofNullable(field.getMaxItems()).ifPresent(most -> limits.add("up to " + most + " items"));
        Optional.ofNullable(field.getMaxProperties()).ifPresent(most -> limits.add("up to " + most + " entries"));
        return limits.stream();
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
