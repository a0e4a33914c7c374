package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.scene.Scene;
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
    void usersAndTlsWorkAsForAnyCluster() {
        valkey.users = Optional.of(mock(UsersPort.class));
        valkey.tls = Optional.of(mock(TlsPort.class));

        assertThat(step().users()).isEqualTo(valkey.users);
        assertThat(step().tls()).isEqualTo(valkey.tls);
    }

    @Test
    void theAdapterLearnsWhichAddressesStillBelongToTheCluster() {
        step().keep(Scene.KEY, Set.of(first.node.ip));

        assertThat(valkey.kept).isEqualTo(Map.of(Scene.KEY, Set.of(first.node.ip)));
    }

    @Test
    void noConnectionIsHeldToAStandaloneServer() {
        FailoverPort adapter = mock(FailoverPort.class);
        Function<NodeName, FailoverPort.HangUp> hungUp = _ -> Optional::empty;

        failovers(adapter).hold(Scene.KEY, List.of(target(first)), hungUp);

        verify(adapter).hold(Scene.KEY, List.of(), hungUp);
    }

    @Test
    void theAdapterTriesThePortsOfServers() {
        FailoverPort adapter = mock(FailoverPort.class);
        SortedMap<NodeName, Listening> silent = new TreeMap<>(Map.of(first.name(), Listening.SILENT));
        when(adapter.listening(List.of(target(first)))).thenReturn(silent);

        assertThat(failovers(adapter).listening(List.of(target(first)))).isEqualTo(silent);
    }

    @Test
    void noStandaloneServerIsAskedForAVoteOrForItsClusterBus() {
        FailoverPort adapter = mock(FailoverPort.class);

        assertThat(failovers(adapter).elect(target(second), takeover(second, first)))
                .isInstanceOf(ActionResult.Rejected.class);
        assertThat(failovers(adapter).callers(List.of(target(second)))).isEmpty();
        verifyNoInteractions(adapter);
    }

    private FailoverPort failovers(FailoverPort adapter) {
        valkey.failovers = Optional.of(adapter);
        return step().failovers().orElseThrow();
    }
}
