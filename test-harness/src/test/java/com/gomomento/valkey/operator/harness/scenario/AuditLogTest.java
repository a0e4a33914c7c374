package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API server writes its audit log while scenarios read it. A reader that began within a line would fail a scenario by chance. */
class AuditLogTest {

    private static final String LINE = """
            {"verb":"patch","objectRef":{"resource":"pods"},"responseStatus":{"metadata":{},"code":403},\
            "annotations":{"authorization.k8s.io/decision":"forbid"}}
            """;

    @Test
    void aLineThatWasHalfWrittenIsReadWhole(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("audit.jsonl");
        for (int cut = 0; cut < LINE.length(); cut++) {
            Files.writeString(file, "{\"verb\":\"get\"}\n" + LINE.substring(0, cut));
            AuditLog log = new AuditLog(file);
            long position = log.position();
            assertThat(log.takeForbidden()).isEmpty();

            Files.writeString(file, LINE.substring(cut), StandardOpenOption.APPEND);

            assertThat(log.since(position)).extracting(AuditLog.Request::verb).containsExactly("patch");
            assertThat(log.takeForbidden()).hasSize(1);
            assertThat(log.takeForbidden()).isEmpty();
        }
    }
}
