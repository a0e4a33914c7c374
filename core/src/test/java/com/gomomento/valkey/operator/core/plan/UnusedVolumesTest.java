package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.advice;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What even a volume with a receipt waits for (S30). */
class UnusedVolumesTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aClaimThatADeletedClusterNeverUsedIsDeleted() {
        leavePendingClaim(_ -> {});

        assertThat(deletedVolumes(world.step())).containsExactly("pending");
    }

    @Test
    void aClaimOfAnotherClusterStaysIfItMayHaveDataOrAUser() {
        Map<String, Consumer<EditedVolume>> doubts = Map.of(
                "bound", volume -> volume.bound = true,
                "being deleted", volume -> volume.terminating = true,
                "owned", volume -> volume.owner = Optional.of("uid-0"),
                "mounted", volume -> volume.stranger = Optional.of("orphan"),
                "of no cluster", volume -> volume.notes.remove(VolumeNotes.CLUSTER),
                "restored from a snapshot",
                        volume -> volume.notes.put(
                                VolumeNotes.POSITION, VolumeNotes.text(world.volume(primary), VolumeNotes.POSITION)));

        doubts.forEach((what, doubt) -> {
            leavePendingClaim(doubt);
            assertThat(deletedVolumes(world.step())).as(what).isEmpty();
        });
    }

    @Test
    void aClusterWithoutALiveMemberDeletesNoClaimOfAnother() {
        leavePendingClaim(_ -> {});
        world.kill(scene.nodes);

        assertThat(deletedVolumes(world.step())).isEmpty();
    }

    @Test
    void theNewestUnusedVolumeStaysUntilAReplicaHasTheDataOnItsDisk() {
        world.retire(replica);
        world.change(world.volume(replica), volume -> {
            volume.name = "a-older";
            volume.notes.put(
                    VolumeNotes.POSITION, VolumeNotes.text(new Position(replica.id, Role.REPLICA, 0, primary.slots)));
        });
        scene.nodes.remove(replica);

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).containsExactly("a-older");
        assertThat(plan.nextSteps())
                .anyMatch(step -> step.contains("a replica of shard 0 has written its append-only file"));
        assertThat(advice(plan)).isEmpty();
    }

    @Test
    void aVolumeThatIsDeletedIsNotWrittenToAndThePrimaryIsAskedOnceMore() {
        scene.replicas = 0;
        world.retire(replica);
        scene.nodes.remove(replica);

        Plan plan = world.step();

        assertThat(only(VolumeAction.Mark.class, plan))
                .noneMatch(mark -> mark.volume().name().equals(volumeOf(replica)));
        assertThat(only(VolumeAction.Delete.class, plan))
                .contains(new VolumeAction.Delete(world.volume(replica), List.of(primary.name)));
    }

    @Test
    void noVolumeIsDeletedWhileItsPrimaryDoesNotServe() {
        dropReplicas();
        primary.clusterOk = false;

        assertThat(deletedVolumes(world.step())).hasSize(2).doesNotContain(volumeOf(replica));
    }

    @Test
    void noVolumeIsDeletedWhileSlotsOfAnotherShardAreNotServed() {
        dropReplicas();
        assertThat(deletedVolumes(world.step())).contains(volumeOf(replica));

        SceneNode other = scene.node(2, 0);
        other.slots = other.slots.minus(SlotSet.of(SlotSet.COUNT - 1));

        assertThat(deletedVolumes(world.step())).isEmpty();
    }

    @Test
    void aVolumeWithAHigherEpochThanThePrimarysIsLeftToTheUser() {
        dropReplicas();
        world.note(replica, Role.PRIMARY, 9, primary.slots);

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).doesNotContain(volumeOf(replica));
        assertThat(advice(plan))
                .contains("the unused volume " + volumeOf(replica) + " has a higher epoch than its shard's primary");
        assertThat(plan.status().loss().orElseThrow())
                .contains("shard 0 goes on with the older data of pod " + primary.name, volumeOf(replica));
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    @Test
    void theBackupsFromBeforeThatLossAreKept() {
        dropReplicas();
        world.onShardLoss(BackupSpec.OnShardLoss.RESTORE);
        world.note(replica, Role.PRIMARY, 9, primary.slots);

        assertThat(world.step().status().backup().orElseThrow().lastLoss()).isPresent();
    }

    @Test
    void aVolumeWithAHigherEpochIsNotGivenUpWhileNoOtherHasTheData() {
        dropReplicas();
        world.note(replica, Role.PRIMARY, 9, primary.slots);
        primary.appendOnlyFile = Optional.empty();

        world.step();

        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void aVolumeWithAHigherEpochIsNotGivenUpBeforeTheOlderPrimaryServes() {
        dropReplicas();
        world.note(replica, Role.PRIMARY, 9, primary.slots);
        primary.clusterOk = false;

        assertThat(world.step().status().loss()).isEmpty();
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void theEpochOfAVolumeThatWasReadAsBlankDoesNotProtectIt() {
        VolumeScene lost = new VolumeScene(3, 0);
        SceneNode old = lost.scene.node(2, 0);
        lost.kill(List.of(old));
        lost.read(old, Reading.State.BLANK);
        lost.change(old, volume -> volume.notes.remove(VolumeNotes.COMPLETE));
        lost.stepAfter(16);
        lost.scene.nodes.remove(old);
        lost.readers.clear();
        SceneNode empty = lost.scene.add(2, 1);
        empty.met = true;
        empty.joined = true;
        empty.slots = old.slots;
        empty.epoch = old.epoch - 1;
        lost.giveVolume(empty);

        assertThat(lost.step().status().unusedVolumes())
                .singleElement()
                .matches(line -> line.expiresAt().isPresent());
    }

    @Test
    void theEpochOfAServerWithoutSlotsProtectsNoVolume() {
        dropReplicas();
        world.note(replica, Role.PRIMARY, 9, SlotSet.EMPTY);
        world.retire(replica);

        assertThat(deletedVolumes(world.step())).contains(volumeOf(replica));
    }

    @Test
    void theVolumesOfARemovedShardGoOnceTheOtherPrimariesHaveAllSlotsOnTheirDisks() {
        SceneNode taker = scene.node(1, 0);
        List<SceneNode> removed = List.of(scene.node(2, 0), scene.node(2, 1));
        scene.shards = 2;
        removed.forEach(node -> world.note(node, Role.PRIMARY, node.epoch, SlotSet.EMPTY));
        removed.forEach(world::retire);
        scene.nodes.removeAll(removed);
        taker.slots = SlotSet.ALL.minus(primary.slots);
        taker.joined = false;
        taker.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        assertThat(deletedVolumes(world.step()))
                .as("the taker's file is not written")
                .isEmpty();

        taker.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        Optional<String> claim = taker.volume;
        taker.volume = Optional.empty();
        scene.node(1, 1).appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        assertThat(deletedVolumes(world.step()))
                .as("the taker has no volume yet")
                .isEmpty();

        taker.volume = claim;
        Plans.open(primary, new OpenSlot(1, true, taker.id));
        assertThat(deletedVolumes(world.step())).as("slots move").isEmpty();

        primary.delusions.clear();
        assertThat(only(VolumeAction.Delete.class, world.step()))
                .hasSize(2)
                .allSatisfy(delete -> assertThat(delete.witnesses()).containsExactly(primary.name, taker.name));
    }

    @Test
    void aVolumeWithKeysAndWithoutSlotsIsKeptIfSlotsComeBackEmpty() {
        SceneNode target = loseAllButTheVolumesOfATarget();

        Plan plan = world.stepAfter(60);

        assertThat(plan.status().loss().orElseThrow()).startsWith("all pods were lost with their data");
        assertThat(world.volumes.values())
                .filteredOn(volume -> VolumeNotes.standing(volume) == VolumeNotes.Standing.SKIPPED)
                .containsExactly(world.volume(target));
        assertThat(advice(world.step())).contains("the skipped volume " + volumeOf(target));
    }

    @Test
    void aVolumeWithKeysAndWithoutSlotsIsNotKeptIfOtherVolumesHaveAllSlots() {
        SceneNode target = killAllDuringAMove();

        assertThat(VolumeScene.starts(world.stepAfter(60))).hasSize(2);
        assertThat(VolumeNotes.standing(world.volume(target))).isNotEqualTo(VolumeNotes.Standing.SKIPPED);
    }

    private SceneNode loseAllButTheVolumesOfATarget() {
        SceneNode target = killAllDuringAMove();
        scene.nodes.stream().filter(node -> node.shard != target.shard).forEach(node -> {
            world.volumes.remove(volumeOf(node));
            world.readers.remove(volumeOf(node));
        });
        scene.nodes.clear();
        scene.withFreshNodes();
        return target;
    }

    /** Returns the primary of a new shard. It has got its first keys and no slot yet, and its replica has got nothing. */
    private SceneNode killAllDuringAMove() {
        SceneNode target = scene.node(2, 0);
        primary.slots = primary.slots.plus(target.slots);
        target.slots = SlotSet.EMPTY;
        scene.nodes.forEach(node -> {
            SceneNode lead = node.follows.orElse(node);
            world.note(node, lead.equals(node) ? Role.PRIMARY : Role.REPLICA, lead.epoch, lead.slots);
        });
        world.kill(scene.nodes);
        world.read(scene.node(2, 1), Reading.State.BLANK);
        return target;
    }

    @Test
    void theVolumesStayWhenStorageIsRemoved() {
        scene.nodes.forEach(node -> node.volume = Optional.empty());
        scene.nodes.forEach(world::retire);
        world.storage = Optional.empty();

        Plan plan = world.step();

        assertThat(deletedVolumes(plan)).isEmpty();
        assertThat(plan.status().unusedVolumes())
                .hasSize(6)
                .allMatch(line -> line.expiresAt().isEmpty());
        assertThat(advice(plan)).containsOnlyOnce("the cluster has no spec.storage any more");
    }

    @Test
    void whileThePrimaryHasNoVolumeAnOldCopyStaysUntilAReplicaHasTheDataOnItsDisk() {
        primary.volume = Optional.empty();
        world.retire(primary);
        replica.appendOnlyFile = Optional.of(VolumeScene.REWRITING);
        assertThat(deletedVolumes(world.step())).isEmpty();

        world.change(primary, volume -> volume.notes.remove(VolumeNotes.COMPLETE));
        assertThat(deletedVolumes(world.step()))
                .as("a primary's counts without the note")
                .isEmpty();

        replica.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        assertThat(deletedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void whileThePrimaryHasNoVolumeAReplicasVolumeGoesOnlyIfItNeverHadTheData() {
        dropReplicas();
        primary.volume = Optional.empty();
        assertThat(deletedVolumes(world.step())).doesNotContain(volumeOf(replica));

        world.change(replica, volume -> volume.notes.remove(VolumeNotes.COMPLETE));
        assertThat(deletedVolumes(world.step())).contains(volumeOf(replica));
    }

    private void dropReplicas() {
        scene.replicas = 0;
        scene.nodes.stream().filter(node -> node.ordinal > 0).forEach(world::retire);
        scene.nodes.removeIf(node -> node.ordinal > 0);
    }

    private void leavePendingClaim(Consumer<EditedVolume> change) {
        world.change(world.volume(primary), volume -> {
            volume.name = "pending";
            volume.bound = false;
            volume.notes.clear();
            volume.notes.put(VolumeNotes.CLUSTER, "uid-0");
            change.accept(volume);
        });
    }

    @Test
    void aReplicaThatSilentPrimariesMayHaveElectedIsForgottenOnlyAfterTheyHaveAnswered() {
        VolumeScene cut = new VolumeScene(3, 1);
        List<SceneNode> beyond =
                cut.scene.nodes.stream().filter(node -> node.shard > 0).toList();
        beyond.forEach(node -> node.answers = false);
        SceneNode replica = cut.scene.node(0, 1);
        cut.kill(List.of(replica));
        cut.step();
        replica.vanished();

        assertThat(Plans.actions(cut.step(), ValkeyAction.Forget.class)).isEmpty();

        beyond.forEach(node -> node.answers = true);
        assertThat(Plans.actions(cut.step(), ValkeyAction.Forget.class)).isNotEmpty();
    }

    @Test
    void aReplicaThatCopiesAnotherShardDoesNotMakeTheSpareVolumeNeedless() {
        world.change(world.volume(replica), volume -> {
            volume.name = "spare";
            volume.notes.put(VolumeNotes.MEMBER, "gone");
            volume.notes.put(Finding.ANNOTATION, Finding.RETIRED.name());
        });
        replica.follows = Optional.of(scene.node(1, 0));
        assertThat(deletedVolumes(world.step())).isEmpty();

        replica.follows = Optional.of(primary);
        assertThat(deletedVolumes(world.step())).containsExactly("spare");
    }
}
