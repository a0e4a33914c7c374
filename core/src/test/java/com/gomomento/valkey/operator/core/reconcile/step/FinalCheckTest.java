package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Pods that were to be deleted and slots that were to be claimed, and what servers say just before.
 * A look at all servers takes as long as the slowest of them, and a replica is elected in less.
 */
class FinalCheckTest {

    private static final NodeName NAME = new NodeName("cache-00001");
    private static final KubernetesAction.DeletePod DELETE = new KubernetesAction.DeletePod(NAME, "uid-1", "1", 30);
    private static final NodeId ID = new NodeId("%040x".formatted(1));
    private static final ValkeyAction CLAIM = new ValkeyAction.ClaimSlots(
            new NodeName("cache-00002"), new NodeId("%040x".formatted(2)), SlotSet.of(7), new ConfigEpoch(3));
    private static final KubernetesView NOTHING = view(new TreeMap<>());
    private static final NodeReport SILENT = new NodeReport.Unreachable(NodeReport.Unreachable.Reason.TIMEOUT, "");
    private static final NodeReport HUNG = new NodeReport.Unreachable(NodeReport.Unreachable.Reason.HUNG, "");

    private final List<ValkeyPort.Target> asked = new ArrayList<>();

    private Optional<ActionResult> refusal(NodeReport before, NodeReport now) {
        return new FinalCheck(observation(before), targets(), servers(now)).refusal(DELETE);
    }

    private static Observation observation(NodeReport report) {
        return new Observation(NOTHING, new TreeMap<>(Map.of(NAME, report)));
    }

    private static SortedMap<NodeName, ValkeyPort.Target> targets() {
        return new TreeMap<>(Map.of(NAME, new ValkeyPort.Target(NAME, "10.0.0.1", 6379, SecretText.of("password"))));
    }

    private ValkeyPort servers(NodeReport now) {
        return servers(NAME, now);
    }

    private ValkeyPort servers(NodeName name, NodeReport now) {
        return new ValkeyPort() {
            @Override
            public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
                asked.addAll(targets);
                return new TreeMap<>(Map.of(name, now));
            }

            @Override
            public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
                throw new AssertionError("nothing is to be done");
            }
        };
    }

    private static NodeReport owning(SlotSet slots) {
        return report(slots, Optional.empty());
    }

    private static NodeReport following(boolean linkUp) {
        return report(
                SlotSet.EMPTY,
                Optional.of(new NodeReport.ReplicaLink(linkUp, false, OptionalLong.empty(), "10.0.0.2")));
    }

    private static NodeReport report(SlotSet slots, Optional<NodeReport.ReplicaLink> link) {
        MemberBelief self = new MemberBelief(
                ID,
                Optional.of("10.0.0.1"),
                Optional.empty(),
                Role.PRIMARY,
                Optional.empty(),
                MemberBelief.Health.OK,
                false,
                true,
                new ConfigEpoch(1),
                slots,
                List.of());
        return new NodeReport.Reachable(
                ID,
                "9.1.2",
                link.isPresent() ? Role.REPLICA : Role.PRIMARY,
                link,
                new ReplicationOffset(0),
                true,
                1,
                new Beliefs(new TreeMap<>(Map.of(ID, self))),
                List.of(),
                new NodeReport.MemoryUse(0, 0),
                new TreeMap<>());
    }

    @Test
    void onlyTheCommandToSyncEachWriteExpires() {
        List<ValkeyAction> commands = Stream.of("always", "everysec")
                .<ValkeyAction>map(when -> new ValkeyAction.SetDirectives(
                        new NodeName("cache-1"),
                        new NodeId("a".repeat(40)),
                        new TreeMap<>(Map.of("appendfsync", when))))
                .toList();

        assertThat(FinalCheck.outdated(commands, Duration.ofSeconds(5))).isEmpty();
        assertThat(FinalCheck.outdated(commands, Duration.ofSeconds(6))).containsExactly(commands.getFirst());
    }

    @Test
    void aServerThatHasComeToSlotsStays() {
        assertThat(refusal(owning(SlotSet.EMPTY), owning(SlotSet.of(7))))
                .contains(new ActionResult.Rejected("its server owns slots 7 by now"));
    }

    @Test
    void aServerThatOwnsNothingGoes() {
        assertThat(refusal(owning(SlotSet.EMPTY), owning(SlotSet.EMPTY))).isEmpty();
        assertThat(refusal(following(true), following(true))).isEmpty();
        assertThat(asked).hasSize(2);
    }

    @Test
    void aReplicaThatHasJustLostOrFoundItsPrimaryStays() {
        assertThat(refusal(following(true), following(false))).contains(new ActionResult.AlreadyDone());
        assertThat(refusal(following(false), following(true))).contains(new ActionResult.AlreadyDone());
        assertThat(refusal(following(false), following(false))).isEmpty();
    }

    @Test
    void aServerThatHasFallenSilentStaysUntilThatIsLookedInto() {
        assertThat(refusal(owning(SlotSet.EMPTY), SILENT)).isPresent();
    }

    @Test
    void whoCouldNotBeReachedBeforeIsNotWaitedFor() {
        assertThat(refusal(SILENT, SILENT)).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void aServerThatHungStaysIfItDoesAnythingAgain() {
        assertThat(refusal(HUNG, HUNG)).isEmpty();
        assertThat(refusal(HUNG, owning(SlotSet.of(7)))).contains(new ActionResult.AlreadyDone());
        assertThat(refusal(HUNG, SILENT)).contains(new ActionResult.AlreadyDone());
    }

    @Test
    void aServerThatHangsStaysIfItsPrimaryEndsWhileTheOperatorWaitsForIt() {
        NodeName owner = new NodeName("cache-00002");
        Observation before = new Observation(
                view(new TreeMap<>(Map.of(NAME, record(NAME), owner, record(owner)))),
                new TreeMap<>(Map.of(NAME, HUNG, owner, owning(SlotSet.of(7)))));
        SortedMap<NodeName, ValkeyPort.Target> both = targets();
        both.put(owner, new ValkeyPort.Target(owner, "10.0.0.2", 6379, SecretText.of("password")));
        ValkeyPort servers = new ValkeyPort() {
            @Override
            public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
                asked.addAll(targets);
                boolean waited = asked.stream().anyMatch(target -> target.name().equals(NAME));
                return new TreeMap<>(Map.of(NAME, HUNG, owner, waited ? SILENT : owning(SlotSet.of(7))));
            }

            @Override
            public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
                throw new AssertionError("nothing is to be done");
            }
        };

        assertThat(new FinalCheck(before, both, servers).refusal(DELETE)).contains(new ActionResult.AlreadyDone());
    }

    /**
     * Writes to Kubernetes took ten seconds, and meanwhile the primary died that had the data of a
     * server which had hung.
     */
    @Test
    void aSilentServerStaysIfWhoeverHasItsDataHasFallenSilent() {
        NodeName owner = new NodeName("cache-00002");
        SortedMap<NodeName, NodeRecord> records = new TreeMap<>();
        for (NodeName member : List.of(NAME, owner)) {
            records.put(member, record(member));
        }
        Observation before =
                new Observation(view(records), new TreeMap<>(Map.of(NAME, SILENT, owner, owning(SlotSet.of(7)))));
        SortedMap<NodeName, ValkeyPort.Target> both = targets();
        both.put(owner, new ValkeyPort.Target(owner, "10.0.0.2", 6379, SecretText.of("password")));

        assertThat(new FinalCheck(before, both, servers(owner, owning(SlotSet.of(7)))).refusal(DELETE))
                .isEmpty();
        assertThat(new FinalCheck(before, both, servers(owner, SILENT)).refusal(DELETE))
                .contains(new ActionResult.AlreadyDone());
        assertThat(new FinalCheck(before, both, servers(owner, owning(SlotSet.EMPTY))).refusal(DELETE))
                .contains(new ActionResult.AlreadyDone());
    }

    private static KubernetesView view(SortedMap<NodeName, NodeRecord> records) {
        return new KubernetesView(
                records,
                new TreeMap<>(),
                true,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                OptionalInt.empty());
    }

    private static NodeRecord record(NodeName name) {
        return new NodeRecord(name, "node-" + name, false, new ShardId(0), 0, Optional.empty(), NodeRecord.Status.NEW);
    }

    /**
     * Writes to Kubernetes came between an operator's look and its claim. Meanwhile another
     * operator had given the slots to another member.
     */
    @Test
    void slotsThatSomebodyHasByNowAreNotClaimed() {
        assertThat(lateClaims(CLAIM, owning(SlotSet.of(7)))).containsExactly(CLAIM);
        assertThat(lateClaims(CLAIM, owning(SlotSet.of(8)))).isEmpty();
    }

    @Test
    void slotsAreNotClaimedWhileSomebodyWhoAnsweredIsSilent() {
        assertThat(lateClaims(CLAIM, SILENT)).containsExactly(CLAIM);
    }

    @Test
    void nobodyIsAskedWhereNothingIsClaimed() {
        ValkeyAction other = new ValkeyAction.SetDirectives(NAME, ID, new TreeMap<>(Map.of("maxclients", "5")));
        assertThat(lateClaims(other, SILENT)).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void noSlotIsClaimedIfAPendingPodMayHaveStarted() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 1).phase = PodView.Phase.PENDING;
        FinalCheck check = new FinalCheck(scene.observation(), new TreeMap<>(), servers(owning(SlotSet.EMPTY)));
        NodeName pending = scene.node(0, 1).name;

        assertThat(check.lateClaims(
                        List.of(CLAIM),
                        pods -> pods.stream().noneMatch(pod -> pod.name().equals(pending))))
                .containsExactly(CLAIM);
        assertThat(check.lateClaims(
                        List.of(CLAIM),
                        pods -> pods.stream().allMatch(pod -> pod.name().equals(pending))))
                .isEmpty();
    }

    private List<ValkeyAction> lateClaims(ValkeyAction command, NodeReport now) {
        return new FinalCheck(observation(owning(SlotSet.EMPTY)), targets(), servers(now))
                .lateClaims(List.of(command), _ -> true);
    }
}
