package com.gomomento.valkey.operator.harness.mover;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.mover.task.Fields;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import tools.jackson.databind.node.ObjectNode;

/** A second real S3 server, on loopback. It has versions, Object Lock, encryption and sessions. Closing ends the process. */
final class Minio implements AutoCloseable {
    private static final String ACCESS_KEY = "tester";
    private static final String SECRET_KEY = "the-stores-secret";
    private static final AwsCredentialsProvider ROOT = () -> AwsBasicCredentials.create(ACCESS_KEY, SECRET_KEY);

    private final int port = SeaweedFs.freePorts();
    private final Path folder;
    private final URI endpoint;
    private final UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
            .proxyConfiguration(
                    proxy -> proxy.useEnvironmentVariablesValues(false).useSystemPropertyValues(false));
    private final S3Client client;
    private final Process process;

    /** Starts it. With {@code tls}, it speaks only HTTPS. */
    Minio(Path scratch, Optional<TlsFiles> tls) throws IOException, GeneralSecurityException {
        this(scratch, tls, true);
    }

    /** Without {@code encrypts}, it has no key service. */
    Minio(Path scratch, Optional<TlsFiles> tls, boolean encrypts) throws IOException, GeneralSecurityException {
        folder = Files.createTempDirectory(scratch, "minio-");
        endpoint = URI.create((tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + port);
        Files.writeString(folder.resolve("AWS_ACCESS_KEY_ID"), ACCESS_KEY);
        Files.writeString(folder.resolve("AWS_SECRET_ACCESS_KEY"), SECRET_KEY);
        if (tls.isPresent()) {
            Files.writeString(folder.resolve("public.crt"), tls.get().certificate());
            Files.writeString(folder.resolve("private.key"), tls.get().key());
            Files.writeString(folder.resolve("ca.crt"), tls.get().authorities());
            TrustManager[] trust = Authority.trustManagers(tls.get().authorities());
            http.tlsTrustManagersProvider(() -> trust);
        }
        String program = Optional.ofNullable(System.getenv("VALKEY_OPERATOR_IT_MINIO"))
                .orElseThrow(() ->
                        new IllegalStateException("VALKEY_OPERATOR_IT_MINIO is not set; './dev test it' sets it"));
        ProcessBuilder builder = new ProcessBuilder(
                        program, "server", "data", "--address=127.0.0.1:" + port, "--certs-dir=" + folder)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        folder.toString(),
                        "MINIO_ROOT_USER",
                        ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD",
                        SECRET_KEY,
                        "MINIO_KMS_SECRET_KEY",
                        "backups:" + Base64.getEncoder().encodeToString(new byte[32]),
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        if (!encrypts) {
            builder.environment().remove("MINIO_KMS_SECRET_KEY");
        }
        client = S3Client.builder()
                .httpClientBuilder(http)
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(ROOT)
                // This release knows only Content-MD5 for the settings of a bucket.
                .addPlugin(LegacyMd5Plugin.create())
                .build();
        process = builder.start();
        Eventually.holds("MinIO, see " + folder, Mover.LIMIT, () -> {
            try {
                return client.listBuckets() != null;
            } catch (SdkException e) {
                if (!process.isAlive()) {
                    throw new IllegalStateException("MinIO has ended, see " + folder, e);
                }
                return false;
            }
        });
    }

    int port() {
        return port;
    }

    /** Returns a client that may do everything. */
    S3Client client() {
        return client;
    }

    /** Returns new credentials with a session token. */
    Credentials session() {
        try (StsClient sts = StsClient.builder()
                .httpClientBuilder(http)
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(ROOT)
                .build()) {
            return sts.assumeRole(
                            role -> role.roleArn("arn:minio:iam:::role/any").roleSessionName("mover"))
                    .credentials();
        }
    }

    /** Returns the part {@code store} of a mover's task. */
    ObjectNode toTask(String bucket) {
        ObjectNode store = Fields.JSON.createObjectNode();
        ObjectNode s3 = store.putObject("s3")
                .put("bucket", bucket)
                .put("endpoint", endpoint.toString())
                .put("credentialsSecret", "s3")
                .put("credentialsDir", folder.toString());
        if (endpoint.getScheme().equals("https")) {
            s3.put("caSecret", "ca").put("caFile", folder.resolve("ca.crt").toString());
        }
        return store;
    }

    @Override
    public void close() {
        client.close();
        process.destroyForcibly();
        Eventually.holds("the end of MinIO", Mover.LIMIT, () -> !process.isAlive());
    }
}
