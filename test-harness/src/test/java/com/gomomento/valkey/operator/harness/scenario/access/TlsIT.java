package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServedCertificate;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Clusters with TLS and users, as clients see them that verify names. */
@ScenarioTest
@LeavesOperatorAlone
class TlsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final String SECRET = "shop-tls";

    @TempDir
    private Path folder = Path.of(".");

    @Test
    void formsLateAndGoesThroughDayTwo(Scenario scenario) throws IOException, GeneralSecurityException {
        TlsFiles files = Authority.root(folder).intermediate().issue(host(scenario), YEAR);
        ValkeyClusterHandle cluster =
                create(scenario, "8.1.1", 1).through(Door.TESTER.over(Authority.trusting(files.authorities())));
        assertThat(cluster.awaitState("Invalid", LIMIT).message())
                .isEqualTo("TLS Secret \"shop-tls\" not found in namespace \"" + scenario.namespace() + "\"");
        assertThat(cluster.pods()).isEmpty();
        scenario.secret(SECRET, files.data(""));
        CommonChecks checks = scenario.check(cluster);
        checks.settled(LIMIT);
        assertThat(cluster.addresses()).noneMatch(Door.TESTER::opens);
        Canaries canaries = cluster.writeCanaries();

        scenario.secret(SECRET, Map.of("tls.crt", "rubbish"));
        cluster.awaitMessage("TLS Secret \"shop-tls\": tls.crt is not valid PEM", LIMIT);
        scenario.deleteSecret("shop-tls-mounted");
        Pod lost = cluster.member(0, true);
        scenario.faults().kill(lost);
        checks.replacedThough(lost, "Invalid", LIMIT);
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("TLS Secret validation failed, setting cluster Invalid")
                        && line.text().contains("tls.crt is not valid PEM"));
        scenario.secret(SECRET, files.data(""));

        // Servers before 9.0 move key by key, on connections of their own.
        cluster.patch(Map.of("shards", 2, "replicasPerShard", 0));
        checks.settled(LIMIT.multipliedBy(2));

        try (Writer writer = cluster.startWriter()) {
            scenario.change(
                    ValkeyKind.CONFIG,
                    scenario.namespace() + "-own",
                    Map.of("imageRef", scenario.image(Scenario.SERVER_VERSION)));
            Patience.until(
                    LIMIT,
                    "the upgrade",
                    () -> cluster.pods().stream()
                            .allMatch(pod -> pod.getSpec()
                                    .getContainers()
                                    .getFirst()
                                    .getImage()
                                    .endsWith(Scenario.SERVER_VERSION)));
            cluster.patch(Map.of("shards", 1));
            checks.settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
    }

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void renewalsAndNewCasBreakNoLink(String version, Scenario scenario) throws IOException, GeneralSecurityException {
        Authority old = Authority.root(folder.resolve("old"));
        TlsFiles first = old.issue(host(scenario), Duration.ofDays(29));
        TlsFiles renewed = old.issue("valkey", "RSA", Authority.extensions(host(scenario)), Duration.ZERO, YEAR);
        TlsFiles foreign = Authority.root(folder.resolve("new")).issue(host(scenario), YEAR);
        String both = first.authorities() + foreign.authorities();
        Door door = Door.TESTER.over(Authority.trusting(both));
        scenario.secret(SECRET, first.data(""));
        ValkeyClusterHandle cluster = create(scenario, version, 1).through(door);
        scenario.check(cluster).settled(LIMIT);
        assertThat(cluster.view().conditions()).contains("CertificateExpiringSoon=True");
        try (RespConnection held =
                RespConnection.open(cluster.member(0, true).getStatus().getPodIP(), door, LIMIT)) {
            // The first replica may have been moved away from its primary's Kubernetes node.
            List<String> syncs = syncs(held);
            for (TlsFiles next : List.of(
                    new TlsFiles(
                            renewed.certificate(), old.convert(renewed.key(), "-traditional"), renewed.authorities()),
                    new TlsFiles(foreign.certificate(), foreign.key(), both),
                    new TlsFiles(first.certificate(), first.key(), foreign.authorities() + first.authorities()),
                    first,
                    foreign)) {
                scenario.secret(SECRET, next.data(""));
                ServedCertificate.await(scenario, cluster, next, both);
            }
            assertThat(syncs(held))
                    .as("the replica has not connected again")
                    .isNotEmpty()
                    .isEqualTo(syncs);
        }
        assertThat(cluster.view().conditions()).contains("CertificateExpiringSoon=False");
        Pod lost = cluster.member(0, false);
        scenario.faults().kill(lost);
        scenario.check(cluster).replaced(lost, LIMIT);
        scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(3));
    }

    private static List<String> syncs(RespConnection primary) throws IOException {
        return primary.call("INFO", "stats")
                .text()
                .lines()
                .filter(line -> line.startsWith("sync_"))
                .toList();
    }

    @Test
    void clientCertificatesAndAnExpiry(Scenario scenario) throws IOException, GeneralSecurityException {
        Authority ca = Authority.root(folder);
        TlsFiles lasting = ca.issue(host(scenario), YEAR);
        scenario.secret(SECRET, lasting.data(""));
        ValkeyClusterHandle cluster = create(scenario, Scenario.SERVER_VERSION, 0);
        cluster.awaitState("Active", LIMIT);
        cluster.patch(Map.of("tls", Map.of("clientAuth", "required", "certificateUsers", true)));
        cluster.awaitState("Active", LIMIT);
        String address = cluster.addresses().getFirst();
        Door byCertificate = Door.OPEN.over(Authority.client(
                ca.issue("tester", Authority.P256, "extendedKeyUsage=clientAuth\n", Duration.ZERO, YEAR)));
        assertThat(Door.TESTER.over(Authority.trusting(lasting.authorities())).opens(address))
                .isFalse();
        try (RespConnection tester = RespConnection.open(address, byCertificate, LIMIT)) {
            assertThat(tester.call("ACL", "WHOAMI").text()).isEqualTo("tester");
            // It has to reach the pod before it expires, also on a busy machine.
            scenario.secret(
                    SECRET, ca.issue(host(scenario), Duration.ofSeconds(60)).data(""));
            assertThat(cluster.awaitMessage("expired at", LIMIT).conditions()).contains("CertificateExpiringSoon=True");
            // The operator has to get in anew, past a certificate that has expired.
            tester.call("CLIENT", "KILL", "USER", "_operator");
        }
        scenario.secret(SECRET, lasting.data(""));
        assertThat(cluster.awaitState("Active", LIMIT).conditions()).contains("CertificateExpiringSoon=False");
        assertThat(byCertificate.opens(address)).isTrue();
        assertThat(scenario.history().podNames()).hasSize(1);
    }

    private static ValkeyClusterHandle create(Scenario scenario, String version, int replicas) {
        Map<String, Object> spec = new HashMap<>(
                Manifests.cluster(scenario.config("own", scenario.image(version), Map.of()), 1, replicas));
        spec.put("tls", Map.of("secretRef", SECRET));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        return scenario.handle("shop").create(spec);
    }

    private static String host(Scenario scenario) {
        return "shop." + scenario.namespace() + ".svc.cluster.local";
    }
}
