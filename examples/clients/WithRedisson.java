import io.netty.handler.ssl.util.TrustManagerFactoryWrapper;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.*;

final class WithRedisson {
    static RedissonClient connect() {
        var env = System.getenv();
        var config = new Config()
                .setCredentialsResolver(server -> CompletableFuture.completedFuture(
                        new Credentials(MountedFiles.login("username"), MountedFiles.login("password"))))
                .setSslTrustManagerFactory(new TrustManagerFactoryWrapper(new MountedFiles()));
        // By default, it opens 24 connections to a server at once, and gives the server up if one of them times out.
        BaseConfig<?> servers = env.get("VALKEY_MODE").equals("Cluster")
                ? config.useClusterServers()
                        .addNodeAddress(env.get("VALKEY_URL"))
                        .setMasterConnectionMinimumIdleSize(1)
                        .setSlaveConnectionMinimumIdleSize(1)
                : config.useSingleServer().setAddress(env.get("VALKEY_URL")).setConnectionMinimumIdleSize(1);
        servers.setConnectTimeout(1000)
                .setTimeout(2000)
                .setPingConnectionInterval(5000)
                .setReconnectionDelay(new ConstantDelay(Duration.ofSeconds(1)));
        return Redisson.create(config);
    }
}
