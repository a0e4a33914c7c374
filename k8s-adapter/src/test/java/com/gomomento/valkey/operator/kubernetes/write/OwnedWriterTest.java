package com.gomomento.valkey.operator.kubernetes.write;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnedWriterTest {

    private static final ObjectName NAME = new ObjectName("shop", "orders-config");

    /** If the object is gone, the API server answers 409 to an apply that names a UID, and 404 to a merge. */
    @ParameterizedTest
    @ValueSource(ints = {404, 409})
    void anObjectThatAWriteDoesNotFindLeavesTheMirror(int code) throws Exception {
        FakeApiServer.Script empty = exchange -> {
            boolean read = exchange.getRequestMethod().equals("GET");
            json(exchange, read ? 404 : code, """
                    {"kind": "Status", "message": "is not here", "details": {"name": "orders-config"}}""");
        };
        Mirror mirror = new Mirror();
        mirror.configMaps.written(configMap(), System.nanoTime());
        try (FakeApiServer server = new FakeApiServer(empty);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            ActionResult result = new OwnedWriter(api, mirror)
                    .apply(ResourceKind.CONFIG_MAP, Fixtures.declaration(), NAME, Map.of("data", Map.of()));

            assertThat(result).isEqualTo(new ActionResult.Rejected("is not here"));
            assertThat(mirror.configMaps.get(NAME)).isEmpty();
        }
    }

    @Test
    void aGuardedWriteIsAppliedAlsoIfItsWatchEventComesBeforeItsAnswer() throws Exception {
        KubeObject changed = stored("6", "port 6379\n");
        Mirror mirror = new Mirror();
        mirror.configMaps.written(configMap(), System.nanoTime());
        FakeApiServer.Script script = exchange -> {
            mirror.configMaps.observed(mirror.configMaps.read(changed));
            json(exchange, 200, new String(Json.write(changed.fields()), StandardCharsets.UTF_8));
        };
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            ActionResult result = new OwnedWriter(api, mirror)
                    .mergeUnlessOvertaken(
                            ResourceKind.CONFIG_MAP,
                            NAME,
                            "",
                            new TreeMap<>(Map.of("resourceVersion", "5")),
                            Map.of("data", Map.of("valkey.conf", "port 6379\n")));

            assertThat(result).isEqualTo(new ActionResult.Applied());
        }
    }

    /** Otherwise the change would be sent again four times a second, and nobody would know why. */
    @Test
    void aWriteThatIsUndoneAtOnceIsRejected() throws Exception {
        Map<String, Object> wish = Map.of("data", Map.of("valkey.conf", "port 6379\n"));

        assertThat(apply(wish, stored("5", "somebody else's")))
                .isEqualTo(new ActionResult.Rejected(
                        "ConfigMap orders-config did not keep the change; an admission webhook may have undone it"));
        assertThat(apply(wish, stored("6", "somebody else's"))).isInstanceOf(ActionResult.Rejected.class);
        assertThat(apply(wish, stored("6", "port 6379\n"))).isEqualTo(new ActionResult.Applied());
        assertThat(apply(wish, stored("5", "port 6379\n"))).isEqualTo(new ActionResult.AlreadyDone());
    }

    /**
     * The result is compared without the UID and version in the patch, because the version is a new one by then. A null
     * in the patch matches a missing field.
     */
    @Test
    void guardsAndRemovedFieldsAreNotExpectedInTheResult() throws Exception {
        KubeObject stored = stored("6", "port 6379\n");
        Map<String, Object> data = new TreeMap<>(Map.of("valkey.conf", "port 6379\n"));
        data.put("old.conf", Optional.empty().orElse(null));

        assertThat(answered(stored, writer -> mergeStatus(writer, data))).isEqualTo(new ActionResult.Applied());

        data.put("valkey.conf", Optional.empty().orElse(null));
        assertThat(answered(stored, writer -> mergeStatus(writer, data))).isInstanceOf(ActionResult.Rejected.class);
    }

    /** An apply keeps what others have added beside our fields, for instance defaults. */
    @Test
    void additionalFieldsAndElementsAreIgnored() {
        Map<String, Object> ours = Map.of("name", "client", "port", 6379);
        Map<String, Object> defaulted = Map.of("name", "client", "port", 6379L, "protocol", "TCP");
        Map<String, Object> theirs = Map.of("name", "metrics", "port", 9121L);
        KubeObject service = new KubeObject(Map.of("ports", List.of(theirs, defaulted), "type", "ClusterIP"));

        assertThat(service.has(Map.of("ports", List.of(ours), "finalizers", List.of())))
                .isTrue();
        assertThat(service.has(Map.of("ports", List.of(Map.of("name", "bus"))))).isFalse();
    }

    /**
     * Otherwise a deletion would be repeated with the old version four times a second, until the watch works again. The final check of
     * pending pods relies on it after a patch.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPodThatHasChangedIsReadAgainAndNotWritten(boolean deletion) throws Exception {
        KubeObject changed = stored("9", "port 6379\n");
        FakeApiServer.Script script = exchange -> {
            boolean read = exchange.getRequestMethod().equals("GET");
            json(
                    exchange,
                    read ? 200 : 409,
                    read
                            ? new String(Json.write(changed.fields()), StandardCharsets.UTF_8)
                            : FakeApiServer.status(409, "Conflict", "the version does not match"));
        };
        Mirror mirror = new Mirror();
        mirror.pods.written(configMap(), System.nanoTime());
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            OwnedWriter writer = new OwnedWriter(api, mirror);
            ActionResult result = deletion
                    ? writer.deleteUnchanged(ResourceKind.POD, NAME, "u1", "5", Map.of())
                    : writer.mergeUnlessOvertaken(ResourceKind.POD, NAME, "", Map.of("resourceVersion", "5"), Map.of());

            assertThat(result).isEqualTo(new ActionResult.AlreadyDone());
            assertThat(mirror.pods.get(NAME)).map(Cached::resourceVersion).contains("9");
        }
    }

    @Test
    void aConflictIsNotPassedOverIfThePodCannotBeReadAgain() throws Exception {
        FakeApiServer.Script script = exchange -> {
            int code = exchange.getRequestMethod().equals("GET") ? 403 : 409;
            json(exchange, code, FakeApiServer.status(code, "Failure", "not now"));
        };
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            ActionResult result = new OwnedWriter(api, new Mirror())
                    .mergeUnlessOvertaken(ResourceKind.POD, NAME, "", Map.of("resourceVersion", "5"), Map.of());

            assertThat(result).isInstanceOf(ActionResult.Rejected.class);
        }
    }

    /**
     * Only watch events wake clusters. So a change that a direct read found first must be reported by the next event.
     */
    @Test
    void aChangeFoundByADirectReadIsStillReported() throws Exception {
        KubeObject changed = stored("9", "somebody else's");
        Mirror mirror = new Mirror();
        mirror.configMaps.written(configMap(), System.nanoTime());
        FakeApiServer.Script script =
                exchange -> json(exchange, 200, new String(Json.write(changed.fields()), StandardCharsets.UTF_8));
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            new OwnedWriter(api, mirror).fetch(ResourceKind.CONFIG_MAP, NAME);
        }

        assertThat(mirror.configMaps.observed(mirror.configMaps.read(changed))).isPresent();
        assertThat(mirror.configMaps.observed(mirror.configMaps.read(changed))).isEmpty();
    }

    private static ActionResult mergeStatus(OwnedWriter writer, Map<String, Object> data) {
        SortedMap<String, Object> guard = new TreeMap<>(Map.of("uid", "u1", "resourceVersion", "5"));
        return writer.merge(ResourceKind.CONFIG_MAP, NAME, "/status", guard, Map.of("data", data));
    }

    private static ActionResult apply(Map<String, Object> wish, KubeObject answer) throws Exception {
        return answered(answer, writer -> writer.apply(ResourceKind.CONFIG_MAP, Fixtures.declaration(), NAME, wish));
    }

    /** The result of a write to version 5, if the API server answers with {@code stored}. */
    private static ActionResult answered(KubeObject stored, Function<OwnedWriter, ActionResult> write)
            throws Exception {
        Mirror mirror = new Mirror();
        mirror.configMaps.written(configMap(), System.nanoTime());
        FakeApiServer.Script script =
                exchange -> json(exchange, 200, new String(Json.write(stored.fields()), StandardCharsets.UTF_8));
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            return write.apply(new OwnedWriter(api, mirror));
        }
    }

    private static KubeObject stored(String version, String content) {
        Map<String, Object> metadata = new TreeMap<>(configMap().metadata().fields());
        metadata.put("resourceVersion", version);
        return new KubeObject(Map.of("metadata", metadata, "data", Map.of("valkey.conf", content)));
    }

    private static KubeObject configMap() {
        Map<String, Object> owner = Map.of(
                "apiVersion", "valkey.gomomento.com/v1alpha1",
                "kind", "ValkeyCluster",
                "name", "orders",
                "uid", Fixtures.declaration().uid(),
                "controller", true);
        return new KubeObject(Map.of(
                "metadata",
                Map.of(
                        "namespace", NAME.namespace(),
                        "name", NAME.name(),
                        "uid", "u1",
                        "resourceVersion", "5",
                        "ownerReferences", List.of(owner))));
    }
}
