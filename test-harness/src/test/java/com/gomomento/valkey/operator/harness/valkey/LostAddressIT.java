package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Without TLS, whoever has the address of a lost pod would get the operator's password with the next login. */
class LostAddressIT extends RealServers {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static Target doubted(ValkeyServer server) {
        return server.target().onlyIf(new NodeId(server.call("CLUSTER", "MYID")));
    }

    private NodeReport look(Target target) {
        return port.observe(List.of(target)).firstEntry().getValue();
    }

    private void await(Target target, Reason reason) {
        Eventually.holds(
                reason.name(), LIMIT, () -> look(target) instanceof Unreachable(Reason why, String _) && why == reason);
    }

    private void awaitAnswer(Target target) {
        Eventually.holds("an answer", LIMIT, () -> look(target) instanceof NodeReport.Reachable);
    }

    /** The server counts logins, and the one that asks for the count is its own. */
    private static void assertNoLogin(ValkeyServer server) {
        assertThat(server.call("INFO", "commandstats")).contains("cmdstat_auth:calls=1,");
    }

    /** No connection is open yet, as after a restart of the operator. */
    @ParameterizedTest
    @EnumSource
    void aServerThatOutlivesItsPodIsStillAsked(Release release) {
        ValkeyServer server = servers.start(release);
        awaitAnswer(doubted(server));
        assertThat(server.call("CLUSTER", "NODES").lines()).as("nodes it knows").hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void anotherServerAtItsAddressGetsNoPassword(Release release) {
        ValkeyServer lost = servers.start(release);
        Target target = doubted(lost);
        awaitAnswer(target);
        lost.kill();
        ValkeyServer stranger = servers.startInPlaceOf(lost, release);

        await(target, Reason.AUTHENTICATION);
        assertThat(port.sample(List.of(target))).isEmpty();
        assertThat(port.users().orElseThrow().list(List.of(target))).isEmpty();
        assertNoLogin(stranger);
    }

    @Test
    void aServerWithoutABusGetsNoPassword() {
        ValkeyServer lost = servers.start(Release.V9_1);
        Target target = doubted(lost);
        lost.kill();
        await(target, Reason.REFUSED);
        ValkeyServer stranger = servers.with("cluster-enabled no").startInPlaceOf(lost, Release.V9_1);

        await(target, Reason.COMPLAINS);
        assertNoLogin(stranger);
    }

    @Test
    void aHeldConnectionToAnotherServerCarriesNoPassword() {
        ValkeyServer lost = servers.start(Release.V9_1);
        Target target = doubted(lost);
        lost.kill();
        ValkeyServer stranger = servers.startInPlaceOf(lost, Release.V9_1);
        port.failovers().orElseThrow().hold(new ClusterKey("shop", "cache"), List.of(target), _ -> Optional::empty);

        try (RespConnection tester = stranger.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
            Eventually.holds(
                    "a connection that is held",
                    LIMIT,
                    () -> tester.call("CLIENT", "LIST")
                            .lines()
                            .anyMatch(line -> line.matches(".* idle=[1-9].*") && !line.contains("user=tester")));
            assertThat(tester.call("INFO", "commandstats")).contains("cmdstat_auth:calls=1,");
        }
    }

    /** The bus is on another port here, as if a firewall kept the operator from it. */
    @Test
    void anOpenConnectionNeedsNoBusAndAHangIsStillSeen() {
        ValkeyServer server = servers.with("cluster-port 17000").start(Release.V9_1);
        Target target = doubted(server);
        awaitAnswer(server.target());
        assertThat(look(target)).isInstanceOf(NodeReport.Reachable.class);

        server.freeze();
        await(target, Reason.HUNG);
    }
}
