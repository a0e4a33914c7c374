package com.gomomento.valkey.operator.harness.scenario.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Release;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's operator takes over the clusters, volumes and backups of commit f10367e5. */
@ScenarioTest
@DisturbsOperator
class FormatFiveIT {

    @Test
    void clustersVolumesAndBackupsOpenWhole(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        UpgradeFromRelease.check(Release.FORMAT_FIVE, scenario, folder, new DefaultReplicas(scenario, folder));
    }

    /**
     * That release's CRD gave a cluster no replica by default, and today's gives it one. The API server has stored the earlier default, so
     * a cluster must gain no pod, also when its manifest is applied again. It also stays open, while a new one is closed.
     */
    private static final class DefaultReplicas implements UpgradeFromRelease.Beside {

        private final Scenario scenario;
        private final Path folder;
        private final Map<String, Set<String>> pods = new HashMap<>();

        DefaultReplicas(Scenario scenario, Path folder) {
            this.scenario = scenario;
            this.folder = folder;
        }

        @Override
        public void before() throws IOException {
            applyAll("first");
            for (String name : List.of("applied", "server-side", "charted")) {
                scenario.handle(name).awaitState("Active", Claims.LIMIT);
                pods.put(name, scenario.handle(name).podNames());
            }
        }

        @Override
        public void after() throws IOException {
            applyAll("second");
            scenario.bench().kubectl().run("apply", "-f", write(folder, "new", "second"));

            scenario.handle("new").awaitState("Active", Claims.LIMIT);
            assertThat(scenario.handle("new").view().replicasPerShard()).isOne();
            pods.forEach((name, before) -> {
                ValkeyClusterHandle cluster = scenario.handle(name);
                assertThat(cluster.view().replicasPerShard()).as(name).isZero();
                cluster.awaitState("Active", Claims.LIMIT);
                assertThat(cluster.podNames()).hasSize(1).isEqualTo(before);
                assertThat(cluster.addresses()).allMatch(Door.OPEN::opens);
                new Backups(scenario).awaitAdvice(cluster, "set spec.authentication to Required to close it");
            });
            assertThat(scenario.handle("new").addresses()).hasSizeGreaterThan(1).noneMatch(Door.OPEN::opens);
        }

        /** The label differs in each round, because the tools send nothing for a manifest that has not changed. */
        private void applyAll(String round) throws IOException {
            Kubectl kubectl = scenario.bench().kubectl();
            kubectl.run("apply", "-f", write(folder, "applied", round));
            kubectl.run("apply", "--server-side", "-f", write(folder, "server-side", round));
            Path chart = folder.resolve("chart");
            write(Files.createDirectories(chart.resolve("templates")), "charted", round);
            Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
            String helm = Objects.requireNonNull(System.getenv("VALKEY_OPERATOR_IT_HELM"), "./dev test it sets it");
            HostCommand.run(
                    60,
                    List.of(helm, "upgrade", "--install", "shop", chart.toString(), "-n", scenario.namespace()),
                    "");
        }

        private String write(Path into, String name, String round) throws IOException {
            String manifest = """
                apiVersion: valkey.gomomento.com/v1alpha1
                kind: ValkeyCluster
                metadata: {name: %s, namespace: %s, labels: {round: %s}}
                spec: {configRef: %s, mode: Standalone}
                """.formatted(name, scenario.namespace(), round, scenario.plainConfig());
            return Files.writeString(into.resolve(name + ".yaml"), manifest).toString();
        }
    }
}
