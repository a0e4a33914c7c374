package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pods of other shards make room for a shard that starts from a volume, and how many of them. */
class RoomForStartTest {
    private static final String NO_MEMORY = "0/3 nodes are available: 1 Insufficient memory";
    private static final String QUOTA = "exceeded quota: team, requested: pods=1, used: pods=5, limited: pods=5";

    private final VolumeScene world = new VolumeScene(3, 2);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    /** These two replicas run on the Kubernetes node of the first primary. */
    private final SceneNode neighbour = scene.node(1, 2);

    private final SceneNode otherNeighbour = scene.node(2, 1);

    @Test
    void aReplicaMakesRoomForThePodThatReadsThePrimarysVolume() {
        killShard();
        world.report(primary, Optional.of(NO_MEMORY), Optional.empty());
        assertThat(evictedAfter(15)).isEmpty();

        assertThat(evictedAfter(1)).containsExactly(neighbour.name);
        assertThat(said(world.step()))
                .contains("removing pod " + neighbour.name + ", because shard 0 needs its room to start from a volume");
    }

    @Test
    void noRoomIsMadeToReadAVolumeThatTheShardDoesNotWaitFor() {
        killShard();
        world.report(replica, Optional.of(NO_MEMORY), Optional.empty());
        assertThat(evictedAfter(20)).as("a replica's").isEmpty();

        world.read(replica, Reading.State.COMPLETE);
        world.report(primary, Optional.of(NO_MEMORY), Optional.empty());
        world.skip(primary);
        assertThat(evictedAfter(20)).as("a skipped one").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"exceeded quota: pods, 3, 0", "exceeded quota: pods, 4, 1", "denied by a webhook, 9, 0"})
    void aQuotaMustRefuseThePodThatReadsFourTimesBeforeAReplicaGoes(String words, int times, int evicted) {
        killShard();
        world.readers.remove(volumeOf(primary));
        world.refuse(new VolumeAction.Read(world.volume(primary), Placement.ANYWHERE).key(), words, times);

        assertThat(evictedAfter(0)).hasSize(evicted);
    }

    @Test
    void aRefusalOfTheStartCountsOnlyIfItIsRecentAndCameLongAfterTheReading() {
        killShard();
        KubernetesAction.CreateMember member = created(world.step());
        world.pods.refuse(member, QUOTA);
        assertThat(evictedAfter(5)).as("it may be from before the outage").isEmpty();
        assertThat(evictedAfter(15)).as("the next try is due").isEmpty();

        world.refuse(member.key(), "denied by a webhook", 6);
        assertThat(evictedAfter(0)).isEmpty();

        world.refuse(member.key(), QUOTA, 7);
        assertThat(evictedAfter(0)).hasSize(1);
    }

    @Test
    void aQuotaHoldsBackNewPodsAtOnce() {
        killShard();
        world.pods.refuse(created(world.step()), QUOTA);
        neighbour.died("Error", 137, "");

        assertThat(only(KubernetesAction.CreateMember.class, world.step())).isEmpty();
    }

    @Test
    void aFullKubernetesNodeHoldsBackNoNewPodBeforeRoomWasMade() {
        crowd();
        neighbour.died("Error", 137, "");

        assertThat(created(world.step()).replaces()).contains(neighbour.name);
    }

    @Test
    void podsGoOneAtATimeAndThreeAtMostInAQuarterOfAnHour() {
        scene.nodes.forEach(node -> node.machine = primary.machine);
        crowd();
        evictOneAfter(16);

        assertThat(evictedAfter(14))
                .as("the scheduler may not have seen the room yet")
                .isEmpty();
        evictOneAfter(1);
        evictOneAfter(15);

        assertThat(evictedAfter(15 * 60 - 1)).isEmpty();
        evictOneAfter(1);
    }

    @Test
    void twoShardsThatLackRoomTakeOnePodAtATime() {
        world.kill(scene.nodes.stream().filter(node -> node.shard < 2).toList());
        only(KubernetesAction.CreateMember.class, world.step())
                .forEach(member -> world.pods.pend(member, new PodView.Unschedulable(NO_MEMORY)));

        assertThat(evictedAfter(16)).containsExactly(otherNeighbour.name);
        assertThat(evictedAfter(16)).as("that pod has not gone yet").containsExactly(otherNeighbour.name);
        assertThat(evictedAfter(0)).containsExactly(otherNeighbour.name);
    }

    @Test
    void aShardWithoutASparePodNearItsVolumeDoesNotKeepAnotherFromGettingRoom() {
        otherNeighbour.machine = "machine-9";
        world.kill(scene.nodes.stream().filter(node -> node.shard < 2).toList());
        only(KubernetesAction.CreateMember.class, world.step())
                .forEach(member -> world.pods.pend(member, new PodView.Unschedulable(NO_MEMORY)));

        assertThat(evictedAfter(16)).containsExactly(scene.node(2, 2).name);
    }

    @Test
    void theShardWithMostPodsGivesUpAReplicaFirst() {
        scene.nodes.remove(scene.node(1, 1));
        crowd();

        assertThat(evictedAfter(16)).containsExactly(otherNeighbour.name);
    }

    @Test
    void aServerWithoutDataGoesBeforeAnyReplica() {
        SceneNode empty = scene.add(2, 1);
        empty.replaces = Optional.of(otherNeighbour.name);
        world.giveVolume(empty);
        crowd();

        assertThat(evictedAfter(16)).containsExactly(empty.name);
    }

    @Test
    void aPodThatWaitsForAKubernetesNodeGoesTooBecauseItWouldTakeTheRoom() {
        SceneNode waiting = scene.add(2, 3).blocked(new PodView.Unschedulable(NO_MEMORY));
        waiting.machine = "";
        scene.replicas = 3;
        world.giveVolume(waiting);
        crowd();

        assertThat(evictedAfter(16)).containsExactlyInAnyOrder(neighbour.name, waiting.name);
    }

    @Test
    void aPrimaryAndAReplicaThatIsTakingOverNeverGo() {
        otherNeighbour.machine = "machine-9";
        scene.node(2, 0).machine = primary.machine;
        crowd();
        scene.ledger = scene.ledger.withResults(
                Map.of(), Map.of(ValkeyAction.Failover.key(neighbour.name), scene.now.plusSeconds(20)), Map.of());

        assertThat(evictedAfter(16)).isEmpty();
    }

    @Test
    void aPodThatIsBeingDeletedAnywayIsNotChosen() {
        neighbour.blocked(new PodView.Waiting("ImagePullBackOff", "")).terminating = true;
        crowd();

        assertThat(evictedAfter(16)).containsExactly(otherNeighbour.name);
    }

    @ParameterizedTest
    @CsvSource({
        "node.kubernetes.io/unschedulable, NoSchedule, 1",
        "example.com/spot, PreferNoSchedule, 1",
        "example.com/gpu, NoSchedule, 0",
        "node.kubernetes.io/unschedulable node.kubernetes.io/not-ready, NoSchedule, 0"
    })
    void noPodLeavesAKubernetesNodeWhoseTaintsWouldKeepTheShardAwayAnyway(String keys, String effect, int evicted) {
        List<Machine.Taint> taints = Stream.of(keys.split(" ", -1))
                .map(key -> new Machine.Taint(key, "", effect))
                .toList();
        scene.machines.put(primary.machine, new Machine(Map.of(), taints));
        crowd();

        assertThat(evictedAfter(16)).hasSize(evicted);
    }

    @Test
    void theShardsOwnEmptyPodStaysWhileVolumesAreReadAndGoesFirstIfRoomIsLacking() {
        SceneNode successor = scene.add(0, 3).blocked(new PodView.Waiting("ImagePullBackOff", ""));
        killShard();
        world.stillReading(primary);
        assertThat(evictedAfter(16)).isEmpty();

        world.report(primary, Optional.of(NO_MEMORY), Optional.empty());
        assertThat(evictedAfter(16)).containsExactly(successor.name);
    }

    @Test
    void theKubernetesNodeOnWhichAVolumeWasReadIsWhereRoomIsMade() {
        killShard();
        VolumeReader reader = Objects.requireNonNull(world.readers.get(volumeOf(primary)));
        world.readers.put(
                reader.volume(),
                new VolumeReader(
                        reader.volume(),
                        reader.uid(),
                        reader.createdAt(),
                        false,
                        Optional.of("machine-1"),
                        Optional.empty(),
                        reader.result()));
        world.pods.pend(created(world.step()), new PodView.Unschedulable(NO_MEMORY));
        world.readers.clear();

        assertThat(evictedAfter(16)).containsExactly(scene.node(2, 2).name);
    }

    private void killShard() {
        world.kill(scene.nodes.stream()
                .filter(node -> node.shard == 0 && node.ordinal < 3)
                .toList());
    }

    /** The first shard is down, and its new pod finds no room on the Kubernetes node of its volume. */
    private void crowd() {
        world.step();
        killShard();
        world.pods.pend(created(world.step()), new PodView.Unschedulable(NO_MEMORY));
    }

    /** Returns the pods that are deleted after this time, except those that have ended or are on old volumes. A first step notes them. */
    private List<NodeName> evictedAfter(int seconds) {
        world.stepAfter(seconds);
        return deletedPods(world.step()).stream()
                .distinct()
                .filter(name -> scene.node(name).phase != PodView.Phase.FAILED)
                .filter(name ->
                        !scene.node(name).pod().orElseThrow().annotations().containsKey(Start.ANNOTATION))
                .toList();
    }

    private void evictOneAfter(int seconds) {
        List<NodeName> evicted = evictedAfter(seconds);
        assertThat(evicted).hasSize(1);
        scene.nodes.remove(scene.node(evicted.getFirst()));
    }
}
