package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each promise of SECURITY.md is listed word for word with its tests. So nobody adds or rewords one without looking at them. */
class PromisesTest {
    private static final List<String> LIST = Pages.lines("test-harness/src/test/resources/promises.txt");

    private static List<String> promises(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("- ")).toList();
    }

    @Test
    void eachPromiseIsListedWithATest() {
        assertThat(promises(LIST)).isNotEmpty().isEqualTo(promises(Pages.lines("SECURITY.md")));
        assertThat(promises(LIST))
                .allSatisfy(promise ->
                        assertThat(LIST.get(LIST.indexOf(promise) + 1)).matches(" {4}\\w+\\.\\w+"));
    }

    @Test
    void eachListedTestRuns() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("core", "k8s-adapter", "test-harness")) {
            try (Stream<Path> files = Files.walk(Pages.ROOT.resolve(module).resolve("src/test/java"))) {
                sources.addAll(files.toList());
            }
        }
        assertThat(LIST).filteredOn(line -> line.startsWith(" ")).isNotEmpty().allSatisfy(line -> {
            String[] test = line.strip().split("\\.", 2);
            assertThat(sources)
                    .as(line)
                    .filteredOn(file -> file.endsWith(test[0] + ".java"))
                    .singleElement()
                    .satisfies(file -> assertThat(Files.readString(file))
                            .containsPattern("@(Parameterized)?Test\\n( +@.*\\n)* +void " + test[1] + "\\(")
                            .doesNotContain("@Disabled"));
        });
    }
}
