import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Knows its servers only from the folder SERVICE_BINDING_ROOT. It writes keys of many slots, and prints how many it has read back. */
@ImportAutoConfiguration({SslAutoConfiguration.class, RedisAutoConfiguration.class})
public class BoundApplication {
    public static void main(String[] arguments) {
        try (var context = SpringApplication.run(BoundApplication.class, arguments)) {
            var values = context.getBean(StringRedisTemplate.class).opsForValue();
            int read = 0;
            for (int i = 0; i < 20; i++) {
                values.set("key:" + i, "value");
                read += "value".equals(values.get("key:" + i)) ? 1 : 0;
            }
            System.out.println("read " + read + " keys");
        }
    }
}
