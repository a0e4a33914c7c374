package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.Mover.assertEnded;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.sts.model.Credentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Backups in stores as companies run them: locked, encrypted, behind a proxy, and with credentials that expire. The snapshot has two parts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CompanyStoresIT {
    private static final String ID = "0b5c1e52-7c0e-4d5e-9d55-0c6f0e6f3a11";
    private static final String PART = "PUT \\S+partNumber=";
    private static final String TOKEN = "X-Amz-Security-Token";

    private final ValkeyServers servers =
            new ValkeyServers().with("enable-debug-command yes").with("rdbcompression no");
    private Path scratch;
    private Minio plain;
    private Minio secure;
    private MoverCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        scratch = folder;
        TlsFiles tls = Authority.root(folder.resolve("ca"))
                .issue(
                        "s3",
                        Authority.P256,
                        "subjectAltName=IP:127.0.0.1,DNS:localhost\n",
                        Duration.ZERO,
                        Duration.ofDays(1));
        plain = new Minio(folder, Optional.empty());
        secure = new Minio(folder, Optional.of(tls));
        cluster = MoverCluster.standalone(servers, Release.V9_1, 0);
        MoverCluster.ok(cluster.primaries().getFirst(), "DEBUG", "POPULATE", "9000", "key", "1000");
    }

    @AfterAll
    void end() {
        servers.close();
        Stream.of(plain, secure).filter(Objects::nonNull).forEach(Minio::close);
    }

    @Test
    void aLockedAndEncryptedBucketTakesABackupAndKeepsItsVersions() throws Exception {
        secure.client().createBucket(create -> create.bucket("locked").objectLockEnabledForBucket(true));
        secure.client()
                .putObjectLockConfiguration(put -> put.bucket("locked")
                        .objectLockConfiguration(lock -> lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                                .rule(rule ->
                                        rule.defaultRetention(keep -> keep.mode(ObjectLockRetentionMode.COMPLIANCE)
                                                .days(1)))));
        ServerSideEncryptionRule kms = ServerSideEncryptionRule.builder()
                .applyServerSideEncryptionByDefault(
                        by -> by.sseAlgorithm(ServerSideEncryption.AWS_KMS).kmsMasterKeyID("backups"))
                .build();
        secure.client()
                .putBucketEncryption(
                        put -> put.bucket("locked").serverSideEncryptionConfiguration(all -> all.rules(kms)));
        StoredBackup stored = new StoredBackup(secure.toTask("locked"), "nightly");

        assertEnded(Mover.run(scratch, cluster.backupTask(stored.store(), stored.name(), ID)), "Completed");

        String file =
                "nightly/" + stored.assertWholeAndAlone().shards().getFirst().file();
        HeadObjectResponse head =
                secure.client().headObject(get -> get.bucket("locked").key(file));
        assertThat(head.objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
        assertThat(head.serverSideEncryption()).isEqualTo(ServerSideEncryption.AWS_KMS);

        assertEnded(Mover.run(scratch, Mover.task("delete", stored.store(), stored.name(), ID)), "Completed");
        assertThat(stored.files()).isEmpty();
        assertThat(secure.client()
                        .listObjectVersions(list -> list.bucket("locked").prefix(file))
                        .versions())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"AES256,", "aws:kms,backups"})
    void eachUploadAsksForTheEncryptionThatABucketDemands(String algorithm, String key) {
        String bucket = key == null ? "sse-s3" : "sse-kms";
        secure.client().createBucket(create -> create.bucket(bucket));
        ObjectNode store = secure.toTask(bucket);
        store.withObjectProperty("s3").put("encryption", algorithm).put("kmsKeyId", key);

        assertEnded(Mover.run(scratch, cluster.backupTask(store, "nightly", ID)), "Completed");

        assertThat(secure.client().listObjectsV2(list -> list.bucket(bucket)).contents())
                .hasSize(2)
                .allSatisfy(file -> assertThat(secure.client()
                                .headObject(head -> head.bucket(bucket).key(file.key()))
                                .serverSideEncryptionAsString())
                        .isEqualTo(algorithm));
        assertEnded(Restores.run(Restores.ofBackup(cluster, scratch, "nightly").set("store", store)), "Completed");
    }

    /** MinIO answers with 501 if it has no key service, and with 400 or 404 if that lacks the key. */
    @Test
    void aStoreThatCannotEncryptSaysSo() throws Exception {
        try (Minio keyless = new Minio(scratch, Optional.empty(), false)) {
            ObjectNode store = bucket(keyless, "keyless").store();
            store.withObjectProperty("s3").put("encryption", "AES256");

            JsonNode report = Mover.run(scratch, cluster.backupTask(store, "nightly", ID));

            assertEnded(report, "Failed", "HTTP 501", "s3.encryption asks for AES256");
            assertThat(report.path("message").asString()).doesNotContain("room");
        }
        ObjectNode store = bucket(secure, "wrong-key").store();
        store.withObjectProperty("s3").put("encryption", "aws:kms").put("kmsKeyId", "absent");

        assertEnded(
                Mover.run(scratch, cluster.backupTask(store, "nightly", ID)),
                "Failed",
                "s3.encryption asks for aws:kms with the key absent");
    }

    @Test
    void anUploadOutlastsAnOverloadedStoreAndALostAnswer() throws Exception {
        StoredBackup stored = bucket(plain, "overloaded");
        AtomicInteger refused = new AtomicInteger();
        AtomicBoolean lost = new AtomicBoolean();

        JsonNode report = backUp(stored, Map.of(), _ -> {}, request -> {
            // The SDK by itself gives up after three attempts.
            if (request.is(PART + 1) && refused.incrementAndGet() <= 7) {
                return Optional.of(refused.get() % 2 == 0 ? "503 ServiceUnavailable" : "500 InternalError");
            }
            return AmazonFront.answerIf(
                    request.is("POST \\S+uploadId") && !lost.getAndSet(true), AmazonFront.LOSE_ANSWER);
        });

        assertEnded(report, "Completed");
        assertThat(lost).isTrue();
        stored.assertWholeAndAlone();
    }

    @Test
    void aRefusedPartHasItsTrueReason() throws Exception {
        StoredBackup stored = bucket(plain, "refused");

        JsonNode report = backUp(
                stored, Map.of(), _ -> {}, request -> AmazonFront.answerIf(request.is(PART), "403 InvalidAccessKeyId"));

        assertEnded(report, "Failed", "doesn't accept the credentials of the Secret s3 (InvalidAccessKeyId)");
        assertThat(stored.files()).isEmpty();
    }

    @Test
    void aSessionThatExpiresDuringAnUploadIsTakenAnewFromTheSecret() throws Exception {
        StoredBackup stored = bucket(plain, "renewed");
        Path secret = Files.createTempDirectory(scratch, "secret");
        Credentials first = plain.session();
        mount(first, secret);
        AtomicInteger refused = new AtomicInteger();

        JsonNode report = backUp(
                stored,
                Map.of(),
                s3 -> s3.put("credentialsDir", secret.resolve("now").toString()),
                request -> {
                    if (!request.is(PART) || !request.header(TOKEN).equals(Optional.of(first.sessionToken()))) {
                        return Optional.empty();
                    }
                    if (refused.incrementAndGet() == 3) {
                        mount(plain.session(), secret);
                    }
                    return Optional.of("400 ExpiredToken");
                });

        assertEnded(report, "Completed");
        assertThat(refused).hasValueGreaterThanOrEqualTo(3);
        stored.assertWholeAndAlone();
    }

    @Test
    void theRoleOfAServiceAccountIsRenewedAndItsRefusalIsNamed() throws Exception {
        StoredBackup stored = bucket(plain, "role");
        Path token = Files.writeString(scratch.resolve("token"), "stranger");
        HttpServer service = tokenService("trusted");
        Map<String, String> pod = Map.of(
                "AWS_ROLE_ARN",
                "arn:aws:iam::123456789012:role/backups",
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                token.toString(),
                "AWS_REGION",
                "us-east-1",
                "AWS_ENDPOINT_URL_STS",
                "http://127.0.0.1:" + service.getAddress().getPort());
        Consumer<ObjectNode> withoutSecret = s3 -> s3.remove(List.of("credentialsSecret", "credentialsDir"));
        AtomicReference<String> expired = new AtomicReference<>();
        try {
            assertEnded(
                    backUp(stored, pod, withoutSecret, _ -> Optional.empty()),
                    "Failed",
                    "the role of the service account",
                    "Not authorized");

            Files.writeString(token, "trusted");
            JsonNode report = backUp(stored, pod, withoutSecret, request -> {
                String session = request.header(TOKEN).orElseThrow();
                if (request.is(PART)) {
                    expired.compareAndSet(null, session);
                }
                return AmazonFront.answerIf(session.equals(expired.get()), "400 ExpiredToken");
            });
            assertEnded(report, "Completed");
        } finally {
            service.stop(0);
        }
        assertThat(expired).doesNotHaveNullValue();
        stored.assertWholeAndAlone();
    }

    @Test
    void aProxyCarriesHttpsUnlessTheStoreIsExcepted() throws Exception {
        StoredBackup stored = bucket(secure, "proxied");
        ObjectNode task = cluster.backupTask(stored.store(), stored.name(), ID);
        AtomicBoolean wantsLogin = new AtomicBoolean(true);
        try (AmazonFront proxy =
                new AmazonFront(secure.port(), _ -> AmazonFront.answerIf(wantsLogin.get(), "407 Login"))) {
            String brief = "-Dvalkey.mover.stallSeconds=20";
            assertEnded(
                    Mover.run(scratch, task, Map.of("HTTPS_PROXY", proxy.endpoint()), brief),
                    "Failed",
                    "the proxy refuses",
                    "407");

            wantsLogin.set(false);
            assertEnded(Mover.run(scratch, task, Map.of("HTTPS_PROXY", proxy.endpoint())), "Completed");
            stored.assertWholeAndAlone();
            List<String> tunnels = proxy.requests();
            assertThat(tunnels).isNotEmpty().allMatch(line -> line.startsWith("CONNECT 127.0.0.1:" + secure.port()));

            Map<String, String> excepted = Map.of("HTTPS_PROXY", proxy.endpoint(), "NO_PROXY", ".svc,127.0.0.0/8");
            assertEnded(
                    Mover.run(scratch, Mover.task("delete", stored.store(), stored.name(), ID), excepted), "Completed");
            assertThat(proxy.requests()).isEqualTo(tunnels);
        }
        assertThat(stored.files()).isEmpty();
    }

    private static StoredBackup bucket(Minio store, String name) {
        store.client().createBucket(create -> create.bucket(name));
        return new StoredBackup(store.toTask(name), "nightly");
    }

    private JsonNode backUp(
            StoredBackup stored,
            Map<String, String> environment,
            Consumer<ObjectNode> change,
            Function<AmazonFront.Request, Optional<String>> faults)
            throws IOException {
        try (AmazonFront front = new AmazonFront(plain.port(), faults)) {
            ObjectNode task = cluster.backupTask(stored.store(), stored.name(), ID);
            change.accept(task.withObject("/store/s3").put("endpoint", front.endpoint()));
            return Mover.run(scratch, task, environment);
        }
    }

    /** Replaces all keys at once, as the kubelet does. */
    private static void mount(Credentials session, Path secret) {
        try {
            Path keys = Files.createTempDirectory(secret, "keys");
            Files.writeString(keys.resolve("AWS_ACCESS_KEY_ID"), session.accessKeyId());
            Files.writeString(keys.resolve("AWS_SECRET_ACCESS_KEY"), session.secretAccessKey());
            Files.writeString(keys.resolve("AWS_SESSION_TOKEN"), session.sessionToken());
            Files.move(
                    Files.createSymbolicLink(secret.resolve("next"), keys),
                    secret.resolve("now"),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stands in for AWS STS. It trades one token for sessions of MinIO, and says that each is about to expire. */
    private HttpServer tokenService(String trusted) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean known = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                        .contains("WebIdentityToken=" + trusted);
                Credentials session = plain.session();
                String answer = known
                        ? """
                        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                        <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey><SessionToken>%s</SessionToken><Expiration>%s</Expiration>
                        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                        """.formatted(
                                        session.accessKeyId(),
                                        session.secretAccessKey(),
                                        session.sessionToken(),
                                        Instant.now().plusSeconds(30))
                        : "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not authorized</Message></Error></ErrorResponse>";
                exchange.sendResponseHeaders(known ? 200 : 403, 0);
                exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        return server;
    }
}
