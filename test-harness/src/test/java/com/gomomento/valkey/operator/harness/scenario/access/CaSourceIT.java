package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A TLS Secret without {@code ca.crt}, and CAs that trust-manager would keep in a ConfigMap beside all public ones. */
@ScenarioTest
@LeavesOperatorAlone
class CaSourceIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration DAY = Duration.ofDays(1);

    @Test
    void casAreFollowedInTheirOwnObjects(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        String domain = scenario.namespace() + ".svc.cluster.local";
        String names = "subjectAltName=DNS:*." + domain + ",DNS:*.shop." + domain + "\n";
        String publicCas = Files.readString(Path.of("/etc/ssl/certs/ca-certificates.crt"));
        TlsFiles first = Authority.root(folder.resolve("first"))
                .intermediate()
                .issue("valkey", Authority.P256, names + "extendedKeyUsage=serverAuth\n", Duration.ZERO, DAY);
        TlsFiles second = Authority.root(folder.resolve("second"))
                .issue("valkey", Authority.P256, names, Duration.ZERO, DAY.multipliedBy(90));
        TlsFiles ofClient = Authority.root(folder.resolve("clients"))
                .issue("app", Authority.P256, "extendedKeyUsage=clientAuth\n", Duration.ZERO, DAY);
        String both = first.authorities() + second.authorities();
        Door anybody = Door.OPEN.over(Authority.trusting(both));
        Door client = Door.OPEN.over(Authority.client(new TlsFiles(ofClient.certificate(), ofClient.key(), both)));

        scenario.secret("tls", Map.of("tls.crt", first.certificate(), "tls.key", first.key()));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 1));
        spec.put("mode", "Standalone");
        spec.put("tls", Map.of("secretRef", "tls", "caConfigMapRef", Map.of("name", "trust", "key", "bundle.pem")));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec);
        cluster.awaitMessage("ConfigMap \"trust\" of spec.tls.caConfigMapRef not found", LIMIT);
        bundle(scenario, publicCas + first.authorities());
        assertThat(cluster.awaitState("Active", LIMIT).conditions()).contains("CertificateExpiringSoon=True");
        awaitPublished(scenario, first);

        // Servers that asked for certificates would refuse those of each other and of the operator.
        cluster.patch(Map.of("tls", Map.of("clientAuth", "required")));
        cluster.awaitMessage("lacks the extended key usage clientAuth", LIMIT);
        assertThat(cluster.addresses()).hasSize(2).allMatch(anybody::opens);

        scenario.secret("tls", Map.of("tls.crt", second.certificate(), "tls.key", second.key()));
        cluster.awaitMessage("neither has the CA \"CN=second\"", LIMIT);
        bundle(scenario, publicCas + second.authorities() + ofClient.authorities());
        cluster.awaitState("Active", LIMIT);
        awaitPublished(scenario, second);
        assertThat(cluster.addresses()).allMatch(client::opens).noneMatch(anybody::opens);

        scenario.secret("root", Map.of("ca.crt", second.authorities()));
        Map<String, Object> tls = new HashMap<>(Map.of("caSecretRef", Map.of("name", "root")));
        tls.put("caConfigMapRef", null);
        cluster.patch(Map.of("tls", tls));
        cluster.awaitState("Active", LIMIT);
        assertThat(cluster.addresses()).noneMatch(client::opens);
        scenario.secret("root", Map.of("ca.crt", second.authorities() + ofClient.authorities()));
        Patience.until(
                LIMIT,
                "the clients' CA to count again",
                () -> cluster.addresses().stream().allMatch(client::opens));
        assertThat(scenario.history().podNames()).hasSize(2);
    }

    private static void bundle(Scenario scenario, String authorities) {
        scenario.bench()
                .client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(scenario.namespace())
                        .withName("trust")
                        .endMetadata()
                        .addToData("bundle.pem", authorities)
                        .build())
                .serverSideApply();
    }

    /** Applications get only the servers' root, and alerts get the times of the certificate. */
    private static void awaitPublished(Scenario scenario, TlsFiles files) throws CertificateException {
        X509Certificate own = Authority.read(files.certificate()).getFirst();
        String times = own.getNotBefore().toInstant() + " " + own.getNotAfter().toInstant();
        Patience.until(
                LIMIT,
                "the root for clients, and the times " + times,
                () -> get(scenario, "configmap/shop-connection", "{.data.ca\\.crt}")
                                .equals(files.authorities().strip())
                        && get(
                                        scenario,
                                        "valkeycluster/shop",
                                        "{.status.certificate.notBefore} {.status.certificate.notAfter}")
                                .equals(times));
    }

    private static String get(Scenario scenario, String object, String path) {
        return scenario.bench()
                .kubectl()
                .run("get", object, "-n", scenario.namespace(), "-o", "jsonpath=" + path)
                .strip();
    }
}
