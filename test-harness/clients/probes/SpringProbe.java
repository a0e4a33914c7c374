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
        Class<?>[] sources = arguments[0].endsWith("properties")
                ? new Class<?>[] {Application.class}
                : new Class<?>[] {Application.class, ValkeyConfiguration.class};
        String[] quiet = {
            "--spring.main.banner-mode=off",
            "--logging.level.root=error",
            "--spring.data.redis.repositories.enabled=false"
        };
        Probe.run(() -> {
            synchronized (SpringProbe.class) {
                return new SpringProbe(SpringApplication.run(sources, quiet).getBean(StringRedisTemplate.class));
            }
        });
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
