package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first primary has seen no majority a moment ago, and still refuses clients. */
class RejoinDelayTest {

    private static final String TIMEOUT = "cluster-node-timeout";

    private static Scene refusing(int shards) {
        Scene scene = Scene.active(shards, 1);
        String usual = Long.toString(ServerConfig.nodeTimeout(scene.spec()).toMillis());
        scene.nodes.forEach(node -> node.tells.put(TIMEOUT, usual));
        scene.node(0, 0).clusterOk = false;
        return scene;
    }

    private static List<String> timeouts(Scene scene) {
        return actions(scene.plan(), SetDirectives.class).stream()
                .map(set -> set.changes().get(TIMEOUT))
                .filter(Objects::nonNull)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theTimeOutIsShortUntilThePrimaryServes(int shards) {
        Scene scene = refusing(shards);
        assertThat(timeouts(scene)).containsExactly("499");

        scene.node(0, 0).tells.put(TIMEOUT, "499");
        assertThat(timeouts(scene)).isEmpty();

        scene.node(0, 0).clusterOk = true;
        assertThat(timeouts(scene)).containsExactly("5000");
    }

    @Test
    void whatAnEarlierOperatorHasLeftIsSetBackWhateverHasChangedSince() {
        Scene scene = refusing(3);
        scene.node(1, 1).tells.put(TIMEOUT, "499");

        assertThat(timeouts(scene)).containsExactly("5000");
    }

    @Test
    void primariesThatCanHoldAnElectionKeepTheirTimeOut() {
        assertThat(timeouts(refusing(3))).isEmpty();
    }

    @Test
    void inANewClusterFewerThanHalfOfThePrimariesHaveTheShortTimeOut() {
        Scene scene = refusing(3);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.node(1, 0).clusterOk = false;
        assertThat(timeouts(scene)).containsExactly("499");

        scene.node(0, 0).tells.put(TIMEOUT, "499");
        assertThat(timeouts(scene)).isEmpty();

        scene.node(0, 0).clusterOk = true;
        assertThat(timeouts(scene)).containsExactly("5000");
        scene.node(0, 0).tells.put(TIMEOUT, "5000");
        assertThat(timeouts(scene)).containsExactly("499");
    }

    @Test
    void aSilentReplicaMayHaveTakenOver() {
        Scene scene = refusing(2);
        scene.node(0, 1).frozen();

        assertThat(timeouts(scene)).isEmpty();
    }

    @Test
    void aPrimaryThatDoesNotKnowTheOtherOneWaits() {
        Scene scene = refusing(2);
        scene.node(0, 0).delusions.put(scene.node(1, 0).id, Optional.empty());

        assertThat(timeouts(scene)).isEmpty();
    }

    @Test
    void aTimeOutOfTheSpecStays() {
        Scene scene = refusing(1);
        scene.directives.put(TIMEOUT, "5000");

        assertThat(timeouts(scene)).isEmpty();
    }

    @Test
    void theShortTimeOutStaysIfAnEarlierReleaseTookItFromTheUser() {
        Scene scene = refusing(1);
        scene.directives.put(TIMEOUT, "499");
        scene.nodes.forEach(node -> node.tells.put(TIMEOUT, "499"));

        assertThat(timeouts(scene)).isEmpty();
    }

    @Test
    void aTimeOutThatAPersonHasSetStays() {
        Scene scene = refusing(1);
        scene.node(0, 0).tells.put(TIMEOUT, "15000");

        assertThat(timeouts(scene)).isEmpty();
    }

    @Test
    void openSlotsMoveOnOnlyWithTheUsualTimeOut() {
        Scene scene = Scene.active(2, 0);
        Plans.open(scene.node(0, 0), new OpenSlot(5, true, scene.node(1, 0).id));
        Plans.open(scene.node(1, 0), new OpenSlot(5, false, scene.node(0, 0).id));
        scene.node(1, 0).tells.put(TIMEOUT, "499");
        assertThat(comesTo(scene, MoveSlots.class::isInstance)).isFalse();

        scene.node(1, 0).tells.put(TIMEOUT, "5000");
        assertThat(comesTo(scene, MoveSlots.class::isInstance)).isTrue();
    }

    /** A move judges the size of each key by the time-out. */
    @Test
    void slotsMoveOnlyWithTheUsualTimeOut() {
        Scene scene = Scene.active(1, 0);
        scene.shards = 2;
        scene.addEmptyShard(1);
        scene.node(0, 0).tells.put(TIMEOUT, "499");
        scene.planAndRemember();
        assertThat(actions(scene.plan(), MoveSlots.class)).isEmpty();

        scene.node(0, 0).tells.put(TIMEOUT, "5000");
        assertThat(actions(scene.plan(), MoveSlots.class)).hasSize(1);
    }
}
