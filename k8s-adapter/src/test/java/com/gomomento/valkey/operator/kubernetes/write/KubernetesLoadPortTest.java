package com.gomomento.valkey.operator.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.Fabric8KubernetesPort;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesLoadPortTest {

    private static final String MANAGED = "{\"metadata\": {\"managedFields\": [{\"manager\": \"valkey-operator\"}]}}";

    /** A policy may refuse to drop them, or put them back. Each sample would then cost two writes, or be reported as failed. */
    @ParameterizedTest
    @ValueSource(ints = {200, 403, 500})
    void managedFieldsThatStayDoNotHarmSamples(int code) throws IOException {
        AtomicInteger drops = new AtomicInteger();
        try (FakeApiServer server = new FakeApiServer(exchange -> {
                    boolean sample = exchange.getRequestURI().getPath().endsWith("/status");
                    drops.addAndGet(sample ? 0 : 1);
                    FakeApiServer.json(exchange, sample ? 200 : code, sample || code == 200 ? MANAGED : "{}");
                });
                Fabric8KubernetesPort port =
                        Fabric8KubernetesPort.connect(server.config(), _ -> {}, Clock.systemUTC())) {
            for (int i = 0; i < 6; i++) {
                Utilization sample = new Utilization(i, OptionalDouble.empty(), 1, 0, 0, 0, 0, 0, Instant.EPOCH);
                assertThat(port.load()
                                .publish(new ClusterKey("team-" + i % 2, "cache"), new NodeName("cache-00001"), sample))
                        .isEqualTo(new ActionResult.Applied());
            }
        }
        assertThat(drops).as("one attempt in each namespace").hasValue(2);
    }
}
