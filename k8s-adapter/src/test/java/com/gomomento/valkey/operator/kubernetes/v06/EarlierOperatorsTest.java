package com.gomomento.valkey.operator.kubernetes.v06;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.KubernetesUnavailableException;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The operator does nothing while it finds an earlier one. A pod that is wrongly taken for one would stop it for ever. */
class EarlierOperatorsTest {

    @Test
    void onlyPodsThatMayStillWorkCount() throws IOException, KubernetesUnavailableException {
        String pods = FakeApiServer.list(
                1,
                pod("running", "Running", ""),
                pod("starting", "Pending", ""),
                pod("evicted", "Failed", ""),
                pod("stopping", "Running", ", \"deletionTimestamp\": \"2026-01-01T00:00:30Z\""),
                pod("lost", "Running", ", \"deletionTimestamp\": \"2025-12-31T23:59:59Z\""),
                pod("own", "Running", ""));

        assertThat(found(200, pods)).containsOnly("running-x", "starting-x", "stopping-x");
    }

    @Test
    void anOperatorThatMayNotListItsOwnNamespaceStarts() throws IOException, KubernetesUnavailableException {
        assertThat(found(403, FakeApiServer.status(403, "Forbidden", "no"))).isEmpty();
    }

    @Test
    void aFailureIsNotTakenForNone() {
        assertThatThrownBy(() -> found(500, FakeApiServer.status(500, "InternalError", "etcd is away")))
                .isInstanceOf(KubernetesUnavailableException.class)
                .hasMessageContaining("etcd is away");
    }

    private static List<String> found(int code, String body) throws IOException, KubernetesUnavailableException {
        try (FakeApiServer server = new FakeApiServer(exchange -> FakeApiServer.json(exchange, code, body));
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            return new EarlierOperators(api, InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z")))
                    .beside(new ObjectName("valkey-operator", "own-y"));
        }
    }

    private static String pod(String replicaSet, String phase, String metadata) {
        return """
            {"metadata": {"namespace": "valkey-operator", "name": "%s-x", "generateName": "%s-"%s}, "status": {"phase": "%s"}}
            """.formatted(replicaSet, replicaSet, metadata, phase);
    }
}
