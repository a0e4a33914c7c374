import io.lettuce.core.*;
import io.lettuce.core.SocketOptions.*;
import io.lettuce.core.cluster.*;
import io.lettuce.core.resource.*;
import java.time.Duration;

@SuppressWarnings(
        "deprecation") // Spring Boot needs RedisCredentialsProvider. Lettuce 7.9 alone also takes CredentialsProvider.
final class WithLettuce {
    static final Duration SECOND = Duration.ofSeconds(1);

    // A command that times out leaves its connection open. Only these options end a dead connection.
    static final SocketOptions SOCKET = SocketOptions.builder()
            .keepAlive(KeepAliveOptions.builder()
                    .enable()
                    .idle(SECOND.multipliedBy(2))
                    .interval(SECOND)
                    .count(3)
                    .build())
            .tcpUserTimeout(TcpUserTimeoutOptions.builder()
                    .enable()
                    .tcpUserTimeout(SECOND.multipliedBy(5))
                    .build())
            .connectTimeout(SECOND)
            .build();
    static final SslOptions SSL = SslOptions.builder()
            .sslContext(tls -> tls.trustManager(new MountedFiles()))
            .build();
    static final RedisCredentialsProvider LOGIN = RedisCredentialsProvider.from(
            () -> RedisCredentials.just(MountedFiles.login("username"), MountedFiles.login("password")));
    // By default, the pause between two attempts to connect grows to 30 s.
    static final ClientResources RESOURCES =
            ClientResources.builder().reconnectDelay(Delay.constant(SECOND)).build();

    static RedisURI uri() {
        var uri = RedisURI.create(System.getenv("VALKEY_URL"));
        uri.setTimeout(SECOND.multipliedBy(2));
        uri.setCredentialsProvider(LOGIN);
        return uri;
    }

    static RedisClient standalone() {
        var client = RedisClient.create(RESOURCES, uri());
        client.setOptions(
                ClientOptions.builder().socketOptions(SOCKET).sslOptions(SSL).build());
        return client;
    }

    static RedisClusterClient sharded() {
        var refresh = ClusterTopologyRefreshOptions.builder()
                .enablePeriodicRefresh(SECOND.multipliedBy(5))
                .build();
        var client = RedisClusterClient.create(RESOURCES, uri());
        client.setOptions(ClusterClientOptions.builder()
                .socketOptions(SOCKET)
                .sslOptions(SSL)
                .topologyRefreshOptions(refresh)
                .build());
        return client;
    }
}
