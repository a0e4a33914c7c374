package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.reconcile.step.Refusals;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients are told only addresses that outlive the pods, and each of those leads to a pod of its shard. */
class StableAddressesTest {
    private static final String QUOTA = "exceeded quota: services";

    private final SortedMap<String, ClientObject> objects = new TreeMap<>();
    private Scene scene = Scene.active(1, 1);
    private Addresses addresses = Addresses.STABLE;
    private boolean refusesChanges;
    private int mostServices = Integer.MAX_VALUE;

    @Test
    void namesFitIntoALabelAndAreNoNamesOfPods() {
        IntStream.range(0, 501).forEach(index -> {
            StableAddress address = new StableAddress(new ShardId(0), index);
            assertThat(StableAddress.named(address.of(Scene.KEY) + ".shop.svc", "cache"))
                    .contains(address);
        });
        assertThat(new StableAddress(new ShardId(499), 2).suffix()).isEqualTo("499c");
        assertThat(List.of("cache-123ab", "cache-01a", "cache-primary", "cache-0", "other-0a"))
                .allMatch(name -> StableAddress.named(name, "cache").isEmpty());
    }

    @Test
    void aRunningServerAnnouncesItsAddressOnlyOnceThatLeadsToIt() {
        step();
        step();
        assertThat(holders())
                .containsExactly("0a " + primary().name, "0b " + replica().name, "0c free " + primary().name);
        step();
        assertThat(primary().hostname).isEmpty();

        settle();
        assertThat(primary().hostname).contains("cache-0a.shop.svc.cluster.local");
        assertThat(replica().hostname).contains("cache-0b.shop.svc.cluster.local");
        assertThat(primary().tells).containsEntry(Announcement.TYPE, Announcement.BY_NAME);
        assertThat(step().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void theAddressOfADeadPrimaryLeadsToItsHeirAndIsTakenLast() {
        settle();
        SceneNode dead = primary();
        SceneNode heir = replica();
        dead.died("Error", 137, "");
        heir.succeeds(dead, scene.nextEpoch());
        step();
        assertThat(holders()).containsExactly("0a free " + heir.name, "0b " + heir.name, "0c free " + heir.name);

        SceneNode fresh = scene.add(0, 0);
        step();
        assertThat(holders()).contains("0a free " + heir.name, "0c " + fresh.name);
    }

    @Test
    void theAddressOfACrashedPrimaryLeadsToItsHeirBeforeKubernetesReportsTheCrash() {
        settle();
        SceneNode old = primary();
        SceneNode heir = replica();
        heir.succeeds(old, scene.nextEpoch());
        old.answers = false;
        step();
        assertThat(holders()).contains("0a " + old.name);

        old.hangs = true;
        step();
        assertThat(holders()).contains("0a free " + heir.name);

        old.hangs = false;
        old.answers = true;
        step();
        assertThat(holders()).contains("0a " + old.name);
    }

    /** A client that connected earlier would stay with the primary, and be redirected in a circle after a failover. */
    @Test
    void aNewServerJoinsAndTakesOverOnlyUnderItsStableName() {
        settle();
        Plans.outdate(scene, primary());
        SceneNode old = primary();
        SceneNode successor = scene.add(0, 0);
        successor.replaces = Optional.of(old.name);
        step();
        assertThat(Plans.actions(step(), ValkeyAction.Meet.class)).isEmpty();

        successor.joinedUnder(old);
        assertThat(Plans.actions(step(), ValkeyAction.Failover.class)).isEmpty();
        later(Duration.ofSeconds(2));
        assertThat(Plans.actions(step(), ValkeyAction.Failover.class)).isEmpty();
        assertThat(successor.hostname).contains("cache-0c.shop.svc.cluster.local");
        assertThat(Plans.actions(step(), ValkeyAction.Failover.class)).hasSize(1);
    }

    @Test
    void aPodThatDoesNotStartGivesItsAddressBack() {
        settle();
        SceneNode slow = scene.add(0, 1);
        slow.phase = PodView.Phase.PENDING;
        slow.answers = false;
        slow.noted = false;
        slow.createdAt = scene.now;
        step();
        assertThat(holders()).contains("0c " + slow.name);

        later(Duration.ofSeconds(11));
        step();
        assertThat(holders()).contains("0c free " + primary().name);
    }

    /** valkey-py never asks again once it has a list of slots with gaps. */
    @Test
    void afterAnOutageAnAddressRefusesClientsUntilItsServerKnowsAllSlots() {
        scene = Scene.active(2, 0);
        settle();
        scene.nodes.forEach(SceneNode::vanished);
        SceneNode first = scene.add(0, 0);
        first.slots = SlotSet.share(0, 2);
        step();
        step();
        assertThat(closed()).containsExactly("0b");

        SceneNode second = scene.add(1, 0);
        second.slots = SlotSet.share(1, 2);
        step();
        assertThat(closed()).containsExactly("0b", "1b");
        assertThat(holders()).doesNotContain("0a free " + first.name);

        first.met = true;
        second.met = true;
        step();
        assertThat(closed()).isEmpty();
    }

    /** Redisson misses all later reshardings if the primary at an address has another node id. */
    @Test
    void noNewPodTakesTheAddressOfTheLastPrimaryAfterAnOutage() {
        settle();
        scene.nodes.forEach(SceneNode::vanished);
        SceneNode first = scene.add(0, 1);
        step();
        SceneNode second = scene.add(0, 0);
        step();
        second.slots = SlotSet.ALL;
        step();

        assertThat(holders()).containsExactly("0a free " + second.name, "0b " + first.name, "0c " + second.name);
    }

    @Test
    void aShardThatIsBackWaitsTenSecondsAtMostForTheOthers() {
        scene = Scene.active(2, 0);
        settle();
        scene.nodes.forEach(SceneNode::vanished);
        scene.add(0, 0).slots = SlotSet.share(0, 2);
        settle();
        assertThat(closed()).containsExactly("0b");

        later(Duration.ofSeconds(2));
        step();
        assertThat(closed()).isEmpty();
    }

    @Test
    void deletedServicesComeBackForTheServersThatAnnounceThem() {
        settle();
        List<String> before = holders();
        objects.clear();

        assertThat(Plans.actions(step(), ValkeyAction.SetDirectives.class)).isEmpty();
        assertThat(holders()).isEqualTo(before);
    }

    @Test
    void aClusterThatGetsOnlySomeServicesLeavesThemToOthersAndTriesAgainLater() {
        mostServices = 2;
        settle();
        Plan plan = step();
        assertThat(objects.values()).noneMatch(ClientObject.Address.class::isInstance);
        assertThat(primary().hostname).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(plan.status().conditions().toString()).contains("clients are told the addresses of pods", QUOTA);

        mostServices = 3;
        later(Duration.ofMinutes(9));
        assertThat(Plans.actions(step(), ClientAction.class)).isEmpty();
        later(Duration.ofMinutes(1));
        settle();
        assertThat(primary().hostname).isPresent();
        assertThat(step().status().conditions().toString()).doesNotContain(QUOTA);
    }

    @Test
    void anOperatorLeavesTheRefusalThatAnotherHasPublished() {
        mostServices = 2;
        settle();
        ClusterStatus own = step().status();
        ClusterStatus.Condition advice =
                own.condition(ClusterStatus.NEEDS_ATTENTION).orElseThrow();
        ClusterStatus.Condition other = new ClusterStatus.Condition(
                advice.type(), true, advice.reason(), advice.message().replace(QUOTA, "denied (by a webhook)"));
        scene.told = Optional.of(own.with().conditions(List.of(other)).build());

        assertThat(other).isNotEqualTo(advice);
        assertThat(step().status().conditions()).contains(other);
    }

    @Test
    void aClusterThatGrowsPastItsQuotaKeepsTheAddressesThatClientsKnow() {
        settle();
        List<String> before = holders();
        mostServices = 3;
        scene.replicas = 2;
        SceneNode third = scene.add(0, 2).joinedUnder(primary());
        third.joined = true;
        settle();

        assertThat(holders()).startsWith(before.get(0), before.get(1)).endsWith("0c " + third.name);
        assertThat(step().status().conditions().toString()).contains("some pods may lack a stable address", QUOTA);
    }

    /** Some admission policies refuse two Services with the same selector. */
    @Test
    void aServiceThatCannotBeChangedIsNeitherAnnouncedNorWaitedFor() {
        step();
        refusesChanges = true;
        settle();

        assertThat(primary().hostname).isEmpty();
        assertThat(step().status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(step().status().conditions().toString()).contains("could not write the 0a Service");
    }

    @Test
    void theAddressesOfARemovedShardStayForADay() {
        scene = Scene.active(2, 0);
        settle();
        scene = sameTime(Scene.active(1, 0));
        settle();
        assertThat(holders()).hasSize(4);

        for (int hour = 0; hour < 24; hour++) {
            later(Duration.ofHours(1));
            step();
        }
        assertThat(holders()).hasSize(2).allMatch(line -> line.startsWith("0"));
    }

    @Test
    void aShardThatIsRemovedWhileItsAddressIsClosedHoldsNothingUp() {
        settle();
        ClientObject closed =
                ClientObject.Address.reservedFor(new StableAddress(new ShardId(1), 0), new NodeName("cache-fffff"));
        objects.put(closed.key(), closed);

        assertThat(step().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void theServicesGoOnlyAfterTheServersHaveGoneBackToTheirPods() {
        settle();
        addresses = Addresses.POD;

        assertThat(Plans.actions(step(), ClientAction.Delete.class)).isEmpty();
        assertThat(primary().hostname).contains(primary().name + ".cache.shop.svc.cluster.local");
        assertThat(primary().tells).containsEntry(Announcement.TYPE, Announcement.BY_ADDRESS);
        step();
        assertThat(holders()).isEmpty();
    }

    private Scene sameTime(Scene other) {
        other.now = scene.now;
        other.ledger = scene.ledger;
        return other;
    }

    private SceneNode primary() {
        return scene.nodes.getFirst();
    }

    private SceneNode replica() {
        return scene.nodes.get(1);
    }

    private List<String> holders() {
        return seen().addresses().stream()
                .map(service -> service.suffix()
                        + (service.held() ? " " : " free ")
                        + service.pod().orElseThrow())
                .toList();
    }

    private List<String> closed() {
        return seen().addresses().stream()
                .filter(ClientObject.Address::closed)
                .map(ClientObject.Address::suffix)
                .toList();
    }

    private void settle() {
        for (int second = 0; second < 10; second++) {
            step();
            later(Duration.ofSeconds(1));
        }
    }

    private void later(Duration time) {
        scene.now = scene.now.plus(time);
    }

    private ClientObjects seen() {
        return ClientObjects.of(objects.values().stream()
                .map(object -> new ClientObjects.Seen(object, "uid", "1", true, Optional.of("10.96.0.9")))
                .toList());
    }

    /** Plans, and carries out what concerns addresses. */
    private Plan step() {
        Scene.Input input = scene.input();
        Observation plain = input.observation();
        Plan plan = Planner.plan(
                input.declaration().withAddresses(Optional.of(addresses)),
                input.resolution(),
                new Observation(plain.kubernetes().withClientObjects(seen()), plain.reports()),
                input.published(),
                scene.ledger,
                scene.now);
        scene.ledger = Refusals.noteIn(plan.ledger(), Map.of(), scene.now);
        Plans.actions(plan, ClientAction.class).forEach(this::write);
        for (ValkeyAction.SetDirectives set : Plans.actions(plan, ValkeyAction.SetDirectives.class)) {
            SceneNode node = scene.node(set.node());
            Optional.ofNullable(set.changes().get(Announcement.TYPE))
                    .ifPresent(type -> node.tells.put(Announcement.TYPE, type));
            node.hostname = Optional.ofNullable(set.changes().get(Announcement.HOSTNAME))
                    .or(() -> node.hostname);
        }
        return plan;
    }

    private void write(ClientAction action) {
        String key = action.object().key();
        if (action instanceof ClientAction.Delete) {
            objects.remove(key);
        } else if (action.object() instanceof ClientObject.Address
                && (objects.containsKey(key)
                        ? refusesChanges
                        : seen().addresses().size() >= mostServices)) {
            scene.ledger =
                    Refusals.noteIn(scene.ledger, Map.of(action.key(), new ActionResult.Rejected(QUOTA)), scene.now);
        } else {
            objects.put(key, action.object());
            scene.ledger = Refusals.noteIn(scene.ledger, Map.of(action.key(), new ActionResult.Applied()), scene.now);
        }
    }
}
