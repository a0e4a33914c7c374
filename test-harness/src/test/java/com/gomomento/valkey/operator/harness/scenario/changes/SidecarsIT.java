package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One server with a volume, and a sidecar that ignores SIGTERM, crashes, is refused, and can't start. */
@ScenarioTest
@LeavesOperatorAlone
class SidecarsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void aSidecarRunsBesideTheServerAndNeverKeepsItDown(Scenario scenario) {
        scenario.secret("login", Map.of("token", "of-the-shipper"));
        Map<String, Object> settings = new HashMap<>(sidecars("sh", "256Mi"));
        settings.put("imageRef", scenario.image(Scenario.SERVER_VERSION));
        settings.put("resources", Map.of("cpu", "250m", "memory", "128Mi"));
        String config = scenario.make(ValkeyKind.CONFIG, scenario.namespace(), settings);
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(config, 1, 0));
        spec.put("storage", Map.of("size", "1Gi", "fsync", "Always"));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec);
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        Pod first = cluster.member(0, true);
        assertThat(first.getStatus().getQosClass()).isEqualTo("Guaranteed");
        assertThat(run(scenario, first, "shipper", "echo $SOURCE; cat /login/token; valkey-cli ping"))
                .contains("pod-" + first.getMetadata().getName(), "of-the-shipper", "PONG");
        String listSecrets = "ls /proc/[0-9]*/root" + ServerConfig.ACCESS_DIR + " || true";
        assertThat(run(scenario, first, "valkey", listSecrets)).contains("users.acl");
        assertThat(run(scenario, first, "shipper", listSecrets)).doesNotContain("users.acl");

        // From now on, Kubernetes refuses the sidecar.
        scenario.faults().limitMemory("200Mi");
        scenario.faults().kill(first);
        Patience.until(
                LIMIT,
                "the end of the dead server's pod",
                () -> !cluster.podNames().contains(first.getMetadata().getName()));
        Patience.until(
                LIMIT,
                "a server without the sidecar",
                () -> cluster.slotCounts().contains(SlotSet.COUNT));
        cluster.awaitMessage("maximum memory usage per Container", LIMIT);
        Pod bare = cluster.member(0, true);
        assertThat(bare.getSpec().getInitContainers())
                .noneMatch(container -> container.getName().equals("shipper"));

        scenario.change(ValkeyKind.CONFIG, config, sidecars("no-such-program", "64Mi"));
        cluster.awaitMessage("container shipper", LIMIT);
        scenario.change(ValkeyKind.CONFIG, config, sidecars("sh", "64Mi"));
        scenario.check(cluster).replaced(bare, LIMIT);

        Pod last = cluster.member(0, true);
        run(scenario, last, "shipper", "(sleep 2; echo >/scratch/crash) >/dev/null 2>&1 &");
        cluster.awaitMessage("restarted a sidecar: container shipper has exited", LIMIT);
        Patience.until(
                LIMIT,
                "a restart of the sidecar",
                () -> cluster.pod(last.getMetadata().getName())
                                .getStatus()
                                .getInitContainerStatuses()
                                .getLast()
                                .getRestartCount()
                        > 0);
        canaries.assertAll();
        assertThat(cluster.podNames()).containsExactly(last.getMetadata().getName());
    }

    private static Map<String, Object> sidecars(String program, String memory) {
        String list = """
            - name: shipper
              image: docker.io/valkey/valkey:%s
              command: [%s, -c]
              args: ["trap '' TERM; until [ -e /scratch/crash ]; do sleep 1; done; exit 1"]
              env: [{name: SOURCE, value: pod-$(POD_NAME)}]
              ports: [{name: shipper, containerPort: 7000}]
              resources: {memory: %s}
              mounts: [{path: /login, secret: login}, {path: /settings, configMap: missing}, {path: /scratch, scratch: 1Mi}]
            """.formatted(Scenario.SERVER_VERSION, program, memory);
        return Map.of("sidecars", Serialization.unmarshal(list, List.class));
    }

    private static String run(Scenario scenario, Pod pod, String container, String script) {
        return scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "exec",
                        pod.getMetadata().getName(),
                        "-c",
                        container,
                        "--",
                        "sh",
                        "-c",
                        script);
    }
}
