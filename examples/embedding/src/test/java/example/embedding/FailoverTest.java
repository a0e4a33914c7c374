package example.embedding;

import static com.gomomento.valkey.operator.core.model.ClusterState.ACTIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.gomomento.valkey.operator.sim.world.SimulatedKubernetes;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailoverTest {
    @Test
    void aKilledPrimaryIsReplacedAndNoWriteIsLost() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply(Path.of("src/test/resources/shop.yaml"));
        kubernetes.awaitState("shop", ACTIVE);
        kubernetes.pass(Duration.ofSeconds(10)); // The simulated application writes meanwhile.

        String killed = kubernetes.killPrimary("shop", 0);
        kubernetes.awaitState("shop", ACTIVE);

        assertNotEquals(killed, kubernetes.primary("shop", 0));
        assertEquals(0, kubernetes.lostWrites("shop"));
    }
}
