package com.gomomento.valkey.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A tool that reads an object, changes one field and writes it back must not lose or change any other field. */
class GeneratedClassesTest {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    static List<String> shippedObjects() throws IOException {
        StringBuilder all = new StringBuilder(Files.readString(Path.of("../deploy/catalog.yaml")));
        try (Stream<Path> files = Files.walk(Path.of("../deploy/samples"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                all.append("\n---\n").append(Files.readString(file));
            }
        }
        return Stream.of(all.toString().split("(?m)^---$"))
                .filter(object -> object.lines().anyMatch("apiVersion: valkey.gomomento.com/v1alpha1"::equals))
                .toList();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("shippedObjects")
    void eachShippedObjectKeepsItsFields(String yaml) throws ClassNotFoundException {
        JsonNode written = tree(JSON.unmarshal(yaml, Map.class));
        Class<?> type = Class.forName(
                getClass().getPackageName() + "." + written.get("kind").asString());

        assertHas(tree(JSON.unmarshal(yaml, type)), written);
    }

    @Test
    void aFieldOfALaterReleaseIsKept() {
        ValkeyCluster cluster = JSON.unmarshal("{\"spec\": {\"later\": {\"size\": 3}}}", ValkeyCluster.class);

        assertThat(tree(cluster).at("/spec/later/size").asInt()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-05T10:00:00Z", "2027-01-05T10:00:00.123Z", "2027-01-05T11:00:00+01:00"})
    void aTimeIsReadAndWrittenAsRfc3339Says(String time) {
        ValkeyCluster cluster = JSON.unmarshal("{\"status\": {\"formedAt\": \"" + time + "\"}}", ValkeyCluster.class);

        assertThat(cluster.getStatus().getFormedAt().toInstant()).isEqualTo(Instant.parse(time));
        assertThat(Instant.parse(tree(cluster).at("/status/formedAt").asString()))
                .isEqualTo(Instant.parse(time));
    }

    private static JsonNode tree(Object value) {
        return JSON.unmarshal(JSON.asJson(value), JsonNode.class);
    }

    /** The typed object also has the defaults of the CRD. */
    private static void assertHas(JsonNode typed, JsonNode written) {
        if (written.isObject()) {
            assertThat(typed.propertyNames()).containsAll(written.propertyNames());
            written.forEachEntry((name, value) -> assertHas(typed.get(name), value));
        } else if (written.isArray()) {
            assertThat(typed.size()).isEqualTo(written.size());
            for (int i = 0; i < written.size(); i++) {
                assertHas(typed.get(i), written.get(i));
            }
        } else {
            assertThat(typed.toString()).isEqualTo(written.toString());
        }
    }
}
