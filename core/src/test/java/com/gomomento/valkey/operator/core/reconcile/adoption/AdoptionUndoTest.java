package com.gomomento.valkey.operator.core.reconcile.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An adoption is undone only while the new members have nothing that the cluster needs. */
class AdoptionUndoTest {
    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);
    private final SceneNode successor;

    AdoptionUndoTest() {
        scene.nodes.forEach(node -> node.annotations = Optional.of(Scene.sorted(Map.of(Markers.ADOPTED, "v0.6"))));
        successor = scene.add(0, 1).joinedUnder(primary);
        successor.replaces = Optional.of(replica.name);
    }

    private boolean isPossible() {
        return AdoptionUndo.isPossible(scene.observation());
    }

    @Test
    void aSuccessorThatOnlyFollowsCanGo() {
        assertThat(isPossible()).isTrue();
    }

    @Test
    void notOnceItLeads() {
        successor.succeeds(primary, scene.nextEpoch());
        assertThat(isPossible()).isFalse();
    }

    @Test
    void notOnceItHasReplacedAReplica() {
        scene.nodes.remove(replica);
        assertThat(isPossible()).isFalse();
    }

    @Test
    void notWhileAnOldServerIsSilent() {
        replica.frozen();
        assertThat(isPossible()).isFalse();
    }

    @Test
    void notWhileItMayHaveTheLastCopy() {
        primary.vanished();
        assertThat(isPossible()).isFalse();
    }
}
