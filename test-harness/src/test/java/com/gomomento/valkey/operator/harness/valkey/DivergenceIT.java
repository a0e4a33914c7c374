package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.reconcile.step.RefusalLog;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The report of lost writes rests on fields of INFO and on a line of the log, which a new release of Valkey could change. */
class DivergenceIT extends RealServers {

    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final int PING_BYTES = 14;

    /** The length of {@code SET {b}lost x} in the replication stream. */
    private static final int WRITE_BYTES = 33;

    @ParameterizedTest
    @EnumSource
    void theSuccessorKnowsHowFarAFormerPrimaryHadGoneBeforeItWipedItself(Release release) {
        List<ValkeyServer> members = servers.start(release, 2);
        TestCluster cluster = new TestCluster(port, members);
        cluster.form(1);
        ValkeyServer old = members.get(0);
        ValkeyServer heir = members.get(1);
        assertThat(old.call("SET", "{b}kept", "x")).isEqualTo("OK");
        Eventually.holds("the replica's copy", LIMIT, () -> heir.call("DBSIZE").equals("1"));
        ReplicationHistory before = history(cluster.report(old));
        assertThat(before.previousId()).isEmpty();

        // A replica that can't log in again misses the next write, as it would in a network partition.
        assertThat(heir.call("CONFIG", "SET", "primaryauth", "wrong")).isEqualTo("OK");
        heir.call("CLIENT", "KILL", "TYPE", "primary");
        assertThat(old.call("SET", "{b}lost", "x")).isEqualTo("OK");
        assertThat(heir.call("CLUSTER", "FAILOVER", "TAKEOVER")).isEqualTo("OK");
        Eventually.holds(
                "the full sync of the former primary",
                LIMIT,
                () -> cluster.look(old) instanceof Reachable now
                        && now.role() == Role.REPLICA
                        && now.replication().filter(ReplicaLink::up).isPresent());

        assertThat(old.call("DBSIZE")).isEqualTo("1");
        ReplicationHistory after = history(cluster.report(heir));
        assertThat(after.previousId()).isEqualTo(before.id());
        assertThat(after.refusedSyncs()).isOne();
        assertThat(after.backlogHasBranch()).isTrue();
        RefusalLog log = RefusalLog.parse(heir.log());
        assertThat(log.refusals()).isOne();
        assertThat(log.divergences()).singleElement().satisfies(found -> {
            assertThat(found.offset()).isEqualTo(after.branchOffset());
            assertThat(found.bytes().orElseThrow() % PING_BYTES).isEqualTo(WRITE_BYTES % PING_BYTES);
        });
    }

    private static ReplicationHistory history(Reachable server) {
        return server.load().details().history().orElseThrow();
    }
}
