package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks lists in which each line {@code "    SomeTest.aMethod"} names a test. */
final class ListedTests {
    private ListedTests() {}

    static void assertAllRun(List<String> list) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("core", "logging", "k8s-adapter", "operator-app", "test-harness")) {
            try (Stream<Path> files = Files.walk(Pages.ROOT.resolve(module).resolve("src/test/java"))) {
                sources.addAll(files.toList());
            }
        }
        assertThat(list).filteredOn(line -> line.startsWith(" ")).isNotEmpty().allSatisfy(line -> {
            String[] test = line.strip().split("\\.", 2);
            assertThat(sources)
                    .as(line)
                    .filteredOn(file -> file.endsWith(test[0] + ".java"))
                    .singleElement()
                    .satisfies(file -> assertThat(Files.readString(file))
                            .containsPattern("@(Parameterized)?Test\\b.*\\n( +[@\"}].*\\n)* +void " + test[1] + "\\(")
                            .doesNotContain("@Disabled"));
        });
    }
}
