package com.gomomento.valkey.operator.harness.scenario.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Faults;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pod is not Ready while its sidecar crashes. Its server still has data, so an eviction must not take a shard's last copy. */
@ScenarioTest
@DisturbsKubernetes
class UnreadyEvictionIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void aServerIsProtectedUntilItIsMovedOrHasEnded(Scenario scenario) {
        String config = configWithSidecar(scenario);
        ValkeyClusterHandle single = scenario.handle("single").create(Manifests.cluster(config, 1, 0));
        ValkeyClusterHandle pair = scenario.handle("pair").create(Manifests.cluster(config, 1, 1));
        scenario.check(single).settled(LIMIT);
        scenario.check(pair).settled(LIMIT);
        List<Canaries> canaries = List.of(single.writeCanaries(), pair.writeCanaries());
        Pod only = single.member(0, true);
        Pod primary = pair.member(0, true);
        Pod replica = pair.member(0, false);
        crashSidecar(scenario, single, only);
        crashSidecar(scenario, pair, primary);

        Faults faults = scenario.faults();
        assertSoftly(softly -> {
            softly.assertThat(faults.evict(only)).as("the only copy is evicted").isFalse();
            // The primary's pod is Ready for a moment after each restart of its sidecar. The replica may go then.
            softly.assertThat(faults.evict(replica) && faults.evict(primary))
                    .as("a primary and its replica are evicted")
                    .isFalse();
        });

        drain(scenario, only.getSpec().getNodeName());
        scenario.check(single).settled(LIMIT);
        canaries.forEach(Canaries::assertAll);

        // The pause keeps the operator from deleting the pod, and the budget of a cluster without replicas is closed.
        Pod dead = single.member(0, true);
        single.pause(LIMIT);
        faults.kill(dead);
        Patience.until(LIMIT, "the eviction of a pod whose server has ended", () -> faults.evict(dead));
        assertThat(single.livePods()).isEmpty();
    }

    private static void drain(Scenario scenario, String node) {
        try {
            scenario.bench()
                    .kubectl()
                    .run(
                            "drain",
                            node,
                            "--pod-selector=app.kubernetes.io/instance in (single,pair)",
                            "--delete-emptydir-data",
                            "--timeout=170s");
        } finally {
            scenario.faults().cordon(node, false);
        }
    }

    private static void crashSidecar(Scenario scenario, ValkeyClusterHandle cluster, Pod pod) {
        String name = pod.getMetadata().getName();
        scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "exec",
                        name,
                        "-c",
                        "proxy",
                        "--",
                        "sh",
                        "-c",
                        "(sleep 2; echo >/scratch/crash) >/dev/null 2>&1 &");
        cluster.awaitMessage("container proxy has exited", LIMIT);
        Patience.until(LIMIT, "a crash loop of the sidecar of " + name, () -> {
            Pod now = cluster.pod(name);
            return !Readiness.isPodReady(now)
                    && now.getStatus().getInitContainerStatuses().getLast().getRestartCount() > 0;
        });
    }

    /** The sidecar exits for as long as a file is there, which outlasts its restarts. */
    private static String configWithSidecar(Scenario scenario) {
        String sidecars = """
            - name: proxy
              image: docker.io/valkey/valkey:%s
              command: [sh, -c, "until [ -e /scratch/crash ]; do sleep 1; done; exit 1"]
              resources: {cpu: 50m, memory: 32Mi}
              mounts: [{path: /scratch, scratch: 1Mi}]
            """.formatted(Scenario.SERVER_VERSION);
        return scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace(),
                Map.of(
                        "imageRef", scenario.image(Scenario.SERVER_VERSION),
                        "resources", Map.of("cpu", "100m", "memory", "128Mi"),
                        "sidecars", Serialization.unmarshal(sidecars, List.class)));
    }
}
