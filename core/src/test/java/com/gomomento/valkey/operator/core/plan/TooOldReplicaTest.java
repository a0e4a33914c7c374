package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replica of 8.1 can't copy a primary of 9.1. Only a rolling update mends that, so the update waits for nothing that needs the copy. */
class TooOldReplicaTest {
    @Test
    void itIsReplacedBeforeItsNewShardGetsSlots() {
        Scene scene = Scene.active(1, 1);
        SceneNode old = tooOld(scene.add(1, 1), newShard(scene));

        assertThat(actions(scene.plan(), CreateMember.class))
                .singleElement()
                .matches(member -> member.replaces().equals(Optional.of(old.name)));
    }

    @Test
    void itIsRemovedOnceItsSuccessorLeadsTheNewShard() {
        Scene scene = Scene.active(1, 0);
        SceneNode old = scene.add(1, 0);
        SceneNode successor = newShard(scene);
        successor.replaces = Optional.of(old.name);
        tooOld(old, successor);

        assertThat(actions(scene.plan(), DeletePod.class))
                .extracting(DeletePod::name)
                .containsExactly(old.name);
    }

    @Test
    void itIsReplacedBeforeAnOutdatedPrimaryThatHasNoSlots() {
        Scene scene = Scene.active(1, 1);
        SceneNode lead = newShard(scene);
        lead.template = Optional.of("00000000000000bb");
        SceneNode old = tooOld(scene.add(1, 1), lead);

        assertThat(actions(scene.plan(), CreateMember.class))
                .singleElement()
                .matches(member -> member.replaces().equals(Optional.of(old.name)));
    }

    @Test
    void itGoesFirstIfAReplacedPodHasTheOnlyOtherCopy() {
        Scene scene = Scene.active(1, 1);
        SceneNode replaced = scene.node(0, 0);
        SceneNode replica = scene.node(0, 1);
        SceneNode successor = scene.add(0, 0).joinedUnder(replaced);
        successor.replaces = Optional.of(replaced.name);
        successor.succeeds(replaced, scene.nextEpoch());
        replaced.joinedUnder(successor);
        tooOld(replica, successor).downSeconds = 60;

        assertThat(actions(scene.plan(), DeletePod.class))
                .extracting(DeletePod::name)
                .containsExactly(replica.name);
    }

    @Test
    void itIsReplacedWhileABackupRuns() {
        BackupScene world = new BackupScene(Scene.active(2, 1));
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.report(MoverReport.Stage.COPYING, "");
        world.step();
        SceneNode old = tooOld(world.scene.node(1, 1), world.scene.node(1, 0));

        assertThat(actions(world.step(), CreateMember.class))
                .singleElement()
                .matches(member -> member.replaces().equals(Optional.of(old.name)));
    }

    /** Asks for a second shard, and returns its primary, which has no slots yet. */
    private static SceneNode newShard(Scene scene) {
        scene.shards = 2;
        return scene.addEmptyShard(1);
    }

    private static SceneNode tooOld(SceneNode node, SceneNode primary) {
        node.joinedUnder(primary);
        node.version = "8.1.1";
        node.template = Optional.of("00000000000000aa");
        node.linkUp = false;
        node.copied = false;
        return node;
    }
}
