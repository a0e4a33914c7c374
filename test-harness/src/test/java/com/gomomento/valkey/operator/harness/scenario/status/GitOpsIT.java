package com.gomomento.valkey.operator.harness.scenario.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tools such as Helm and Flux apply objects in any order and on the server's side, and give up when they see the condition Stalled. */
@ScenarioTest
@LeavesOperatorAlone
class GitOpsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void eachObjectMayComeAfterTheCluster(Scenario scenario, @TempDir Path folder) throws IOException {
        String late = scenario.namespace() + "-late";
        ValkeyClusterHandle cluster = apply(scenario, folder, """
                configRef: NAME-late, replicasPerShard: 0, serviceAccountName: late, tls: {secretRef: certificate},
                password: {secretRef: {name: login}}, acl: [{username: jobs, noPassword: true, permissions: [{roleRef: NAME-late}]}]
                """);

        cluster.awaitInvalid("ValkeyConfig", LIMIT);
        assertThat(cluster.view().conditions()).contains("Stalled=False");
        scenario.make(ValkeyKind.CONFIG, late, Manifests.config(late, Map.of()));
        cluster.awaitInvalid("ValkeyImage", LIMIT);
        scenario.make(ValkeyKind.IMAGE, late, Manifests.image(Scenario.SERVER_VERSION));
        cluster.awaitInvalid("ValkeyRole", LIMIT);
        scenario.make(ValkeyKind.ROLE, late, Map.of("categories", List.of(Map.of("name", "read", "access", "allow"))));
        cluster.awaitInvalid("login", LIMIT);
        scenario.secret("login", Map.of("other-key", "not the one"));
        cluster.awaitInvalid("other-key", LIMIT);
        scenario.secret("login", Map.of("password", "delivered-late"));
        cluster.awaitInvalid("certificate", LIMIT);
        String domain = scenario.namespace() + ".svc.cluster.local";
        String names = Authority.extensions("shop." + domain, "shop-primary." + domain, "shop-replicas." + domain);
        scenario.secret(
                "certificate",
                Authority.root(folder)
                        .issue("valkey", Authority.P256, names, Duration.ZERO, Duration.ofDays(90))
                        .data(""));
        cluster.awaitMessage("serviceaccount", LIMIT);
        scenario.bench().kubectl().run("-n", scenario.namespace(), "create", "serviceaccount", "late");
        cluster.awaitState("Active", LIMIT);

        assertThat(scenario.history().statuses("shop"))
                .flatMap(ClusterView::conditions)
                .doesNotContain("Stalled=True");
    }

    /** Kubernetes stores a null in place of {@code {}} here. The other user would otherwise switch the user default off. */
    @Test
    void thePasswordStaysWhenItsLastOptionGoes(Scenario scenario, @TempDir Path folder) throws IOException {
        String rest = "configRef: " + scenario.plainConfig()
                + ", replicasPerShard: 0, acl: [{username: jobs, noPassword: true}], ";
        ValkeyClusterHandle cluster = apply(scenario, folder, rest + "password: {gracePeriodSeconds: 0}");
        cluster.awaitState("Active", LIMIT);
        String template = "-o=go-template={{.data.password | base64decode}}";
        String[] get = {"-n", scenario.namespace(), "get", "secret/shop-app", template};
        String password = scenario.bench().kubectl().run(get).strip();

        // The second apply turns the null into {}.
        for (String again : List.of("password: {}", "password: {}", "password: {gracePeriodSeconds: 0}")) {
            apply(scenario, folder, rest + again);
            Patience.until(LIMIT, "the new spec", () -> {
                ClusterView view = cluster.view();
                return view.state().equals("Active") && view.observedGeneration() == view.generation();
            });

            assertThat(scenario.bench().kubectl().run(get).strip()).isEqualTo(password);
            assertThat(cluster.addresses())
                    .hasSize(1)
                    .allMatch(Door.OPEN.as("default", password)::opens)
                    .noneMatch(Door.OPEN::opens);
        }
    }

    private static ValkeyClusterHandle apply(Scenario scenario, Path folder, String fields) throws IOException {
        String manifest = "{apiVersion: " + ValkeyKind.API_VERSION + ", kind: ValkeyCluster,"
                + " metadata: {name: shop, namespace: NAME}, spec: {mode: Standalone, " + fields + "}}";
        Path file = Files.writeString(
                folder.resolve("shop.yaml"), "---\n" + Manifests.forThisKubernetes(manifest, scenario));
        scenario.bench().kubectl().run("apply", "--server-side", "-f", file.toString());
        return scenario.handle("shop");
    }
}
