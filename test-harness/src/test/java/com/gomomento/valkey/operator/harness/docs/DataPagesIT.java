package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Binding;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the pages that copy a running server, each in a namespace of its own, and looks for the source's keys at the end. */
@ScenarioTest
@LeavesOperatorAlone
class DataPagesIT {
    static final String TLS_SWITCH = "docs/user/TLS_SWITCH.md";

    private static final Duration FORMED = Duration.ofMinutes(2);

    @Test
    void anImportWorks(Scenario scenario, @TempDir Path folder) throws IOException, InterruptedException {
        Door door = Door.OPEN.as("default", "PASSWORD");
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("acl", List.of(door.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle source = scenario.handle("redis").through(door).create(spec);
        source.awaitState("Active", FORMED);
        source.writeCanaries();

        follow(Pages.section(MigrateIT.PAGE, "From a running Redis"), catalogConfig(scenario), scenario, folder);

        asApplication("moved", scenario).canaries().assertAll();
    }

    @Test
    void importsTurnTlsOnAndOffAndGoToShards(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        String config = catalogConfig(scenario);
        Path shop = Files.writeString(
                folder.resolve("shop.yaml"), here(Pages.oneObject().commands(), config, scenario));
        scenario.bench().kubectl().run("apply", "-n", scenario.namespace(), "-f", shop.toString());
        scenario.handle("shop-valkey").awaitState("Active", FORMED);
        asApplication("shop-valkey", scenario).writeCanaries();

        Binding old = new Binding(scenario, "shop-valkey");
        String password = old.value("password");
        String role = Stream.of(Files.readString(Pages.ROOT.resolve("deploy/catalog.yaml"))
                        .split("\n---\n"))
                .filter(object -> object.contains("name: import-source\n"))
                .findFirst()
                .orElseThrow();
        Path roleFile = Files.writeString(folder.resolve("role.yaml"), here(role, config, scenario));
        scenario.bench().kubectl().run("apply", "-f", roleFile.toString());

        follow(Pages.blocks(TLS_SWITCH), config, scenario, folder);

        scenario.bench().kubectl().run("delete", "-f", roleFile.toString());
        assertThat(new Binding(scenario, "shop-sharded").value("password")).isEqualTo(password);

        asApplication("shop-sharded", scenario).canaries().assertAll();
    }

    /** Stands for the catalog's ValkeyConfig. A default would also reach the scenarios that run beside this one. */
    private static String catalogConfig(Scenario scenario) {
        return scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-catalog",
                Map.of(
                        "baseRef",
                        scenario.plainConfig(),
                        "authentication",
                        "Required",
                        "overrides",
                        Map.of("maxCpu", "1", "maxMemory", "1Gi")));
    }

    private static ValkeyClusterHandle asApplication(String cluster, Scenario scenario) {
        String password = scenario.bench()
                .client()
                .secrets()
                .inNamespace(scenario.namespace())
                .withName(cluster + "-app")
                .require()
                .getData()
                .getOrDefault("password", "");
        return scenario.handle(cluster)
                .through(Door.OPEN.as(
                        "default", new String(Base64.getDecoder().decode(password), StandardCharsets.UTF_8)));
    }

    private static void follow(List<Pages.Block> blocks, String config, Scenario scenario, Path folder)
            throws IOException, InterruptedException {
        Reader reader = new Reader(scenario.bench().cluster(), folder);
        int run = 0;
        for (Pages.Block block : blocks) {
            if (block.file().isPresent()) {
                Files.writeString(folder.resolve(block.file().get()), here(block.commands(), config, scenario));
            }
            List<String> commands = Reader.commands(block).stream()
                    .map(command -> here(command, config, scenario))
                    .toList();
            String shown = Pages.output(block)
                    .map(output -> here(output.commands(), config, scenario))
                    .orElse("");
            assertThat(reader.run(block, commands, shown)).isEmpty();
            run += commands.size();
        }
        assertThat(run).as("commands that were run").isGreaterThan(5);
    }

    private static String here(String text, String config, Scenario scenario) {
        return text.replaceAll("(?<=namespace: |-n |\\.)default\\b", scenario.namespace())
                .replace("import-source", scenario.namespace() + "-import-source")
                .replaceAll("(?s)(kind: ValkeyCluster\n.*?\nspec:\n)", "$1  configRef: " + config + "\n");
    }
}
