package com.gomomento.valkey.operator.harness.scenario.upgrade;

import com.gomomento.valkey.operator.harness.scenario.Bench;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The operator and the CRDs of an earlier commit, in place of today's. It is built from this repository's history, and runs as a
 * process outside of any pod. Closing it brings today's back.
 */
final class EarlierOperator implements AutoCloseable {
    private static final String BIN = System.getProperty("java.home") + "/bin/";
    private static final Path CACHE = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache"),
            "valkey-operator/earlier-operators");

    /** Those of {@code earlier-libraries.xml}, which {@code ./dev} has fetched, and today's for the rest. */
    private static final String LIBRARIES = Arrays.stream(
                    System.getProperty("java.class.path").split(":"))
            .filter(entry -> !entry.matches(".*/(target|io/fabric8|ch/qos/logback)/.*"))
            .collect(Collectors.joining(":", CACHE + "/libraries/*:", ""));

    /** The folder gets its name last, so a build that is killed leaves nothing that looks complete. */
    private static final String BUILD = """
        mkdir -p "$(dirname "$0")"
        work=$(mktemp -d "$0.XXXXXX")
        trap 'rm -rf "$work"' EXIT
        git -C .. archive "$1" deploy {core,logging,valkey-adapter,k8s-adapter,operator-app}/src/main | tar -x -C "$work"
        cd "$work"
        "$2" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -proc:none -cp "$3" -d built/classes $(find . -name '*.java')
        cp -r */src/main/resources/. built/classes
        mv deploy built
        mv -T built "$0" || [ -d "$0" ]
        """;

    private final Bench bench;
    private final Process process;

    private EarlierOperator(Bench bench, Process process) {
        this.bench = bench;
        this.process = process;
    }

    /** Stops today's operator, applies the commit's CRDs, and starts its operator, which writes to {@code log}. */
    static EarlierOperator start(Bench bench, String commit, Path log) throws IOException {
        Path built = built(commit);
        bench.operator().scale(0);
        boolean started = false;
        try {
            bench.kubectl().run("apply", "-f", built.resolve("deploy/crds").toString());
            Process process = new ProcessBuilder(
                            BIN + "java",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            built.resolve("classes") + ":" + LIBRARIES,
                            "com.gomomento.valkey.operator.app.Main")
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            started = true;
            return new EarlierOperator(bench, process);
        } finally {
            if (!started) {
                bench.operator().install();
            }
        }
    }

    private static Path built(String commit) {
        Path folder = CACHE.resolve(commit);
        if (!Files.isDirectory(folder)) {
            HostCommand.run(
                    400, List.of("bash", "-ec", BUILD, folder.toString(), commit, BIN + "javac", LIBRARIES), "");
        }
        return folder;
    }

    /** Ends its process. The CRDs stay as they are. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
        bench.operator().install();
    }
}
