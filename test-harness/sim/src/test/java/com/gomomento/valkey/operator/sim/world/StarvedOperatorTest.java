package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds whose operators are short of processor time. */
@Tag("long")
class StarvedOperatorTest {

    private static final String WARNING = "said operator was too slow to read the answers of servers, will retry";

    @Test
    void aHealthyClusterStaysActive() {
        Set<String> alarms = new TreeSet<>();
        Set<String> counted = new TreeSet<>();
        Planning listening = (declaration, resolution, observation, published, ledger, now) -> {
            Plan plan = Planner.plan(declaration, resolution, observation, published, ledger, now);
            if (plan.status().message().matches(".*(not answered|no server answers|no primary serves).*")) {
                alarms.add(plan.status().message());
            }
            return plan;
        };

        for (long seed = 1; seed <= 10; seed++) {
            Scenario scenario = Themes.draw(seed, List.of(Happening.Kind.STARVE_OPERATOR));
            Course.Result result = Course.run(scenario, false, new Program(listening, Program.PRODUCTION.guard()));
            assertThat(result.violation()).isEmpty();
            counted.addAll(result.counters().keySet());
        }

        assertThat(alarms).isEmpty();
        assertThat(counted).contains(WARNING);
    }

    @Test
    void realFailuresAreStillRepaired() {
        assertThat(Themes.run(
                        20,
                        Happening.Kind.STARVE_OPERATOR,
                        Happening.Kind.STARVE_OPERATOR,
                        Happening.Kind.KILL_SERVER,
                        Happening.Kind.KILL_MAJORITY,
                        Happening.Kind.FREEZE_SERVER,
                        Happening.Kind.DELETE_POD,
                        Happening.Kind.WISH_TEMPLATE))
                .contains(WARNING, "said no quorum — issued TAKEOVER on replica");
    }
}
