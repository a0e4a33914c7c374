import java.security.GeneralSecurityException;
import java.util.Set;
import javax.net.ssl.*;
import redis.clients.jedis.*;

@SuppressWarnings("deprecation") // SslOptions takes no trust manager, and reads the CA only once.
final class WithJedis {
    static UnifiedJedis connect() throws GeneralSecurityException {
        var env = System.getenv();
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {new MountedFiles()}, null);
        var verifyName = new SSLParameters();
        verifyName.setEndpointIdentificationAlgorithm("HTTPS");
        var config = DefaultJedisClientConfig.builder()
                .credentialsProvider(() ->
                        new DefaultRedisCredentials(MountedFiles.login("username"), MountedFiles.login("password")))
                .ssl(env.get("VALKEY_TLS").equals("true"))
                .sslSocketFactory(tls.getSocketFactory())
                .sslParameters(verifyName)
                .connectionTimeoutMillis(1000)
                .socketTimeoutMillis(2000)
                .blockingSocketTimeoutMillis(
                        5000) // By default, BLPOP and SUBSCRIBE wait on a dead connection for hours.
                .build();
        var address = new HostAndPort(env.get("VALKEY_HOST"), Integer.parseInt(env.get("VALKEY_PORT")));
        return env.get("VALKEY_MODE").equals("Cluster")
                ? RedisClusterClient.builder()
                        .nodes(Set.of(address))
                        .clientConfig(config)
                        .build()
                : RedisClient.builder()
                        .hostAndPort(address)
                        .clientConfig(config)
                        .build();
    }
}
