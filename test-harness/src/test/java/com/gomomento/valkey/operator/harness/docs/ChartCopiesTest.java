package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Helm reads only files inside a chart, and Git for Windows makes no symbolic links, so the chart has copies. Without this test, Helm could install
 * other CRDs than kubectl does.
 */
class ChartCopiesTest {
    private static final List<String> ORIGINALS =
            List.of("deploy/crds", "deploy/catalog.yaml", "deploy/confinement.yaml", "deploy/monitoring/rules.yaml");
    private static final String COMMAND = "cp -R " + String.join(" ", ORIGINALS) + " deploy/helm";
    private static final Path CHART = Pages.ROOT.resolve("deploy/helm");

    @Test
    void eachCopyEqualsItsOriginal() throws IOException {
        for (String name : ORIGINALS) {
            Path original = Pages.ROOT.resolve(name);
            Path copy = CHART.resolve(original.getFileName());
            assertThat(files(copy))
                    .as("the files of %s; delete those without an original, and run: %s", copy, COMMAND)
                    .isEqualTo(files(original));
            for (Path file : files(original)) {
                assertThat(Files.mismatch(original.resolve(file), copy.resolve(file)))
                        .withFailMessage(
                                "%s differs from its original; change only that, and run: %s",
                                copy.resolve(file), COMMAND)
                        .isEqualTo(-1);
            }
        }
    }

    @Test
    void theChartsPageHasTheCommand() {
        assertThat(Pages.lines("deploy/helm/README.md")).anyMatch(line -> line.contains(COMMAND));
    }

    /** Returns the paths below a folder, or one empty path for a file. */
    private static List<Path> files(Path start) throws IOException {
        try (Stream<Path> all = Files.walk(start)) {
            return all.filter(Files::isRegularFile)
                    .map(start::relativize)
                    .sorted()
                    .toList();
        }
    }
}
