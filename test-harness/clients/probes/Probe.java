import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** What the probes in Java share; README.md in this folder describes it. */
final class Probe {
    static final String LIST = System.getenv("PROBE_LIST");
    static final String CHANNEL = "app:news";

    interface Client {
        void set(String key);

        boolean pop();

        /** Returns when the subscription has begun, if the library renews it by itself. */
        void listen(Runnable heard) throws Exception;
    }

    static void run(Callable<Client> connect) throws Exception {
        start("busy", connect, client -> {
            while (true) {
                write("busy", client);
            }
        });
        start("blocked", connect, client -> {
            while (true) {
                if (client.pop()) {
                    System.out.println("ok blocked");
                }
            }
        });
        start("subscribed", connect, client -> client.listen(() -> System.out.println("ok subscribed")));
        Client idle = succeed("idle", connect);
        var input = new BufferedReader(new InputStreamReader(System.in));
        while (input.readLine() != null) {
            succeed("idle", () -> write("idle", idle));
        }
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
        pause();
        return true;
    }

    private static <T> T succeed(String way, Callable<T> deed) {
        while (true) {
            try {
                return deed.call();
            } catch (Exception e) {
                System.out.println("error " + way + " " + e);
                pause();
            }
        }
    }

    private static void pause() {
        LockSupport.parkNanos(300_000_000);
    }
}
