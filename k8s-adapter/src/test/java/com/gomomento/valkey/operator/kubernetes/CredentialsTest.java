package com.gomomento.valkey.operator.kubernetes;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyAclFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateCredentials;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ActionResult.Applied;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.KnownCredentials;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.write.KubernetesActions;
import com.gomomento.valkey.operator.kubernetes.write.MoverImage;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import com.gomomento.valkey.operator.kubernetes.write.StatusWriter;
import com.gomomento.valkey.operator.kubernetes.write.VolumeWriter;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Running servers only accept the passwords they were started with. So the passwords must survive when their Secret is
 * deleted.
 */
class CredentialsTest {

    private static final CallTimeouts QUICK = new CallTimeouts(
            Duration.ofMillis(500), Duration.ofMillis(500), Duration.ofMillis(500), Duration.ofMillis(500));
    private static final ClusterDeclaration OWNER = Fixtures.declaration();
    private static final AclFile FILE = new AclFile("user default on nopass\n", "primaryuser _replication\n");
    private static final String INTERNAL = "orders-internal";
    private static final String ACCESS = "orders-access";

    /** The Secrets in the API server, by name. */
    private final SortedMap<String, KubeObject> stored = new ConcurrentSkipListMap<>();

    private final FakeApiServer server;
    private final ApiServer api;

    /** The status code of every read; 200 returns the stored Secret. */
    private volatile int readable = 200;

    CredentialsTest() throws IOException {
        server = new FakeApiServer(this::answer);
        api = new ApiServer(server.config(), QUICK);
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (exchange.getRequestMethod().equals("GET")) {
            if (readable != 200) {
                json(exchange, readable, status(readable, "Busy", "too many requests"));
            } else if (stored.containsKey(name)) {
                json(exchange, 200, text(stored.get(name)));
            } else {
                json(exchange, 404, "{\"kind\": \"Status\", \"details\": {\"name\": \"%s\"}}".formatted(name));
            }
            return;
        }
        KubeObject sent = new KubeObject(Json.read(exchange.getRequestBody().readAllBytes()));
        KubeObject made = versioned(sent);
        stored.put(sent.objectName().name(), made);
        json(exchange, exchange.getRequestMethod().equals("POST") ? 201 : 200, text(made));
    }

    private KubeObject versioned(KubeObject sent) {
        Map<String, Object> metadata = new TreeMap<>(sent.metadata().fields());
        metadata.put("uid", "uid-of-" + sent.objectName().name());
        metadata.put("resourceVersion", Long.toString(System.nanoTime()));
        Map<String, Object> fields = new TreeMap<>(sent.fields());
        fields.put("metadata", metadata);
        return new KubeObject(fields);
    }

    private static String text(KubeObject object) {
        return new String(Json.write(object.fields()), StandardCharsets.UTF_8);
    }

    /** One run of the operator. It begins with the stored Secrets. */
    private final class Life {
        private final Mirror mirror = new Mirror();
        private final KnownCredentials known = new KnownCredentials();
        private final KubernetesActions executor;

        Life() {
            OwnedWriter writer = new OwnedWriter(api, mirror);
            executor = new KubernetesActions(
                    writer,
                    new StatusWriter(writer, mirror, Clock.systemUTC()),
                    mirror,
                    known,
                    new VolumeWriter(api, mirror, writer, new MoverImage(api)));
            stored.values().forEach(secret -> mirror.secrets.written(secret, System.nanoTime()));
        }

        ActionResult run(KubernetesAction action) {
            return executor.run(OWNER, action);
        }

        Optional<AclFile> filesInPlace() {
            return ClusterObserver.accessFile(mirror, OWNER);
        }
    }

    private Optional<Credentials> credentialsIn(String secret) {
        return Optional.ofNullable(stored.get(secret))
                .flatMap(found -> MirrorEntries.secret(found).credentials());
    }

    @Test
    void areRestoredAfterADeletionWhileTheOperatorWasDown() {
        Life first = new Life();
        assertThat(first.run(new CreateCredentials())).isEqualTo(new Applied());
        assertThat(first.run(new ApplyAclFile(FILE))).isEqualTo(new Applied());
        Optional<Credentials> before = credentialsIn(INTERNAL);
        assertThat(before).isPresent();

        stored.remove(INTERNAL);
        Life second = new Life();
        assertThat(ClusterObserver.credentialsInUse(second.mirror, second.known, OWNER))
                .as("the passwords in use until the Secret is back")
                .isEqualTo(before);

        assertThat(second.run(new CreateCredentials())).isEqualTo(new Applied());
        assertThat(credentialsIn(INTERNAL)).isEqualTo(before);
        assertThat(second.filesInPlace()).contains(FILE);
    }

    /** New passwords would lock the operator out for good. So it asks again until it knows whether a copy exists. */
    @ParameterizedTest
    @ValueSource(ints = {403, 429, 500})
    void areNotGeneratedWhileACopyMayExist(int code) {
        readable = code;

        ActionResult result = new Life().run(new CreateCredentials());

        assertThat(result)
                .isEqualTo(
                        code < 500
                                ? new ActionResult.Rejected("too many requests")
                                : new ActionResult.Unknown("too many requests"));
        assertThat(stored).isEmpty();
    }

    @Test
    void ofAnotherClusterWithThisNameAreNotUsed() {
        Credentials theirs = new Credentials(SecretText.of("known"), SecretText.of("to others"));
        Map<String, Object> secret = Models.fields(OwnedObjects.access(OWNER, FILE, Optional.of(theirs)));
        OwnedObjects.metadata(secret).remove("ownerReferences");
        stored.put(ACCESS, versioned(new KubeObject(secret)));

        assertThat(new Life().run(new CreateCredentials())).isEqualTo(new Applied());

        assertThat(credentialsIn(INTERNAL)).isPresent().isNotEqualTo(Optional.of(theirs));
    }

    @Test
    void accessFilesWithoutTheRightCopyAreWrittenAgain() {
        new Life().run(new CreateCredentials());
        Credentials others = new Credentials(SecretText.of("changed"), SecretText.of("by hand"));
        for (Optional<Credentials> copy : List.of(Optional.<Credentials>empty(), Optional.of(others))) {
            stored.put(ACCESS, versioned(new KubeObject(Models.fields(OwnedObjects.access(OWNER, FILE, copy)))));
            Life life = new Life();
            assertThat(life.filesInPlace()).isEmpty();

            assertThat(life.run(new ApplyAclFile(FILE))).isEqualTo(new Applied());

            assertThat(life.filesInPlace()).contains(FILE);
            assertThat(credentialsIn(ACCESS)).isEqualTo(credentialsIn(INTERNAL));
        }
    }
}
