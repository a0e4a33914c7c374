package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the program of docs/dev/EMBEDDING.md in a process of its own, so that its read is the first over GLIDE. */
class TopologyExampleIT {

    private static final Path ROOT = Path.of("..");
    private static final String PROGRAM = "examples/embedding/src/main/java/example/embedding/Topology.java";

    private Path program = ROOT.resolve(PROGRAM);

    @TempDir
    private Path folder = Path.of(".");

    @ParameterizedTest
    @EnumSource(names = {"V8_1", "V9_1"})
    void aUserWithOnlyTheRightsOnThePageSeesTheTopology(Release release) throws IOException, InterruptedException {
        try (ValkeyServers servers = new ValkeyServers()) {
            ValkeyServer server = withViewer(servers.start(release));
            server.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");

            assertThat(run(server, "viewer-password"))
                    .contains(" over GLIDE\n", server.call("CLUSTER", "MYID") + " OK primary of 0-16383");
            assertThat(server.call("ACL", "LOG")).doesNotContain("viewer");
            assertThat(run(server, "another-password"))
                    .contains("does not answer", "AUTHENTICATION")
                    .doesNotContain("another-password");
        }
    }

    /** {@code ReleasedProgramsTest} has no server, so it only compiles this program. */
    @Test
    void theProgramOfTheLastReleaseSeesTheTopology() throws IOException, InterruptedException {
        program = Files.createDirectories(folder.resolve("example/embedding")).resolve("Topology.java");
        Process git = new ProcessBuilder("git", "show", "f10367e5:" + PROGRAM)
                .redirectOutput(program.toFile())
                .start();
        assertThat(git.waitFor()).as("the exit status of git show").isZero();
        try (ValkeyServers servers = new ValkeyServers()) {
            ValkeyServer server = withViewer(servers.start(Release.V9_1));

            assertThat(run(server, "viewer-password")).contains(server.call("CLUSTER", "MYID") + " OK primary of ");
        }
    }

    @Test
    void aFallBackToSocketsIsTold() throws IOException, InterruptedException {
        try (ValkeyServers servers = new ValkeyServers()) {
            ValkeyServer server = withViewer(servers.start(Release.V9_1));

            assertThat(run(server, "viewer-password", "-Djava.io.tmpdir=" + folder.resolve("missing")))
                    .contains("GLIDE cannot be loaded, using sockets: ", " over SOCKET\n");
        }
    }

    private static ValkeyServer withViewer(ValkeyServer server) throws IOException {
        String rights = Pattern.compile("rights `(\\+[^`]+)`")
                .matcher(Files.readString(ROOT.resolve("docs/dev/EMBEDDING.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        if (server.call("INFO", "server").contains("valkey_version:8")) {
            rights = rights.substring(0, rights.lastIndexOf(' '));
        }
        assertThat(server.call(("ACL SETUSER viewer on >viewer-password " + rights).split(" ")))
                .isEqualTo("OK");
        return server;
    }

    private String run(ValkeyServer server, String password, String... options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(options));
        command.addAll(List.of(program.toString(), server.ip(), Integer.toString(ValkeyServer.PORT), "viewer"));
        Path output = folder.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("VALKEY_PASSWORD", password);
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as("the program ends")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
