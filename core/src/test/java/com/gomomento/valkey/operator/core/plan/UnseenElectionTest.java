package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replica may have been elected just before a power cut. The only sign of that is an epoch which no known primary has (S29). */
class UnseenElectionTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void anEmptyNodesFileOutranksThePrimarysOnlyAfterASignOfAnElection() {
        world.kill(scene.nodes);
        world.readWithoutNodes(replica);
        assertThat(starts(world.step()).getFirst().volume()).isEqualTo(volumeOf(primary));

        world.read(scene.node(1, 0), Reading.State.COMPLETE, scene.nextEpoch());
        assertThat(starts(world.step()).getFirst().volume()).isEqualTo(volumeOf(replica));
    }

    @Test
    void theSignOfAnElectionOutlastsTheStartOfOtherShards() {
        world.kill(scene.nodes);
        world.read(scene.node(1, 0), Reading.State.COMPLETE, scene.nextEpoch());
        world.away(replica);
        only(KubernetesAction.CreateMember.class, world.stepAfter(16))
                .forEach(member -> world.pods.release(world.pods.load(member)));
        world.step();

        world.read(replica, Reading.State.COMPLETE);
        world.readWithoutNodes(replica);

        assertThat(starts(world.step()).getFirst().volume()).isEqualTo(volumeOf(replica));
    }

    @Test
    void theEpochsOfAStartAreNoSignOfAnElection() {
        world.kill(scene.nodes);
        List.of(primary, replica).forEach(world::away);
        SceneNode started = world.pods.load(created(world.stepAfter(16)));
        world.pods.release(started);
        // Its current epoch is that of shard 2, whose pod is not there yet.
        SceneNode last = scene.node(2, 0);
        last.epoch = started.epoch + 1;
        started.delusions.put(last.id, Optional.of(last.line()));

        world.step();

        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void raisingTheEpochsOfTheSmallerSideDoesNotHideTheVolumeOfASuccessor() {
        world.note(replica, Role.PRIMARY, 6, primary.slots);
        scene.nodes.remove(replica);
        primary.clusterOk = false;
        scene.node(1, 0).frozen().vanished();
        scene.node(2, 0).frozen().vanished();

        Plan plan = world.step();

        assertThat(only(ValkeyAction.BumpEpoch.class, plan)).isNotEmpty();
        assertThat(plan.status().loss().orElseThrow()).contains(volumeOf(replica));
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }
}
