import java.net.URI;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;

/** The probe of Jedis. */
record JedisProbe(UnifiedJedis jedis) implements Probe.Client {
    private static final String HEARTBEAT = "app:heartbeat";

    public static void main(String[] arguments) throws Exception {
        Probe.run(() -> new JedisProbe(Probe.DEFAULTS.isPresent() ? with(Probe.DEFAULTS.get()) : WithJedis.connect()));
    }

    private static UnifiedJedis with(URI uri) {
        if (!Probe.SHARDED) {
            return RedisClient.create(uri);
        }
        return RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(uri.getHost(), uri.getPort())))
                .clientConfig(DefaultJedisClientConfig.builder(uri).build())
                .build();
    }

    @Override
    public void set(String key) {
        jedis.set(key, "x");
    }

    @Override
    public boolean pop() {
        return jedis.blpop(1, Probe.LIST) != null;
    }

    @Override
    public void listen(Runnable heard) {
        var subscription = new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
                if (channel.equals(Probe.CHANNEL)) {
                    heard.run();
                }
            }
        };
        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            timer.scheduleAtFixedRate(() -> jedis.publish(HEARTBEAT, ""), 2, 2, TimeUnit.SECONDS);
            jedis.subscribe(subscription, Probe.CHANNEL, HEARTBEAT);
        }
    }
}
