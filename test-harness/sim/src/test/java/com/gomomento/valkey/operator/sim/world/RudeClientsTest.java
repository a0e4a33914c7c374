package com.gomomento.valkey.operator.sim.world;

import static com.gomomento.valkey.operator.core.model.ClusterState.ACTIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.valkey.RudeClient;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.Workload;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator does about a script that never ends, and about the buffers of clients. The seeds have such scripts, and leaks of connections, beside all else. */
class RudeClientsTest {

    private static final Duration NOTICED = Duration.ofSeconds(40);
    private static final Duration ENDED = Duration.ofSeconds(65);

    private final SimulatedKubernetes kubernetes = new SimulatedKubernetes();

    private Server start(String spec) {
        kubernetes.apply(
                "{apiVersion: valkey.gomomento.com/v1alpha1, kind: ValkeyCluster, metadata: {name: shop}, spec: {"
                        + spec + "}}");
        kubernetes.awaitState("shop", ACTIVE);
        kubernetes.pass(NOTICED);
        return kubernetes.world().network().running().stream()
                .filter(server -> !server.serves().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private Server block(String spec, boolean writes) {
        Server primary = start(spec);
        new RudeClients(kubernetes.world()).runScript(primary, writes);
        kubernetes.pass(NOTICED);
        assertThat(kubernetes.status("shop").message()).contains("a client's script has blocked pod");
        assertThat(kubernetes
                        .status("shop")
                        .condition("Available")
                        .orElseThrow()
                        .holds())
                .isFalse();
        kubernetes.pass(ENDED);
        return primary;
    }

    @ParameterizedTest
    @ValueSource(strings = {"shards: 3", "mode: Standalone, replicasPerShard: 0"})
    void aScriptThatOnlyReadsIsKilled(String spec) {
        Server primary = block(spec, false);

        assertThat(primary.rudeClient().runsScript()).isFalse();
        assertThat(primary.hasEnded()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shards: 3", "shards: 1", "mode: Standalone", "replicasPerShard: 0, storage: {size: 1Gi}"})
    void aScriptThatHasWrittenEndsWithItsServerIfThereIsAnotherCopy(String spec) {
        Server primary = block(spec, true);

        assertThat(primary.hasEnded()).isTrue();
        kubernetes.awaitState("shop", ACTIVE);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }

    @Test
    void aBlockedPodThatIsBeingDeletedIsNotSaidToWaitForTheUser() {
        Server primary = block("replicasPerShard: 0", true);
        String pod = kubernetes.primary("shop", 0);

        kubernetes.world().api().delete(new ObjectKey(Kind.POD, "default", pod), 30);
        Set<String> messages = new TreeSet<>();
        while (!primary.hasEnded()) {
            kubernetes.pass(Duration.ofMillis(100));
            messages.add(kubernetes.status("shop").message());
        }

        assertThat(messages).anyMatch(message -> message.contains("the pod is being deleted"));
    }

    @Test
    void theLimitForBuffersFallsWhenTheDataNeedsTheRoom() {
        Server primary = start("replicasPerShard: 0");
        SortedMap<String, String> directives = new TreeMap<>(primary.directives());
        directives.putAll(RudeClient.UNLIMITED);
        primary.configure(directives);
        kubernetes.pass(NOTICED);
        long maxmemory = primary.report().memory().maxBytes();
        assertThat(primary.directives()).containsEntry(ClientLimits.ALL_BUFFERS, Long.toString(maxmemory / 3));

        primary.serve(new Workload(maxmemory, 0, 1_000));
        kubernetes.pass(ENDED);

        assertThat(Long.parseLong(primary.directives().get(ClientLimits.ALL_BUFFERS)))
                .isBetween(maxmemory / 8, maxmemory / 6);
    }

    @ParameterizedTest
    @CsvSource({
        "replicasPerShard: 0, true, no replica and no volume has its data",
        "failover: {busySeconds: 0}, false, so the operator does not end it"
    })
    void aScriptGoesOnIfItBlocksTheOnlyCopyOrHasNoLimit(String spec, boolean writes, String message) {
        Server primary = block(spec, writes);

        assertThat(primary.rudeClient().runsScript()).isTrue();
        assertThat(kubernetes.status("shop").message()).contains(message);
    }
}
