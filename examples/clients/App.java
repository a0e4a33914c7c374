import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.KeepAliveOptions;
import io.lettuce.core.SocketOptions.TcpUserTimeoutOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.File;
import java.time.Duration;

public class App {
    public static void main(String[] args) throws InterruptedException {
        var env = System.getenv();
        var second = Duration.ofSeconds(1);
        var uri = RedisURI.create(env.get("VALKEY_URL"));
        uri.setTimeout(second.multipliedBy(2));
        if (env.containsKey("VALKEY_USER")) {
            uri.setAuthentication(env.get("VALKEY_USER"), env.get("VALKEY_PASSWORD"));
        }
        var ssl = SslOptions.builder();
        if (uri.isSsl()) {
            ssl.trustManager(new File(env.get("VALKEY_CA")));
        }
        // A command that times out leaves its connection open. Only these two options end a dead connection.
        var socket = SocketOptions.builder()
                .keepAlive(KeepAliveOptions.builder().enable().idle(second).interval(second).count(2).build())
                .tcpUserTimeout(TcpUserTimeoutOptions.builder().enable().tcpUserTimeout(second.multipliedBy(2)).build())
                .connectTimeout(second)
                .build();

        if (env.get("VALKEY_MODE").equals("Cluster")) {
            try (var client = RedisClusterClient.create(uri)) {
                client.setOptions(ClusterClientOptions.builder()
                        .socketOptions(socket)
                        .sslOptions(ssl.build())
                        .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(second).build())
                        .build());
                greet(client.connect().sync());
            }
        } else {
            try (var client = RedisClient.create(uri)) {
                client.setOptions(ClientOptions.builder().socketOptions(socket).sslOptions(ssl.build()).build());
                greet(client.connect().sync());
            }
        }
    }

    static void greet(RedisStringCommands<String, String> valkey) throws InterruptedException {
        int rounds = Integer.parseInt(System.getenv().getOrDefault("ROUNDS", "1"));
        for (int round = 0; round < rounds; round++) {
            try {
                valkey.set("app:{hello}:java", "hello from Java");
                System.out.println(valkey.get("app:{hello}:java"));
            } catch (RedisException e) {
                System.err.println(e);
            }
            Thread.sleep(100);
        }
    }
}
