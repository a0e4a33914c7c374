import io.lettuce.core.RedisClient;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.function.Supplier;

/** The probe of Lettuce. */
record LettuceProbe(
        RedisClusterCommands<String, String> commands, Supplier<StatefulRedisPubSubConnection<String, String>> pubSub)
        implements Probe.Client {

    public static void main(String[] arguments) throws Exception {
        if (Probe.SHARDED) {
            var client = Probe.DEFAULTS
                    .map(uri -> RedisClusterClient.create(uri.toString()))
                    .orElseGet(WithLettuce::sharded);
            Probe.run(() -> new LettuceProbe(client.connect().sync(), client::connectPubSub));
        } else {
            var client = Probe.DEFAULTS
                    .map(uri -> RedisClient.create(uri.toString()))
                    .orElseGet(WithLettuce::standalone);
            Probe.run(() -> new LettuceProbe(client.connect().sync(), client::connectPubSub));
        }
    }

    @Override
    public void set(String key) {
        commands.set(key, "x");
    }

    @Override
    public boolean pop() {
        return commands.blpop(1, Probe.LIST) != null;
    }

    @Override
    public void listen(Runnable heard) {
        var connection = pubSub.get();
        connection.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
                heard.run();
            }
        });
        connection.sync().subscribe(Probe.CHANNEL);
    }
}
