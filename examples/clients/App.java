import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.io.File;

public class App {
    public static void main(String[] args) {
        var env = System.getenv();
        var uri = RedisURI.create(env.get("VALKEY_URL"));
        if (env.containsKey("VALKEY_USER")) {
            uri.setAuthentication(env.get("VALKEY_USER"), env.get("VALKEY_PASSWORD"));
        }
        var ssl = SslOptions.builder();
        if (uri.isSsl()) {
            ssl.trustManager(new File(env.get("VALKEY_CA")));
        }

        if (env.get("VALKEY_MODE").equals("Cluster")) {
            try (var client = RedisClusterClient.create(uri)) {
                client.setOptions(ClusterClientOptions.builder().sslOptions(ssl.build()).build());
                greet(client.connect().sync());
            }
        } else {
            try (var client = RedisClient.create(uri)) {
                client.setOptions(ClientOptions.builder().sslOptions(ssl.build()).build());
                greet(client.connect().sync());
            }
        }
    }

    static void greet(RedisStringCommands<String, String> valkey) {
        valkey.set("app:java", "hello from Java");
        System.out.println(valkey.get("app:java"));
    }
}
