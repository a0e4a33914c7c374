package com.gomomento.valkey.operator.core.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replica that has heard of no primary but its own needs only that one's vote. */
class NewReplicaTest {

    @Test
    void itSucceedsALeavingPrimaryOnlyOnTheLargerSideOfACut() {
        Scene scene = Scene.active(3, 1);
        SceneNode leaving = scene.node(0, 0);
        List<SceneNode> others = List.of(scene.node(1, 0), scene.node(2, 0));
        others.forEach(other -> scene.node(0, 1).delusions.put(other.id, Optional.empty()));
        assertThat(Heir.of((Reachable) leaving.report(), scene.observation().reports()))
                .isPresent();

        others.forEach(SceneNode::frozen);

        assertThat(Heir.of((Reachable) leaving.report(), scene.observation().reports()))
                .isEmpty();
    }
}
