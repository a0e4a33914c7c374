package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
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
        ListedTests.assertAllRun(LIST);
    }
}
