package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServedCertificate;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One secured cluster goes through all that depends on the version of Kubernetes: the installation, mounted users and
 * certificates, a resize, a failover and a drain. It runs on each version that is tested, under the policy in
 * {@code deploy/confinement.yaml}.
 */
@ScenarioTest
@DisturbsKubernetes
class TourIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final String SECRET = "shop-tls";

    /** On this minor version of Kubernetes, the operator talks to the servers through GLIDE. */
    private static final int WITH_GLIDE = 33;

    @Test
    void aSecuredClusterLosesNoWrite(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        try {
            scenario.bench().confinement().impose();
            tourWithItsTransport(scenario, folder);
        } finally {
            scenario.bench().confinement().lift();
        }
    }

    private static void tourWithItsTransport(Scenario scenario, Path folder)
            throws IOException, GeneralSecurityException {
        // The transports take turns, so that the tour runs with both and costs no further time.
        if (LocalCluster.minorVersion(scenario.bench().client()) != WITH_GLIDE) {
            tour(scenario, folder);
            return;
        }
        try {
            restartOperator(scenario, "glide");
            tour(scenario, folder);
            long process = scenario.bench().operator().processesOfOne().getFirst();
            assertThat(Files.readString(Path.of("/proc/" + process + "/maps"))).contains("libglide");
            assertThat(scenario.bench().log().lines())
                    .noneMatch(line -> line.says("GLIDE cannot be loaded, using sockets"));
        } finally {
            restartOperator(scenario, "");
        }
    }

    private static void restartOperator(Scenario scenario, String transport) {
        String patch = "{\"data\": {\"transport\": \"" + transport + "\"}}";
        scenario.bench()
                .kubectl()
                .run("-n", Operator.NAMESPACE, "patch", "configmap", "valkey-operator-config", "-p", patch);
        scenario.bench().operator().scale(0);
        scenario.bench().operator().scale(1);
    }

    private static void tour(Scenario scenario, Path folder) throws IOException, GeneralSecurityException {
        String host = "shop." + scenario.namespace() + ".svc.cluster.local";
        Authority authority = Authority.root(folder);
        TlsFiles first = authority.issue(host, YEAR);
        scenario.secret(SECRET, first.data(""));
        Door tester = Door.TESTER.over(Authority.trusting(first.authorities()));
        Door leaver = tester.as("leaver", "password of a former colleague");
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 2, 1));
        spec.put("tls", Map.of("secretRef", SECRET));
        spec.put("acl", List.of(tester.binding(scenario.fullRole(), "*"), leaver.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec).through(tester);
        scenario.check(cluster).settled(LIMIT);
        assertThat(cluster.addresses()).allMatch(leaver::opens).noneMatch(Door.TESTER::opens);
        Canaries canaries = cluster.writeCanaries();

        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("acl", List.of(tester.binding(scenario.fullRole(), "*"))));
            scenario.check(cluster).settled(LIMIT);
            assertThat(cluster.addresses()).noneMatch(leaver::opens);

            TlsFiles renewed = authority.issue(host, YEAR);
            scenario.secret(SECRET, renewed.data(""));
            ServedCertificate.await(scenario, cluster, renewed, renewed.authorities());

            addMemory(scenario, cluster);

            Pod primary = cluster.member(0, true);
            writer.excuse(primary);
            scenario.faults().kill(primary);
            scenario.check(cluster).replaced(primary, LIMIT);

            drain(scenario, cluster, cluster.member(1, true).getSpec().getNodeName());
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
    }

    /** Kubernetes resizes running pods since 1.33. Before that, the change becomes a rolling update. */
    private static void addMemory(Scenario scenario, ValkeyClusterHandle cluster) {
        Set<String> before = cluster.podNames();
        boolean inPlace = LocalCluster.minorVersion(scenario.bench().client()) >= 33;
        Quantity wanted = new Quantity("128Mi");
        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("resources", Map.of("memory", "128Mi")));
        Patience.until(
                LIMIT,
                "each pod to have " + wanted,
                () -> cluster.livePods().stream()
                        .allMatch(pod -> wanted.equals(inPlace ? Servers.memoryInForce(pod) : memoryLimit(pod))));
        scenario.check(cluster).settled(LIMIT);
        if (inPlace) {
            assertThat(cluster.podNames()).isEqualTo(before);
        } else {
            assertThat(cluster.podNames()).doesNotContainAnyElementsOf(before);
        }
    }

    private static Quantity memoryLimit(Pod pod) {
        return pod.getSpec()
                .getContainers()
                .getFirst()
                .getResources()
                .getLimits()
                .getOrDefault("memory", new Quantity("0"));
    }

    private static void drain(Scenario scenario, ValkeyClusterHandle cluster, String node) {
        try {
            scenario.bench()
                    .kubectl()
                    .run(
                            "drain",
                            node,
                            "--pod-selector=app.kubernetes.io/instance=shop",
                            "--delete-emptydir-data",
                            "--timeout=170s");
            scenario.check(cluster).settled(LIMIT);
            assertThat(cluster.livePods())
                    .noneMatch(pod -> pod.getSpec().getNodeName().equals(node));
        } finally {
            scenario.faults().cordon(node, false);
        }
    }
}
