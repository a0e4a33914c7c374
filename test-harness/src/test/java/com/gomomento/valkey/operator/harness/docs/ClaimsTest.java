package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list of promises names only tests that exist. */
class ClaimsTest {
    @Test
    void eachClaimHasItsTest() throws IOException {
        List<String> missing = new ArrayList<>(Pages.lines("test-harness/src/test/resources/claims.txt").stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf(' ')) + ".java")
                .toList());
        assertThat(missing).isNotEmpty();
        for (String module : List.of("logging", "test-harness")) {
            try (Stream<Path> files = Files.walk(Pages.ROOT.resolve(module).resolve("src/test"))) {
                missing.removeAll(
                        files.map(file -> file.getFileName().toString()).toList());
            }
        }
        assertThat(missing).isEmpty();
    }
}
