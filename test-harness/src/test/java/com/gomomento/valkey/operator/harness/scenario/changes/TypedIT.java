package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Edits, one after the other, on a running cluster. The last one replaces the pods, which have to start with all the others. */
@ScenarioTest
@LeavesOperatorAlone
class TypedIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void eachDoesWhatWasMeantOrIsRefusedInASentence(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Canaries canaries = cluster.writeCanaries();
        Kubectl kubectl = scenario.bench().kubectl();
        String config = "valkeyconfig/" + scenario.plainConfig();
        List<String[]> edits = Files.readAllLines(Path.of("src/test/resources/typed.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| "))
                .toList();
        Map<String, String> inForce = new TreeMap<>();

        for (String[] edit : edits) {
            scenario.history().note(edit[0]);
            Runnable apply = () -> kubectl.run("patch", config, "--type=merge", "-p", "spec: {" + edit[0] + "}");
            switch (edit[1]) {
                case "refused" -> assertThatThrownBy(apply::run).hasMessageContaining(edit[2]);
                case "Invalid" -> {
                    String before = kubectl.run("get", config, "-o", "jsonpath={.spec}");
                    apply.run();
                    assertThat(cluster.awaitMessage(edit[2], LIMIT).state()).isEqualTo("Invalid");
                    kubectl.run(
                            "patch",
                            config,
                            "--type=json",
                            "-p",
                            "[{op: replace, path: /spec, value: " + before + "}]");
                }
                case "told" -> {
                    apply.run();
                    Patience.until(
                            LIMIT, edit[2], () -> cluster.events().toString().contains(edit[2]));
                }
                default -> {
                    apply.run();
                    String[] directive = edit[2].split(" ", 2);
                    inForce.put(directive[0], directive[1]);
                    Patience.until(
                            LIMIT,
                            inForce.toString(),
                            () -> cluster.livePods().stream()
                                    .allMatch(pod -> inForce.entrySet().stream()
                                            .allMatch(set -> Servers.directive(pod, set.getKey())
                                                    .equals(set.getValue()))));
                }
            }
            scenario.check(cluster).settled(LIMIT);
        }

        assertThat(edits).hasSizeGreaterThan(30);
        assertThat(scenario.history().podNames())
                .as("the first pods, and two rolls")
                .hasSize(6);
        canaries.assertAll();
    }
}
