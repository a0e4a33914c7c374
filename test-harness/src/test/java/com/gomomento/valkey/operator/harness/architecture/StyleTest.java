package com.gomomento.valkey.operator.harness.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A rule of CONTRIBUTING.md that neither the formatter nor the compiler knows. */
class StyleTest {

    private static final Path ROOT = Path.of("..");
    private static final Pattern IGNORING_FILTER = Pattern.compile("\\.filter\\(\\s*(_|ignored|unused) ->");

    /** Such a filter reads as a test of its value. Write {@code if}. */
    @Test
    void noFilterIgnoresItsValue() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of(
                "core",
                "k8s-adapter",
                "valkey-adapter",
                "logging",
                "mover",
                "operator-app",
                "test-harness",
                "test-harness/sim",
                "custom-resources",
                "examples/embedding")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        assertThat(sources)
                .isNotEmpty()
                .filteredOn(file ->
                        IGNORING_FILTER.matcher(contentOf(file.toFile())).find())
                .isEmpty();
    }
}
