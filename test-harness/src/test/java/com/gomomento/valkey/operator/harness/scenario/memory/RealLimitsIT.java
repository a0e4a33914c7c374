package com.gomomento.valkey.operator.harness.scenario.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pods get other limits than their ValkeyConfig says: from a LimitRange, or from an admission policy. */
@ScenarioTest
@LeavesOperatorAlone
class RealLimitsIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final long MIB = 1 << 20;
    private static final String VALUE = "x".repeat(10_000);

    private static final String LIMIT_RANGE = """
            apiVersion: v1
            kind: LimitRange
            metadata: {name: defaults, namespace: NAME}
            spec:
              limits: [{type: Container, default: {cpu: 300m, memory: 128Mi}}]
            """;

    private static final String POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules:
                  - {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}
                  - {apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [pods/resize]}
              reinvocationPolicy: Never
              mutations:
                - patchType: JSONPatch
                  jsonPatch:
                    expression: >-
                      ['requests', 'limits'].map(part,
                      JSONPatch{op: 'add', path: '/spec/containers/0/resources/' + part + '/memory', value: '64Mi'})
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: NAME}
            spec: {policyName: NAME}
            """;

    @Test
    void aCacheUnderALimitRangeEvictsKeysAndNoPodIsKilled(Scenario scenario, @TempDir Path folder) throws IOException {
        Manifests.apply("rules", LIMIT_RANGE, scenario, folder);
        ValkeyClusterHandle cluster = form(scenario, 1, Map.of("valkey", Map.of("maxmemory-policy", "allkeys-lru")));
        Set<String> pods = cluster.podNames();

        long keys = write(cluster.member(0, true), 20_000);

        assertThat(keys).as("keys left of 200 MB").isBetween(6_000L, 9_400L);
        scenario.check(cluster).settled(LIMIT);
        assertThat(cluster.podNames()).isEqualTo(pods);
        assertThat(cluster.pods()).allMatch(pod -> maxmemory(pod) == 128 * MIB / 100 * 70);
        assertThat(cluster.view().conditions()).doesNotContain("OutOfMemory=True", "NeedsAttention=True");
        assertThat(condition("ResourcesDiffer", cluster, scenario))
                .contains("cpu 300m, memory 128 MiB", "its maxmemory is 90 MiB");
    }

    @Test
    void aPolicyThatOverrulesEverySizeLowersMaxmemoryAndCausesOneRollingUpdate(Scenario scenario, @TempDir Path folder)
            throws IOException {
        String policy = Manifests.apply("rules", POLICY, scenario, folder);
        try {
            // The API server takes up policies once a second.
            Patience.pause(Duration.ofSeconds(3));
            ValkeyClusterHandle cluster = form(
                    scenario,
                    0,
                    Map.of(
                            "resources", Map.of("cpu", "300m", "memory", "128Mi"),
                            "valkey", Map.of("maxmemory", "90mb", "maxmemory-policy", "allkeys-lru")));
            Pod first = cluster.member(0, true);
            assertThat(maxmemory(first)).isEqualTo(MemoryBudget.safeMaxmemory(64 * MIB));
            assertThat(condition("MemoryAtRisk", cluster, scenario))
                    .contains("maxmemory is 90 MiB", "so the operator lowers it to 45 MiB");
            long keys = write(first, 2_000);

            wantMemory("192Mi", scenario);
            scenario.check(cluster).replaced(first, LIMIT);
            scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(6));

            assertThat(scenario.history().podNames()).hasSize(2);
            assertThat(scenario.operatorLines())
                    .filteredOn(line -> line.says("resizing Pod in place"))
                    .hasSize(3);
            assertThat(write(cluster.member(0, true), 0)).isEqualTo(keys);
            assertThat(write(cluster.member(0, true), 10_000))
                    .as("keys left of 100 MB")
                    .isBetween(3_000L, 4_700L);
        } finally {
            scenario.bench().kubectl().run("delete", "-f", policy);
        }
    }

    private static ValkeyClusterHandle form(Scenario scenario, int replicas, Map<String, Object> config) {
        Map<String, Object> spec = new TreeMap<>(config);
        spec.put("imageRef", scenario.image(Scenario.SERVER_VERSION));
        ValkeyClusterHandle cluster = scenario.handle("cache")
                .create(Manifests.cluster(scenario.make(ValkeyKind.CONFIG, scenario.namespace(), spec), 1, replicas));
        scenario.check(cluster).settled(LIMIT);
        return cluster;
    }

    private static void wantMemory(String memory, Scenario scenario) {
        scenario.change(ValkeyKind.CONFIG, scenario.namespace(), Map.of("resources", Map.of("memory", memory)));
    }

    /** Writes values of 10 KB, and returns how many keys the server has then. */
    private static long write(Pod primary, int values) throws IOException {
        try (RespConnection connection = RespConnection.open(primary.getStatus().getPodIP(), ANSWER)) {
            for (int first = 0; first < values; first += 100) {
                assertThat(connection.pipeline(IntStream.range(first, first + 100)
                                .mapToObj(key -> List.of("SET", "key:" + key, VALUE))
                                .toList()))
                        .allMatch(reply -> reply.text().equals("OK"));
            }
            return Long.parseLong(connection.call("DBSIZE").text());
        }
    }

    private static long maxmemory(Pod pod) {
        return Long.parseLong(Servers.directive(pod, "maxmemory"));
    }

    private static String condition(String type, ValkeyClusterHandle cluster, Scenario scenario) {
        String message = "jsonpath={.status.conditions[?(@.type=='" + type + "')].message}";
        return scenario.bench()
                .kubectl()
                .run("get", "valkeycluster", cluster.name(), "-n", cluster.namespace(), "-o", message);
    }
}
