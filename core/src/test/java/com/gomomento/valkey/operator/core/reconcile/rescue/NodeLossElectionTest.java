package com.gomomento.valkey.operator.core.reconcile.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.rescue.Suspect;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which replica is elected after its primary's Kubernetes node was found lost. */
class NodeLossElectionTest {
    private final Scene scene = Scene.active(3, 2);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode first = scene.node(0, 1);
    private final SceneNode second = scene.node(0, 2);

    NodeLossElectionTest() {
        primary.answers = false;
        first.pingOverdueSeconds = 1;
        second.pingOverdueSeconds = 1;
    }

    private Optional<NodeName> heir() {
        Observation seen = scene.observation();
        return NodeLossElection.of(Suspect.of(primary.name, primary.id, seen), seen, Duration.ofSeconds(2))
                .map(ValkeyAction.Failover::node);
    }

    @Test
    void theReplicaWithTheMostDataStands() {
        assertThat(heir()).contains(first.name);
        second.offset = first.offset + 1;
        assertThat(heir()).contains(second.name);
    }

    @Test
    void nobodyStandsWhileAReplicaHearsFromThePrimary() {
        second.pingOverdueSeconds = 0;
        assertThat(heir()).isEmpty();
    }

    @Test
    void nobodyStandsWhoFellBehindBeforeTheSilence() {
        first.pingOverdueSeconds = 6;
        second.pingOverdueSeconds = 6;
        assertThat(heir()).isEmpty();
    }

    @Test
    void aSilentReplicaMayHaveMoreData() {
        second.answers = false;
        assertThat(heir()).isEmpty();
    }

    @Test
    void mostPrimariesMustAnswer() {
        scene.node(1, 0).answers = false;
        assertThat(heir()).isEmpty();
    }
}
