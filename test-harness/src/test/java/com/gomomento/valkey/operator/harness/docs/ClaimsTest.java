package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each claim about logging and monitoring names the test methods that fail when it becomes false. */
class ClaimsTest {
    private static final List<String> LIST = Pages.lines("test-harness/src/test/resources/claims.txt");

    @Test
    void eachClaimHasATestThatRuns() throws IOException {
        assertThat(LIST)
                .filteredOn(line -> line.startsWith("- "))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .allSatisfy(claim ->
                        assertThat(LIST.get(LIST.indexOf(claim) + 1)).as(claim).matches(" {4}\\w+\\.\\w+"));
        ListedTests.assertAllRun(LIST);
    }
}
