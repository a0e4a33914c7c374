package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator of format 1, built from this repository's history, forms a cluster. Today's takes it over as it is. */
@ScenarioTest
@DisturbsOperator
class FormatOneIT {
    private static final String COMMIT = "25bd4fb";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String BIN = System.getProperty("java.home") + "/bin/";

    @Test
    void noPodIsReplacedAndUsersGoLive(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        ProcessBuilder earlier = build(folder);
        Door leaked = Door.OPEN.as("leaked", "a password that got out");
        Map<String, Object> tester = Door.TESTER.binding(scenario.fullRole(), "*");
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 2, 1));
        spec.put("acl", List.of(tester, leaked.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle cluster = scenario.handle("shop").through(Door.TESTER);
        scenario.bench().operator().scale(0);
        Process old = earlier.start();
        try {
            scenario.check(cluster.create(spec)).settled(LIMIT);
            Canaries canaries = cluster.writeCanaries();
            try (RespConnection held = RespConnection.open(cluster.addresses().getFirst(), Door.TESTER, LIMIT)) {
                old.destroyForcibly().waitFor();
                cluster.patch(Map.of("acl", List.of(tester)));
                scenario.bench().operator().scale(1);
                scenario.check(cluster).settled(LIMIT);
                assertThat(held.call("PING").text()).isEqualTo("PONG");
            }
            assertThat(cluster.addresses()).noneMatch(leaked::opens);
            assertThat(scenario.history().podNames()).hasSize(4);
            canaries.assertAll();
        } finally {
            old.destroyForcibly();
            scenario.bench().operator().scale(1);
        }
    }

    private static ProcessBuilder build(Path folder) {
        String libraries = Arrays.stream(System.getProperty("java.class.path").split(":"))
                .filter(entry -> !entry.contains("/target/"))
                .collect(Collectors.joining(":"));
        HostCommand.run(240, List.of("bash", "-ec", """
    git -C .. archive "$1" {core,logging,valkey-adapter,k8s-adapter,operator-app}/src/main | tar -x -C "$0"
    cd "$0"
    "$2" -J-XX:TieredStopAtLevel=1 -proc:none -cp "$3" -d classes $(find . -name '*.java')
    """, folder.toString(), COMMIT, BIN + "javac", libraries), "");
        return new ProcessBuilder(
                        BIN + "java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        folder.resolve("classes") + ":" + libraries,
                        "com.gomomento.valkey.operator.app.Main")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
    }
}
