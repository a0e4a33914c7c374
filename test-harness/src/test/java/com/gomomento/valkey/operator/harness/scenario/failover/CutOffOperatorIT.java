package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Traffic;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut.Way;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator and a replica are cut off together. To both, the primaries look dead or hung, while they serve their clients. */
@ScenarioTest
@LeavesOperatorAlone
class CutOffOperatorIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @ParameterizedTest(name = "{0} shards")
    @ValueSource(ints = {1, 3})
    void primariesThatRefuseBothKeepEveryWrite(int shards, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", shards, 1);
        Pod operator = scenario.bench().operator().pods().getFirst();
        Pod replica = cluster.member(0, false);
        List<Pod> primaries = IntStream.range(0, shards)
                .mapToObj(shard -> cluster.member(shard, true))
                .toList();
        List<NetworkCut> cuts = new ArrayList<>();
        try (Writer writer = cluster.startWriter()) {
            cuts.add(scenario.faults().cut(replica, Way.BOTH, Traffic.resettingTheBus()));
            Patience.untilNone(
                    LIMIT,
                    "the replica to lose its bus connections",
                    () -> call(replica, "CLUSTER", "LINKS").items().stream()
                            .map(Reply::words)
                            .filter(links -> links.contains("from"))
                            .toList());
            for (Pod primary : primaries) {
                cuts.add(scenario.faults()
                        .cut(
                                primary,
                                Way.IN,
                                new Traffic(Traffic.refusing(operator).rule() + "; "
                                        + Traffic.resetting(replica).rule())));
            }
            // An orderly end is the strongest sign of death that a network can give.
            call(primaries.getFirst(), "CLIENT", "KILL", "TYPE", "replica");
            primaries.reversed().forEach(primary -> call(primary, "CLIENT", "KILL", "USER", "_operator"));
            cluster.awaitMessage("has not answered the operator", LIMIT);
            Patience.pause(Duration.ofSeconds(5));
            assertThat(cluster.view(replica).self().isPrimary()).isFalse();
            cuts.forEach(NetworkCut::close);
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
    }

    @Test
    void aPrimaryThatOnlySeemsToHangKeepsEveryWrite(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Pod primary = cluster.member(0, true);
        Traffic data = Traffic.stalling(scenario.bench().operator().pods().getFirst(), cluster.member(0, false));
        try (Writer writer = cluster.startWriter()) {
            try (NetworkCut _ = scenario.faults().cut(primary, Way.IN, data)) {
                cluster.awaitMessage("but its kubelet does, and it may serve clients", LIMIT);
            }
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        assertThat(cluster.view(primary).self().isPrimary()).isTrue();
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("primary seems to hang, filling its backlog so that its kubelet can tell"));
    }

    private static Reply call(Pod pod, String... command) {
        try (RespConnection admin = RespConnection.open(pod.getStatus().getPodIP(), LIMIT)) {
            return admin.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
