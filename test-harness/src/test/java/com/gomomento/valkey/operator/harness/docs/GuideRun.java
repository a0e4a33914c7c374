package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs every command of the production guide. Only the namespace and the store's address differ from the given manifest. */
record GuideRun(Guide.Manifest manifest, Scenario scenario, Path folder) {
    static final String PAGE = "docs/user/PRODUCTION.md";
    static final String FILE = "deploy/samples/production.yaml";
    static final String CLUSTER = "shop-valkey";
    static final String SHARDED = "A sharded cluster";
    static final String QUEUE = "A job queue";

    /** Reads the guide's manifest as it is shipped. */
    static Guide.Manifest shipped() {
        return Guide.Manifest.parse(String.join("\n", Pages.lines(FILE)));
    }

    /** Reads the guide's manifest with the changes under a heading of the page. */
    static Guide.Manifest changed(String heading) {
        List<Pages.Block> changes = Pages.section(PAGE, heading);
        assertThat(changes).as(heading).isNotEmpty();
        return shipped().with(changes);
    }

    void follow() throws IOException, InterruptedException {
        scenario.bench()
                .kubectl()
                .run("apply", "-f", Pages.ROOT.resolve("deploy/catalog.yaml").toString());
        // The guide creates it.
        scenario.deleteNamespace(Duration.ofMinutes(2));
        // The timeline of a failure shows only clusters that have a handle.
        scenario.handle(CLUSTER);
        try (SeaweedFs store = Backups.s3Server(folder)) {
            writeFiles(store);
            try {
                runCommands();
                assertThat(store.keys(scenario.namespace() + "/" + CLUSTER + "/first/"))
                        .anyMatch(key -> key.endsWith(".rdb"));
                scenario.bench().operator().awaitRunning(2);
            } finally {
                // After a failure, the namespace stays for the timeline, and ends with the scenario.
                scenario.bench().operator().scale(1);
            }
        }
    }

    private void writeFiles(SeaweedFs store) throws IOException {
        manifest.spec("ValkeyCluster")
                .withObject("/backup/store/s3")
                .put("endpoint", store.endpoint())
                .put("bucket", SeaweedFs.BUCKET)
                .put("region", "us-east-1");
        Files.createDirectories(folder.resolve(FILE).getParent());
        Files.writeString(folder.resolve(FILE), here(manifest.json()));
        Files.write(
                folder.resolve("s3.env"),
                List.of("AWS_ACCESS_KEY_ID=" + SeaweedFs.ACCESS_KEY, "AWS_SECRET_ACCESS_KEY=" + SeaweedFs.SECRET_KEY));
    }

    private void runCommands() throws IOException, InterruptedException {
        Reader reader = new Reader(scenario.bench().cluster(), folder);
        for (Pages.Block block : Pages.blocks(PAGE)) {
            if (block.file().isPresent()) {
                Files.writeString(folder.resolve(block.file().get()), here(block.commands()));
            }
            List<String> commands =
                    Reader.commands(block).stream().map(this::here).toList();
            assertThat(reader.run(block, commands)).isEmpty();
        }
    }

    /** Replaces the namespace shop, with which the cluster's name begins, too. */
    private String here(String text) {
        return text.replaceAll("\\bshop\\b(?!-)", scenario.namespace());
    }
}
