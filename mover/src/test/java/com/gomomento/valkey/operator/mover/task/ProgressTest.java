package com.gomomento.valkey.operator.mover.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final List<String> lines = new ArrayList<>();
    private final Progress progress = new Progress(lines::add);

    @Test
    void aReportComesWithANewPhaseAndWithEachTick() {
        progress.phase(Stage.COPYING);
        progress.add(2, 30);
        assertThat(lines).hasSize(1);
        progress.tick();
        progress.tick();
        assertThat(lines)
                .hasSize(3)
                .last()
                .isEqualTo("{\"state\":\"Running\",\"phase\":\"Copying\",\"keys\":2,\"bytes\":30,\"seconds\":1}");
        progress.phase(Stage.FOLLOWING);
        for (int second = 0; second < 10; second++) {
            progress.add(1, 1);
            progress.tick();
        }
        assertThat(lines).hasSize(6);
    }

    /** The operator opens the cluster on that promise. */
    @Test
    void nothingIsDeletedAfterAFinalReportHasSaidSo() {
        progress.clean(true);
        assertThat(progress.finish(Stage.FAILED)).contains("\"clean\":true");
        assertThatThrownBy(progress::beginDeleting).isInstanceOf(Failure.class);
    }

    /** Kubernetes would cut a longer one, which would be no JSON. */
    @Test
    void theFinalReportIsShortAndTheLast() {
        progress.message("🔑\n".repeat(5000));
        String report = progress.finish(Stage.REFUSED);
        progress.phase(Stage.COPYING);
        assertThat(lines).containsExactly(report);
        assertThat(report.getBytes(UTF_8)).hasSizeLessThan(3000);
        assertThat(Fields.parse(report.getBytes(UTF_8), "").text("message"))
                .startsWith("🔑")
                .endsWith("...");
    }
}
