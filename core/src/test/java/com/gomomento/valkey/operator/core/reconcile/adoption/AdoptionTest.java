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
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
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
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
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
    private boolean adopted;
    private boolean replaced;

    @BeforeEach
    void aClusterOfV06() {
        cluster.adoption = Optional.of(port);
        cluster.users = Optional.of(users);
        when(port.observe(Scene.KEY))
                .thenAnswer(_ -> Optional.of(new AdoptionPort.Cluster(cluster.declaration(), adopted, replaced)));
        when(port.survey(any()))
                .thenAnswer(_ -> new AdoptionPort.Found(
                        cluster.catalog(),
                        false,
                        List.copyOf(cluster.scene
                                .observation()
                                .kubernetes()
                                .records()
                                .values()),
                        OLD_FILE,
                        SecretText.of("old"),
                        credentials));
        when(port.writeUsers(any(), any())).thenReturn(APPLIED);
        when(port.adopt(any(), any(), anyBoolean())).thenReturn(APPLIED);
        when(port.finish(any())).thenReturn(APPLIED);
        when(users.loadAs(any(), any())).thenReturn(new TreeMap<>());
        when(users.list(any())).thenReturn(new TreeMap<>());
    }

    @Test
    void serversLoadTheOperatorsUsersBeforeTheirPodsBecomeMembers() {
        cluster.step();
        InOrder order = inOrder(users, port);
        order.verify(users).loadAs(eq("_momento_operator"), any());
        order.verify(port).adopt(any(), members.capture(), eq(true));
        assertThat(members.getValue()).extracting(NodeRecord::ordinal).containsExactly(0, 1, 2);
        assertThat(cluster.logged()).containsExactly("adopted cluster of v0.6");
        assertThat(cluster.told).as("the planner waits for the next step").isEmpty();
    }

    @Test
    void podsGoToTheShardsThatTheirServersAreReallyIn() {
        SceneNode stray = cluster.scene.node(0, 1);
        stray.follows = Optional.empty();
        cluster.step();
        verify(port).adopt(any(), members.capture(), anyBoolean());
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
        verify(port, never()).adopt(any(), any(), anyBoolean());
        assertThat(file.getValue())
                .endsWith(OLD_FILE)
                .contains("user _operator ", "user _replication ")
                .doesNotContain("user default");
    }

    @Test
    void passwordsAreCreatedBeforeAnyServerIsAsked() {
        credentials = Optional.empty();
        cluster.step();
        assertThat(cluster.executed).containsExactly(new KubernetesAction.CreateCredentials());
        verifyNoInteractions(users);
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

    @Test
    void aRefusedAdoptionIsShownAndNotLoggedAsDone() {
        when(port.adopt(any(), any(), anyBoolean())).thenReturn(new ActionResult.Rejected("forbidden"));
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
        verifyNoInteractions(users);
        assertThat(cluster.executed).isEmpty();
    }
}
