package com.gomomento.valkey.operator.core.reconcile.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.reconcile.MemoryCluster;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;
import org.mockito.InOrder;

/** Which writes adopt a cluster of v0.6, and in which order. Until the last of them, v0.6 could still go on with the cluster. */
class AdoptionTest {
    private static final ActionResult APPLIED = new ActionResult.Applied();
    private static final String OLD_FILE = "user _momento_operator on #abc +@all\nuser shop on #def +get\n";

    private final MemoryCluster cluster = new MemoryCluster();
    private final AdoptionPort port = mock(AdoptionPort.class);
    private final UsersPort users = mock(UsersPort.class);
    private final ArgumentCaptor<List<NodeRecord>> members = ArgumentCaptor.captor();
    private Optional<Credentials> credentials = Optional.of(Scene.CREDENTIALS);
    private Optional<Autoscaling> autoscaling = Optional.empty();
    private Optional<Integer> desiredShards = Optional.empty();
    private boolean hasServed;
    private boolean adopted;
    private boolean replaced;

    @BeforeEach
    void aClusterOfV06() {
        cluster.adoption = Optional.of(port);
        cluster.users = Optional.of(users);
        when(port.observe(Scene.KEY))
                .thenAnswer(_ -> Optional.of(new AdoptionPort.Cluster(cluster.declaration(), adopted, replaced)));
        when(port.survey(any())).thenAnswer(_ -> found());
        when(port.writeUsers(any(), any())).thenReturn(APPLIED);
        when(port.adopt(any(), any(), anyBoolean(), any())).thenReturn(APPLIED);
        when(port.finish(any())).thenReturn(APPLIED);
        when(users.loadAs(any(), any())).thenReturn(new TreeMap<>());
        when(users.countShardsAs(any(), any())).thenAnswer(_ -> counts());
        when(users.list(any())).thenReturn(new TreeMap<>());
    }

    private SortedMap<NodeName, Integer> counts() {
        SortedMap<NodeName, Integer> counts = new TreeMap<>();
        for (NodeRecord member : found().running()) {
            if (cluster.scene.node(member.name()).report() instanceof NodeReport.Reachable told) {
                counts.put(member.name(), told.view().voters().size());
            }
        }
        return counts;
    }

    private AdoptionPort.Found found() {
        return new AdoptionPort.Found(
                cluster.catalog(),
                hasServed,
                List.copyOf(cluster.scene.observation().kubernetes().records().values()),
                OLD_FILE,
                SecretText.of("old"),
                credentials,
                autoscaling,
                desiredShards);
    }

    @Test
    void serversLoadTheOperatorsUsersBeforeTheirPodsBecomeMembers() {
        cluster.step();
        InOrder order = inOrder(users, port);
        order.verify(users).loadAs(eq("_momento_operator"), any());
        order.verify(port).adopt(any(), members.capture(), eq(true), eq(Optional.empty()));
        assertThat(members.getValue()).extracting(NodeRecord::ordinal).containsExactly(0, 1, 2);
        assertThat(cluster.logged()).containsExactly("adopted cluster of v0.6");
        assertThat(cluster.told).as("the planner waits for the next step").isEmpty();
    }

    @Test
    void podsGoToTheShardsThatTheirServersAreReallyIn() {
        SceneNode stray = cluster.scene.node(0, 1);
        stray.follows = Optional.empty();
        cluster.step();
        verify(port).adopt(any(), members.capture(), anyBoolean(), any());
        assertThat(members.getValue())
                .filteredOn(member -> member.shard().index() == 1)
                .extracting(NodeRecord::name)
                .as("a primary without slots comes last")
                .containsExactly(stray.name);
    }

    @Test
    void aServerThatDoesNotAdmitTheOperatorGetsItsUsersAddedToTheOldFile() {
        SceneNode closed = cluster.scene.node(0, 1).frozen();
        cluster.step();
        ArgumentCaptor<String> file = ArgumentCaptor.captor();
        InOrder order = inOrder(port);
        order.verify(port).writeUsers(any(), file.capture());
        order.verify(port).tell(any(), contains(closed.name.value()));
        verify(port, never()).adopt(any(), any(), anyBoolean(), any());
        assertThat(file.getValue())
                .endsWith(OLD_FILE)
                .contains("user _operator ", "user _replication ")
                .doesNotContain("user default");
    }

    @Test
    void passwordsAreCreatedBeforeAnyServerIsChanged() {
        credentials = Optional.empty();
        cluster.step();
        assertThat(cluster.executed).containsExactly(new KubernetesAction.CreateCredentials());
        verify(users, never()).loadAs(any(), any());
    }

    @Test
    void nothingIsWrittenIfNoSuccessorCouldBeMade() {
        cluster.configRef = "missing";
        assertWaitsFor("no ValkeyConfig");
    }

    @Test
    void nothingIsWrittenWhileTheClusterIsPaused() {
        cluster.scene.paused = true;
        assertWaitsFor("spec.paused");
    }

    @Test
    void nothingIsWrittenWhileTheClusterIsHeld() {
        cluster.annotations.put("valkey.gomomento.com/hold-adoption", "");
        assertWaitsFor("hold-adoption");
    }

    /** Their operator may have been in the middle of a step, in either direction. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void theSizeThatTheirAutoscalerHasChosenIsFollowed(int desired) {
        growTo(3);
        autoscaleUpTo(4);
        desiredShards = Optional.of(desired);
        assertAdoptedWith(desired);
    }

    @Test
    void withoutAChosenSizeTheShardsThatOwnSlotsAreTheSize() {
        growTo(3);
        cluster.scene.addEmptyShard(3);
        autoscaleUpTo(9);
        assertAdoptedWith(3);
    }

    @Test
    void aChosenSizeOfZeroIsNone() {
        growTo(3);
        autoscaleUpTo(9);
        desiredShards = Optional.of(0);
        assertAdoptedWith(3);
    }

    @Test
    void aShardWithoutARunningPodStillCounts() {
        growTo(3);
        cluster.scene.node(2, 0).recorded = false;
        autoscaleUpTo(9);
        assertAdoptedWith(3);
    }

    @Test
    void onlyAClusterThatIsStillBeingCreatedGrowsToItsFirstSize() {
        autoscaleUpTo(9);
        ClusterDeclaration three = cluster.declaration().withShards(3);
        assertThat(new AdoptedSize(three, found(), 2).toStore()).contains(3);
        hasServed = true;
        assertThat(new AdoptedSize(three, found(), 2).toStore()).contains(2);
    }

    @Test
    void aScaleOutThatTheSpecAsksForGoesOn() {
        ClusterDeclaration three = cluster.declaration().withShards(3);
        assertThat(new AdoptedSize(three, found(), 1).obstacle()).isEmpty();
    }

    /** A size in the status counts only with {@code spec.autoscaling}. */
    @Test
    void nothingIsWrittenIfSpecShardsWouldRemoveShards() {
        growTo(3);
        desiredShards = Optional.of(1);
        assertWaitsFor("3 shards own slots, but spec.shards is 1, and a scale-in can evict keys; set it to 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4})
    void nothingIsWrittenIfMaxShardsWouldRemoveShards(int desired) {
        growTo(3);
        autoscaleUpTo(2);
        desiredShards = Optional.of(desired);
        assertWaitsFor("spec.autoscaling.maxShards is 2, and a scale-in can evict keys; set it to 3");
    }

    @Test
    void aScaleInToMaxShardsThatTheyHadBegunGoesOn() {
        growTo(3);
        autoscaleUpTo(2);
        desiredShards = Optional.of(2);
        assertAdoptedWith(2);
    }

    @Test
    void shardsStayEvenIfTheOldUserCannotCountThem() {
        growTo(3);
        when(users.countShardsAs(eq("_momento_operator"), any())).thenReturn(new TreeMap<>());
        cluster.step();
        verify(port).tell(any(), contains("3 shards own slots"));
        verify(port, never()).adopt(any(), any(), anyBoolean(), any());
    }

    @Test
    void theAdoptionWaitsWhileNobodyCanCountTheShards() {
        growTo(3);
        when(users.countShardsAs(any(), any())).thenReturn(new TreeMap<>());
        cluster.step();
        verify(port).tell(any(), contains("waiting until"));
        verify(port, never()).adopt(any(), any(), anyBoolean(), any());
    }

    /** {@code spec.shards} stays 1. */
    private void growTo(int shards) {
        hasServed = true;
        cluster.scene.node(0, 0).slots = SlotSet.share(0, shards);
        for (int shard = 1; shard < shards; shard++) {
            SceneNode primary = cluster.scene.addEmptyShard(shard);
            primary.slots = SlotSet.share(shard, shards);
            primary.epoch = shard + 1L;
        }
        when(users.countShardsAs(eq("_momento_operator"), any()))
                .thenReturn(
                        new TreeMap<>(Map.of(cluster.scene.node(0, 0).name, shards, cluster.scene.node(0, 1).name, 0)));
    }

    private void autoscaleUpTo(int maxShards) {
        autoscaling = Optional.of(new Autoscaling(
                1,
                maxShards,
                Policy.Thresholds.of(Map.of(Measure.MEMORY, 80), Map.of()),
                Autoscaling.Timing.THRESHOLD_OUT,
                Autoscaling.Timing.THRESHOLD_IN,
                false));
    }

    private void assertAdoptedWith(int size) {
        cluster.step();
        verify(port).adopt(any(), any(), eq(true), eq(Optional.of(size)));
    }

    @Test
    void aRefusedAdoptionIsShownAndNotLoggedAsDone() {
        when(port.adopt(any(), any(), anyBoolean(), any())).thenReturn(new ActionResult.Rejected("forbidden"));
        cluster.step();
        verify(port).tell(any(), contains("forbidden"));
        assertThat(cluster.logged()).isEmpty();
    }

    @Test
    void whatV06LeftIsRemovedOnlyAfterItsLastPodAndNotWhilePaused() {
        adopted = true;
        cluster.step();
        assertThat(cluster.told).as("the planner has the cluster").isPresent();
        replaced = true;
        cluster.scene.paused = true;
        cluster.step();
        verify(port, never()).finish(any());

        cluster.scene.paused = false;
        cluster.step();
        verify(port).finish(any());
    }

    @Test
    void aClusterIsNotGivenBackDuringARestore() {
        cluster.published = Optional.of(cluster.scene.statusWith(Fill.begin(MoverUser.RESTORE, Optional.empty(), 0)));

        verifyNoInteractions(askForUndo());
    }

    @Test
    void aClusterIsNotGivenBackWhileItHasOutsideNames() {
        ClientObject service = new ClientObject.Service(
                ServiceName.EXTERNAL, ServiceOptions.INSIDE, new TreeMap<>(), "cache.example.com");
        cluster.forClients = Optional.of(
                ClientObjects.of(List.of(new ClientObjects.Seen(service, "uid", "1", true, Optional.empty()))));

        verifyNoInteractions(askForUndo());
    }

    private AdoptionPort.Undo askForUndo() {
        AdoptionPort.Undo undo = mock(AdoptionPort.Undo.class);
        when(undo.mark(any(), any())).thenReturn(APPLIED);
        when(port.undo()).thenReturn(Optional.of(undo));
        adopted = true;
        cluster.scene.nodes.forEach(
                node -> node.annotations = Optional.of(Scene.sorted(Map.of(Markers.ADOPTED, "v0.6"))));
        cluster.annotations.put(Markers.UNDO_ADOPTION, "");
        cluster.step();
        return undo;
    }

    private void assertWaitsFor(String words) {
        credentials = Optional.empty();
        cluster.step();
        verify(port).tell(any(), contains(words));
        verify(port, never()).writeUsers(any(), any());
        verify(users, never()).loadAs(any(), any());
        assertThat(cluster.executed).isEmpty();
    }
}
