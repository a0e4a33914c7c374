import io.lettuce.core.RedisCredentialsProvider;
import org.springframework.boot.data.redis.autoconfigure.*;
import org.springframework.context.annotation.*;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;

@Configuration
class ValkeyConfiguration {
    @Bean
    LettuceClientOptionsBuilderCustomizer connections() {
        return options -> options.socketOptions(WithLettuce.SOCKET).sslOptions(WithLettuce.SSL);
    }

    @Bean
    LettuceClientConfigurationBuilderCustomizer login() {
        return client -> client.clientResources(WithLettuce.RESOURCES)
                .redisCredentialsProviderFactory(new RedisCredentialsProviderFactory() {
                    @Override
                    public RedisCredentialsProvider createCredentialsProvider(RedisConfiguration unused) {
                        return WithLettuce.LOGIN;
                    }
                });
    }
}
