package com.gomomento.valkey.operator.harness.scenario.availability;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator that stands still most of the time leaves healthy servers alone, and still replaces a dead primary. */
@ScenarioTest
@DisturbsOperator
class StarvedOperatorIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOO_SLOW = "operator was too slow to read the answers of servers, will retry";

    /** This is longer than the operator waits for an answer. */
    private static final Duration STOP = Duration.ofMillis(2_500);

    /** The operator runs this long between two stops. */
    private static final Duration TURN = Duration.ofMillis(200);

    @Test
    void healthyServersWithTlsAreNotBlamed(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(365));
        scenario.secret("shop-tls", files.data(""));
        Door tester = Door.TESTER.over(Authority.trusting(files.authorities()));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 2, 1));
        spec.put("tls", Map.of("secretRef", "shop-tls"));
        spec.put("acl", List.of(tester.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle shop = scenario.handle("shop").create(spec).through(tester);
        scenario.check(shop).settled(LIMIT);

        try (Writer writer = shop.startWriter()) {
            assertLeftAlone(scenario, shop, () -> scenario.check(shop).settled(LIMIT));
            writer.stop();
            assertThat(writer.failures()).isEmpty();
            writer.assertNothingLost();
        }
    }

    @Test
    void aStandalonePrimaryIsReplacedOnlyOnceItIsDead(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        Pod primary = jobs.primary();
        String name = primary.getMetadata().getName();
        assertLeftAlone(scenario, jobs.cluster(), jobs::settled);
        assertThat(jobs.behind("primary")).containsExactly(name);

        jobs.store("before");
        scenario.faults().kill(primary);
        starveUntil(
                scenario,
                List.of(),
                "a new primary",
                () -> jobs.behind("primary").stream().anyMatch(other -> !other.equals(name)));
        jobs.replaced(Set.of(name));
        jobs.awaitKey("primary", "before");
    }

    private static void assertLeftAlone(Scenario scenario, ValkeyClusterHandle cluster, Runnable awaitSettled) {
        Set<String> pods = scenario.history().podNames();
        int known = scenario.history().statuses(cluster.name()).size();
        // The servers stand still during the operator's turns, so that its next stop falls between a question and its
        // answer.
        starveUntil(
                scenario,
                cluster.pods().stream()
                        .flatMap(pod -> scenario.bench().processes().of(pod).stream())
                        .toList(),
                "the operator to notice",
                () -> scenario.operatorLines().stream().anyMatch(line -> line.says(TOO_SLOW)));
        // A step that was put off is repeated within this time.
        Patience.pause(Duration.ofSeconds(10));
        awaitSettled.run();
        assertThat(scenario.history().podNames()).isEqualTo(pods);
        assertThat(scenario.history().statuses(cluster.name()).stream().skip(known))
                .allMatch(status -> status.notActive().isEmpty());
    }

    private static void starveUntil(Scenario scenario, List<Long> lateServers, String what, BooleanSupplier holds) {
        List<Long> operator = scenario.bench().operator().processesOfOne();
        try {
            Patience.until(LIMIT, what, () -> {
                HostProcesses.signal(HostProcesses.Signal.STOP, lateServers);
                HostProcesses.signal(HostProcesses.Signal.CONT, operator);
                Patience.pause(TURN);
                HostProcesses.signal(HostProcesses.Signal.STOP, operator);
                HostProcesses.signal(HostProcesses.Signal.CONT, lateServers);
                Patience.pause(STOP);
                return holds.getAsBoolean();
            });
        } finally {
            HostProcesses.signal(HostProcesses.Signal.CONT, lateServers);
            HostProcesses.signal(HostProcesses.Signal.CONT, operator);
        }
    }
}
