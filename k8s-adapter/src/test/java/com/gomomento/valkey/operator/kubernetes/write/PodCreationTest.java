package com.gomomento.valkey.operator.kubernetes.write;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The exporter's password reaches it as a file, and trouble with that file holds up no server. */
class PodCreationTest {
    private static final String ABSENT = "{\"kind\": \"Status\", \"details\": {\"name\": \"it\"}}";

    /** What was created, by the last word of its path. */
    private final Map<String, String> created = new ConcurrentHashMap<>();

    private int ofAccessSecret = 200;
    private String key = AclFile.EXPORTER_PASSWORDS;

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String last = path.substring(path.lastIndexOf('/') + 1);
        if (last.equals("orders-access")) {
            json(exchange, ofAccessSecret, ofAccessSecret == 200 ? "{\"data\": {\"" + key + "\": \"e30=\"}}" : ABSENT);
        } else {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            created.put(last, body);
            json(
                    exchange,
                    201,
                    body.replaceFirst("\"ownerReferences\"", "\"uid\": \"u\", \"resourceVersion\": \"1\", $0"));
        }
    }

    private Creation create() throws IOException {
        CreateMember plain = Fixtures.member(Placement.ANYWHERE, Map.of());
        Exporter exporter =
                new Exporter("exporter:1", "100m", "64Mi", Optional.of(new Exporter.Login("a@b", "login", "word")));
        ClusterSpec spec = plain.spec().withServer(plain.spec().server().withExporter(Optional.of(exporter)));
        CreateMember member = new CreateMember(
                plain.name(),
                plain.shard(),
                plain.ordinal(),
                plain.replaces(),
                spec,
                plain.template(),
                Fingerprint.of("access"));
        try (FakeApiServer server = new FakeApiServer(this::answer);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            return PodCreation.create(
                    new OwnedWriter(api, new Mirror()),
                    Fixtures.declaration(),
                    member,
                    Optional.empty(),
                    Optional.empty());
        }
    }

    @Test
    void thePasswordIsInAFileAndInNoVariable() throws IOException {
        assertThat(create()).isInstanceOf(Creation.Made.class);
        assertThat(created.get("pods"))
                .contains("REDIS_PASSWORD_FILE", AclFile.EXPORTER_PASSWORDS, "/-/reload", "exporter-follows\":\"true")
                .doesNotContain("secretKeyRef", "secretRef", AclFile.EXPORTER_HISTORY);
    }

    @Test
    void bothContainersAreLockedDownAndHaveTheNamedImages() throws IOException {
        create();
        KubeObject spec = new KubeObject(
                        Json.read(created.getOrDefault("pods", "{}").getBytes(StandardCharsets.UTF_8)))
                .at("spec");
        List<KubeObject> containers = Stream.of("initContainers", "containers")
                .flatMap(kind -> spec.objects(kind).stream())
                .toList();
        assertThat(containers)
                .extracting(container -> container.text("image").orElseThrow())
                .containsExactly("exporter:1", "docker.io/valkey/valkey:9.1.2");
        assertThat(containers)
                .allSatisfy(
                        container -> assertThat(container.at("securityContext").fields())
                                .containsEntry("readOnlyRootFilesystem", true)
                                .containsEntry("allowPrivilegeEscalation", false)
                                .containsEntry("capabilities", Map.of("drop", List.of("ALL"))));
    }

    /** Otherwise a moment of trouble would cost a pod its metrics. */
    @Test
    void aSecretThatCannotBeReadIsNotTakenForMissing() throws IOException {
        ofAccessSecret = 500;

        assertThat(create()).isInstanceOf(Creation.Failed.class);
        assertThat(created).isEmpty();
    }

    /** The kubelet starts no pod that mounts a key which is not there. */
    @Test
    void aMissingFileCostsTheMetricsAndNotTheServer() throws IOException {
        key = "users.acl";

        assertThat(create()).isInstanceOf(Creation.Made.class);
        assertThat(created.get("pods"))
                .contains("exporter:1", "exporter-follows\":\"false")
                .doesNotContain(AclFile.EXPORTER_PASSWORDS, "REDIS_PASSWORD");
    }
}
