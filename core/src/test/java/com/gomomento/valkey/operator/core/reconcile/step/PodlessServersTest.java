package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.StepFixture;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose server is asked for though its pod is gone. */
class PodlessServersTest {

    private static final NodeName LOST = new NodeName("cache-00001");
    private static final NodeId ID = new NodeId("%040x".formatted(1));
    private static final NodeId PEER = new NodeId("%040x".formatted(2));
    private static final NodeRecord RECORD = new NodeRecord(
            LOST,
            "node-1",
            false,
            new ShardId(0),
            0,
            Optional.empty(),
            new NodeRecord.Status(
                    Lifecycle.ACTIVE,
                    Optional.of(Role.PRIMARY),
                    Optional.of("pod-1"),
                    Optional.of("10.0.0.1"),
                    Optional.of(ID)));

    private final SortedMap<NodeName, Ledger.End> endings = new TreeMap<>();
    private final SortedMap<NodeName, PodView> pods = new TreeMap<>();

    private Collection<ValkeyPort.Target> asked(NodeReport... reports) {
        return PodlessServers.suspects(view(), List.of(reports), endings).values();
    }

    private KubernetesView view() {
        return new KubernetesView(
                new TreeMap<>(Map.of(LOST, RECORD)),
                pods,
                true,
                Optional.empty(),
                Optional.of(new Credentials(SecretText.of("one"), SecretText.of("two"))),
                true,
                Optional.empty(),
                OptionalInt.empty());
    }

    private static MemberBelief line(NodeId id, boolean linkUp) {
        return new MemberBelief(
                id,
                Optional.of("10.0.0.1"),
                Optional.empty(),
                Role.PRIMARY,
                Optional.empty(),
                MemberBelief.Health.OK,
                false,
                linkUp,
                new ConfigEpoch(1),
                SlotSet.EMPTY,
                List.of());
    }

    private static NodeReport report(NodeId id, Map<NodeId, MemberBelief> others) {
        return report(line(id, true), Optional.empty(), others);
    }

    private static NodeReport report(
            MemberBelief self, Optional<NodeReport.ReplicaLink> link, Map<NodeId, MemberBelief> others) {
        SortedMap<NodeId, MemberBelief> view = new TreeMap<>(others);
        view.put(self.id(), self);
        return new NodeReport.Reachable(
                self.id(),
                "9.1.2",
                self.role(),
                link,
                new ReplicationOffset(0),
                true,
                1,
                new Beliefs(view),
                List.of(),
                new NodeReport.MemoryUse(0, 0),
                new TreeMap<>());
    }

    private static NodeReport peer(boolean linkUp) {
        return report(PEER, Map.of(ID, line(ID, linkUp)));
    }

    @Test
    void oneThatItsPeersReachIsAsked() {
        assertThat(asked(peer(true))).extracting(ValkeyPort.Target::ip).containsExactly("10.0.0.1");
    }

    /** Otherwise another tenant's pod that has the address by now would get the password. */
    @Test
    void itMustNameItsIdBeforeItGetsThePassword() {
        List<ValkeyPort.Target> asked = new ArrayList<>();
        ValkeyPort valkey = new ValkeyPort() {
            @Override
            public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
                asked.addAll(targets);
                return new TreeMap<>();
            }

            @Override
            public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
                throw new AssertionError("a look changes nothing");
            }
        };
        PodlessServers.observe(valkey, new TreeMap<>(), Optional.empty(), view(), endings);
        assertThat(asked).extracting(ValkeyPort.Target::mustBe).containsExactly(Optional.of(ID));
    }

    /** The addresses of a lost Kubernetes node may be given out again while its pods are still listed. */
    @ParameterizedTest
    @CsvSource({"true, false, false", "false, false, true", "true, true, true", "false, true, true"})
    void onlyAReadyPodThatStaysIsSureToHaveItsAddress(boolean ready, boolean terminating, boolean doubted) {
        pods.put(
                LOST,
                PodView.builder(LOST, "pod-1", "1", new ShardId(0), PodView.Phase.RUNNING, StepFixture.NOW)
                        .ready(ready)
                        .deadline(terminating ? Optional.of(StepFixture.NOW) : Optional.empty())
                        .ip(Optional.of("10.0.0.1"))
                        .image("image")
                        .build());
        assertThat(ServerTargets.of(
                                view(),
                                ClusterMode.CLUSTER,
                                Optional.empty(),
                                Optional.empty(),
                                Ledger.EMPTY,
                                StepFixture.NOW)
                        .values())
                .extracting(ValkeyPort.Target::mustBe)
                .containsExactly(doubted ? Optional.of(ID) : Optional.empty());
    }

    /** All pods were deleted by force: their successors know nobody. */
    @Test
    void oneOfWhomNobodyCanKnowIsAsked() {
        assertThat(asked()).hasSize(1);
        assertThat(asked(report(PEER, Map.of()))).hasSize(1);
    }

    @Test
    void oneThatItsPeersMissIsNot() {
        assertThat(asked(peer(false))).isEmpty();
        // One is enough: the others may not have met it yet.
        assertThat(asked(peer(true), peer(false))).hasSize(1);
    }

    /** A standalone replica has no link during its first full sync. */
    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void aReplicaMissesItOnlyAfterItsFirstCopy(boolean copied, int asked) {
        MemberBelief self = new MemberBelief(
                PEER,
                Optional.of("10.0.0.2"),
                Optional.empty(),
                Role.REPLICA,
                Optional.of(ID),
                MemberBelief.Health.OK,
                false,
                true,
                new ConfigEpoch(1),
                SlotSet.EMPTY,
                List.of());
        OptionalLong downSeconds = copied ? OptionalLong.of(3) : OptionalLong.empty();
        NodeReport.ReplicaLink link = new NodeReport.ReplicaLink(false, !copied, downSeconds, "10.0.0.1");

        assertThat(asked(report(self, Optional.of(link), Map.of(ID, line(ID, false)))))
                .hasSize(asked);
    }

    /** That is how nearly all go, and an address where nobody is costs each step half a second. */
    @Test
    void oneThatWasSeenToEndIsNot() {
        endings.put(LOST, new Ledger.End("pod-1", true));
        assertThat(asked(peer(true))).isEmpty();

        endings.put(LOST, new Ledger.End("pod-1", false));
        assertThat(asked(peer(true))).hasSize(1);
    }

    /** Its ValkeyNode had the id of the one that came to its address, and stayed for ever. */
    @Test
    void anotherAtItsAddressIsNotTakenForIt() {
        PodView another = StepFixture.pod("cache-00002", PodView.Phase.RUNNING, false, Optional.of("10.0.0.1"));
        pods.put(another.name(), another);
        assertThat(asked(peer(true))).isEmpty();

        assertThat(PodlessServers.mayBeThere(RECORD, peer(true))).isFalse();
        assertThat(PodlessServers.mayBeThere(RECORD, report(ID, Map.of()))).isTrue();
    }

    @Test
    void silenceDoesNotProveThatItIsGone() {
        assertThat(PodlessServers.mayBeThere(RECORD, unreachable(Reason.TIMEOUT)))
                .isTrue();
        assertThat(PodlessServers.mayBeThere(RECORD, unreachable(Reason.REFUSED)))
                .isFalse();
        assertThat(PodlessServers.mayBeThere(RECORD, unreachable(Reason.AUTHENTICATION)))
                .isFalse();
    }

    private static NodeReport unreachable(Reason reason) {
        return new NodeReport.Unreachable(reason, "no");
    }
}
