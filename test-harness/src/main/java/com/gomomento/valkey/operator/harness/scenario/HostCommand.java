package com.gomomento.valkey.operator.harness.scenario;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A program of this machine, run to its end and never for ever. */
public final class HostCommand {

    private HostCommand() {}

    /**
     * Runs a command and returns what it printed.
     *
     * @param input what it reads
     * @throws ScenarioFailure if it exits with another status than 0 or takes longer, with its words
     */
    public static String run(int limitSeconds, List<String> command, String input) {
        List<String> limited = new ArrayList<>(List.of("timeout", Integer.toString(limitSeconds)));
        limited.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(limited).redirectErrorStream(true);
        List.of("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY").forEach(builder.environment()::remove);
        try {
            Process process = builder.start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int status = process.waitFor();
            if (status != 0) {
                // A report cuts long lines, so the output begins on its own.
                throw new ScenarioFailure(String.join(" ", command) + " exited with " + status + ":\n" + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ScenarioFailure("interrupted", e);
        }
    }
}
