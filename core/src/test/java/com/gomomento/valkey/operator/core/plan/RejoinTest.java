package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.released;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a server that has started on an old volume may join the cluster, and when its pod is removed instead. */
class RejoinTest {
    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aSecondPodOfOneNameIsDeletedThoughItHasLoadedTheVolume() {
        VolumeScene cut = new VolumeScene(3, 0);
        cut.kill(List.of(cut.scene.node(0, 0)));
        SceneNode started = cut.pods.load(VolumeScene.created(cut.step()));
        started.podUid = "made-again";

        assertThat(VolumeScene.deletedPods(cut.step())).containsExactly(started.name);
    }

    @Test
    void aServerThatHasLoadedItsVolumeIsLetIntoTheCluster() {
        SceneNode started = world.pods.load(memberOnVolume());

        Plan plan = world.step();

        assertThat(only(ValkeyAction.Forget.class, plan))
                .contains(new ValkeyAction.Forget(started.name, started.id, Start.PLACEHOLDER, Optional.empty(), true));
        assertThat(said(plan)).contains(starting(started) + "\n");
        assertThat(deletedPods(plan)).isEmpty();
        assertThat(deletedVolumes(plan)).isEmpty();
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void theServersOfSeveralShardsJoinInOneStep() {
        world.kill(scene.nodes);
        List<NodeName> started = only(KubernetesAction.CreateMember.class, world.step()).stream()
                .map(member -> world.pods.load(member).name)
                .toList();

        Plan plan = world.step();

        assertThat(released(plan)).hasSize(3).containsExactlyInAnyOrderElementsOf(started);
        assertThat(deletedPods(plan)).isEmpty();
    }

    @Test
    void aServerJoinsOnlyOnceItsValkeyNodeNamesItsPod() {
        SceneNode started = world.pods.load(memberOnVolume());
        started.written = Optional.of(NodeRecord.Status.NEW);

        Plan plan = world.step();

        assertThat(released(plan)).isEmpty();
        assertThat(said(plan)).contains(starting(started) + " once its ValkeyNode names its pod");
    }

    @Test
    void aDeletedValkeyNodeIsCreatedAgainForTheSameVolume() {
        KubernetesAction.CreateMember member = memberOnVolume();
        world.pods.load(member).recorded = false;

        Plan plan = world.step();

        assertThat(created(plan).name()).isEqualTo(member.name());
        assertThat(created(plan).volume()).isEqualTo(member.volume());
        assertThat(released(plan)).isEmpty();
    }

    @Test
    void aServerDoesNotJoinWhileASilentMemberOfItsShardMayHaveNewerData() {
        SceneNode started = world.pods.load(memberOnVolume());
        revive(replica).frozen();

        Plan plan = world.step();

        assertThat(released(plan)).isEmpty();
        assertThat(said(plan)).contains(starting(started) + " once " + replica.name + " answers");
    }

    @Test
    void aServerTakesNoWritesWhileItMayStillBeRemoved() {
        KubernetesAction.CreateMember member = memberOnVolume();
        assertThat(member.arguments()).containsSequence("--min-replicas-to-write", "1");
        SceneNode started = world.pods.load(member);
        started.tells.put("min-replicas-to-write", "1");
        revive(replica).frozen();

        assertThat(only(ValkeyAction.SetDirectives.class, world.step())).isEmpty();

        world.kill(List.of(replica));
        Plan plan = world.step();
        assertThat(only(ValkeyAction.SetDirectives.class, plan).getFirst().changes())
                .containsEntry("min-replicas-to-write", "0");
        assertThat(released(plan)).isEmpty();
    }

    /** Each such pod ended the start, and new replicas were made and removed for a minute. */
    @Test
    void aStartGoesOnWhileThePeersStillReachAnEmptyPodThatWasRemovedForIt() {
        SceneNode started = world.pods.load(memberOnVolume());
        revive(replica);
        world.deleteEmptyPodThatPeersStillReach(replica, false);

        Plan plan = world.step();

        assertThat(deletedPods(plan)).doesNotContain(started.name);
        assertThat(only(KubernetesAction.CreateMember.class, plan)).isEmpty();
        assertThat(said(plan)).contains(starting(started) + " once " + replica.name + " answers");
    }

    @Test
    void aServerDoesNotJoinTheSmallerSideOfACutInTheNetwork() {
        world.pods.load(memberOnVolume());
        scene.node(1, 0).clusterOk = false;
        SceneNode beyond = scene.node(1, 1).frozen();

        Plan plan = world.step();

        assertThat(released(plan)).isEmpty();
        assertThat(said(plan)).contains("once pod " + beyond.name + " answers, which runs and may have been elected");
    }

    @Test
    void aShardThatIsBeingRestoredStartsClosedAndJoinsOnceItsUsersAreSet() {
        world.refill(primary);
        world.kill(scene.nodes);
        Plan first = world.step();
        assertThat(starts(first)).extracting(Start::closed).containsExactly(true, false, false);
        SceneNode started = world.pods.load(created(first));

        Plan plan = world.step();
        assertThat(released(plan)).isEmpty();
        assertThat(said(plan)).contains(starting(started) + " once it is closed to clients");

        AccessReport.Users users = new AccessReport.Users(Optional.of(scene.accessFile()), List.of(started.name));
        world.access =
                new AccessReport(Optional.of(users), Optional.empty(), List.of(), List.of(), List.of(), List.of());
        assertThat(released(world.step())).containsExactly(started.name);
    }

    @Test
    void aLongLoadIsWaitedForWithoutAnOfferToGiveUpData() {
        SceneNode started = world.pods.load(memberOnVolume());
        started.loads = true;

        Plan plan = world.stepAfter(600);

        assertThat(said(plan)).contains(starting(started) + "\n").doesNotContain("skip-volumes");
        assertThat(deletedPods(plan)).isEmpty();
    }

    @Test
    void theUserIsOfferedTheNextVolumeAfterThePodHasNotStartedForHalfAMinute() {
        SceneNode pending =
                world.pods.pend(memberOnVolume(), new PodView.Waiting("ContainerCreating", "attach failed"));

        assertThat(said(world.stepAfter(29))).doesNotContain("skip-volumes");
        assertThat(said(world.stepAfter(1)))
                .contains(starting(pending) + ", which cannot start; as a last resort, to go on from volume "
                        + volumeOf(replica))
                .contains("skip-volumes=" + volumeOf(primary) + "\n");
        assertThat(world.step().status().message())
                .contains("attach failed")
                .endsWith("skip-volumes=" + volumeOf(primary));
    }

    @Test
    void theOfferNamesAKubernetesNodeThatFailedDuringTheLoad() {
        SceneNode started = world.pods.load(memberOnVolume()).frozen();
        scene.machines.put(
                started.machine,
                new Machine(Map.of(), List.of(new Machine.Taint("node.kubernetes.io/unreachable", "", "NoExecute"))));

        assertThat(said(world.stepAfter(30)))
                .contains(starting(started) + ", whose Kubernetes node " + started.machine
                        + " is not ready; as a last resort, to go on");
    }

    @Test
    void thePodOnAVolumeThatTheUserSkipsIsRemoved() {
        SceneNode started = world.pods.load(memberOnVolume());
        world.skip(primary);

        assertRemoved(started, "its volume is skipped");
    }

    @Test
    void aServerIsRemovedIfAnotherShardServesOneOfItsSlotsByNow() {
        SceneNode started = world.pods.load(memberOnVolume());
        SceneNode other = scene.node(1, 0);
        other.slots = other.slots.plus(SlotSet.of(0));

        assertRemoved(started, "another server has had its slots since");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aServerIsRemovedIfAnotherVolumeHasLedTheShardSinceItWasChosen(int epochsLater) {
        SceneNode started = world.pods.load(memberOnVolume());
        world.readers.clear();
        world.note(replica, Role.PRIMARY, started.epoch + epochsLater, started.slots);

        assertRemoved(started, "another server has had its slots since");
    }

    @ParameterizedTest
    @CsvSource({
        "PRIMARY, -1, CURRENT, true",
        "REPLICA, 1, CURRENT, true",
        "PRIMARY, 1, SUPERSEDED, true",
        "PRIMARY, 1, SKIPPED, true",
        "PRIMARY, 1, CURRENT, ''"
    })
    void aVolumeFromWhichTheShardWouldNotStartDoesNotKeepTheServerOut(
            Role role, int epochsLater, VolumeNotes.Standing standing, String complete) {
        SceneNode started = world.pods.load(memberOnVolume());
        world.readers.clear();
        world.note(replica, role, started.epoch + epochsLater, started.slots);
        world.note(replica, standing);
        world.change(replica, volume -> volume.notes.put(VolumeNotes.COMPLETE, complete));

        assertThat(released(world.step())).containsExactly(started.name);
    }

    @Test
    void aServerThatStillRefusesWritesGivesWayToAReplicaThatTurnsUp() {
        SceneNode started = world.pods.load(memberOnVolume());
        started.tells.put("min-replicas-to-write", "1");
        revive(replica);

        assertRemoved(started, "its shard does not need it");
    }

    @Test
    void aServerThatMayHaveTakenWritesGivesNoWayToAReplicaThatTurnsUp() {
        SceneNode started = world.pods.load(memberOnVolume());
        revive(replica);

        Plan plan = world.step();

        assertThat(released(plan)).containsExactly(started.name);
        assertThat(only(ValkeyAction.Failover.class, plan)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, CURRENT", "0, SUPERSEDED"})
    void aServerOnAnOlderVolumeGivesWayToALiveCopyThatTurnsUp(int epochsEarlier, VolumeNotes.Standing standing) {
        SceneNode started = world.pods.load(memberOnVolume());
        world.note(primary, Role.PRIMARY, primary.epoch - epochsEarlier, primary.slots);
        world.note(primary, standing);
        revive(replica);

        assertRemoved(started, "its shard does not need it");
    }

    @Test
    void aPodThatCannotStartGivesWayToALiveCopyToo() {
        SceneNode pending = world.pods.pend(memberOnVolume(), new PodView.Waiting("ContainerCreating", ""));
        revive(replica);

        assertRemoved(pending, "its shard does not need it");
    }

    @Test
    void aServerThatDoesNotAnswerIsKeptBecauseItMayHaveJoinedAMomentAgo() {
        world.pods.load(memberOnVolume()).answers = false;
        revive(replica);

        assertThat(deletedPods(world.step())).isEmpty();
    }

    @Test
    void onlyOneServerStaysIfTwoOperatorsHaveChosenDifferentVolumes() {
        KubernetesAction.CreateMember first = memberOnVolume();
        scene.nodes.remove(primary);
        world.skip(primary);
        KubernetesAction.CreateMember second = created(world.step());
        world.requests.clear();
        world.note(primary, VolumeNotes.Standing.CURRENT);
        List<NodeName> both = List.of(world.pods.load(first).name, world.pods.load(second).name);

        Plan plan = world.step();

        assertThat(deletedPods(plan)).hasSize(1);
        assertThat(released(plan)).as("the other server still runs").isEmpty();

        scene.nodes.remove(scene.node(deletedPods(plan).getFirst()));
        assertThat(released(world.step())).hasSize(1).isSubsetOf(both);
    }

    @Test
    void theVolumeBelongsToTheNewServerOnlyOnceThatHasJoined() {
        SceneNode started = world.pods.load(memberOnVolume());
        world.step();
        assertThat(VolumeNotes.position(world.volume(primary)).map(Position::id))
                .contains(primary.id);

        world.pods.release(started);
        Plan plan = world.step();

        assertThat(VolumeNotes.position(world.volume(primary)))
                .contains(new Position(started.id, Role.PRIMARY, started.epoch, started.slots));
        assertThat(deletedPods(plan)).isEmpty();
        assertThat(said(plan)).doesNotContain("starting shard");
    }

    @Test
    void aServerThatHasJoinedWithoutSlotsKeepsOtherVolumesOfItsShardFromStarting() {
        SceneNode started = world.pods.load(memberOnVolume());
        world.pods.release(started);
        started.slots = SlotSet.EMPTY;

        Plan plan = world.stepAfter(40);

        assertThat(starts(plan)).isEmpty();
        assertThat(only(VolumeAction.DeleteReader.class, plan)).hasSize(2);
    }

    @Test
    void aNodeIdIsNotForgottenWhileAPodStartsWithIt() {
        SceneNode started = world.pods.load(memberOnVolume());
        started.loads = true;
        scene.node(1, 0).delusions.put(started.id, Optional.of(Plans.primaryLine(started.id, SlotSet.EMPTY, true)));
        assertThat(only(ValkeyAction.Forget.class, world.step()))
                .noneMatch(forget -> forget.forgotten().equals(started.id));

        started.died("Error", 137, "");
        assertThat(only(ValkeyAction.Forget.class, world.step()))
                .anyMatch(forget -> forget.forgotten().equals(started.id));
    }

    /** Ends all servers of the first shard, and returns the member that is to start on its primary's volume. */
    private KubernetesAction.CreateMember memberOnVolume() {
        world.kill(List.of(primary, replica));
        return created(world.step());
    }

    private static SceneNode revive(SceneNode node) {
        node.podExists = true;
        node.phase = PodView.Phase.RUNNING;
        node.exit = Optional.empty();
        return node;
    }

    private String starting(SceneNode node) {
        return "starting shard 0 from volume " + volumeOf(primary) + " in pod " + node.name;
    }

    private void assertRemoved(SceneNode node, String why) {
        Plan plan = world.step();
        assertThat(deletedPods(plan)).containsOnly(node.name);
        assertThat(said(plan)).contains("removing pod " + node.name + ", because " + why);
        assertThat(released(plan)).isEmpty();
    }
}
