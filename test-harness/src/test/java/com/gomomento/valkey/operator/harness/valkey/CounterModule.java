package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A real module with a data type of its own, compiled from {@code counter-module.c}. It needs gcc. */
public final class CounterModule {

    private CounterModule() {}

    /** Compiles the module into a folder, and returns the directive that loads it. */
    public static String directive(Path folder, int version) throws IOException, InterruptedException {
        String file = folder.resolve("counter-" + version + ".so").toString();
        Process gcc = new ProcessBuilder(
                        "gcc", "-shared", "-fPIC", "-nostdlib", "-DVERSION=" + version, "-o", file, "-xc", "-")
                .redirectErrorStream(true)
                .start();
        try (InputStream source = CounterModule.class.getResourceAsStream("/counter-module.c");
                OutputStream input = gcc.getOutputStream()) {
            source.transferTo(input);
        }
        String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(gcc.waitFor()).as(output).isZero();
        return "loadmodule " + file;
    }
}
