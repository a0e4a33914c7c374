package example.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that the example works. */
class SimulationTest {

    private final Simulation simulation = new Simulation();

    private List<MemoryValkey.Server> alive() {
        return simulation.valkey.servers.values().stream()
                .filter(server -> server.alive)
                .toList();
    }

    private void assertWhole() {
        assertThat(alive()).hasSize(6);
        SlotSet served = SlotSet.EMPTY;
        for (MemoryValkey.Server server : alive()) {
            assertThat(server.knows)
                    .containsExactlyInAnyOrderElementsOf(
                            alive().stream().map(other -> other.id).toList());
            assertThat(served.intersects(server.slots)).isFalse();
            served = served.plus(server.slots);
        }
        assertThat(served).isEqualTo(SlotSet.ALL);
        List<MemoryValkey.Server> primaries =
                alive().stream().filter(server -> server.role() == Role.PRIMARY).toList();
        assertThat(primaries).hasSize(3);
        for (MemoryValkey.Server primary : primaries) {
            assertThat(alive().stream().filter(server -> server.primary.equals(Optional.of(primary.id))))
                    .hasSize(1);
        }
        assertThat(simulation.kubernetes.pods).hasSize(6);
    }

    @Test
    void aClusterIsFormedAndADeadReplicaReplaced() {
        simulation.runUntilAllIsWell();
        assertWhole();
        simulation.killAReplica();
        assertThat(alive()).hasSize(5);
        simulation.runUntilAllIsWell();
        assertWhole();
        assertThat(simulation.valkey.servers).hasSize(7);
    }
}
