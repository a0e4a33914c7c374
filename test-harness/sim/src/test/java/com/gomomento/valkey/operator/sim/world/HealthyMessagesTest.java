package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While nothing fails, every message is ordinary progress. */
@Tag("long")
class HealthyMessagesTest {
    @ParameterizedTest
    @CsvSource({
        "bootstrap, creating the cluster",
        "roll, rolling update",
        "standalone roll, rolling update",
        "scale out, resharding to 4 shards",
        "scale in, resharding to 2 shards"
    })
    void aChangeNeverReadsLikeAFailure(String journey, String operation) {
        Set<String> messages = new TreeSet<>();
        Planning listening = (declaration, resolution, observation, published, ledger, now) -> {
            Plan plan = Planner.plan(declaration, resolution, observation, published, ledger, now);
            messages.add(plan.status().message());
            return plan;
        };
        Scenario scenario = Objects.requireNonNull(Journeys.all().get(journey));
        assertThat(Course.run(scenario, false, new Program(listening, Program.PRODUCTION.guard()))
                        .violation())
                .isEmpty();
        assertThat(messages).anyMatch(message -> message.startsWith(operation));
        assertThat(messages)
                .filteredOn(message -> message.matches(
                        ".*(exit code|not answered|no primary|no owner|could not|replacing|\\d more).*"))
                .isEmpty();
    }
}
