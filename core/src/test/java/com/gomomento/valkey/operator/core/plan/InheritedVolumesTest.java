package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.advice;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a cluster takes over the volumes that a deleted cluster of the same name has left. */
class InheritedVolumesTest {
    private final VolumeScene world = new VolumeScene(1, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void theClaimsNoteTheNewClusterAndTheOneThatHasLeftThem() {
        createAgain("uid-2");

        Plan plan = world.step();

        assertThat(said(plan)).contains("taking over 2 volumes of a deleted cluster of this name");
        assertThat(world.volumes.values())
                .allSatisfy(volume -> assertThat(volume.annotations())
                        .containsEntry(VolumeNotes.CLUSTER, "uid-2")
                        .containsEntry(VolumeNotes.LEFT_BY, "uid-1"));
    }

    @Test
    void aTakeoverThatWasInterruptedIsFinished() {
        createAgain("uid-2");
        Volume unmarked = world.volume(replica);
        world.step();
        world.volumes.put(unmarked.name(), unmarked);

        assertThat(only(KubernetesAction.CreateMember.class, world.step())).isEmpty();
        assertThat(clusterOf(replica)).isEqualTo("uid-2");
    }

    @Test
    void theClaimsRememberEveryClusterThatHasHadTheirData() {
        createAgain("uid-2");
        world.step();
        createAgain("uid-3");

        world.step();
        assertThat(ancestors()).containsExactly("uid-1");

        world.step();
        assertThat(ancestors()).containsExactly("uid-2", "uid-1");
    }

    @Test
    void aClusterThatWasDeletedWhileItTookOverClaimsLeavesThemAllToTheNext() {
        createAgain("uid-3");
        world.change(replica, volume -> {
            volume.notes.put(VolumeNotes.CLUSTER, "uid-2");
            volume.notes.put(VolumeNotes.LEFT_BY, "uid-1");
        });

        world.step();
        world.step();

        assertThat(world.volumes.values())
                .allMatch(
                        volume -> VolumeNotes.text(volume, VolumeNotes.CLUSTER).equals("uid-3"));
        world.step();
        assertThat(ancestors()).containsExactlyInAnyOrder("uid-2", "uid-1");
    }

    @Test
    void theClaimsOfTwoDeletedClustersAreRefused() {
        createAgain("uid-2");
        world.change(replica, volume -> volume.notes.put(VolumeNotes.CLUSTER, "uid-0"));

        assertRefused("2 deleted clusters of this name have left PersistentVolumeClaims");
    }

    @Test
    void theClaimsOfAnotherModeAreRefused() {
        createAgain("uid-2");
        world.change(replica, volume -> volume.notes.put(VolumeNotes.MODE, "STANDALONE"));

        assertRefused("has left PersistentVolumeClaim " + volumeOf(primary) + " and 1 more and had another spec.mode");
    }

    @Test
    void aClusterWithMembersLeavesTheClaimOfAnotherAlone() {
        world.change(world.volume(replica), volume -> {
            volume.name = "foreign";
            volume.notes.put(VolumeNotes.CLUSTER, "uid-0");
        });

        Plan plan = world.step();

        assertThat(plan.actions()).isEmpty();
        assertThat(advice(plan)).contains("has left PersistentVolumeClaim foreign, which this cluster does not use");
    }

    @Test
    void aClusterWithVolumesOfItsOwnTakesNoOthersWhenAllItsPodsAreGone() {
        world.change(replica, volume -> volume.notes.put(VolumeNotes.CLUSTER, "uid-0"));
        world.kill(scene.nodes);
        scene.nodes.clear();

        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
        assertThat(clusterOf(replica)).isEqualTo("uid-0");
    }

    @Test
    void aClusterThatHasTakenOverPodsTakesTheVolumesOfTheirClusterAndTheMountedOnesLast() {
        world.change(world.volume(replica), volume -> {
            volume.name = "foreign";
            volume.notes.put(VolumeNotes.CLUSTER, "uid-0");
        });
        scene.nodes.remove(replica);
        scene.uid = "uid-2";

        assertThat(only(KubernetesAction.CreateMember.class, world.step())).isEmpty();
        assertThat(List.of(clusterOf(primary), clusterOf(replica))).containsExactly("uid-1", "uid-2");

        world.step();
        assertThat(clusterOf(primary)).isEqualTo("uid-2");
        assertThat(advice(world.step())).contains("PersistentVolumeClaim foreign, which this cluster does not use");
    }

    @Test
    void theUserIsAskedIfBootstrapNamesOtherDataThanTheVolumesBeganWith() {
        createAgain("uid-2");
        world.bootstrap = Optional.of(new Bootstrap.FromBackup("nightly", Optional.empty()));
        assertRefused("remove spec.bootstrap to start from the volumes");

        world.bootstrap = Optional.empty();
        world.step();
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void volumesThatWereLeftInTheMiddleOfARestoreAreReported() {
        world.change(world.volume(primary), volume -> volume.notes.put("valkey.gomomento.com/half-restored", "before"));
        createAgain("uid-2");

        assertThat(world.step().status().loss().orElseThrow())
                .contains("deleted during a restore", "ValkeyBackup before");
    }

    @Test
    void volumesThatWereLeftBeforeTheEndOfARefillAreReported() {
        world.onShardLoss(BackupSpec.OnShardLoss.WAIT);
        world.refill(primary);
        world.step();
        world.scene.told = Optional.empty();
        createAgain("uid-2");

        assertThat(world.step().status().loss().orElseThrow()).contains("before it had refilled shard 0");
    }

    @Test
    void anOldBootstrapIsIgnoredAndTheUserIsTold() {
        world.bootstrap = Optional.of(new Bootstrap.FromBackup("nightly", Optional.empty()));
        assertThat(advice(world.step())).doesNotContain("spec.bootstrap was not used");
        Ancestry.Source source =
                new Ancestry.Source(Backups.VOLUME, Optional.of("nightly"), List.of(), true, Optional.empty());
        world.change(
                world.volume(primary),
                volume -> volume.notes.put(VolumeNotes.ANCESTRY, new Ancestry(List.of(), Optional.of(source)).text()));
        createAgain("uid-2");
        world.step();

        Plan plan = world.step();

        assertThat(startedVolumes(plan)).containsExactly(volumeOf(primary));
        assertThat(advice(plan)).contains("spec.bootstrap was not used");

        world.bootstrap = Optional.empty();
        assertThat(advice(world.step())).isEmpty();
    }

    private void createAgain(String uid) {
        world.kill(scene.nodes);
        scene.nodes.clear();
        scene.uid = uid;
        scene.formed = false;
        scene.published = Optional.empty();
    }

    private void assertRefused(String words) {
        Plan plan = world.step();
        assertThat(plan.reasons())
                .anyMatch(reason ->
                        reason.kind() == Reason.Kind.INPUT && reason.text().contains(words));
        assertThat(plan.actions())
                .noneMatch(VolumeAction.class::isInstance)
                .noneMatch(KubernetesAction.CreateMember.class::isInstance);
    }

    private String clusterOf(SceneNode node) {
        return VolumeNotes.text(world.volume(node), VolumeNotes.CLUSTER);
    }

    private List<String> ancestors() {
        return Ancestry.parse(VolumeNotes.text(world.volume(primary), VolumeNotes.ANCESTRY)).ancestors().stream()
                .map(Ancestry.Ancestor::uid)
                .toList();
    }
}
