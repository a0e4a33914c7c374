package com.gomomento.valkey.operator.core.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the status of a ValkeyConfig says about its clusters. */
class ReportTest extends RolloutFixture {

    @Test
    void aRolloutGoesFromWaitingOverUpdatingToComplete() {
        Stream.of("a", "b", "c").forEach(name -> add(name, "blue", ""));
        newImage();
        assertStatus("Waiting", "waiting for shop/a (and 2 more); its conditions say why");

        step("a", ClusterState.UPDATING);
        assertStatus("Updating", "updating shop/a");

        Stream.of("a", "b", "c").forEach(name -> step(name, ClusterState.ACTIVE));
        assertStatus("Complete", "");
    }

    @Test
    void aFailureIsShownBeforeAllElseAndEachClusterIsCountedOnce() {
        limit("base", "3", 0);
        Stream.of("a", "b", "c", "d").forEach(name -> add(name, "blue", ""));
        newImage();
        step("a", ClusterState.ACTIVE);
        step("b", ClusterState.UPDATING);
        step("c", ClusterState.UPDATING, Reason.Kind.CRASHING);

        assertThat(report("blue"))
                .isEqualTo(new Report(0, List.of(key("a")), List.of(key("b")), List.of(key("d")), List.of(key("c"))));
        assertThat(report("blue").clusters()).isEqualTo(4);
        assertStatus(
                "Failed", "shop/c failed with the change; read its status.message, then correct or revert the change");
    }

    @Test
    void aConfigWithoutClustersIsComplete() {
        add("a", "green", "");
        newImage();

        assertStatus("Complete", "");
    }

    @Test
    void theStatusNamesTheGenerationThatItDescribes() {
        configs.computeIfPresent("blue", (_, config) -> config.withGeneration(7));

        assertThat(report("blue").generation()).isEqualTo(7);
    }

    @Test
    void aNewClusterCountsAsUpdatedUnlessItIsInvalid() {
        add("a", "blue", "", ClusterState.CREATING);
        add("b", "green", "", ClusterState.INVALID);
        edit("b", "blue", "", false);

        assertThat(report("blue").updated()).containsExactly(key("a"));
        assertThat(report("blue").waiting()).containsExactly(key("b"));
    }

    private void assertStatus(String state, String message) {
        assertThat(report("blue").state()).isEqualTo(state);
        assertThat(report("blue").message()).isEqualTo(message);
        assertThat(report("blue").isComplete()).isEqualTo(state.equals("Complete"));
    }
}
