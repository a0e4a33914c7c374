package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The volume of a lost replica has no writes of its own, unless most primaries have elected that replica out of the operator's sight (S36). */
class VolumesOfReplicasTest {

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aReplicaThatHasVanishedIsKeptUnread() {
        world.dropReplicas();

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).isEmpty();
        assertThat(only(VolumeAction.Read.class, plan)).isEmpty();
        assertThat(Finding.of(world.volume(replica))).contains(Finding.REPLICA);
    }

    @ParameterizedTest
    @CsvSource({"PRIMARY, true", "REPLICA, false"})
    void aReplicaThatMayHaveBeenElectedIsReportedIfItWas(Role role, boolean reported) {
        world.dropReplicas();
        primary.epoch = 13;
        world.step();
        world.readAs(replica, files -> files.stoodAt(role, 7, primary.slots));

        assertThat(world.isReported(replica, world.step())).isEqualTo(reported);
    }

    /** The majority may have elected the replica, and then have lost its power. Its primary then serves on with the same epoch. */
    @Test
    void aReplicaThatIsSilentWhileMostPrimariesAreOutOfSightIsRead() {
        loseReplicaWithMostPrimaries();

        assertThat(only(VolumeAction.Read.class, world.step()))
                .extracting(read -> read.volume().name())
                .contains(volumeOf(replica));
    }

    /** When the network partition ends, an elected replica gives up its slots and follows their owner. It may end after either step. */
    @ParameterizedTest
    @CsvSource({"PRIMARY, 1, true", "REPLICA, 2, true", "REPLICA, 1, false", "REPLICA, 0, false"})
    void aReplicaOutOfSightIsReportedUnlessItsEpochRulesOutAnElection(Role role, int epochs, boolean reported) {
        loseReplicaWithMostPrimaries();
        long epoch = primary.epoch + epochs;
        primary.epoch += 2;
        world.step();
        world.readAs(
                replica, files -> files.stoodAt(role, epoch, role == Role.PRIMARY ? SlotSet.EMPTY : primary.slots));

        assertThat(world.isReported(replica, world.step())).isEqualTo(reported);
    }

    private void loseReplicaWithMostPrimaries() {
        List<SceneNode> beyond =
                scene.nodes.stream().filter(node -> node.shard > 0).toList();
        beyond.forEach(node -> node.answers = false);
        replica.answers = false;
        world.step();
        beyond.forEach(node -> node.answers = true);
        world.dropReplicas();
    }
}
