package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.ClaimSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Replicate;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pods have other limits than the operator asked for. A server that keeps to the spec's memory would be killed when it is full. */
class RealLimitsTest {

    private static final long MIB = 1L << 20;

    private Scene scene = Scene.active(1, 1);
    private SceneNode primary = scene.node(0, 0);
    private SceneNode replica = scene.node(0, 1);

    /** Makes all pods from the spec as it is now. */
    private void make() {
        for (SceneNode node : scene.nodes) {
            long maxmemory = ServerConfig.maxmemory(scene.spec());
            node.maxBytes = maxmemory == Long.MAX_VALUE ? 0 : maxmemory;
            node.keepPresentSpec();
        }
    }

    /** As before Kubernetes 1.33: only the pod's spec has the limit. */
    private static void admit(long mebibytes, SceneNode... nodes) {
        Stream.of(nodes).forEach(node -> node.limits = Optional.of(new Limits(1000, mebibytes * MIB)));
    }

    private static void resize(long mebibytes, SceneNode... nodes) {
        Limits limits = new Limits(1000, mebibytes * MIB);
        Stream.of(nodes).forEach(node -> node.sizing = Optional.of(new Sizing(limits, limits, Optional.empty())));
    }

    private static long share(long mebibytes) {
        return mebibytes * MIB / 100 * 70;
    }

    private List<Plan> settle() {
        return Aftermath.settle(scene);
    }

    private static String condition(Plan plan, String type) {
        return plan.status().condition(type).orElseThrow().message();
    }

    private void newReplica() {
        replica.follows = Optional.empty();
        replica.joined = false;
        replica.copied = false;
        replica.linkUp = false;
    }

    @Test
    void aLimitFromALimitRangeGivesServersTheirMaxmemory() {
        scene.resources = new Resources(Resources.NONE, Resources.NONE, 0);
        make();
        admit(128, primary, replica);

        Plan last = settle().getLast();

        assertThat(scene.nodes).allMatch(node -> node.maxBytes == share(128));
        assertThat(last.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(condition(last, "ResourcesDiffer"))
                .contains("memory 128 MiB instead of cpu unlimited, memory unlimited", "maxmemory is 90 MiB");
        assertThat(last.status().condition("NeedsAttention")).isEmpty();
    }

    @Test
    void aServerGetsNoSlotsBeforeItHasItsMaxmemory() {
        scene = Scene.of(1, 0).withFreshNodes();
        scene.formed = true;
        primary = scene.node(0, 0);
        make();
        admit(50, primary);

        Plan first = scene.planAndRemember();
        new Aftermath(scene, Optional.empty()).of(first);

        assertThat(actions(first, ClaimSlots.class)).isEmpty();
        assertThat(primary.maxBytes).isEqualTo(share(50));
        assertThat(actions(scene.plan(), ClaimSlots.class)).hasSize(1);
    }

    /** A replica holds all that its primary has, whatever its own {@code maxmemory} is. */
    @Test
    void theSmallestPodOfAShardDecidesUntilItIsLargerAgain() {
        make();
        admit(60, replica);
        settle();
        assertThat(scene.nodes).allMatch(node -> node.maxBytes == share(60));

        admit(100, replica);
        Plan last = settle().getLast();

        assertThat(scene.nodes).allMatch(node -> node.maxBytes == share(100));
        assertThat(last.status().condition("ResourcesDiffer")).isEmpty();
        assertThat(primary.annotations.orElseThrow()).containsEntry(Markers.FOLLOWS_LIMITS, "");
    }

    /** The command of a second operator arrives after the first has undone its own. A value that a person has set stays. */
    @Test
    void aLateCommandThatLowersMaxmemoryIsUndone() {
        make();
        admit(60, replica);
        settle();
        admit(100, replica);
        settle();

        primary.maxBytes = share(60);
        replica.maxBytes = share(50);
        settle();

        assertThat(primary.maxBytes).isEqualTo(share(100));
        assertThat(replica.maxBytes).isEqualTo(share(50));
    }

    @Test
    void moreMemoryIsUsedOnceAllPodsOfTheShardHaveIt() {
        make();
        resize(300, primary);
        settle();
        assertThat(primary.maxBytes).isEqualTo(share(100));

        resize(200, replica);
        settle();

        assertThat(scene.nodes).allMatch(node -> node.maxBytes == share(200));
    }

    /** Its successor may be as small as the lost one was. */
    @Test
    void aShardThatLacksAPodTakesNoMoreData() {
        make();
        resize(300, primary);
        replica.vanished();

        assertThat(actions(scene.plan(), SetDirectives.class)).isEmpty();
    }

    @Test
    void dataThatHasGrownIntoARaisedLimitHoldsUpNoRollingUpdate() {
        make();
        admit(300, primary, replica);
        settle();
        primary.usedBytes = 150 * MIB;

        scene.version = "9.1.3";

        assertThat(only(scene.plan(), CreateMember.class).replaces()).hasValue(replica.name);
    }

    /** An earlier release of the operator left this note on pods that Kubernetes 1.33 could not make smaller again. */
    @Test
    void memoryThatWasBorrowedForAFullSyncIsNotFilledWithData() {
        make();
        resize(300, primary, replica);
        scene.nodes.forEach(node -> node.annotations.orElseThrow().put(Markers.RESIZED_TO, ""));

        settle();

        assertThat(scene.nodes).allMatch(node -> node.maxBytes == share(100));
    }

    @Test
    void aUsersMaxmemoryIsLoweredToWhatIsSafeAndComesBack() {
        scene.directives.put("maxmemory", Long.toString(75 * MIB / 100 * 90));
        make();
        admit(60, primary, replica);
        scene.nodes.forEach(node -> node.tells = new TreeMap<>(scene.directives));

        Plan lowered = settle().getLast();
        assertThat(scene.nodes).allMatch(node -> node.maxBytes == MemoryBudget.safeMaxmemory(60 * MIB));
        assertThat(lowered.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(condition(lowered, "MemoryAtRisk"))
                .contains("has a memory limit of 60 MiB, so the operator lowers it to 42 MiB");

        scene.directives.put("maxmemory", Long.toString(70 * MIB));
        assertThat(settle().stream().flatMap(plan -> actions(plan, SetDirectives.class).stream()))
                .as("a new value never reaches a server that has no room for it")
                .isNotEmpty()
                .allMatch(set -> Long.parseLong(set.changes().get("maxmemory")) < 42 * MIB);

        admit(100, primary, replica);
        assertThat(settle().getLast().status().condition("MemoryAtRisk")).isEmpty();
        assertThat(scene.nodes).allMatch(node -> node.maxBytes == 70 * MIB);
    }

    @Test
    void aCacheEvictsBeforeASmallerReplicaCopiesIt() {
        scene.directives.put("maxmemory-policy", "allkeys-lru");
        make();
        newReplica();
        admit(40, replica);
        primary.usedBytes = 69 * MIB;

        assertThat(settle()).allMatch(plan -> actions(plan, Replicate.class).isEmpty());
        assertThat(primary.maxBytes).isEqualTo(share(40));

        primary.usedBytes = share(40);
        assertThat(actions(scene.plan(), Replicate.class)).hasSize(1);
    }

    @Test
    void aCacheWhosePodNotesNothingEvictsForItsSuccessorToo() {
        scene.directives.put("maxmemory-policy", "allkeys-lru");
        make();
        newReplica();
        admit(40, replica);
        primary.ofOldRelease = true;
        primary.maxBytes = 0;
        primary.usedBytes = 69 * MIB;

        assertThat(actions(scene.plan(), SetDirectives.class))
                .anyMatch(set -> set.node().equals(primary.name)
                        && set.changes().equals(Map.of("maxmemory", Long.toString(share(40)))));
    }

    @Test
    void aNewPodThatIsTooSmallGetsNoCopyAndStopsNoWrites() {
        make();
        newReplica();
        admit(40, replica);
        primary.usedBytes = 50 * MIB;

        List<Plan> plans = settle();

        assertThat(plans).allMatch(plan -> actions(plan, Replicate.class).isEmpty());
        assertThat(primary.maxBytes).isEqualTo(share(100));
        assertThat(plans.getLast().status().message())
                .contains("pod " + replica.name + " has a memory limit of 40 MiB, which is too small for the data of "
                        + primary.name);
    }

    @Test
    void whatAdmissionGaveANewPodIsNotSetBack() {
        make();
        resize(80, primary);
        primary.asCreated = true;

        assertThat(settle()).allMatch(plan -> actions(plan, ResizePod.class).isEmpty());
        assertThat(primary.maxBytes).isEqualTo(share(80));
    }

    @Test
    void aPodIsSetBackOnlyOnceEvenByAnotherOperator() {
        make();
        resize(80, primary);
        settle();
        assertThat(primary.sizing.orElseThrow().inForce().memoryBytes()).isEqualTo(100 * MIB);
        assertThat(primary.maxBytes).isEqualTo(share(100));

        resize(80, primary);
        scene.ledger = Ledger.EMPTY;

        assertThat(settle()).allMatch(plan -> actions(plan, ResizePod.class).isEmpty());
        assertThat(primary.maxBytes).isEqualTo(share(80));
    }

    @Test
    void afterAFullSyncAPodHasTheSizeThatAdmissionGaveIt() {
        make();
        resize(80, primary, replica);
        scene.nodes.forEach(node -> node.asCreated = true);
        newReplica();
        primary.usedBytes = 55 * MIB;
        primary.keptBytes = 20 * MIB;
        primary.commands = 10_000;
        settle();
        assertThat(primary.sizing.orElseThrow().inForce().memoryBytes()).isGreaterThan(80 * MIB);
        assertThat(primary.maxBytes).isEqualTo(share(80));

        replica.linkUp = true;
        replica.syncing = false;
        settle();

        assertThat(primary.sizing.orElseThrow().inForce().memoryBytes()).isEqualTo(80 * MIB);
    }
}
