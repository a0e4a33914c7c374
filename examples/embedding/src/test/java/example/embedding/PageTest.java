package example.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/dev/EMBEDDING.md} shows only what is in this module, and what its programs print. {@code TopologyExampleIT} and {@code ProvisionExampleIT} run those that need real parts. */
class PageTest {

    private static final Path PAGE = Path.of("../../docs/dev/EMBEDDING.md");
    private static final Path SOURCES = Path.of("src/main/java/example/embedding");

    @Test
    void itBeginsWithFourWholePrograms() throws IOException {
        assertThat(blocks("java"))
                .startsWith(
                        text(Path.of("src/test/java/example/embedding/FailoverTest.java")),
                        text(SOURCES.resolve("Topology.java")),
                        text(SOURCES.resolve("Logging.java")),
                        text(SOURCES.resolve("Provision.java")));
        assertThat(blocks("yaml")).containsExactly(text(Path.of("src/test/resources/shop.yaml")));
        assertThat(flat(text(Path.of("standalone.xml"))))
                .contains(flat(blocks("xml").getFirst()));
    }

    @Test
    void itsSnippetsStandInTheSimulation() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.toList()) {
                sources.append(flat(text(file))).append('\n');
            }
        }
        assertThat(blocks("java").stream().skip(1))
                .hasSizeGreaterThan(2)
                .allSatisfy(snippet -> assertThat(sources).contains(flat(snippet)));
    }

    @Test
    void itShowsWhatTheProgramsPrint() throws IOException {
        Simulation simulation = new Simulation();
        simulation.runUntilAllIsWell();
        simulation.killAReplica();
        simulation.runUntilAllIsWell();

        assertThat(blocks("text")).containsExactly(logged(), String.join("\n", simulation.told));
    }

    private static String logged() {
        PrintStream usual = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Logging.main(new String[0]);
        } finally {
            System.setOut(usual);
        }
        return printed.toString(StandardCharsets.UTF_8).strip().replaceFirst("\\d{4}-[^\"]+Z", "...");
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file).strip();
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)\n```$")
                .matcher(text(PAGE))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Removes the indentation, because the page indents differently. */
    private static String flat(String code) {
        return code.lines().map(String::strip).collect(Collectors.joining("\n"));
    }
}
