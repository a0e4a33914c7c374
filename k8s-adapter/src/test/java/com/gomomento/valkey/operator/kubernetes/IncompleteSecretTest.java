package com.gomomento.valkey.operator.kubernetes;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.event;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.isWatch;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.list;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.stream;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A Secret without one of its keys counts as missing, and the log names the key. */
class IncompleteSecretTest {

    private static final CallTimeouts QUICK = new CallTimeouts(
            Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofSeconds(1));

    private final List<Journal.Entry> told = new CopyOnWriteArrayList<>();
    private final CountDownLatch asItWas = new CountDownLatch(1);

    @Test
    void isLoggedOnceWithTheNameOfTheKeyAndNoValue() throws Exception {
        FakeApiServer.Script script = exchange -> {
            boolean secrets = exchange.getRequestURI().getPath().endsWith("/secrets");
            if (!isWatch(exchange)) {
                json(exchange, 200, secrets ? list(5, secret(4)) : list(5));
            } else if (secrets) {
                stream(exchange, event("MODIFIED", secret(6)), event("MODIFIED", secret(7)));
                asItWas.countDown();
                Thread.sleep(Duration.ofMinutes(1));
            } else {
                stream(exchange);
                Thread.sleep(Duration.ofMinutes(1));
            }
        };
        try (FakeApiServer server = new FakeApiServer(script);
                Fabric8KubernetesPort port =
                        Fabric8KubernetesPort.connect(server.config(), told::add, InstantSource.system(), QUICK)) {
            port.start((_, _) -> {});
            assertThat(port.awaitSynced(Duration.ofSeconds(15))).isTrue();
            assertThat(asItWas.await(15, TimeUnit.SECONDS)).isTrue();
            Thread.sleep(200);
        }

        assertThat(told).singleElement().satisfies(entry -> {
            assertThat(entry.level()).isEqualTo(Journal.Level.WARN);
            assertThat(entry.fields().get("object"))
                    .asString()
                    .contains("Secret")
                    .contains("orders-internal");
            assertThat(entry.fields()).containsEntry("error", "missing keys: operator-password");
        });
    }

    private static String secret(int version) {
        Credentials credentials = new Credentials(SecretText.of("planted"), SecretText.of("planted"));
        Map<String, Object> secret = Models.fields(OwnedObjects.credentials(Fixtures.declaration(), credentials));
        Map<String, Object> data = new TreeMap<>(OwnedObjects.credentialsData(credentials));
        data.remove(Names.OPERATOR_PASSWORD_KEY);
        secret.put("data", data);
        OwnedObjects.metadata(secret).putAll(Map.of("uid", "u1", "resourceVersion", Integer.toString(version)));
        return new String(Json.write(secret), StandardCharsets.UTF_8);
    }
}
