package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients of an open cluster can make a server's replies as large as they like. The operator reads none of them whole. */
@Execution(ExecutionMode.CONCURRENT)
class LargeRepliesIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String LARGE = "x".repeat(5 << 20);

    @ParameterizedTest
    @EnumSource
    void whatIsTooLargeIsNamedAndCanBeSetBack(Release release) {
        try (ValkeyServers servers = new ValkeyServers();
                GlideValkeyPort port = new GlideValkeyPort()) {
            ValkeyServer server = servers.start(release);
            TestCluster cluster = new TestCluster(port, List.of(server));
            cluster.form(1);
            UsersPort users = port.users().orElseThrow();
            List<Target> targets = List.of(server.target());
            ServerUsers before = users.list(targets).firstEntry().getValue();

            assertThat(server.call("ACL", "SETUSER", "big", "~" + LARGE)).isEqualTo("OK");
            assertThat(users.list(targets).values())
                    .containsExactly(
                            ServerUsers.excessive("its reply to ACL LIST exceeds the operator's limit of 4 MiB"));
            assertThat(cluster.look(server)).isInstanceOf(Reachable.class);
            assertThat(users.load(targets).values()).containsExactly(new ActionResult.Applied());
            assertThat(users.list(targets).values()).containsExactly(before);

            assertThat(server.call("CONFIG", "SET", "primaryauth", LARGE)).isEqualTo("OK");
            assertThat(users.list(targets).values())
                    .containsExactly(new ServerUsers(before.accounts(), Optional.empty()));

            assertThat(server.call("CONFIG", "SET", "proc-title-template", LARGE))
                    .isEqualTo("OK");
            Target asked = new Target(
                    server.name(),
                    server.ip(),
                    ValkeyServer.PORT,
                    server.target().password(),
                    new TreeSet<>(Set.of("proc-title-template", "hz")));
            assertThat(port.observe(List.of(asked)).get(server.name()))
                    .isInstanceOfSatisfying(
                            Reachable.class,
                            report -> assertThat(report.directives())
                                    .isEqualTo(Map.of("hz", "10", "proc-title-template", "(too long to read)")));

            assertThat(server.call("CONFIG", "SET", "availability-zone", LARGE)).isEqualTo("OK");
            assertThat(cluster.look(server))
                    .isEqualTo(new Unreachable(
                            Unreachable.Reason.COMPLAINS, "its reply to INFO exceeds the operator's limit of 4 MiB"));
            server.call("CONFIG", "SET", "availability-zone", "");
            Eventually.holds("the server to be read again", LIMIT, () -> cluster.look(server) instanceof Reachable);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theLargestUsualRepliesAreRead(Release release) {
        try (ValkeyServers servers = new ValkeyServers().with("cluster-slot-stats-enabled yes");
                GlideValkeyPort port = new GlideValkeyPort()) {
            ValkeyServer server = servers.start(release);
            new TestCluster(port, List.of(server)).form(1);
            server.call("SET", "key", LARGE);
            Eventually.holds(
                    "the sizes of all slots",
                    LIMIT,
                    () -> !port.slotSizes(List.of(server.target()))
                            .getOrDefault(server.name(), SlotSizes.AWAITED)
                            .equals(SlotSizes.AWAITED));
        }
    }
}
