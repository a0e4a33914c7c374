import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.File;
import java.time.Duration;

/** Writes with Lettuce; README.md in this folder has the arguments. */
final class LettuceWriter {
    private static final int WRITES = 100_000;
    private static final Duration SHORT = Duration.ofMillis(250);

    private LettuceWriter() {}

    static void main(String[] args) throws InterruptedException {
        boolean tuned = args[1].equals("tuned");
        RedisURI.Builder address = RedisURI.Builder.redis(args[2], Integer.parseInt(args[3]));
        ClusterClientOptions.Builder options = ClusterClientOptions.builder();
        if (System.getenv("VALKEY_USER") != null) {
            address.withAuthentication(System.getenv("VALKEY_USER"), System.getenv("VALKEY_PASSWORD"));
        }
        if (System.getenv("VALKEY_CA") != null) {
            address.withSsl(true);
            options.sslOptions(SslOptions.builder()
                    .trustManager(new File(System.getenv("VALKEY_CA")))
                    .build());
        }
        if (tuned) {
            options.socketOptions(SocketOptions.builder().connectTimeout(SHORT).build())
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .enablePeriodicRefresh(Duration.ofSeconds(1))
                            .adaptiveRefreshTriggersTimeout(Duration.ofMillis(50))
                            .refreshTriggersReconnectAttempts(1)
                            .build());
        }
        try (RedisClusterClient client = RedisClusterClient.create(address.build())) {
            client.setOptions(options.build());
            var connection = client.connect();
            if (tuned) {
                connection.setTimeout(SHORT);
            }
            for (int number = 0; number < WRITES; number++, Thread.sleep(10)) {
                String key = args[4].replace("#", Integer.toString(number));
                try {
                    connection.sync().set(key, "x");
                    System.out.println("ok " + key);
                } catch (RedisException e) {
                    System.out.println("error " + e);
                }
            }
        }
    }
}
