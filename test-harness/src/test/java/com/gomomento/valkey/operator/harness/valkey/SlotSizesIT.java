package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real servers and those of the simulator tell the same of the same keys. */
class SlotSizesIT extends RealServers {

    private static final int VALUE_BYTES = 40_000;

    @ParameterizedTest
    @EnumSource
    void aServerTellsHowMuchItsSlotsHold(Release release) {
        ValkeyServer real = servers.start(release);
        new TestCluster(port, List.of(real)).form(1);
        Timeline timeline = new Timeline();
        ValkeyNetwork network = new ValkeyNetwork(timeline, new Dice(1));
        Server modelled = network.start("10.0.0.1", "", new ServerVersion(9, 1, 0), 5000);
        modelled.addSlots(SlotSet.ALL);
        network.weighKeys(VALUE_BYTES);
        timeline.pass(Duration.ofSeconds(10));

        SlotSet used = SlotSet.EMPTY;
        for (int tag = 1; tag <= 4; tag++) {
            Dataset data = new Dataset("tag" + tag);
            used = used.plus(SlotSet.of(data.slot(real)));
            for (int key = 0; key < 100 * tag; key++) {
                real.call("SET", data.key("k" + key), "x".repeat(VALUE_BYTES));
                assertThat(modelled.write(data.slot(real), key, 1).done()).isTrue();
            }
        }
        // A server that answers late is asked again, as the operator does it.
        SlotSizes told = Stream.generate(
                        () -> port.slotSizes(List.of(real.target())).getOrDefault(real.name(), SlotSizes.UNKNOWN))
                .limit(30)
                .filter(sizes -> sizes.knows(SlotSet.ALL))
                .findFirst()
                .orElse(SlotSizes.UNKNOWN);
        SlotSizes expected = modelled.slotSizes();

        assertThat(told.knows(SlotSet.ALL)).isTrue();
        assertThat(told.bytes(SlotSet.ALL)).isEqualTo(told.bytes(used)).isPositive();
        used.ranges()
                .forEach(range -> assertThat(told.bytes(range.first()))
                        .isCloseTo(expected.bytes(range.first()), Percentage.withPercentage(15)));
    }
}
