package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A resharding waits for the first volumes, and the rolling update that brings them must not wait for that resharding. */
class FirstVolumesTest {

    private final VolumeScene world = new VolumeScene(2, 0);
    private final Scene scene = world.scene;

    @Test
    void aShardThatLeavesGetsItsVolumeFirst() {
        takeVolume(scene.node(1, 0));
        scene.shards = 1;

        Plan plan = world.step();

        assertThat(only(ValkeyAction.MoveSlots.class, plan)).isEmpty();
        assertThat(VolumeScene.created(plan).replaces()).contains(scene.node(1, 0).name);
        assertThat(VolumeScene.said(plan))
                .contains("the next slots move once every pod has a volume", "rolling update, 1 of 2 pods done");
    }

    @Test
    void slotsMoveFirstIfTheDataDoesNotFitIntoTheNewPods() {
        SceneNode full = scene.node(0, 0);
        SceneNode empty = scene.node(1, 0);
        full.slots = full.slots.plus(empty.slots);
        empty.slots = empty.slots.minus(full.slots);
        takeVolume(full);
        assertThat(only(ValkeyAction.MoveSlots.class, world.step())).isEmpty();

        scene.directives.put("maxmemory", "16mb");
        full.usedBytes = 20 << 20;
        Plan plan = world.step();

        assertThat(VolumeScene.said(plan)).contains("no pod is replaced until the data fits");
        assertThat(only(ValkeyAction.MoveSlots.class, plan)).isNotEmpty();
    }

    private void takeVolume(SceneNode node) {
        scene.nodes.forEach(any -> any.tells.put(VolumeDirectives.FSYNC, "always"));
        world.volumes.remove(VolumeScene.volumeOf(node));
        node.volume = Optional.empty();
        node.appendOnlyFile = Optional.empty();
    }
}
