package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the steps that release what Momento's operator has left. Its CRD and the names of its finalizers are made up. */
@ScenarioTest
@DisturbsKubernetes
class MomentoLeftoversIT {
    private static final String RECORDS = "valkeymeteringrecords.valkey.gomomento.com";
    private static final String FILES = "src/test/resources/v06/";

    @Test
    void recordsAreExportedAndNoFinalizerStays(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run(
                "apply",
                "-f",
                Path.of(FILES, "metering-crd.yaml").toAbsolutePath().toString());
        // kubectl wait fails at once while a CRD has no conditions yet.
        Patience.until(
                Duration.ofMinutes(1),
                "the CRD's conditions",
                () -> kubectl.run("get", "crd/" + RECORDS, "-o", "yaml").contains("NamesAccepted"));
        kubectl.run("wait", "--for=condition=Established", "crd/" + RECORDS);
        kubectl.run(
                "apply", "-f", Path.of(FILES, "leftovers.yaml").toAbsolutePath().toString());
        kubectl.run("delete", "valkeyimage/left-behind", "--wait=false");
        Reader reader = new Reader(scenario.bench().cluster(), folder);
        List<Pages.Block> blocks = Pages.section("docs/user/UPGRADING.md", "Remove Momento's finalizers");
        assertThat(blocks).hasSize(3);

        follow(reader, blocks.get(0));
        try (DirectoryStream<Path> exports = Files.newDirectoryStream(folder, "metering-*.yaml")) {
            assertThat(Files.readString(exports.iterator().next())).contains("gbHours: 17", "gbHours: 42");
        }

        follow(reader, blocks.get(1));
        assertThat(kubectl.run("get", RECORDS + "/shop-1", "-n", "valkey-operator", "-o", "yaml"))
                .contains("valkey.gomomento.com/release: \"true\"");

        // Nobody has acted on the annotation, as if their operator were gone.
        follow(reader, blocks.get(2));
        assertThat(kubectl.run("get", "crds,valkeyimages", "-o", "name")).doesNotContain(RECORDS, "left-behind");
    }

    private static void follow(Reader reader, Pages.Block block) throws IOException, InterruptedException {
        assertThat(reader.run(block, block.commands().lines().toList())).isEmpty();
    }
}
