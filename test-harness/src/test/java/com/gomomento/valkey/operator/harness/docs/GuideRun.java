package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Runs every command of a production guide. Only the namespace and the store's address differ from what is shipped. */
record GuideRun(Guide guide, Scenario scenario, Path folder) {
    private static final String RIGHTS = "deploy/monitoring/rights.yaml";

    void follow() throws IOException, InterruptedException {
        // The guide creates it.
        scenario.deleteNamespace(Duration.ofMinutes(2));
        // The timeline of a failure shows only clusters that have a handle.
        scenario.handle(guide.cluster);
        try (SeaweedFs store = Backups.s3Server(folder)) {
            writeFiles(store);
            try {
                runCommands();
                assertThat(store.keys(scenario.namespace() + "/" + guide.cluster + "/first/"))
                        .anyMatch(key -> key.endsWith(".rdb"));
                scenario.bench().operator().awaitRunning(2);
            } finally {
                cleanUp();
            }
        }
    }

    private void writeFiles(SeaweedFs store) throws IOException {
        for (String file : List.of(Guide.ROLES, RIGHTS)) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.copy(Pages.ROOT.resolve(file), folder.resolve(file));
        }
        Guide.Manifest manifest = guide.manifest(scenario.namespace(), guide.cluster);
        manifest.spec("ValkeyCluster")
                .withObject("/backup/store/s3")
                .put("endpoint", store.endpoint())
                .put("bucket", SeaweedFs.BUCKET)
                .put("region", "us-east-1");
        Files.write(
                folder.resolve(guide.file),
                manifest.objects().stream().map(Serialization::asJson).toList());
        Files.write(
                folder.resolve("s3.env"),
                List.of("AWS_ACCESS_KEY_ID=" + SeaweedFs.ACCESS_KEY, "AWS_SECRET_ACCESS_KEY=" + SeaweedFs.SECRET_KEY));
    }

    private void runCommands() throws IOException, InterruptedException {
        Reader reader = new Reader(scenario.bench().cluster(), folder);
        for (Pages.Block block : Pages.blocks(guide.page)) {
            if (block.file().isPresent()) {
                Files.writeString(folder.resolve(block.file().get()), here(block.commands()));
            }
            List<String> commands =
                    Reader.commands(block).stream().map(this::here).toList();
            assertThat(reader.run(block, commands)).isEmpty();
        }
    }

    private String here(String text) {
        return text.replace(guide.namespace, scenario.namespace());
    }

    /** After a failure, the namespace stays for the timeline, and ends with the scenario. */
    private void cleanUp() {
        scenario.bench().operator().scale(1);
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run("delete", "--ignore-not-found", "-f", folder.resolve(RIGHTS).toString());
        for (String kind : List.of("ValkeyConfig", "ValkeyImage", "ValkeyRole")) {
            for (JsonNode object : guide.manifest().all(kind)) {
                String name = object.at("/metadata/name").asString();
                kubectl.run("delete", "--ignore-not-found", kind, here(name));
            }
        }
    }
}
