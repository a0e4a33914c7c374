package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers that answer some questions and not others, and addresses that change hands. */
@Execution(ExecutionMode.CONCURRENT)
class HalfAnswersIT {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @ParameterizedTest
    @EnumSource
    void aCopyThatBreaksOffIsLoadingAndThenNoCopy(Release release) {
        try (ValkeyServers servers = new ValkeyServers()
                        .with("repl-diskless-load flush-before-load")
                        .with("cluster-replica-no-failover yes")
                        .with("loading-process-events-interval-bytes 1024")
                        .with("repl-backlog-size 16kb");
                GlideValkeyPort port = new GlideValkeyPort()) {
            ValkeyServer primary = servers.start(release);
            ValkeyServer replica = servers.start(release);
            TestCluster cluster = new TestCluster(port, List.of(primary, replica));
            cluster.form(1);
            replica.freeze();
            primary.call("CLIENT", "KILL", "TYPE", "replica");
            primary.call(
                    "EVAL", "for i = 1, 5000 do server.call('SET', '{a}' .. i, string.rep('x', 4000)) end", "1", "a");
            primary.call("CONFIG", "SET", "rdb-key-save-delay", "5000");
            Eventually.holds(
                    "the backlog to be cut",
                    LIMIT,
                    () -> primary.call("INFO", "replication").matches("(?s).*repl_backlog_histlen:\\d{1,6}\\s.*"));
            replica.thaw();

            Eventually.holds(
                    "the replica to load",
                    LIMIT,
                    () -> cluster.look(replica) instanceof NodeReport.Unreachable silent
                            && silent.reason() == NodeReport.Unreachable.Reason.LOADING);
            primary.kill();

            Eventually.holds(
                    "the replica to answer", LIMIT, () -> cluster.look(replica) instanceof NodeReport.Reachable);
            assertThat(cluster.report(replica).replication()).hasValueSatisfying(link -> {
                assertThat(link.emptied()).isTrue();
                assertThat(link.copied()).isFalse();
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void theKeysOfAnotherShardAreNoCopy(Release release) {
        try (ValkeyServers servers = new ValkeyServers();
                GlideValkeyPort port = new GlideValkeyPort()) {
            List<ValkeyServer> all = servers.start(release, 3);
            ValkeyServer own = all.get(0);
            ValkeyServer other = all.get(1);
            ValkeyServer replica = all.get(2);
            TestCluster cluster = new TestCluster(port, all);
            cluster.form(2);
            Dataset data = Dataset.inFirstShare(own, 2, 1).getFirst();
            data.writeTo(own);
            Eventually.holds("the replica to have the keys", LIMIT, () -> data.count(replica) == data.count(own));
            all.forEach(server -> server.call(
                    "CONFIG", "SET", "repl-diskless-sync-delay", "600", "repl-diskless-sync-max-replicas", "0"));

            replica.call("CLUSTER", "REPLICATE", other.call("CLUSTER", "MYID"));
            assertThat(cluster.report(replica).replication())
                    .hasValueSatisfying(link -> assertThat(link.copied()).isFalse());

            replica.call("CLUSTER", "REPLICATE", own.call("CLUSTER", "MYID"));
            assertThat(cluster.report(replica).replication()).hasValueSatisfying(link -> {
                assertThat(link.up()).isFalse();
                assertThat(link.copied()).isTrue();
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void aStaleReplicaOfAnEmptyShardAnswersAndHasItsCopy(Release release) {
        try (ValkeyServers servers = new ValkeyServers().with("replica-serve-stale-data no");
                GlideValkeyPort port = new GlideValkeyPort()) {
            List<ValkeyServer> both = servers.start(release, 2);
            TestCluster cluster = new TestCluster(port, both);
            cluster.form(1);

            both.getFirst().kill();

            Eventually.holds(
                    "the link to be down",
                    LIMIT,
                    () -> !cluster.report(both.getLast())
                            .replication()
                            .orElseThrow()
                            .up());
            assertThat(cluster.report(both.getLast())
                            .replication()
                            .orElseThrow()
                            .copied())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void looksCountAsNoErrorAndEndWithTheMember(Release release) throws IOException {
        ClusterKey key = new ClusterKey("shop", "cache");
        try (ValkeyServers servers = new ValkeyServers();
                GlideValkeyPort port = new GlideValkeyPort()) {
            ValkeyServer server = servers.start(release);
            new TestCluster(port, List.of(server)).form(1);
            port.keep(key, Set.of(server.ip()));
            assertThat(server.call("INFO", "stats")).contains("total_error_replies:0");

            server.kill();
            port.keep(key, Set.of());

            try (ServerSocket stranger =
                    new ServerSocket(server.target().port(), 1, InetAddress.getByName(server.ip()))) {
                stranger.setSoTimeout(5000);
                assertThatThrownBy(stranger::accept).isInstanceOf(SocketTimeoutException.class);
            }
        }
    }
}
