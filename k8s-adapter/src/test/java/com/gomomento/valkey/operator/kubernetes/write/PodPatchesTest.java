package com.gomomento.valkey.operator.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A patch that follows a dry run with another spec would restart the pod's server. */
class PodPatchesTest {

    private static final String POD = """
            {"spec": {"containers": [{"image": "valkey:9"}], "initContainers": [{"image": "exporter:1"}]}}""";

    private final AtomicInteger writes = new AtomicInteger();

    private Answer patch(ResourceKind kind, int code, String dryRun) throws IOException {
        FakeApiServer.Script script = exchange -> {
            if (String.valueOf(exchange.getRequestURI().getQuery()).contains("dryRun=All")) {
                FakeApiServer.json(exchange, code, dryRun);
                return;
            }
            if (exchange.getRequestMethod().equals("PATCH")) {
                writes.incrementAndGet();
            }
            FakeApiServer.json(exchange, 200, POD);
        };
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            Map<String, ?> label = Map.of("metadata", Map.of("labels", Map.of("role", "primary")));
            return PodPatches.merge(api, kind, new ObjectName("shop", "orders-1"), "", label);
        }
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                Arguments.of(200, POD.replace("valkey:9", "mirror/valkey:9")),
                Arguments.of(200, POD.replace("exporter:1", "mirror/exporter:1")),
                Arguments.of(200, POD.replace("]}}", "], \"activeDeadlineSeconds\": 60}}")),
                Arguments.of(
                        403,
                        FakeApiServer.status(403, "Forbidden", "denied request: pod-images: the operator may not")),
                Arguments.of(422, "{\"details\": {\"causes\": [{\"field\": \"spec\"}]}}"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aWriteThatChangesTheSpecIsNotSent(int code, String dryRun) throws IOException {
        for (ResourceKind kind : List.of(ResourceKind.POD, ResourceKind.MOVER)) {
            assertThat(patch(kind, code, dryRun).asResult())
                    .isEqualTo(new ActionResult.Rejected(
                            AdmissionRefusal.of("orders-1", List.of("valkey:9", "exporter:1"))));
        }
        assertThat(writes).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 422, 500})
    void aFailedDryRunAllowsNoWriteAndReplacesNoPod(int code) throws IOException {
        assertThat(patch(ResourceKind.POD, code, FakeApiServer.status(code, "No", "not now"))
                        .words())
                .isEqualTo("not now");
        assertThat(writes).hasValue(0);
    }

    @Test
    void aHarmlessChangeByAdmissionIsWritten() throws IOException {
        String tolerant = POD.replace("]}}", "], \"tolerations\": [{\"key\": \"spot\"}]}}");

        assertThat(patch(ResourceKind.POD, 200, tolerant).successful()).isTrue();
        assertThat(writes).hasValue(1);
    }
}
