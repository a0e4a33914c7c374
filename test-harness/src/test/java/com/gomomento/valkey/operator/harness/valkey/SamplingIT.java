package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.Outcomes;
import com.gomomento.valkey.operator.core.observe.SlowCommand;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two samples of a real server under a load that is known. */
@Execution(ExecutionMode.CONCURRENT)
class SamplingIT {

    @ParameterizedTest
    @EnumSource
    void measuresALoad(Release release) {
        try (ValkeyServers servers = new ValkeyServers().with("maxmemory 100mb");
                GlideValkeyPort port = new GlideValkeyPort()) {
            ValkeyServer busy = servers.start(release);
            ValkeyServer dead = servers.start(release);
            new TestCluster(port, List.of(busy)).form(1);
            dead.kill();
            List<Target> targets = List.of(busy.target(), dead.target());
            assertThat(port.sample(targets)).containsOnlyKeys(busy.name());
            try (RespConnection client = busy.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
                String value = "x".repeat(1000);
                LoadSample earlier = sample(port, busy);
                for (int i = 0; i < 2000; i++) {
                    client.call("SET", "key" + i, value);
                }
                LoadSample later = sample(port, busy);
                assertThat(Utilization.between(earlier, later, 1.0)).hasValueSatisfying(it -> {
                    double seconds = (later.serverTimeMicros() - earlier.serverTimeMicros()) / 1e6;
                    assertThat(it.opsPerSecond() * seconds).isBetween(2000.0, 2020.0);
                    assertThat(it.networkInBytesPerSecond() * seconds).isBetween(2_000_000.0, 2_200_000.0);
                    assertThat(it.networkOutBytesPerSecond()).isPositive();
                    assertThat(it.cpuPercent()).isBetween(0.1, 110.0);
                    assertThat(it.memoryMaxBytes()).isEqualTo(100L << 20);
                    assertThat(it.memoryPercent().orElse(0)).isBetween(2.0, 10.0);
                    assertThat(it.connectedClients()).isEqualTo(2);
                });
                busy.kill();
                busy.start();
                LoadSample restarted = sample(port, busy);
                assertThat(Utilization.between(later, restarted, 1.0)).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void replicationAndMigrationAreNoLoadOfClients(Release release) {
        try (ValkeyServers servers = new ValkeyServers();
                GlideValkeyPort port = new GlideValkeyPort()) {
            List<ValkeyServer> all = servers.start(release, 4);
            TestCluster cluster = new TestCluster(port, all);
            cluster.form(2);
            List<LoadSample> earlier =
                    all.stream().map(server -> sample(port, server)).toList();
            try (RespConnection client = all.getFirst().connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
                for (int i = 0; i < 1000; i++) {
                    client.call("SET", "{b}" + i, "x".repeat(1000));
                }
                client.call("WAIT", "1", "5000");
            }
            List<LoadSample> later =
                    all.stream().map(server -> sample(port, server)).toList();

            ToLongFunction<ToLongFunction<LoadSample>> growth =
                    counter -> later.stream().mapToLong(counter).sum()
                            - earlier.stream().mapToLong(counter).sum();
            assertThat(growth.applyAsLong(LoadSample::commands)).isBetween(1000L, 1050L);
            assertThat(growth.applyAsLong(LoadSample::networkInBytes)).isBetween(1_000_000L, 1_100_000L);
            assertThat(growth.applyAsLong(LoadSample::networkOutBytes)).isLessThan(100_000L);

            ValkeyAction.MoveSlots.Method method = release == Release.V9_1
                    ? ValkeyAction.MoveSlots.Method.ATOMIC
                    : ValkeyAction.MoveSlots.Method.KEY_BY_KEY;
            cluster.move(all.get(0), all.get(1), SlotSet.of(List.of(new SlotRange(3300, 3300))), method);
            assertThat(sample(port, all.get(0)).networkOutBytes() - later.get(0).networkOutBytes())
                    .isLessThan(900_000L);
            assertThat(Utilization.between(later.get(1), sample(port, all.get(1)), 1))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void countsWhatClientsSuffer(Release release) {
        try (ValkeyServers servers = new ValkeyServers().with("slowlog-log-slower-than 0");
                GlideValkeyPort port = new GlideValkeyPort()) {
            ValkeyServer server = servers.start(release);
            new TestCluster(port, List.of(server)).form(1);
            try (RespConnection client = server.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
                client.call("CLIENT", "SETNAME", "shop");
                client.call("SET", "customer", "secret");
                LoadSample earlier = sample(port, server);
                client.call("GET", "customer");
                client.call("GET", "nobody");
                client.call("CONFIG", "SET", "maxmemory", "1");
                client.call("set", "customer", "other");

                LoadSample later = sample(port, server);

                Outcomes outcomes =
                        Utilization.between(earlier, later, 1).orElseThrow().outcomes();
                assertThat(outcomes.hitPercent()).contains(50.0);
                assertThat(outcomes.refusedWrites()).isEqualTo(1);
                assertThat(outcomes.calls()).isEqualTo(2);
                assertThat(outcomes.slowCommands())
                        .extracting(SlowCommand::name, SlowCommand::clientName)
                        .containsExactly(tuple("GET", "shop"), tuple("GET", "shop"));
                assertThat(later.toString()).doesNotContain("customer", "secret");
                assertThat(later.connectionsPercent()).isBetween(0.001, 1.0);
            }
        }
    }

    private static LoadSample sample(GlideValkeyPort port, ValkeyServer server) {
        return Optional.ofNullable(port.sample(List.of(server.target())).get(server.name()))
                .orElseThrow(() -> new AssertionError("no sample of " + server));
    }
}
