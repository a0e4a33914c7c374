package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What the rest of a step learns about standalone servers, and which means of the adapter it gets. */
class StandaloneShardTest extends ShardFixture {
    private final Map<ClusterKey, List<ValkeyPort.Target>> held = new HashMap<>();

    @Test
    void aServerThatIsAskedAloneIsJudgedWithWhatTheOthersHaveSaid() {
        first.leads(1);
        second.leads(2);

        SortedMap<NodeName, NodeReport> reports = step().observe(List.of(target(first)));

        assertThat(reports).containsOnlyKeys(first.name());
        assertThat(reports.get(first.name())).isInstanceOf(NodeReport.Unreachable.class);
    }

    @Test
    void aLaterAnswerCorrectsTheEarlierReportsOfTheObservation() {
        healthy(1);
        StandaloneShard step = step();
        Observation seen = new Observation(view(), step.observe(List.of(target(first), target(second))));
        second.leads(2);
        step.observe(List.of(target(second)));

        assertThat(seen.report(first.name())).isInstanceOf(NodeReport.Reachable.class);
        assertThat(step.whole(seen).report(first.name())).isInstanceOf(NodeReport.Unreachable.class);
    }

    @Test
    void aServerThatHasLeftTheObservationNoLongerCounts() {
        first.leads(1);
        second.leads(2);
        StandaloneShard step = step();
        second.ended();

        Observation whole = step.whole(new Observation(view(), step.observe(List.of(target(first)))));

        assertThat(whole.reports()).containsOnlyKeys(first.name());
        assertThat(whole.report(first.name())).isInstanceOf(NodeReport.Reachable.class);
        assertThat(step.view()).isEqualTo(view());
    }

    @Test
    void thePlannerSeesEachServerAtTheAddressAtWhichItWasAsked() {
        healthy(1);

        assertThat(step().observe(List.of(target(second))).get(second.name()))
                .isInstanceOfSatisfying(
                        NodeReport.Reachable.class,
                        report -> assertThat(report.self().ip()).contains(second.node.ip));
    }

    @Test
    void callsAboutUsersAndTlsReachTheAdapterAsForAnyCluster() {
        UsersPort users = mock(UsersPort.class);
        TlsPort tls = mock(TlsPort.class);
        valkey.users = Optional.of(users);
        valkey.tls = Optional.of(tls);
        List<ValkeyPort.Target> targets = List.of(target(first));

        step().users().orElseThrow().load(targets);
        step().tls().orElseThrow().handshake(targets);

        verify(users).load(targets);
        verify(tls).handshake(targets);
    }

    @Test
    void theAdapterLearnsWhichAddressesStillBelongToTheCluster() {
        step().keep(Scene.KEY, Set.of(first.node.ip));

        assertThat(valkey.kept).isEqualTo(Map.of(Scene.KEY, Set.of(first.node.ip)));
    }

    @Test
    void aConnectionIsHeldToNoticeTheCrashOfAReplica() {
        failovers().hold(Scene.KEY, List.of(target(first)), _ -> Optional::empty);

        assertThat(held).isEqualTo(Map.of(Scene.KEY, List.of(target(first))));
    }

    @Test
    void theAdapterTriesThePortsOfServers() {
        assertThat(failovers().listening(List.of(target(first)))).isEqualTo(Map.of(first.name(), Listening.SILENT));
    }

    @Test
    void noStandaloneServerIsAskedForAVoteOrForItsClusterBus() {
        assertThat(failovers().elect(target(second), takeover(second, first)))
                .isInstanceOf(ActionResult.Rejected.class);
        assertThat(failovers().callers(List.of(target(second)))).isEmpty();
    }

    private FailoverPort failovers() {
        valkey.failovers = Optional.of(new SilentPorts());
        return step().failovers().orElseThrow();
    }

    private final class SilentPorts implements FailoverPort {
        @Override
        public void hold(ClusterKey cluster, List<ValkeyPort.Target> targets, Function<NodeName, HangUp> hungUp) {
            held.put(cluster, targets);
        }

        @Override
        public SortedMap<NodeName, Listening> listening(List<ValkeyPort.Target> targets) {
            SortedMap<NodeName, Listening> ports = new TreeMap<>();
            targets.forEach(target -> ports.put(target.name(), Listening.SILENT));
            return ports;
        }

        @Override
        public SortedMap<NodeName, Set<NodeId>> callers(List<ValkeyPort.Target> targets) {
            throw new AssertionError("standalone servers know no CLUSTER commands");
        }

        @Override
        public ActionResult elect(ValkeyPort.Target replica, ValkeyAction.Failover takeover) {
            throw new AssertionError("standalone servers know no CLUSTER commands");
        }
    }
}
