package com.gomomento.valkey.operator.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A test with a sixth share, or with two shares, would never run in CI. */
class SharesTest {

    @Test
    void eachTestHasOneOfTheFiveShares() {
        List<String> tests = Share.all().stream().map(Share::test).toList();

        assertThat(tests).doesNotHaveDuplicates();
        assertThat(tests)
                .filteredOn(test -> test.contains("#"))
                .noneMatch(method -> tests.contains(method.replaceFirst("#.*", "")));
        assertThat(Share.all()).extracting(Share::number).containsOnly(1, 2, 3, 4, 5);
    }

    @Test
    void eachLineNamesATest() throws IOException {
        Map<String, String> sources = new HashMap<>();
        for (String folder : List.of("src/test/java", "sim/src/test/java")) {
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    sources.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }

        assertThat(Share.all()).allSatisfy(share -> {
            String[] names = share.test().split("#", -1);
            assertThat(sources.get(names[0] + ".java"))
                    .as(share.test())
                    .contains(names.length == 1 ? "class " + names[0] : "void " + names[1] + "(");
        });
    }
}
