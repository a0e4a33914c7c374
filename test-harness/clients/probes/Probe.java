import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** What the probes in Java share; README.md in this folder describes it. */
final class Probe {
    static final String LIST = System.getenv("PROBE_LIST");
    static final String CHANNEL = "app:news";
    static final boolean SHARDED = System.getenv("VALKEY_MODE").equals("Cluster");
    static final Optional<URI> DEFAULTS =
            Optional.ofNullable(System.getenv("PROBE_URI")).map(URI::create);

    interface Client {
        void set(String key);

        boolean pop() throws InterruptedException;

        /** Returns when the subscription has begun, if the library renews it by itself. */
        void listen(Runnable heard) throws Exception;
    }

    static void run(Callable<Client> connect) throws Exception {
        if (DEFAULTS.isPresent() && DEFAULTS.get().getScheme().equals("rediss")) {
            trust(Path.of(System.getenv("SSL_CERT_FILE")));
        }
        start("busy", connect, client -> {
            while (true) {
                write("busy", client);
            }
        });
        if (DEFAULTS.isEmpty()) {
            start("blocked", connect, client -> {
                while (true) {
                    if (client.pop()) {
                        System.out.println("ok blocked");
                    }
                }
            });
            start("subscribed", connect, client -> client.listen(() -> System.out.println("ok subscribed")));
        }
        Client idle = succeed("idle", connect);
        var input = new BufferedReader(new InputStreamReader(System.in));
        while (input.readLine() != null) {
            succeed("idle", () -> write("idle", idle));
        }
    }

    /** Java has no variable for the default CAs. */
    private static void trust(Path ca) throws Exception {
        Path file = ca.resolveSibling(ProcessHandle.current().pid() + ".jks");
        var roots = KeyStore.getInstance("JKS");
        roots.load(null, null);
        try (var in = Files.newInputStream(ca);
                var out = Files.newOutputStream(file)) {
            roots.setCertificateEntry(
                    "root", CertificateFactory.getInstance("X.509").generateCertificate(in));
            roots.store(out, new char[0]);
        }
        System.setProperty("javax.net.ssl.trustStore", file.toString());
    }

    private interface Use {
        void of(Client client) throws Exception;
    }

    private static void start(String way, Callable<Client> connect, Use use) {
        Thread.ofPlatform().daemon().start(() -> {
            Client client = succeed(way, connect);
            succeed(way, () -> {
                use.of(client);
                return true;
            });
        });
    }

    private static boolean write(String way, Client client) {
        for (int number = 0; number < 8; number++) {
            client.set("app:{" + number + "}");
        }
        System.out.println("ok " + way);
        LockSupport.parkNanos(1_000_000_000);
        return true;
    }

    private static <T> T succeed(String way, Callable<T> deed) {
        while (true) {
            try {
                return deed.call();
            } catch (Exception e) {
                System.out.println("error " + way + " " + e + (e.getCause() == null ? "" : ": " + e.getCause()));
                LockSupport.parkNanos(300_000_000);
            }
        }
    }
}
