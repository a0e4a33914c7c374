package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica can't reach its primary for minutes. The status must name it, and the pause for its full sync must end with the cause. */
@Tag("long")
class FailingSyncTest {

    private static final long MENDED_MILLIS = 240_000;

    private static List<String> addresses(Truth truth) {
        return truth.network().running().stream().map(Server::ip).toList();
    }

    @Test
    void isToldAndSlowedDownUntilItsCauseIsGone() {
        Scenario.ClusterPlan cluster = new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "9.1.2", 1, 1);
        Experiment experiment = new Experiment(new Scenario(1, 1, 3, List.of(cluster), List.of(), MENDED_MILLIS))
                .fault(
                        20_000,
                        "cut",
                        truth -> truth.network()
                                .cut(
                                        addresses(truth).getFirst(),
                                        addresses(truth).getLast()))
                .fault(MENDED_MILLIS, "look and mend", truth -> {
                    assertThat(truth.clusters()
                                    .getFirst()
                                    .cluster()
                                    .status()
                                    .orElseThrow()
                                    .message())
                            .contains("has not finished a full sync");
                    assertThat(truth.network().running())
                            .anyMatch(server -> "30".equals(server.directives().get("repl-diskless-sync-delay")));
                    truth.network()
                            .mend(addresses(truth).getFirst(), addresses(truth).getLast());
                });

        assertThat(experiment.run().violation()).isEmpty();
    }
}
