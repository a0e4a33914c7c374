package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the platform tool of docs/dev/EMBEDDING.md in a process of its own, beside the operator. */
@ScenarioTest
@LeavesOperatorAlone
class ProvisionExampleIT {

    private static final String PROGRAM = "../examples/embedding/src/main/java/example/embedding/Provision.java";

    @Test
    void itCreatesAClusterAndPrintsItsMembers(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PROGRAM,
                        scenario.namespace(),
                        scenario.plainConfig())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .put("KUBECONFIG", scenario.bench().cluster().kubeconfig().toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(7, TimeUnit.MINUTES))
                    .as("the program ends")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }

        String printed = Files.readString(output);
        assertThat(process.exitValue()).as(printed).isZero();
        assertThat(scenario.handle("orders").podNames())
                .hasSize(4)
                .allSatisfy(pod -> assertThat(printed).containsPattern(pod + " of shard [01] is Active\n"));
    }
}
