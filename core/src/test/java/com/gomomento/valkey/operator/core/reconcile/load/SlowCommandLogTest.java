package com.gomomento.valkey.operator.core.reconcile.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.Outcomes;
import com.gomomento.valkey.operator.core.observe.SlowCommand;
import com.gomomento.valkey.operator.core.observe.Work;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SlowCommandLogTest {
    private static final NodeName POD = new NodeName("shop-00001");
    private static final long NOW = 1000;

    /** The command with the id N has taken N ms, and has ended N times 20 s ago. */
    private static Map<NodeName, LoadSample> sample(String process, long... ids) {
        List<SlowCommand> slow = LongStream.of(ids)
                .mapToObj(id ->
                        new SlowCommand(id, Instant.ofEpochSecond(NOW - 20 * id), "KEYS", 1000 * id, "10.0.0.1:5", ""))
                .toList();
        return Map.of(
                POD,
                new LoadSample(
                        process,
                        Instant.EPOCH,
                        NOW * 1_000_000,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Role.PRIMARY,
                        0,
                        0,
                        Work.NONE,
                        0,
                        new Outcomes(0, 0, 0, 0, 0, 0, 0, slow)));
    }

    private static List<Object> logged(Map<NodeName, LoadSample> earlier, Map<NodeName, LoadSample> later) {
        return SlowCommandLog.between(new ClusterKey("default", "shop"), earlier, later).stream()
                .map(line -> line.fields().get("duration_ms"))
                .toList();
    }

    @Test
    void eachCommandIsLoggedOnce() {
        assertThat(logged(sample("a", 1, 2), sample("a", 1, 2, 3))).containsExactly(3L);
        assertThat(logged(sample("a", 1, 2), sample("a", 1, 2))).isEmpty();
    }

    @Test
    void aFloodLeavesTheFiveSlowest() {
        assertThat(logged(sample("a"), sample("a", 1, 2, 3, 4, 5, 6, 7))).containsExactly(7L, 6L, 5L, 4L, 3L);
    }

    @Test
    void aServerThatWasNotSampledBeforeGivesOnlyItsLastMinute() {
        assertThat(logged(Map.of(), sample("a", 1, 2, 4))).containsExactly(2L, 1L);
        assertThat(logged(sample("a", 9), sample("b", 1))).containsExactly(1L);
    }
}
