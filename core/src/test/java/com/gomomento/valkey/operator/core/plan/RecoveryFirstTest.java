package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither the operator's own pods nor an unfinished change keep a shard from starting on its volume. */
class RecoveryFirstTest {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String NO_MEMORY =
            "0/3 nodes are available: 1 Insufficient memory, 2 node(s) had volume node affinity conflict";

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    /** It runs on the Kubernetes node of the first primary. */
    private final SceneNode neighbour = scene.node(2, 1);

    @Test
    void anEmptySuccessorGoesWhenItsShardStarts() {
        SceneNode successor = scene.add(0, 0);
        successor.replaces = Optional.of(primary.name);
        world.giveVolume(successor);
        world.kill(List.of(primary, replica));

        world.pods.pend(
                created(world.step()), new PodView.Unschedulable("didn't match pod topology spread constraints"));

        assertThat(deletedPods(world.step())).containsExactly(successor.name);
    }

    @Test
    void aReplicaOfAnotherShardLeavesTheKubernetesNodeOfTheVolumeAndIsNotReplacedMeanwhile() {
        world.kill(List.of(primary, replica));
        world.pods.pend(created(world.step()), new PodView.Unschedulable(NO_MEMORY));

        assertThat(deletedPods(world.stepAfter(5))).isEmpty();
        assertThat(deletedPods(world.stepAfter(15))).as("the note comes first").isEmpty();
        assertThat(deletedPods(world.step())).containsExactly(neighbour.name);

        neighbour.vanished();
        Plan later = world.stepAfter(40);

        assertThat(only(KubernetesAction.CreateMember.class, later)).isEmpty();
        assertThat(deletedPods(later)).isEmpty();
        assertThat(only(KubernetesAction.CreateMember.class, world.stepAfter(120)))
                .as("the room has not helped")
                .hasSize(1);
    }

    @Test
    void aReplicaStaysIfItsPrimaryLacksTheDataOnDiskOrRoomIsNotTheCause() {
        world.kill(List.of(primary, replica));
        SceneNode starting = world.pods.pend(created(world.step()), new PodView.Unschedulable("had untolerated taint"));
        world.stepAfter(20);

        assertThat(deletedPods(world.stepAfter(20))).isEmpty();

        starting.trouble = Optional.of(new PodView.Unschedulable(NO_MEMORY));
        scene.node(2, 0).appendOnlyFile = Optional.of(VolumeScene.REWRITING);

        assertThat(deletedPods(world.stepAfter(20))).isEmpty();
    }

    @Test
    void underAQuotaThePodOfARollingUpdateGoesBeforeAnyReplica() {
        SceneNode outdated = scene.node(1, 1);
        outdated.template = Optional.of("0123456789abcdef");
        SceneNode successor = scene.add(1, 1).blocked(new PodView.Waiting("ImagePullBackOff", ""));
        successor.replaces = Optional.of(outdated.name);
        world.kill(List.of(primary, replica));
        KubernetesAction.CreateMember member = created(world.step());
        scene.now = scene.now.plusSeconds(20);
        world.pods.refuse(member, "exceeded quota: team, requested: pods=1, used: pods=5, limited: pods=5");

        assertThat(deletedPods(world.step())).isEmpty();
        assertThat(deletedPods(world.step())).containsExactly(successor.name);
    }

    @Test
    void aQuotaThatCountsEndedPodsGetsThoseWhoseReadingIsNotNeeded() {
        world.kill(List.of(primary, replica));
        world.pods.refuse(
                created(world.step()),
                "exceeded quota: team, requested: count/pods=1, used: count/pods=6, limited: count/pods=6");

        assertThat(only(VolumeAction.DeleteReader.class, world.step()))
                .extracting(delete -> delete.reader().volume())
                .containsExactly(volumeOf(replica));

        world.readers.remove(volumeOf(replica));
        Plan plan = world.stepAfter(20);

        assertThat(only(VolumeAction.Read.class, plan)).isEmpty();
        assertThat(starts(plan)).extracting(Start::volume).containsExactly(volumeOf(primary));
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void aVolumeIsReadAndStartedInTheZoneThatTheSpecHasJustLeft() {
        scene.placement = inZone("a");
        world.step();
        world.pods.keepOld();
        scene.placement = inZone("b");
        primary.died("Error", 137, "");
        replica.died("Error", 137, "");

        assertThat(only(VolumeAction.Read.class, world.step()))
                .hasSize(2)
                .allSatisfy(read -> assertThat(zones(read.placement())).containsExactly("a", "b"));

        world.kill(List.of(primary, replica));
        KubernetesAction.CreateMember member = created(world.step());
        world.pods.pend(member, new PodView.Unschedulable("node(s) had untolerated taint"));

        assertThat(zones(member.spec().placement())).containsExactly("a", "b");
        assertThat(member.template())
                .as("it is moved later")
                .isNotEqualTo(PodRecipe.of(scene.spec()).template());
        assertThat(deletedPods(world.stepAfter(60))).isEmpty();
        assertThat(deletedPods(world.stepAfter(300))).containsExactly(member.name());
    }

    @Test
    void onlyThePodsOfAVolumeOnACordonedKubernetesNodeTolerateThat() {
        Machine cordoned =
                new Machine(Map.of("kubernetes.io/hostname", primary.machine), List.of(Machine.Taint.CORDON));
        scene.machines.put(primary.machine, cordoned);
        primary.died("Error", 137, "");
        replica.died("Error", 137, "");

        assertThat(only(VolumeAction.Read.class, world.step()))
                .filteredOn(read -> cordoned.admits(read.placement().tolerations()))
                .extracting(read -> read.volume().name())
                .containsExactly(volumeOf(primary));

        world.kill(List.of(primary, replica));

        assertThat(cordoned.admits(created(world.step()).spec().placement().tolerations()))
                .isTrue();
    }

    @Test
    void anImageThatHasNeverRunGivesWayToTheVolumesLast() {
        KubernetesAction.CreateMember first = world.startDuringUpdate();
        SceneNode failing = world.pods.pend(first, new PodView.Waiting("ImagePullBackOff", "not found"));

        assertThat(first.spec().server().image()).endsWith(":9.1.99");
        assertThat(deletedPods(world.stepAfter(5))).isEmpty();
        world.stepAfter(10);
        assertThat(deletedPods(world.step())).containsExactly(failing.name);

        scene.nodes.remove(failing);
        Plan plan = world.step();

        assertThat(created(plan).spec().server().image()).isEqualTo(primary.image);
        assertThat(plan.reasons()).anyMatch(reason -> reason.text().contains("of its last server"));
    }

    @Test
    void theLastServerIsAlsoTriedAfterACrashButNotWithANoteThatSomebodyHasChanged() {
        SceneNode failing = world.pods
                .pend(world.startDuringUpdate(), new PodView.Waiting("", ""))
                .died("OOMKilled", 137, "");
        world.step();
        scene.nodes.remove(failing);

        assertThat(created(world.stepAfter(5)).spec().server().image()).isEqualTo(primary.image);

        world.change(
                primary,
                volume -> volume.notes.replaceAll((_, text) -> text.replace("docker.io/valkey", "example.com/other")));
        assertThat(created(world.step()).spec().server().image()).isEqualTo("docker.io/valkey/valkey:9.1.99");

        Credentials next = new Credentials(SecretText.of("next-operator-pw"), SecretText.of("next-repl-pw"), "1");
        scene.rotation = Optional.of(new Rotation(scene.credentials, next));
        assertThat(created(world.stepAfter(1)).spec().server().image())
                .as("a rotation does not seal the changed note")
                .isEqualTo("docker.io/valkey/valkey:9.1.99");
    }

    /** Without a running server, a rotation waits for nothing. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastServerOutlastsARotationOfThePasswords(boolean firstSeenAfterTheSwitch) {
        SceneNode failing =
                world.pods.pend(world.startDuringUpdate(), new PodView.Waiting("ImagePullBackOff", "not found"));
        Credentials next = new Credentials(SecretText.of("next-operator-pw"), SecretText.of("next-repl-pw"), "1");
        scene.rotation = Optional.of(new Rotation(scene.credentials, next));
        if (firstSeenAfterTheSwitch) {
            scene.credentials = next;
        }
        world.step();
        scene.credentials = next;
        scene.rotation = Optional.empty();

        assertThat(imageAfter(failing)).isEqualTo(primary.image);
    }

    @Test
    void theLastServerIsUnknownOnceThePasswordsAreLost() {
        SceneNode failing =
                world.pods.pend(world.startDuringUpdate(), new PodView.Waiting("ImagePullBackOff", "not found"));
        scene.credentials = new Credentials(SecretText.of("new-operator-pw"), SecretText.of("new-repl-pw"));

        assertThat(imageAfter(failing)).endsWith(":9.1.99");
    }

    @Test
    void theLastServerStartsAlthoughItsValkeyImageWasDeleted() {
        SceneNode failing =
                world.pods.pend(world.startDuringUpdate(), new PodView.Waiting("ImagePullBackOff", "not found"));
        scene.unusable = Optional.of("there is no ValkeyImage of that name");

        assertThat(imageAfter(failing)).isEqualTo(primary.image);
    }

    @Test
    void theBackOffOfACrashingSuccessorDoesNotKeepTheShardDownForMinutes() {
        for (int crash = 0; crash < 10; crash++) {
            SceneNode successor = scene.add(0, 1).died("Error", 1, "");
            world.step();
            scene.nodes.remove(successor);
        }
        world.kill(List.of(primary, replica));

        assertThat(starts(world.step())).isEmpty();
        assertThat(starts(world.stepAfter(31))).hasSize(1);
    }

    /** Returns the image of the pod that follows one which does not start. */
    private String imageAfter(SceneNode failing) {
        world.stepAfter(15);
        scene.nodes.remove(failing);
        return created(world.step()).spec().server().image();
    }

    private static Placement inZone(String zone) {
        return new Placement(List.of(zone), ZoneSpread.REQUIRED, Map.of(), List.of());
    }

    private static List<String> zones(Placement placement) {
        return Stream.of("a", "b", "c")
                .filter(zone -> new Machine(Map.of(ZONE, zone), List.of()).matches(placement))
                .toList();
    }
}
