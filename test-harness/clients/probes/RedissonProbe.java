import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/** The probe of Redisson. */
record RedissonProbe(RedissonClient redisson) implements Probe.Client {

    public static void main(String[] arguments) throws Exception {
        Probe.run(() ->
                new RedissonProbe(Probe.DEFAULTS.isPresent() ? with(Probe.DEFAULTS.get()) : WithRedisson.connect()));
    }

    private static RedissonClient with(URI uri) {
        String[] login = uri.getUserInfo().split(":");
        var config = new Config().setUsername(login[0]).setPassword(login[1]);
        if (Probe.SHARDED) {
            config.useClusterServers().addNodeAddress(System.getenv("VALKEY_URL"));
        } else {
            config.useSingleServer().setAddress(System.getenv("VALKEY_URL"));
        }
        return Redisson.create(config);
    }

    @Override
    public void set(String key) {
        redisson.getBucket(key, StringCodec.INSTANCE).set("x");
    }

    @Override
    public boolean pop() throws InterruptedException {
        return redisson.getBlockingQueue(Probe.LIST, StringCodec.INSTANCE).poll(1, TimeUnit.SECONDS) != null;
    }

    @Override
    public void listen(Runnable heard) {
        redisson.getTopic(Probe.CHANNEL, StringCodec.INSTANCE).addListener(String.class, (_, _) -> heard.run());
    }
}
