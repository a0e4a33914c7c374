package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shard that has yet to come back from its volume counts as a primary that is down, although no running server knows it. */
class QuorumTest {

    @ParameterizedTest
    @CsvSource({"2, false, 0", "2, true, 0", "3, false, 1"})
    void aPlannedFailoverNeedsMostOfAllShards(int shards, boolean emptyPod, int failovers) {
        VolumeScene world = new VolumeScene(shards, 1);
        SceneNode outdated = world.scene.node(0, 0);
        outdated.template = Optional.of("0123456789abcdef");
        SceneNode successor = world.scene.add(0, 0).joinedUnder(outdated);
        successor.replaces = Optional.of(outdated.name);
        world.giveVolume(successor);
        List<SceneNode> away = List.of(world.scene.node(1, 0), world.scene.node(1, 1));
        world.kill(away);
        away.forEach(node -> node.met = false);
        if (emptyPod) {
            SceneNode empty = world.scene.add(1, 1);
            empty.met = true;
            empty.clusterOk = true;
        }

        assertThat(only(ValkeyAction.Failover.class, world.step())).hasSize(failovers);
    }
}
