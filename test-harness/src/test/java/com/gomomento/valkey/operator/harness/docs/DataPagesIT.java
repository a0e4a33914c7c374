package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the pages about backups, imports, volumes and turning TLS on. They need nothing of the other pages, so each runs in a namespace of its own. */
@ScenarioTest
@LeavesOperatorAlone
class DataPagesIT {
    private static final String BACKUP = "docs/user/BACKUP.md";
    private static final String IMPORT = "docs/user/IMPORT.md";
    private static final String VOLUMES = "docs/user/VOLUMES.md";
    private static final String TLS_SWITCH = "docs/user/TLS_SWITCH.md";
    static final Set<String> PAGES = Set.of(BACKUP, IMPORT, VOLUMES, TLS_SWITCH, KeptVolumePage.PAGE);

    @Test
    void theDisasterDrillWorks(Scenario scenario, @TempDir Path folder) throws IOException, InterruptedException {
        follow(BACKUP, scenario, folder);
    }

    @Test
    void anImportWorks(Scenario scenario, @TempDir Path folder) throws IOException, InterruptedException {
        Door door = new Door(Optional.of(new ServerView.Login("default", "PASSWORD")), Optional.empty());
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("acl", List.of(door.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle source = scenario.handle("redis").through(door).create(spec);
        source.awaitState("Active", Duration.ofMinutes(2));
        source.writeCanaries();

        follow(IMPORT, scenario, folder);

        scenario.handle("moved").canaries().assertAll();
    }

    @Test
    void tlsIsTurnedOnAndOffByImports(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 1));
        scenario.secret("orders", Map.of("password", "of orders"));
        spec.put("password", Map.of("secretRef", Map.of("name", "orders", "key", "password")));
        ValkeyClusterHandle orders = scenario.handle("orders")
                .through(Door.OPEN.as("default", "of orders"))
                .create(spec);
        orders.awaitState("Active", Duration.ofMinutes(2));
        orders.writeCanaries();

        follow(TLS_SWITCH, scenario, folder);

        scenario.handle("orders-plain").canaries().assertAll();
    }

    @Test
    void aKeyOutlivesItsPodAndItsCluster(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        follow(VOLUMES, scenario, folder);
    }

    private static void follow(String page, Scenario scenario, Path folder) throws IOException, InterruptedException {
        Reader reader = new Reader(scenario.bench().cluster(), folder);
        int run = 0;
        for (Pages.Block block : Pages.blocks(page)) {
            if (block.file().isPresent()) {
                Files.writeString(folder.resolve(block.file().get()), here(block.commands(), scenario));
            }
            List<String> commands = Reader.commands(block).stream()
                    .map(command -> here(command, scenario))
                    .toList();
            assertThat(reader.run(block, commands)).isEmpty();
            run += commands.size();
        }
        assertThat(run).as("commands that were run").isGreaterThan(5);
    }

    private static String here(String text, Scenario scenario) {
        return text.replace("default", scenario.namespace())
                .replace("configRef: small", "configRef: " + scenario.plainConfig());
    }
}
