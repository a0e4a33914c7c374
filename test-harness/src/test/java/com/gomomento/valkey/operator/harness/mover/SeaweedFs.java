package com.gomomento.valkey.operator.harness.mover;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.mover.task.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.node.ObjectNode;

/**
 * A real S3 server with the bucket {@link #BUCKET}. Only its S3 ports listen on the given address, and all others on loopback.
 * Closing ends the process, and so does the end of the JVM.
 */
public final class SeaweedFs implements AutoCloseable {
    /** It exists from the start. */
    public static final String BUCKET = "backups";

    /** With {@link #SECRET_KEY}, it may do everything. */
    public static final String ACCESS_KEY = "tester";

    /** With {@link #SECRET_KEY}, it may read and list. */
    public static final String READER_ACCESS_KEY = "reader";

    /** That of both access keys. */
    public static final String SECRET_KEY = "the-stores-secret";

    private static final int PORTS = 9;

    private final Path folder;
    private final String address;
    private final int port = freePorts();
    private final List<String> command = new ArrayList<>();
    private final S3Client client;
    private final Thread atExit = new Thread(this::kill, "end-seaweedfs");
    private Process process;

    /** Starts it on loopback, with its data below {@code scratch}. */
    public SeaweedFs(Path scratch) {
        this(scratch, "127.0.0.1", Optional.empty());
    }

    /**
     * Starts it.
     *
     * @param address an IPv4 address of this machine
     * @param tls with it, S3 is also served at {@link #tlsPort}
     * @param flags further ones of {@code weed server}
     */
    public SeaweedFs(Path scratch, String address, Optional<TlsFiles> tls, String... flags) {
        this.address = address;
        try {
            folder = Files.createTempDirectory(scratch, "weed-");
            Files.writeString(folder.resolve("s3.json"), """
                    {"identities": [
                      {"name": "%1$s", "credentials": [{"accessKey": "%1$s", "secretKey": "%3$s"}], "actions": ["Admin", "Read", "Write", "List"]},
                      {"name": "%2$s", "credentials": [{"accessKey": "%2$s", "secretKey": "%3$s"}], "actions": ["Read", "List"]}]}
                    """.formatted(ACCESS_KEY, READER_ACCESS_KEY, SECRET_KEY));
            Files.createDirectory(folder.resolve("credentials"));
            Files.writeString(folder.resolve("credentials/AWS_ACCESS_KEY_ID"), ACCESS_KEY);
            Files.writeString(folder.resolve("credentials/AWS_SECRET_ACCESS_KEY"), SECRET_KEY + "\n");
            command.add(Optional.ofNullable(System.getenv("VALKEY_OPERATOR_IT_WEED"))
                    .orElseThrow(() ->
                            new IllegalStateException("VALKEY_OPERATOR_IT_WEED is not set; './dev test it' sets it")));
            command.addAll(List.of(
                    "-logtostderr",
                    "server",
                    "-dir=.",
                    "-ip=127.0.0.1",
                    "-ip.bind=127.0.0.1",
                    "-master.telemetry=false",
                    "-master.peers=none",
                    "-master.electionTimeout=100ms",
                    "-master.volumeSizeLimitMB=256",
                    "-volume.max=100",
                    "-volume.minFreeSpace=10MiB",
                    "-filer",
                    "-filer.localSocket=filer.sock",
                    "-s3",
                    "-s3.localSocket=s3.sock",
                    "-s3.config=s3.json",
                    "-s3.port.iceberg=0",
                    "-s3.ip.bind=" + address));
            int next = port;
            for (String part : List.of("s3", "master", "volume", "filer")) {
                command.addAll(List.of("-" + part + ".port=" + next++, "-" + part + ".port.grpc=" + next++));
            }
            if (tls.isPresent()) {
                Files.writeString(folder.resolve("tls.crt"), tls.get().certificate());
                Files.writeString(folder.resolve("tls.key"), tls.get().key());
                command.addAll(List.of("-s3.cert.file=tls.crt", "-s3.key.file=tls.key", "-s3.port.https=" + tlsPort()));
            }
            command.addAll(List.of(flags));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        client = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .socketTimeout(Duration.ofSeconds(30))
                        .proxyConfiguration(proxy ->
                                proxy.useEnvironmentVariablesValues(false).useSystemPropertyValues(false)))
                .endpointOverride(URI.create(endpoint()))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(() -> AwsBasicCredentials.create(ACCESS_KEY, SECRET_KEY))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .build();
        process = launch();
        Runtime.getRuntime().addShutdownHook(atExit);
        awaitBucket();
    }

    /** Returns its URL without TLS. */
    public String endpoint() {
        return "http://" + address + ":" + port;
    }

    /** Returns the port of {@link #endpoint}. */
    public int port() {
        return port;
    }

    /** Returns the port with TLS. */
    public int tlsPort() {
        return port + PORTS - 1;
    }

    /** Returns a client that may do everything. */
    public S3Client client() {
        return client;
    }

    /** Returns the part {@code store} of a mover's task. */
    public ObjectNode toTask(String prefix) {
        ObjectNode store = Fields.JSON.createObjectNode();
        store.putObject("s3")
                .put("bucket", BUCKET)
                .put("prefix", prefix)
                .put("endpoint", endpoint())
                .put("pathStyle", true)
                .put("credentialsSecret", "s3")
                .put("credentialsDir", folder.resolve("credentials").toString());
        return store;
    }

    /** Returns the keys of the bucket's objects that begin with {@code prefix}. */
    public List<String> keys(String prefix) {
        return client.listObjectsV2Paginator(list -> list.bucket(BUCKET).prefix(prefix)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    /** Returns the keys of the bucket's unfinished uploads that begin with {@code prefix}. */
    public List<String> uploads(String prefix) {
        return client.listMultipartUploadsPaginator(list -> list.bucket(BUCKET)).uploads().stream()
                .map(MultipartUpload::key)
                .filter(key -> key.startsWith(prefix))
                .toList();
    }

    /** Returns an object of the bucket. */
    public byte[] get(String key) {
        return client.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asByteArray();
    }

    /** Writes an object into the bucket. */
    public void put(String key, byte[] content) {
        client.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(content));
    }

    /** Ends it at once. */
    public void kill() {
        process.destroyForcibly();
        Eventually.holds("the end of SeaweedFS", Mover.LIMIT, () -> !process.isAlive());
    }

    /** Starts it again on its data, after {@link #kill}. */
    public void start() {
        process = launch();
        awaitBucket();
    }

    @Override
    public void close() {
        kill();
        client.close();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private Process launch() {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().clear();
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitBucket() {
        Eventually.holds("SeaweedFS, see " + folder, Mover.LIMIT, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("SeaweedFS has ended: " + log());
            }
            try {
                if (client.listBuckets().buckets().stream()
                        .noneMatch(bucket -> bucket.name().equals(BUCKET))) {
                    client.createBucket(create -> create.bucket(BUCKET));
                }
                // The first write makes its volumes.
                put("ready", new byte[4096]);
                client.deleteObject(delete -> delete.bucket(BUCKET).key("ready"));
                return true;
            } catch (SdkException e) {
                return false;
            }
        });
    }

    private String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Below the ports that the kernel hands out, so that no connection takes one before SeaweedFS does. */
    static int freePorts() {
        for (int attempt = 0; attempt < 100; attempt++) {
            int first = 20_000 + 10 * ThreadLocalRandom.current().nextInt(900);
            try {
                for (int port = first; port < first + PORTS; port++) {
                    new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                }
                return first;
            } catch (IOException e) {
                // Another draw.
            }
        }
        throw new IllegalStateException("no ports are free");
    }
}
