package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica of 8.1 can't copy a primary of 9.1. Only a rolling update mends that, so the update waits for nothing that needs the copy. */
class TooOldReplicaTest {
    @Test
    void itIsReplacedBeforeItsNewShardGetsSlots() {
        Scene scene = Scene.active(1, 1);
        SceneNode old = tooOld(scene.add(1, 1), newShard(scene));

        assertReplaces(scene.plan(), old);
    }

    @Test
    void itIsRemovedOnceItsSuccessorLeadsTheNewShard() {
        Scene scene = Scene.active(1, 0);
        SceneNode old = scene.add(1, 0);
        SceneNode successor = newShard(scene);
        successor.replaces = Optional.of(old.name);
        tooOld(old, successor);

        assertThat(deleted(scene)).containsExactly(old.name);
    }

    @Test
    void itIsReplacedBeforeAnOutdatedPrimaryThatHasNoSlots() {
        Scene scene = Scene.active(1, 1);
        SceneNode lead = newShard(scene);
        lead.template = Optional.of("00000000000000bb");
        SceneNode old = tooOld(scene.add(1, 1), lead);

        assertReplaces(scene.plan(), old);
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

        assertThat(deleted(scene)).containsExactly(replica.name);
    }

    /** The user has named two versions in a row, and then the shard has come back empty with the second one. */
    @Test
    void ofTwoOnOneSeatOneGoesSoThatTheOtherCanBeReplaced() {
        Scene scene = Scene.active(1, 1);
        SceneNode first = tooOld(scene.node(0, 1), scene.node(0, 0));
        SceneNode second = tooOld(scene.add(0, 1), scene.node(0, 0));
        second.replaces = Optional.of(first.name);
        second.copied = true;
        second.downSeconds = 60;
        first.joined = false;

        assertThat(deleted(scene)).as("the one without a copy goes").containsExactly(first.name);

        scene.nodes.remove(first);
        assertReplaces(scene.plan(), second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofTwoCopiesOnOneSeatTheNewerOneStays(boolean firstIsNewer) {
        Scene scene = Scene.active(1, 1);
        List<SceneNode> both =
                List.of(tooOld(scene.node(0, 1), scene.node(0, 0)), tooOld(scene.add(0, 1), scene.node(0, 0)));
        both.forEach(node -> {
            node.copied = true;
            node.downSeconds = 60;
            node.offset = 100;
        });
        SceneNode older = firstIsNewer ? both.getLast() : both.getFirst();
        older.offset = 50;

        assertThat(deleted(scene)).containsExactly(older.name);
    }

    @Test
    void itsCopyStaysUntilTheOtherMemberOfItsSeatHasOne() {
        Scene scene = Scene.active(1, 1);
        SceneNode old = tooOld(scene.node(0, 1), scene.node(0, 0));
        old.copied = true;
        old.downSeconds = 60;
        SceneNode syncing = scene.add(0, 1).joinedUnder(scene.node(0, 0));
        Plans.outdate(scene, syncing);
        syncing.linkUp = false;
        syncing.copied = false;

        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void itGoesInPlaceOfAnOutdatedReplicaThatIsInSync() {
        Scene scene = Scene.active(1, 2);
        SceneNode inSync = scene.node(0, 1);
        Plans.outdate(scene, inSync);
        inSync.directives = Optional.of("databases 4\n");
        SceneNode successor = tooOld(scene.add(0, 1), scene.node(0, 0));
        successor.replaces = Optional.of(inSync.name);

        assertThat(deleted(scene)).containsExactly(successor.name);
    }

    @Test
    void itIsReplacedWhileABackupRuns() {
        BackupScene world = new BackupScene(Scene.active(2, 1));
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.report(MoverReport.Stage.COPYING, "");
        world.step();
        SceneNode old = tooOld(world.scene.node(1, 1), world.scene.node(1, 0));

        assertReplaces(world.step(), old);
    }

    /**
     * The first shard of an upgrade whose primary died just after the first new replica had joined, which was elected. It holds
     * what the old release doesn't know, so that two replicas get no copy.
     */
    private static Scene leftBehind() {
        Scene scene = Scene.active(3, 2);
        scene.nodes.forEach(node -> {
            node.template = Optional.of("00112233445566aa");
            node.version = "8.1.1";
        });
        SceneNode dead = scene.node(0, 0);
        List<SceneNode> old = List.of(scene.node(0, 1), scene.node(0, 2));
        SceneNode elected = scene.add(0, 1).joinedUnder(dead).succeeds(dead, 99);
        scene.nodes.remove(dead);
        scene.add(0, 0).joinedUnder(elected);
        old.forEach(node -> {
            node.follows = Optional.of(elected);
            node.linkUp = false;
            node.downSeconds = 60;
        });
        return scene;
    }

    /**
     * Servers of an older major release can't read what the new primary sends. Only their own replacement mends that.
     */
    @Test
    void anUpgradeGoesOnThoughReplicasOfTheOldReleaseCantFollowTheNewPrimary() {
        Scene scene = leftBehind();
        SceneNode old = scene.nodes.get(0);
        SceneNode other = scene.node(0, 2);
        assertThat(deleted(scene)).containsExactly(old.name);

        scene.nodes.remove(old);
        assertThat(only(scene.plan(), CreateMember.class).replaces()).contains(other.name);

        scene.add(0, 2).joinedUnder(scene.node(0, 1));
        assertThat(deleted(scene)).containsExactly(other.name);
    }

    /** It may have all but the last bytes, for which it needs no whole copy. */
    @Test
    void aReplicaOfTheOldReleaseIsGivenTheTimeToFollowTheNewPrimary() {
        Scene scene = leftBehind();
        scene.node(0, 2).downSeconds = 2;
        assertThat(deleted(scene)).isEmpty();
    }

    @Test
    void aReplacedReplicaStaysWhileOnlyThePrimaryHasAnotherCopy() {
        Scene scene = leftBehind();
        SceneNode old = scene.nodes.get(0);
        old.linkUp = true;
        SceneNode replacement = scene.node(0, 0);
        replacement.version = "8.1.1";
        replacement.linkUp = false;
        replacement.copied = false;
        assertThat(deleted(scene))
                .as("only the outdated replica without a copy goes")
                .containsExactly(scene.node(0, 2).name);

        replacement.linkUp = true;
        assertThat(deleted(scene)).containsExactly(old.name);
    }

    /** Nor does Kubernetes take a node away while replicas are left behind. */
    @Test
    void noNodeMayBeDrainedWhileReplicasOfTheOldReleaseHoldNoCopy() {
        Scene scene = leftBehind();
        scene.nodes.removeFirst();
        assertThat(only(scene.plan(), KubernetesAction.ApplyDisruptionBudget.class)
                        .minAvailable())
                .isEqualTo(10);
    }

    private static List<NodeName> deleted(Scene scene) {
        return actions(scene.plan(), DeletePod.class).stream()
                .map(DeletePod::name)
                .toList();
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

    private static void assertReplaces(Plan plan, SceneNode old) {
        assertThat(actions(plan, CreateMember.class))
                .singleElement()
                .matches(member -> member.replaces().equals(Optional.of(old.name)));
    }
}
