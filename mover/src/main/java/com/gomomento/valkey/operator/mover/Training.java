package com.gomomento.valkey.operator.mover;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.github.luben.zstd.util.Native;
import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The training run from which the image's build makes the mover's AOT cache. It uses both kinds of store as a backup and a restore do, and needs
 * nothing outside its process but a temporary folder. Classes that it leaves out are only loaded more slowly.
 */
public final class Training {
    private static final String FOLDER = "training";
    private static final String FILE = FOLDER + "/shard.rdb";

    /** Each value has 100 bytes, so the file is larger than one part of an upload. */
    private static final int KEYS = 100_000;

    private Training() {}

    /** Runs the training. It takes no arguments. */
    public static void main(String[] arguments) throws IOException, URISyntaxException, ClassNotFoundException {
        Main.silenceLibraries();
        useStores(Files.createTempDirectory("training"));
        // This fails the build of an image that lacks the native library.
        Native.load();
        loadOwnClasses();
    }

    static void useStores(Path folder) throws IOException {
        Files.writeString(folder.resolve("AWS_ACCESS_KEY_ID"), "training");
        Files.writeString(folder.resolve("AWS_SECRET_ACCESS_KEY"), "training");
        byte[] rdb = rdb();
        use("{\"volume\": {\"claimName\": \"training\", \"path\": \"" + folder + "\"}}", rdb);
        HttpServer s3 = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        s3.createContext("/", exchange -> answer(exchange, rdb));
        s3.start();
        try {
            use(
                    "{\"s3\": {\"bucket\": \"training\", \"endpoint\": \"http://127.0.0.1:"
                            + s3.getAddress().getPort() + "\", \"credentialsDir\": \"" + folder + "\"}}",
                    rdb);
        } finally {
            s3.stop(0);
        }
    }

    private static void use(String spec, byte[] rdb) throws IOException {
        Progress progress = new Progress(_ -> {});
        progress.phase(Stage.COPYING);
        try (Store store = Store.open(Task.parse("{\"store\": " + spec + "}").store())) {
            Manifest.read(store, FOLDER).ifPresent(manifest -> progress.keys(manifest.keys()));
            try (Store.Upload upload = store.upload(FILE, rdb.length)) {
                upload.write(rdb, 0, rdb.length);
                upload.complete();
            }
            store.create(Manifest.path(FOLDER), manifest().toJson(), FOLDER + "/draft");
            progress.totalBytes(store.size(FILE).orElseThrow());
            try (InputStream file = store.read(FILE, Manifest.newDigest())) {
                read(RdbReader.inPieces(file, rdb.length), progress);
            }
            store.unfinished(FOLDER, "").forEach(upload -> upload.abort().run());
            store.list(FOLDER, "").forEach(name -> store.delete(FOLDER + "/" + name));
        }
        progress.takenAt(Manifest.parse(manifest().toJson(), FOLDER).takenAt());
        progress.finish(Stage.COMPLETED);
    }

    private static void read(RdbReader reader, Progress progress) throws IOException {
        OutputStream nowhere = OutputStream.nullOutputStream();
        for (Optional<Entry> next = reader.next(); next.isPresent(); next = reader.next()) {
            if (next.get() instanceof Entry.Key key && SlotSet.ALL.contains(KeySlot.of(key.name()))) {
                key.value().writeTo(nowhere);
                progress.add(1, 0);
            }
        }
    }

    private static byte[] rdb() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes("REDIS0011".getBytes(US_ASCII));
        for (int i = 0; i < KEYS; i++) {
            byte[] name = Integer.toString(i).getBytes(US_ASCII);
            file.writeBytes(new byte[] {0, (byte) name.length});
            file.writeBytes(name);
            file.writeBytes(new byte[] {0x40, 100});
            file.writeBytes(new byte[100]);
        }
        // The end, and the checksum of a server that computes none.
        file.write(0xFF);
        file.writeBytes(new byte[8]);
        return file.toByteArray();
    }

    private static Manifest manifest() {
        Instant now = Instant.now();
        List<Manifest.Database> databases = List.of(new Manifest.Database(0, KEYS));
        Manifest.Shard shard = new Manifest.Shard(
                0,
                SlotSet.ALL,
                "shard.rdb",
                1,
                "0".repeat(64),
                now,
                "9.1.0",
                11,
                databases,
                List.of(),
                1,
                Optional.empty());
        return new Manifest(FOLDER, FOLDER, FOLDER, ClusterMode.CLUSTER, now, List.of(shard), Optional.empty());
    }

    /** Sends the smallest answer that the SDK accepts. The SDK ignores the name of the XML root, so one document serves all requests. */
    private static void answer(HttpExchange exchange, byte[] rdb) throws IOException {
        try (exchange) {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
            String method = exchange.getRequestMethod();
            if (method.equals("POST") || (method.equals("GET") && !query.isEmpty())) {
                String document = "<Result><UploadId>1</UploadId><Contents><Key>" + FILE + "</Key></Contents></Result>";
                send(exchange, 200, document.getBytes(US_ASCII));
            } else if (!method.equals("GET")) {
                exchange.getResponseHeaders().set("Content-Length", "0");
                exchange.sendResponseHeaders(200, -1);
            } else if (exchange.getRequestURI().getPath().endsWith(FILE)) {
                send(exchange, 200, rdb);
            } else {
                send(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>".getBytes(US_ASCII));
            }
        }
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    /** Loads all of the mover's classes, because the classes that talk to servers can't run here. */
    private static void loadOwnClasses() throws IOException, URISyntaxException, ClassNotFoundException {
        Path own = Path.of(Training.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (JarFile jar = new JarFile(own.toFile())) {
            for (String file : jar.stream().map(JarEntry::getName).toList()) {
                if (file.endsWith(".class")) {
                    Class.forName(file.replaceFirst("\\.class$", "").replace('/', '.'));
                }
            }
        }
    }
}
