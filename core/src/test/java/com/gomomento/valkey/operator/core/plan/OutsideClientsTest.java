package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A pod gets slots or a planned primary role only when the clients of {@code spec.external} reach it. */
class OutsideClientsTest {

    private static final String DOMAIN = "shop.example.com";
    private static final int FIRST_PORT = 32_000;

    private final SortedMap<Integer, SceneNode> ports = new TreeMap<>();
    private Scene scene = Scene.active(1, 0);
    private List<ClientObject> further = List.of();

    /** The pods to which the first port leads, too. */
    private List<SceneNode> withClientPort = List.of();

    /** The Service has the ports of pods up to this number. */
    private int lastPort = 1;

    @Test
    void slotsWaitUntilTheTargetHasAPortAndTheSourceKnowsItsName() {
        scene.shards = 2;
        SceneNode target = scene.add(1, 0);
        target.met = true;
        announce(scene.node(0, 0), 1);
        ports.put(2, target);

        assertThat(Plans.actions(plan(), ValkeyAction.MoveSlots.class)).isEmpty();
        assertThat(plan().status().message()).contains("clients outside of Kubernetes reach pod " + target.name);

        lastPort = 4;
        announce(target, 2);
        assertThat(Plans.actions(plan(), ValkeyAction.MoveSlots.class)).hasSize(1);

        scene.node(0, 0).delusions.clear();
        assertThat(Plans.actions(plan(), ValkeyAction.MoveSlots.class)).isEmpty();
    }

    /** An operator whose watch lags may still be opening a cluster that the other one has closed. */
    @Test
    void aServerThatSendsClientsToNamesAfterTheServiceIsGoneGoesBackToAddresses() {
        scene.node(0, 0).tells.put(Announcement.TYPE, "hostname");

        assertThat(Plans.actions(scene.plan(), ValkeyAction.SetDirectives.class))
                .extracting(ValkeyAction.SetDirectives::changes)
                .containsExactly(new TreeMap<>(Map.of(Announcement.TYPE, "ip")));
    }

    @Test
    void aPrimaryHandsOverOnlyToASuccessorWithAPort() {
        SceneNode old = scene.node(0, 0);
        old.template = Optional.of("0123456789abcdef");
        SceneNode successor = scene.add(0, 0).joinedUnder(old);
        successor.replaces = Optional.of(old.name);
        announce(old, 1);

        assertThat(Plans.actions(plan(), ValkeyAction.Failover.class)).isEmpty();
        assertThat(plan().status().message()).contains("clients outside of Kubernetes reach pod " + successor.name);

        lastPort = 2;
        announce(successor, 2);
        assertThat(Plans.actions(plan(), ValkeyAction.Failover.class)).hasSize(1);
    }

    @Test
    void aDrainedPrimaryDoesNotHandOverEarlyToAReplicaWithoutAPort() {
        scene = Scene.active(1, 1);
        scene.machines.put(scene.node(0, 0).machine, new Machine(Map.of(), List.of(Machine.Taint.CORDON)));
        announce(scene.node(0, 0), 1);

        assertThat(Plans.actions(plan(), ValkeyAction.Failover.class)).isEmpty();

        lastPort = 2;
        announce(scene.node(0, 1), 2);
        assertThat(Plans.actions(plan(), ValkeyAction.Failover.class)).hasSize(1);
    }

    @Test
    void aPrimaryTakesThePortOfAnEmptyPodIfTheServiceCannotGrow() {
        scene.shards = 2;
        SceneNode primary = scene.node(0, 0);
        SceneNode empty = scene.add(1, 0);
        empty.met = true;
        announce(empty, 1);
        ports.put(2, primary);
        withClientPort = List.of(primary);
        assertThat(writtenPorts()).isEmpty();

        scene.ledger = scene.ledger.withResults(
                new TreeMap<>(Map.of(
                        "write the external Service",
                        new Ledger.Refusal("provided port is already allocated", true, 1, scene.now.plusSeconds(1)))),
                scene.ledger.pending(),
                scene.ledger.directives());

        assertThat(writtenPorts()).containsExactlyInAnyOrder("pod-1 " + primary.name, "pod-2 " + empty.name);

        ports.putAll(Map.of(1, primary, 2, empty));
        assertThat(writtenPorts()).isEmpty();
    }

    @Test
    void theFirstPortIsNotAnnouncedWhileASilentPrimaryMaySendClientsToAddresses() {
        scene = Scene.active(2, 0);
        SceneNode node = scene.node(0, 0);
        ports.put(1, node);
        node.tells.putAll(Map.of(Announcement.TYPE, "hostname", Announcement.PORT, "0"));
        scene.node(1, 0).tells.put(Announcement.TYPE, "hostname");
        assertThat(announcedPorts()).containsExactly("32001");

        scene.node(1, 0).answers = false;
        assertThat(announcedPorts()).isEmpty();

        node.tells.put(Announcement.PORT, "32002");
        assertThat(announcedPorts()).containsExactly("32001");
    }

    @Test
    void theFirstPortAlsoWaitsForASilentServerWhoseSlotsNoPeerKnowsYet() {
        scene = Scene.active(2, 0);
        SceneNode node = scene.node(0, 0);
        ports.put(1, node);
        node.tells.putAll(Map.of(Announcement.TYPE, "hostname", Announcement.PORT, "0"));
        scene.node(1, 0).answers = false;
        node.delusions.put(scene.node(1, 0).id, Optional.empty());

        assertThat(announcedPorts()).isEmpty();
    }

    /** Primaries behind a network partition can elect a replica there. The operator's side does not hear of that. */
    @Test
    void theFirstPortAlsoWaitsForASilentReplica() {
        scene = Scene.active(1, 1);
        SceneNode node = scene.node(0, 0);
        ports.put(1, node);
        node.tells.putAll(Map.of(Announcement.TYPE, "hostname", Announcement.PORT, "0"));
        scene.node(0, 1).tells.put(Announcement.TYPE, "hostname");
        assertThat(announcedPorts()).containsExactly("32001");

        scene.node(0, 1).answers = false;
        assertThat(announcedPorts()).isEmpty();

        scene.node(0, 1).vanished();
        assertThat(announcedPorts()).containsExactly("32001");
    }

    /** Cilium forgets an address when it leaves any EndpointSlice of the Service. */
    @Test
    void theFirstPortsEndpointSliceOfAnEarlierReleaseGoesBeforeThePodsGetThatPort() {
        SceneNode node = scene.node(0, 0);
        announce(node, 1);
        further = List.of(new ClientObject.EndpointSlice(
                ServiceName.EXTERNAL, "client", new TreeMap<>(Map.of(node.name, node.ip)), Optional.empty()));
        assertThat(Plans.only(plan(), ClientAction.Delete.class).object()).isEqualTo(further.getFirst());
        assertThat(Plans.actions(plan(), ClientAction.Write.class))
                .noneMatch(write -> write.object() instanceof ClientObject.EndpointSlice);

        further = List.of();
        assertThat(Plans.actions(plan(), ClientAction.Write.class))
                .anyMatch(
                        write -> write.object() instanceof ClientObject.EndpointSlice slice && slice.alsoClientPort());
    }

    private List<String> announcedPorts() {
        return Plans.actions(plan(), ValkeyAction.SetDirectives.class).stream()
                .flatMap(set -> Stream.ofNullable(set.changes().get(Announcement.PORT)))
                .toList();
    }

    /** Returns the pods' ports whose EndpointSlices are written. */
    private List<String> writtenPorts() {
        return Plans.actions(plan(), ClientAction.Write.class).stream()
                .flatMap(write -> write.object() instanceof ClientObject.EndpointSlice slice
                                && slice.port().startsWith("pod-")
                        ? Stream.of(slice.port() + " " + slice.pods().firstKey())
                        : Stream.empty())
                .toList();
    }

    @Test
    void anOutsideNameIsTakenBackAfterTheServiceIsGone() {
        SceneNode node = scene.node(0, 0);
        assertThat(Plans.actions(scene.plan(), ValkeyAction.SetDirectives.class))
                .isEmpty();

        announce(node, 1);
        node.tells.clear();

        assertThat(Plans.only(scene.plan(), ValkeyAction.SetDirectives.class).changes())
                .isEqualTo(Map.of(
                        Announcement.HOSTNAME, node.name + ".cache.shop.svc.cluster.local", Announcement.PORT, "0"));
    }

    private void announce(SceneNode node, int number) {
        String name = node.name + "." + DOMAIN;
        ports.put(number, node);
        node.tells.putAll(Map.of(
                Announcement.TYPE,
                "hostname",
                Announcement.HOSTNAME,
                name,
                Announcement.PORT,
                Integer.toString(FIRST_PORT + number)));
        MemberBelief named = ChangedBelief.withHostname(node.line(), name);
        scene.nodes.forEach(other -> other.delusions.put(node.id, Optional.of(named)));
    }

    private Plan plan() {
        SortedMap<String, Integer> open = new TreeMap<>(Map.of(ClientObject.Service.CLIENT_PORT, FIRST_PORT));
        IntStream.rangeClosed(1, lastPort).forEach(number -> open.put("pod-" + number, FIRST_PORT + number));
        List<ClientObject> objects = new ArrayList<>(
                List.of(new ClientObject.Service(ServiceName.EXTERNAL, ServiceOptions.INSIDE, open, DOMAIN)));
        ports.forEach((number, node) -> objects.add(new ClientObject.EndpointSlice(
                ServiceName.EXTERNAL,
                "pod-" + number,
                new TreeMap<>(Map.of(node.name, node.ip)),
                Optional.empty(),
                withClientPort.contains(node))));
        objects.addAll(further);
        Reach reach = new Reach(
                ClusterMode.CLUSTER,
                ServiceOptions.INSIDE,
                Optional.of(new External(DOMAIN, FIRST_PORT, true, ServiceOptions.INSIDE)));
        return ExposedPlans.of(scene, reach, objects);
    }
}
