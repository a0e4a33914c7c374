package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two operators move slots key by key while the number of shards keeps changing, and some of their commands arrive seconds late. */
@Tag("long")
class TwoMoversTest {

    @Test
    void noSlotLosesItsOwner() {
        assertThat(Themes.run(20, TwoMoversTest::world))
                .contains("planned MoveSlots")
                .noneMatch(what -> what.contains("come back empty"));
    }

    static Scenario world(long seed) {
        Dice dice = new Dice(seed);
        List<Happening> happenings = new ArrayList<>();
        for (long at = 15_000; at < 60_000; at += dice.between(2_000, 6_000)) {
            happenings.add(new Happening(at, Happening.Kind.WISH_SHARDS, dice.next()));
            Happening.Kind fault = dice.pick(List.of(Happening.Kind.COMMAND_LOSSES, Happening.Kind.WATCH_DEAF));
            if (dice.chance(400)) {
                happenings.add(new Happening(at, fault, dice.next()));
            }
        }
        return new Scenario(
                seed,
                2,
                3,
                List.of(new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "8.1.1", 3, 0)),
                happenings,
                60_000);
    }
}
