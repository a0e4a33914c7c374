package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spring Cloud Bindings reads other keys than the Service Binding specification names. Without them, it sends the password without TLS. */
@ScenarioTest
@LeavesOperatorAlone
class SpringBindingIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    @ParameterizedTest(name = "{0}, TLS {1}")
    @CsvSource({"Standalone, false", "Standalone, true", "Cluster, false", "Cluster, true"})
    void anApplicationNeedsOnlyTheBinding(String mode, boolean tls, Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        scenario.secret("own", Map.of("password", "p@ss:w/rd?#%41+"));
        Map<String, Object> spec =
                new HashMap<>(Manifests.cluster(scenario.plainConfig(), mode.equals("Cluster") ? 2 : 1, 0));
        spec.putAll(Map.of("mode", mode, "password", Map.of("secretRef", Map.of("name", "own"))));
        if (tls) {
            String domain = scenario.namespace() + ".svc.cluster.local";
            String names = Authority.extensions("shop." + domain, "*." + domain);
            scenario.secret(
                    "shop-tls",
                    Authority.root(folder)
                            .issue("valkey", Authority.P256, names, Duration.ZERO, Duration.ofDays(90))
                            .data(""));
            spec.put("tls", Map.of("secretRef", "shop-tls"));
        }
        scenario.handle("shop").create(spec).awaitState("Active", LIMIT);
        Path binding = project(scenario, folder.resolve("bindings/valkey"));

        if (!tls) {
            assertThat(run(binding)).contains("read 20 keys");
        } else if (mode.equals("Standalone")) {
            // An application whose JVM trusts the CA sets no property of Spring. It would not start with the key ssl.
            assertThat(run(
                            binding,
                            "-Djavax.net.ssl.trustStore=" + trustStore(binding, folder),
                            "-Djavax.net.ssl.trustStorePassword=public"))
                    .contains("read 20 keys");
        }
        if (tls) {
            assertThat(
                            run(
                                    binding,
                                    "-Dspring.data.redis.ssl.bundle=valkey",
                                    "-Dspring.ssl.bundle.pem.valkey.truststore.certificate=${k8s.bindings.valkey.certificates}"))
                    .contains("read 20 keys");
        }
    }

    /** Does what a Service Binding controller does, with the rights that its aggregated role gets. */
    private static Path project(Scenario scenario, Path binding) throws IOException {
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        String role = kubectl.run(
                "get",
                "clusterrole",
                "-l",
                "servicebinding.io/controller=true",
                "-o",
                "jsonpath={.items[0].metadata.name}");
        kubectl.run("-n", namespace, "create", "rolebinding", "binder", "--clusterrole=" + role, "--user=binder");
        String name = kubectl.run(
                "-n",
                namespace,
                "--as=binder",
                "get",
                "valkeyclusters",
                "-o",
                "jsonpath={.items[0].status.binding.name}");
        Map<String, String> data = scenario.bench()
                .client()
                .secrets()
                .inNamespace(namespace)
                .withName(name)
                .require()
                .getData();
        Files.createDirectories(binding);
        for (Map.Entry<String, String> entry : data.entrySet()) {
            Files.write(binding.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
        }
        return binding;
    }

    private static Path trustStore(Path binding, Path folder) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                Authority.read(Files.readString(binding.resolve("certificates")))
                        .getFirst());
        Path file = folder.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "public".toCharArray());
        }
        return file;
    }

    private static String run(Path binding, String... properties) {
        String libraries = Objects.requireNonNull(
                System.getenv("VALKEY_OPERATOR_IT_SPRING_BINDINGS"), "./dev test fetches the libraries");
        List<String> command = new ArrayList<>(List.of(
                "env",
                "SERVICE_BINDING_ROOT=" + binding.getParent(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                libraries + "/*"));
        command.addAll(List.of(properties));
        command.add("clients/bindings/BoundApplication.java");
        return HostCommand.run(300, command, "");
    }
}
