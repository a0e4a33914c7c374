package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new CA and new internal passwords at once: while the operator is killed, and then with two operators. */
@ScenarioTest
@DisturbsOperator
class InterruptedAccessIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void nobodyIsLockedOut(Scenario scenario, @TempDir Path folder) throws IOException, GeneralSecurityException {
        List<TlsFiles> files = Stream.of("a", "b")
                .map(ca -> Authority.root(folder.resolve(ca))
                        .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(90)))
                .toList();
        Door either = Door.OPEN.over(
                Authority.trusting(files.get(0).authorities() + files.get(1).authorities()));
        scenario.secret("shop-tls", files.get(0).data(""));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 2, 1));
        spec.put("tls", Map.of("secretRef", "shop-tls", "clientAuth", "optional"));
        ValkeyClusterHandle cluster = scenario.handle("shop").through(either).create(spec);
        scenario.check(cluster).settled(LIMIT);
        Operator operator = scenario.bench().operator();
        try (Writer writer = cluster.startWriter()) {
            for (int turn = 1; turn <= 3; turn++) {
                TlsFiles next = files.get(turn % 2);
                Door old = new Door(Optional.of(cluster.operatorLogin()), either.tls());
                Door renewed = Door.OPEN.over(Authority.trusting(next.authorities()));
                Operator.Victim victim = operator.aim();
                scenario.secret("shop-tls", next.data(""));
                cluster.annotate(ClusterDeclaration.ROTATE, "turn " + turn);
                if (turn == 1) {
                    Patience.pause(Duration.ofMillis(500));
                    victim.kill();
                }
                Patience.until(
                        LIMIT,
                        "both changes",
                        () -> cluster.addresses().stream().allMatch(ip -> renewed.opens(ip) && !old.opens(ip)));
                scenario.check(cluster).settled(LIMIT);
                operator.scale(2);
            }
            writer.stop();
            assertThat(writer.failures()).isEmpty();
            writer.assertNothingLost();
            scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(3));
        } finally {
            operator.scale(1);
        }
        assertThat(scenario.history().podNames()).hasSize(4);
    }
}
