package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's process, where it can't begin. */
class MainTest {
    @Test
    void withoutAKubernetesClientItSaysWhyInPlainTextAndFails(@TempDir Path folder)
            throws IOException, InterruptedException {
        ProcessBuilder operator = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        operator.environment().clear();
        operator.environment()
                .putAll(Map.of(
                        "RUST_LOG",
                        "info",
                        "KUBECONFIG",
                        folder.resolve("missing").toString()));
        Process process = operator.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).isEqualTo(1);
        assertThat(folder.resolve("out")).isEmptyFile();
        assertThat(folder.resolve("err"))
                .content()
                .startsWith("valkey-operator cannot start: no connection to Kubernetes is configured");
    }
}
