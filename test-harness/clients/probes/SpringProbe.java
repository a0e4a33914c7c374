import java.net.URI;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/** The probe of Spring Boot. Its clients share a connection, so each way gets an application context of its own. */
record SpringProbe(StringRedisTemplate template) implements Probe.Client {

    @EnableAutoConfiguration
    static class Application {}

    public static void main(String[] arguments) throws Exception {
        Class<?>[] sources = arguments[0].endsWith("properties") || Probe.DEFAULTS.isPresent()
                ? new Class<?>[] {Application.class}
                : new Class<?>[] {Application.class, ValkeyConfiguration.class};
        System.setProperty("spring.main.banner-mode", "off");
        System.setProperty("logging.level.root", "error");
        System.setProperty("spring.data.redis.repositories.enabled", "false");
        Probe.DEFAULTS.ifPresent(SpringProbe::useOnly);
        Probe.run(() -> {
            synchronized (SpringProbe.class) {
                return new SpringProbe(SpringApplication.run(sources, new String[0]).getBean(StringRedisTemplate.class));
            }
        });
    }

    private static void useOnly(URI uri) {
        System.setProperty("spring.config.name", "none");
        if (Probe.SHARDED) {
            String[] login = uri.getUserInfo().split(":");
            System.setProperty("spring.data.redis.cluster.nodes", uri.getHost() + ":" + uri.getPort());
            System.setProperty("spring.data.redis.username", login[0]);
            System.setProperty("spring.data.redis.password", login[1]);
            System.setProperty("spring.data.redis.ssl.enabled", System.getenv("VALKEY_TLS"));
        } else {
            System.setProperty("spring.data.redis.url", uri.toString());
        }
    }

    @Override
    public void set(String key) {
        template.opsForValue().set(key, "x");
    }

    @Override
    public boolean pop() {
        return template.opsForList().leftPop(Probe.LIST, Duration.ofSeconds(1)) != null;
    }

    @Override
    public void listen(Runnable heard) {
        var container = new RedisMessageListenerContainer();
        container.setConnectionFactory(template.getRequiredConnectionFactory());
        container.addMessageListener((message, pattern) -> heard.run(), new ChannelTopic(Probe.CHANNEL));
        container.afterPropertiesSet();
        container.start();
    }
}
