package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard starts from one volume. Each of its other volumes is clean only if that one has all its writes (S36). */
class DoubtAtAStartTest {

    private static final String DOUBT = "valkey.gomomento.com/doubt";

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aReplicaHasNothingMoreThanThePrimaryFromWhoseVolumeTheShardStarts() {
        doubtAsCandidate();
        world.kill(List.of(primary, replica));
        read(primary, files -> files.writtenAt = Scene.NOW);
        read(replica, files -> files.writtenAt = Scene.NOW);

        assertThat(isCleanAfterAStart(replica, primary)).isTrue();
    }

    /** The operator's side of a network partition has raised its epochs, so the replica that the other side has elected follows again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatMayHaveBeenElectedAndOutvotedStaysInDoubt(boolean seenAsReplica) {
        doubtAsCandidate();
        replica.answers = seenAsReplica;
        replica.linkUp = false;
        primary.epoch = 19;
        world.step();
        world.kill(List.of(primary, replica));
        read(primary, files -> files.writtenAt = Scene.NOW);
        read(replica, files -> {
            files.stoodAt(Role.REPLICA, 19, primary.slots);
            files.writtenAt = Scene.NOW;
            files.baseWrittenAt = Scene.NOW.minusSeconds(60);
        });

        assertThat(isCleanAfterAStart(replica, primary)).isFalse();
    }

    /** The old primary has become a replica, and then the power has failed before any plan saw that its pod was lost. */
    @Test
    void anOldBaseIsNoFullSyncIfTheLossOfThePodWasNeverNoted() {
        scene.now = scene.now.plusSeconds(10);
        primary.answers = false;
        replica.linkUp = false;
        replica.downSeconds = 10;
        world.step();
        replica.succeeds(primary, scene.nextEpoch());
        world.kill(List.of(primary, replica));
        world.change(
                primary,
                volume -> volume.notes.put(DOUBT, "primary " + Scene.NOW.getEpochSecond() + " 0 0 " + primary.epoch));
        read(replica, files -> {
            files.stoodAt(Role.PRIMARY, replica.epoch, replica.slots);
            files.writtenAt = scene.now;
        });
        read(primary, files -> {
            files.stoodAt(Role.REPLICA, replica.epoch, replica.slots);
            files.writtenAt = Scene.NOW.plusSeconds(9);
            files.baseWrittenAt = Scene.NOW.minusSeconds(60);
        });

        assertThat(isCleanAfterAStart(primary, replica)).isFalse();
    }

    /** Both servers have written last at {@link Scene#NOW}. Without a number, the successor's file says nothing about the old primary. */
    @ParameterizedTest
    @CsvSource({"2, true", "0, true", "-5, false", ", false"})
    void aSuccessorThatNobodySawTellsWhenItLastHeardTheOldPrimary(Integer heardAfterSeconds, boolean clean) {
        world.kill(List.of(primary, replica));
        read(primary, files -> files.writtenAt = Scene.NOW);
        read(replica, files -> {
            files.stoodAt(Role.PRIMARY, scene.nextEpoch(), primary.slots);
            files.writtenAt = Scene.NOW;
            if (heardAfterSeconds != null) {
                files.heard(primary.id, Scene.NOW.plusSeconds(heardAfterSeconds));
            }
        });

        assertThat(isCleanAfterAStart(primary, replica)).isEqualTo(clean);
    }

    private boolean isCleanAfterAStart(SceneNode other, SceneNode started) {
        assertThat(VolumeScene.startedVolumes(world.step())).containsExactly(volumeOf(started));
        return VolumeNotes.has(world.volume(other), "valkey.gomomento.com/clean-end");
    }

    private void doubtAsCandidate() {
        long now = Scene.NOW.getEpochSecond();
        world.change(
                replica,
                volume ->
                        volume.notes.put(DOUBT, "candidate " + (now - 40) + " " + (now - 20) + " 0 " + primary.epoch));
    }

    private void read(SceneNode node, Consumer<EditedReading> files) {
        world.read(node, Reading.State.COMPLETE);
        world.reread(node, files);
    }
}
