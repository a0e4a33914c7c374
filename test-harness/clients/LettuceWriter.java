import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.File;
import java.time.Duration;
import java.time.Instant;

/** Writes with Lettuce; README.md in this folder has the arguments. */
final class LettuceWriter {
    private static final Duration SHORT = Duration.ofMillis(250);

    private LettuceWriter() {}

    static void main(String[] args) throws InterruptedException {
        boolean tuned = args[1].equals("tuned");
        RedisURI.Builder address = RedisURI.Builder.redis(args[2]);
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
            for (Instant end = Instant.now().plusSeconds(120); Instant.now().isBefore(end); Thread.sleep(10)) {
                try {
                    connection.sync().set("app:{b}", "x");
                    System.out.println("ok");
                } catch (RedisException e) {
                    System.out.println("error " + e);
                }
            }
        }
    }
}
