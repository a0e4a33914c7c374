package com.gomomento.valkey.operator.harness.docs;

import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Follows a page as a person would, in a folder of their own. */
record Reader(LocalCluster instance, Path folder) {
    private static final int LIMIT_S = 150;
    private static final int LOOKS = 60;
    private static final Pattern ONLY_READS =
            Pattern.compile("kubectl (-n \\S+ )?(get|events|valkey (status|explain)) .*");

    /** Returns the commands of a block that a test has to run. */
    static List<String> commands(Pages.Block block) {
        if (!block.language().equals("sh") || block.notRun().isPresent()) {
            return List.of();
        }
        return block.commands()
                .replace("\\\n", " ")
                .lines()
                .map(line -> line.replaceFirst("(^| +)# .*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Runs the commands of a block, and returns a sentence for each thing that went wrong. */
    List<String> run(Pages.Block block, List<String> commands) throws IOException, InterruptedException {
        return run(
                block, commands, Pages.output(block).map(Pages.Block::commands).orElse(""));
    }

    /** The same for a reader whose names differ from those on the page. */
    List<String> run(Pages.Block block, List<String> commands, String shown) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        StringBuilder printed = new StringBuilder();
        for (String command : commands) {
            printed.append(run(command, failures));
        }
        // Like a reader, look again if the operator has not got that far yet.
        for (int look = 0;
                look < LOOKS
                        && failures.isEmpty()
                        && !ShownOutput.missing(shown, printed.toString()).isEmpty()
                        && ONLY_READS.matcher(commands.getLast()).matches();
                look++) {
            Thread.sleep(Duration.ofSeconds(1));
            printed.append(run(commands.getLast(), failures));
        }
        List<String> missing = ShownOutput.missing(shown, printed.toString());
        if (!missing.isEmpty()) {
            failures.add(block + " shows " + missing + ", but its commands printed: " + printed);
        }
        return failures;
    }

    /** Runs one command as a user would, and returns what it has printed. */
    private String run(String command, List<String> failures) throws IOException, InterruptedException {
        // Each command gets a shell of its own, so the folder remembers the reader's variables.
        Path exports = folder.resolve("exports");
        String variables = Files.exists(exports) ? Files.readString(exports) : "";
        if (command.startsWith("export ")) {
            Files.writeString(exports, variables + command + "\n");
            return "";
        }
        String here = command.replaceFirst("^\\./dev ", "./dev --name " + instance.instance() + " ");
        String withPlugin =
                "PATH=$PATH:" + Pages.ROOT.resolve("deploy/plugin").toAbsolutePath() + "\n" + variables + here;
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder("timeout", Integer.toString(LIMIT_S), "bash", "-c", withPlugin)
                // Keys, certificates and the reader's own manifests stay out of the checkout.
                .directory((command.startsWith("./dev ") ? Pages.ROOT : folder).toFile())
                .redirectInput(command.startsWith("jq ") ? folder.resolve("log").toFile() : new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(LIMIT_S + 10L, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            failures.add(here + " did not end within " + LIMIT_S + " s");
            return "";
        }
        String said = Files.readString(output, StandardCharsets.UTF_8);
        if (process.exitValue() != 0) {
            failures.add(here + " exited with " + process.exitValue() + ": " + said);
        } else if (said.isBlank()) {
            failures.add(here + " printed nothing");
        }
        return said + "\n";
    }
}
