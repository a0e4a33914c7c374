package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the pod on an old volume is made from, and where it may run. */
class StartPodTest {
    private static final String HOST = "kubernetes.io/hostname";
    private static final PodView.Trouble NO_IMAGE = new PodView.Waiting("ImagePullBackOff", "not found");

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);

    /** No server answers. Taken for valid, the downgrade would be stored, and its other values would reach the new pods. */
    @Test
    void theNotesOfTheVolumesShowThatASpecIsADowngrade() {
        world.pods.keepOld();
        scene.version = "8.1.1";
        world.kill(scene.nodes);

        Plan plan = world.step();

        assertThat(said(plan)).contains("allowed is 9.0.0 or newer").contains("starting shard 0 from volume");
    }

    /** The user takes back an upgrade that has not reached all shards, so the spec is valid. */
    @Test
    void theMessageSaysWhyTheLastServerIsStartedInsteadOfTheSpecs() {
        scene.node(2, 0).version = "8.1.1";
        scene.node(2, 1).version = "8.1.1";
        world.step();
        world.pods.keepOld();
        scene.version = "8.1.1";
        world.kill(scene.nodes);

        assertThat(said(world.step()))
                .contains("of its last server, because the spec's Valkey is too old for its files");
    }

    /** An administrator names a newer release while the cluster hibernates. */
    @ParameterizedTest
    @CsvSource({"true, 8.1.1", "false, 9.1.2"})
    void anUpgradeThatCannotBeUndoneWaitsForItsBackup(boolean hasStore, String started) {
        scene.version = "8.1.1";
        scene.nodes.forEach(node -> {
            node.version = "8.1.1";
            node.image = "docker.io/valkey/valkey:8.1.1";
        });
        if (hasStore) {
            world.onShardLoss(BackupSpec.OnShardLoss.WAIT);
            world.backups = List.of(new Backup(
                    "nightly",
                    "uid",
                    "1",
                    scene.now,
                    Scene.KEY.name(),
                    true,
                    Optional.empty(),
                    BackupScene.completed(scene.uid, scene.now)));
        }
        world.step();
        world.pods.keepOld();
        scene.version = "9.1.2";
        world.kill(scene.nodes);

        Plan plan = world.step();

        assertThat(created(plan).spec().server().image()).endsWith(started);
        assertThat(said(plan).contains("because the upgrade needs a backup first"))
                .isEqualTo(hasStore);
    }

    @Test
    void directivesThatEndTheServerGiveWayToThoseOfTheLastServer() {
        world.pods.keepOld();
        scene.directives.put("databases", "1");
        world.kill(scene.nodes);
        Plan first = world.step();
        assertThat(created(first).spec().server().directives()).containsKey("databases");
        assertThat(said(first)).doesNotContain("of its last server");

        crash(created(first));
        Plan plan = world.step();

        assertThat(created(plan).spec().server().directives()).isEmpty();
        assertThat(said(plan)).contains("of its last server, because a pod with the spec's has failed");
    }

    /** The last server may be the one that the user wants to get away from, for example because it has too little memory. */
    @Test
    void aPodThatFindsItsVolumeChangedBlamesNoSpec() {
        world.step();
        world.pods.keepOld();
        scene.directives.put("databases", "1");
        world.kill(scene.nodes);

        crash(created(world.step()), "container prepare: " + Start.OUTDATED);
        Plan plan = world.step();

        assertThat(created(plan).spec().server().directives()).containsKey("databases");
        assertThat(said(plan)).doesNotContain("of its last server").doesNotContain("the new spec can't run");
    }

    @Test
    void aCrashOfAPodThatIsLikeTheLastServerBlamesNoSpec() {
        world.kill(scene.nodes);
        crash(created(world.step()));

        assertThat(said(world.step())).contains("starting shard 0").doesNotContain("of its last server");
    }

    @Test
    void theSpecGetsAnotherTryIfTheLastServerEndsToo() {
        crash(world.startDuringUpdate());
        KubernetesAction.CreateMember second = created(world.step());
        assertThat(second.spec().server().image()).isEqualTo(primary.image);

        crash(second);

        assertThat(nextImageAfter(30)).endsWith(":9.1.99");
    }

    @Test
    void theSpecGetsAnotherTryAfterFiveMinutesOrAChange() {
        crash(world.startDuringUpdate());
        assertThat(nextImageAfter(300)).isEqualTo(primary.image);

        scene.version = "9.1.98";
        assertThat(nextImageAfter(0)).endsWith(":9.1.98");

        scene.version = "9.1.99";
        assertThat(nextImageAfter(1)).endsWith(":9.1.99");
    }

    @Test
    void anEndedPodOfTheSpecThatIsStillThereIsNoFailureOfTheLastServer() {
        world.pods.load(world.startDuringUpdate()).died("Error", 1, "");
        world.stepAfter(1);
        world.read(primary, Reading.State.COMPLETE);

        assertThat(created(world.step()).spec().server().image()).isEqualTo(primary.image);
    }

    @Test
    void nobodyIsOfferedToGiveUpDataWhileTheLastServerIsYetToBeTried() {
        KubernetesAction.CreateMember first = world.startDuringUpdate();
        world.stepAfter(40);
        world.pods.pend(first, NO_IMAGE);

        assertThat(said(world.stepAfter(1))).contains("starting shard 0").doesNotContain("skip-volumes");
    }

    @Test
    void aPodThatSomebodyDeletesIsNoFailureOfTheSpec() {
        SceneNode deleted = world.pods.pend(world.startDuringUpdate(), NO_IMAGE);
        deleted.terminating = true;
        world.stepAfter(15);
        scene.nodes.remove(deleted);

        assertThat(nextImageAfter(0)).endsWith(":9.1.99");
    }

    @Test
    void aServerThatEndsAfterItHasJoinedIsNoFailureOfTheSpec() {
        SceneNode started = world.pods.load(world.startDuringUpdate());
        world.pods.release(started);
        started.died("Error", 137, "");
        world.step();
        scene.nodes.remove(started);

        assertThat(nextImageAfter(5)).endsWith(":9.1.99");
    }

    @Test
    void aSpecWhosePodKubernetesRefusesGivesWayToTheLastServer() {
        KubernetesAction.CreateMember member = world.startDuringUpdate();
        scene.now = scene.now.plusSeconds(20);
        world.pods.refuse(member, "denied by a webhook: the image is not signed");

        assertThat(nextImageAfter(10)).isEqualTo(primary.image);
    }

    @Test
    void thePodMayRunWhereTheSpecOrTheVolumesLastPodAllows() {
        Toleration spot = new Toleration(
                Optional.of("spot"), Optional.of("Exists"), Optional.empty(), Optional.empty(), OptionalLong.empty());
        AffinityTerm large = new AffinityTerm(
                AffinityTerm.Kind.NODE,
                AffinityTerm.REQUIRED,
                "",
                List.of(new AffinityTerm.Requirement("size", "In", List.of("large"))));
        change(
                new Placement(List.of(), ZoneSpread.REQUIRED, Map.of("pool", "old"), List.of(spot)),
                new Placement(
                        List.of(),
                        ZoneSpread.REQUIRED,
                        Scene.sorted(Map.of("pool", "new")),
                        List.of(),
                        List.of(large)));

        Placement placement = placementOfStart();

        assertThat(Stream.of("old small", "new large", "new small", "other large")
                        .filter(words -> {
                            String[] labels = words.split(" ", -1);
                            return new Machine(Map.of("pool", labels[0], "size", labels[1]), List.of())
                                    .matches(placement);
                        }))
                .containsExactly("old small", "new large");
        assertThat(placement.tolerations()).containsExactly(spot);
    }

    @Test
    void aVolumeWhoseLastPodCouldRunAnywhereStartsAnywhere() {
        change(Placement.ANYWHERE, inPool("new"));

        assertThat(new Machine(Map.of(), List.of()).matches(placementOfStart())).isTrue();
    }

    @Test
    void aPodThatIsFirstSeenAfterTheChangeTellsWhereItsVolumeMayStart() {
        scene.placement = inPool("old");
        world.pods.keepOld();
        scene.placement = inPool("new");
        world.step();

        Placement placement = placementOfStart();

        assertThat(Stream.of("old", "new", "other")
                        .filter(pool -> new Machine(Map.of("pool", pool), List.of()).matches(placement)))
                .containsExactly("old", "new");
    }

    @Test
    void anUnchangedPlacementIsUsedAsItIs() {
        change(inPool("old"), inPool("old"));

        assertThat(placementOfStart()).isEqualTo(scene.placement);
    }

    @Test
    void aClaimThatIsNotBoundFollowsTheSpec() {
        change(inPool("old"), inPool("new"));
        scene.machines.put(primary.machine, machine(primary.machine, Machine.Taint.CORDON));
        world.change(primary, volume -> volume.bound = false);

        assertThat(placementOfStart()).isEqualTo(scene.placement);
    }

    @Test
    void theWiderPlacementDoesNotGrowWithEachStart() {
        change(inPool("old"), inPool("new"));
        Placement first = placementOfStart();
        SceneNode started = world.pods.load(created(world.step()));
        world.step();
        scene.nodes.remove(started);
        scene.placement = inPool("third");

        Placement second = created(world.step()).spec().placement();

        Machine between = new Machine(Map.of("pool", "new"), List.of());
        assertThat(between.matches(first)).isTrue();
        assertThat(between.matches(second)).isFalse();
    }

    @Test
    void cordonedKubernetesNodesAreTheLastChoice() {
        scene.machines.put("machine-0", machine("machine-0", Machine.Taint.CORDON));
        scene.machines.put("machine-1", machine("machine-1"));
        scene.machines.put("machine-2", machine("machine-2", Machine.Taint.KARPENTER));

        Placement placement = placementOfStart();

        assertThat(placement.tolerations())
                .extracting(Toleration::key)
                .containsExactly(Optional.of(Machine.Taint.CORDON.key()));
        assertThat(placement.affinity())
                .containsExactly(new AffinityTerm(
                        AffinityTerm.Kind.NODE,
                        100,
                        "",
                        List.of(new AffinityTerm.Requirement(HOST, "NotIn", List.of("machine-0", "machine-2")))));
    }

    @Test
    void aVolumeWhoseKubernetesNodeIsNotNotedMayStartOnAnyCordonedOne() {
        world.kill(scene.nodes);
        world.change(primary, volume -> volume.notes.remove("valkey.gomomento.com/last-kubernetes-node"));
        Machine cordoned = machine("machine-2", Machine.Taint.CORDON);
        scene.machines.put("machine-2", cordoned);

        assertThat(cordoned.admits(placementOfStart().tolerations())).isTrue();
    }

    @Test
    void noTaintIsToleratedThatIsNotOfADrainOrWouldEndThePod() {
        for (Machine tainted : List.of(
                machine(primary.machine, new Machine.Taint("example.com/gpu", "", "NoSchedule")),
                machine(primary.machine, new Machine.Taint("example.com/drain", "", "NoExecute")),
                machine(primary.machine, Machine.Taint.CORDON, Machine.Taint.SHUTDOWN))) {
            scene.machines.put(primary.machine, tainted);

            assertThat(placementOfStart()).as("%s", tainted).isEqualTo(scene.placement);
        }
    }

    private void crash(KubernetesAction.CreateMember member) {
        crash(member, "");
    }

    private void crash(KubernetesAction.CreateMember member, String message) {
        SceneNode node = world.pods.load(member).died("Error", 1, message);
        world.step();
        scene.nodes.remove(node);
    }

    private String nextImageAfter(int seconds) {
        return created(world.stepAfter(seconds)).spec().server().image();
    }

    /** The pods have run with one placement, and the spec has just got another. */
    private void change(Placement before, Placement after) {
        scene.placement = before;
        world.step();
        world.pods.keepOld();
        scene.placement = after;
        world.step();
    }

    private Placement placementOfStart() {
        world.kill(scene.nodes);
        return created(world.step()).spec().placement();
    }

    private static Placement inPool(String pool) {
        return new Placement(List.of(), ZoneSpread.REQUIRED, Map.of("pool", pool), List.of());
    }

    private static Machine machine(String name, Machine.Taint... taints) {
        return new Machine(Map.of(HOST, name), List.of(taints));
    }
}
