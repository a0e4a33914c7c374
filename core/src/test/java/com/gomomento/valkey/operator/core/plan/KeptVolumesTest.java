package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume without a receipt stays for its time, unless it has no lost writes and its room is needed (S36). */
class KeptVolumesTest {

    private static final String QUOTA = "exceeded quota: claims, requested: persistentvolumeclaims=1";

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);

    @Test
    void itGoesAfterThreeDays() {
        leave("old", Finding.INCONCLUSIVE);
        Instant end = scene.now.plusSeconds(1).plus(Duration.ofDays(3));
        assertThat(world.step().status().unusedVolumes())
                .containsExactly(
                        new UnusedVolume("old", Scene.shard(0), UnusedVolume.Writes.UNKNOWN, Optional.of(end)));

        assertThat(deletedWithin(Duration.ofDays(3))).isEmpty();
        assertThat(deletedWithin(Duration.ofMinutes(10))).containsExactly("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "outage", "no operator"})
    void theTimeStandsStill(String during) {
        world.storage = world.storage.map(storage -> storage.withKeepUnused(Duration.ofHours(4)));
        leave("old", Finding.REPLICA);
        assertThat(deletedWithin(Duration.ofHours(3))).isEmpty();

        scene.paused = during.equals("pause");
        primary.clusterOk = !during.equals("outage");
        if (during.equals("no operator")) {
            scene.now = scene.now.plus(Duration.ofHours(5));
        } else {
            assertThat(deletedWithin(Duration.ofHours(5))).isEmpty();
        }
        scene.paused = false;
        primary.clusterOk = true;

        assertThat(deletedWithin(Duration.ofHours(1))).isEmpty();
        assertThat(deletedWithin(Duration.ofMinutes(30))).containsExactly("old");
    }

    @Test
    void aCrashLoopLeavesFiveVolumesWithoutLostWritesAndAllOthers() {
        for (int i = 0; i < 5; i++) {
            leave("primary-" + i, Finding.COMPARED);
            leave("unknown-" + i, Finding.INCONCLUSIVE);
        }
        assertThat(deletedVolumes(world.step())).isEmpty();

        leave("replica", Finding.REPLICA);

        assertThat(deletedVolumes(world.step())).containsExactly("replica");
    }

    @Test
    void aQuotaTakesOneAtATimeAndThenTheStatusNamesTheCommand() {
        leave("a-unknown", Finding.INCONCLUSIVE);
        leave("b-primary", Finding.COMPARED);
        leave("c-replica", Finding.REPLICA);
        SceneNode next = scene.add(1, 2);
        next.podExists = false;
        next.noted = false;

        for (String expected : List.of("c-replica", "b-primary")) {
            assertThat(deletedVolumes(refused(next, 16))).containsExactly(expected);
            world.volumes.remove(expected);
            assertThat(deletedVolumes(refused(next, 5))).isEmpty();
        }

        Plan blocked = refused(next, 16);
        assertThat(deletedVolumes(blocked)).isEmpty();
        assertThat(blocked.status().message()).endsWith("kubectl delete pvc -n shop a-unknown");
    }

    @Test
    void noVolumeMakesRoomWhileSlotsAreNotServed() {
        leave("replica", Finding.REPLICA);
        SceneNode next = scene.add(1, 2);
        next.podExists = false;
        next.noted = false;
        SceneNode other = scene.node(2, 0);
        other.slots = other.slots.minus(SlotSet.of(SlotSet.COUNT - 1));

        assertThat(deletedVolumes(refused(next, 16))).isEmpty();
    }

    /** Otherwise each failover would begin with a reading of it, and a removed shard would seem to be down. */
    @Test
    void aVolumeThatOnlyWaitsForItsTimeIsNoPartOfAnOutage() {
        leave("old", Finding.COMPARED);
        world.step();
        world.kill(List.of(primary, scene.node(0, 1)));

        Plan plan = world.step();

        assertThat(VolumeScene.only(VolumeAction.Read.class, plan)).isEmpty();
        assertThat(VolumeScene.startedVolumes(plan)).containsExactly(VolumeScene.volumeOf(primary));
    }

    private Plan refused(SceneNode member, int afterSeconds) {
        scene.now = scene.now.plusSeconds(afterSeconds);
        world.refuse(KubernetesAction.CreateMember.key(member.name), QUOTA, 4);
        return world.step();
    }

    /** Plans every ten minutes, and returns what the first plan with a deletion deletes. */
    private List<String> deletedWithin(Duration time) {
        List<String> deleted = deletedVolumes(world.step());
        for (long left = time.toMinutes(); left > 0 && deleted.isEmpty(); left -= 10) {
            scene.now = scene.now.plus(Duration.ofMinutes(10));
            deleted = deletedVolumes(world.step());
        }
        return deleted;
    }

    private void leave(String name, Finding finding) {
        world.change(world.volume(primary), volume -> {
            volume.name = name;
            volume.notes.put(VolumeNotes.MEMBER, "gone");
            volume.notes.put(Finding.ANNOTATION, finding.name());
        });
    }
}
