package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Compares every object that the operator creates with a file. If a file has to change, users get different objects.
 * Existing pods keep the old template until they are replaced.
 */
class TemplateGoldenTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Credentials CREDENTIALS =
            new Credentials(SecretText.of("operator's"), SecretText.of("replication's"));

    @Test
    void podWithoutPlacement() throws IOException {
        assertGolden(
                "pod.json", PodTemplate.pod(Fixtures.declaration(), Fixtures.member(Placement.ANYWHERE, Map.of())));
    }

    @Test
    void podWithEveryPlacementField() throws IOException {
        Placement placement = new Placement(
                List.of("eu-1a", "eu-1b"),
                ZoneSpread.REQUIRED,
                new TreeMap<>(Map.of("pool", "caches")),
                List.of(new Toleration(
                        Optional.of("dedicated"),
                        Optional.of("Equal"),
                        Optional.of("caches"),
                        Optional.of("NoExecute"),
                        OptionalLong.of(60))));
        Map<String, String> annotations = Map.of("team", "shop", Markers.TEMPLATE, "not the user's to set");

        assertGolden(
                "pod-placed.json", PodTemplate.pod(Fixtures.declaration(), Fixtures.member(placement, annotations)));
    }

    @Test
    void node() throws IOException {
        assertGolden(
                "node.json", OwnedObjects.node(Fixtures.declaration(), Fixtures.member(Placement.ANYWHERE, Map.of())));
    }

    @Test
    void service() throws IOException {
        assertGolden("service.json", OwnedObjects.service(Fixtures.declaration(), false));
    }

    @Test
    void disruptionBudget() throws IOException {
        assertGolden(
                "disruption-budget.json",
                OwnedObjects.disruptionBudget(Fixtures.declaration(), Names.disruptionBudget(Fixtures.KEY), 5));
    }

    @Test
    void serverConfig() throws IOException {
        assertGolden("config-map.json", OwnedObjects.serverConfig(Fixtures.declaration(), "port 6379\n"));
    }

    @Test
    void accessSecret() throws IOException {
        AclFile file = new AclFile("user default on nopass\n", "primaryuser _replication\n");

        assertGolden("access-secret.json", OwnedObjects.access(Fixtures.declaration(), file, Optional.of(CREDENTIALS)));
    }

    @Test
    void credentialsSecret() throws IOException {
        assertGolden("internal-secret.json", OwnedObjects.credentials(Fixtures.declaration(), CREDENTIALS));
    }

    @Test
    void theCreatedObjectsCountAsUpToDate() {
        KubeObject service = new KubeObject(Models.fields(OwnedObjects.service(Fixtures.declaration(), false)));
        KubeObject budget = new KubeObject(Models.fields(
                OwnedObjects.disruptionBudget(Fixtures.declaration(), Names.disruptionBudget(Fixtures.KEY), 5)));

        assertThat(MirrorEntries.service(service).upToDate()).isTrue();
        assertThat(MirrorEntries.budget(budget).minAvailable()).hasValue(5);
    }

    /** It lets a drain evict every pod that is not Ready, so the operator must write it anew. */
    @Test
    void theBudgetOfAnEarlierReleaseIsOutOfDate() {
        Map<String, Object> budget = Models.fields(
                OwnedObjects.disruptionBudget(Fixtures.declaration(), Names.disruptionBudget(Fixtures.KEY), 5));
        Map<Object, Object> spec = new HashMap<>((Map<?, ?>) budget.getOrDefault("spec", Map.of()));
        spec.put("unhealthyPodEvictionPolicy", "AlwaysAllow");
        budget.put("spec", spec);

        assertThat(MirrorEntries.budget(new KubeObject(budget)).minAvailable()).isEmpty();
    }

    private static void assertGolden(String file, HasMetadata object) throws IOException {
        assertGolden(file, Models.fields(object));
    }

    private static void assertGolden(String file, Map<String, Object> object) throws IOException {
        JsonNode actual = JSON.readTree(Json.write(object));
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(Path.of("src/test/resources/golden", file), actual.toPrettyString() + "\n");
        }
        try (InputStream golden = TemplateGoldenTest.class.getResourceAsStream("/golden/" + file)) {
            assertThat(golden)
                    .as("src/test/resources/golden/%s; expected content:%n%s", file, actual.toPrettyString())
                    .isNotNull();
            assertThat(actual.toPrettyString()).isEqualTo(JSON.readTree(golden).toPrettyString());
        }
    }
}
