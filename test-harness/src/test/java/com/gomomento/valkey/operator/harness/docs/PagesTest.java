package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What pages refer to is there. */
class PagesTest {

    private static final Path PLANNER =
            Pages.ROOT.resolve("core/src/main/java/com/gomomento/valkey/operator/core/plan");

    /** {@code [text](target)}, not a link to another site. */
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:|mailto:)([^)\\s]+)\\)");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** A path in this repository: a folder of the root first. */
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9_.-]+(/[A-Za-z0-9_.*-]+)+/?");

    /** A class, perhaps with one of its members. */
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");

    private static final Pattern DECLARED = Pattern.compile("\\b(?:class|record|interface|enum) (\\w+)");

    private static final Pattern DEV = Pattern.compile("\\./dev (?:--name \\S+ )?([a-z-]+)");

    private static final Pattern BENCH = Pattern.compile("\\./dev bench ([a-z-]+)");

    private static final Pattern EXAMPLE =
            Pattern.compile("(?:#|//) (examples/(?:clients|queues)/\\w+[.](?:py|m?js|go|java|properties|php|rb))");

    static List<String> pages() {
        return Pages.all();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void linksLeadSomewhere(String page) {
        List<String> broken = new ArrayList<>();
        for (String line : Pages.prose(page)) {
            LINK.matcher(line).results().map(link -> link.group(1)).forEach(target -> {
                String[] parts = target.split("#", 2);
                String path = parts[0].isEmpty()
                        ? page
                        : Path.of(page).resolveSibling(parts[0]).normalize().toString();
                if (!Files.exists(Pages.ROOT.resolve(path))) {
                    broken.add(target);
                } else if (parts.length == 2 && !headings(path).contains(parts[1])) {
                    broken.add(target + " (no such heading)");
                }
            });
        }
        assertThat(broken).as("broken links of " + page).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void pathsAreThere(String page) throws IOException {
        Set<String> folders;
        try (Stream<Path> root = Files.list(Pages.ROOT)) {
            folders = root.filter(Files::isDirectory)
                    .map(path -> path.getFileName().toString())
                    .collect(Collectors.toSet());
        }
        List<String> missing = new ArrayList<>();
        for (String line : Pages.prose(page)) {
            for (String code :
                    CODE.matcher(line).results().map(match -> match.group(1)).toList()) {
                // What a build leaves behind is there after that build alone.
                if (!code.contains("...")
                        && !code.contains("/target/")
                        && PATH.matcher(code).matches()
                        && folders.contains(code.substring(0, code.indexOf('/')))
                        && !isThere(code)) {
                    missing.add(code);
                }
            }
        }
        assertThat(missing).as("paths that " + page + " names").isEmpty();
    }

    /** Messages, CRDs, manifests and comments send their readers to pages, too. */
    @Test
    @Tag("needs-programs")
    void pagesThatOtherFilesNameAreThere() throws IOException {
        Process git = new ProcessBuilder(
                        "git", "grep", "-ohE", "docs/(user|dev|adr)/[A-Za-z0-9_-]+\\.md", "--", ":!*.md")
                .directory(Pages.ROOT.toFile())
                .start();
        try (BufferedReader named = git.inputReader()) {
            assertThat(named.lines().distinct())
                    .isNotEmpty()
                    .filteredOn(page -> !Files.exists(Pages.ROOT.resolve(page)))
                    .isEmpty();
        }
    }

    /** docs/user/UPGRADING.md replaces it with {@code sed}. */
    @Test
    void theManifestHasOneImage() throws IOException {
        assertThat(Files.readString(Pages.ROOT.resolve("deploy/operator.yaml"))).containsOnlyOnce("image: ");
    }

    /**
     * No page shows what nobody tries, unless it says why. Commands that can't run here get the line {@code <!-- Not run: REASON -->}
     * before their block, and show no output.
     */
    @Test
    void everyBlockHasATest() {
        Map<String, String> pages = Map.of(
                "sh", ".*", // CommandsIT runs it
                "yaml", ".*", // CommandsIT applies it
                "text", "docs/dev/EMBEDDING\\.md", // PageTest; elsewhere it is output
                "java", "docs/dev/EMBEDDING\\.md", // PageTest
                "xml", "docs/dev/EMBEDDING\\.md", // PageTest
                "json", "docs/user/(LOGGING|BACKUP_FORMAT)\\.md"); // LoggingPageTest, ManifestTest
        List<String> untested = new ArrayList<>();
        for (String page : Pages.all()) {
            List<Pages.Block> blocks = new ArrayList<>(Pages.blocks(page));
            blocks.removeAll(Pages.blocks(page, "sh").stream()
                    .flatMap(commands -> Pages.output(commands).stream())
                    .toList());
            blocks.stream()
                    .filter(block -> !page.matches(pages.getOrDefault(block.language(), "")))
                    .filter(block -> example(block).isEmpty())
                    .forEach(block -> untested.add(block.toString()));
            Pages.prose(page).stream()
                    .filter(line -> line.matches(" {4}+(\\./dev|kubectl|git) .*"))
                    .forEach(line -> untested.add(page + ": " + line.strip()));
        }
        assertThat(untested).as("blocks that no test reads").isEmpty();
    }

    @Test
    @Tag("needs-programs")
    void aBlockThatIsNotRunHasAReasonAndIsValidShell() throws IOException, InterruptedException {
        List<Pages.Block> notRun = Pages.all().stream()
                .flatMap(page -> Pages.blocks(page, "sh").stream())
                .filter(block -> block.notRun().isPresent())
                .toList();
        assertThat(Pages.all().stream().flatMap(page -> Pages.prose(page).stream()))
                .filteredOn(line -> line.strip().startsWith("<!-- Not run"))
                .as("reasons, each right before a block of commands")
                .isNotEmpty()
                .hasSameSizeAs(notRun);
        for (Pages.Block block : notRun) {
            assertThat(block.notRun().orElseThrow()).as(block.toString()).matches("[A-Z]\\S*( \\S+){3,}\\.");
            Process bash = new ProcessBuilder("bash", "-n", "-c", block.commands()).start();
            assertThat(bash.waitFor()).as("the syntax of " + block).isZero();
        }
    }

    @Test
    void theFirstPagesLeadWithTheSameManifest() {
        Pages.Block manifest = Pages.oneObject();
        assertThat(List.of("README.md", "docs/README.md"))
                .allSatisfy(
                        page -> assertThat(Pages.blocks(page, "yaml").getFirst().commands())
                                .as(page)
                                .isEqualTo(manifest.commands()));
    }

    @Test
    void aManifestThatNamesAShippedFileIsThatFile() {
        assertThat(Pages.all().stream()
                        .flatMap(page -> Pages.blocks(page, "yaml").stream())
                        .filter(block ->
                                block.file().filter(name -> name.contains("/")).isPresent()))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(block.commands().lines().skip(1))
                        .as(block.toString())
                        .containsExactlyElementsOf(Pages.lines(block.file().orElseThrow()).stream()
                                .dropWhile(line -> line.startsWith("#"))
                                .toList()));
    }

    /** {@code ./dev test applications} runs these files. */
    @Test
    void anExampleThatNamesAFileIsThatFile() {
        assertThat(Pages.all().stream().flatMap(page -> Pages.blocks(page).stream()))
                .filteredOn(block -> example(block).isPresent())
                .isNotEmpty()
                .allSatisfy(block -> assertThat(block.commands().lines().skip(1))
                        .as(block.toString())
                        .containsExactlyElementsOf(Pages.lines(example(block).orElseThrow())));
    }

    /** Returns the program that a block names in a comment on its first line. */
    private static Optional<String> example(Pages.Block block) {
        Matcher comment = EXAMPLE.matcher(block.commands());
        return comment.lookingAt() ? Optional.of(comment.group(1)) : Optional.empty();
    }

    @Test
    void theIndexLinksEveryPageOfTheManual() {
        String index = String.join("\n", Pages.lines("docs/README.md"));
        assertThat(Pages.all())
                .filteredOn(page -> page.matches("docs/(user|dev)/.*"))
                .filteredOn(page -> !index.contains("(" + page.substring("docs/".length()) + ")"))
                .isEmpty();
    }

    @Test
    void measurementsThatAreNamedAreThere() {
        assertThat(Pages.all().stream()
                        .flatMap(page -> BENCH.matcher(String.join("\n", Pages.lines(page)))
                                .results())
                        .map(bench -> Pages.ROOT.resolve("test-harness/bench").resolve(bench.group(1))))
                .isNotEmpty()
                .allMatch(Files::isExecutable);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void devHasTheCommandsThatAreNamed(String page) throws IOException {
        String script = Files.readString(Pages.ROOT.resolve("dev"));
        Matcher commands = DEV.matcher(String.join("\n", Pages.lines(page)));
        while (commands.find()) {
            String command = commands.group(1);
            assertThat(Pattern.compile("(?m)^ {4}(\\S+ \\| )*" + Pattern.quote(command) + "( \\|.*)?\\)")
                            .matcher(script)
                            .find())
                    .as("./dev " + command)
                    .isTrue();
        }
    }

    /** {@code SomeClass} and {@code SomeTest.aMethod}, on pages about the code. */
    @Test
    void classesThatAreNamedAreThere() throws IOException {
        Map<String, String> classes = classes();
        List<String> missing = new ArrayList<>();
        for (String page : Pages.all()) {
            if (page.matches("CONTRIBUTING.md|docs/(dev|adr)/.*")) {
                CLASS.matcher(String.join("\n", Pages.prose(page))).results().forEach(name -> {
                    String source = classes.getOrDefault(name.group(1), "");
                    String member = Optional.ofNullable(name.group(2)).orElse(name.group(1));
                    if (!Pattern.compile("\\b" + member + "\\b").matcher(source).find()) {
                        missing.add(page + ": " + name.group());
                    }
                });
            }
        }
        assertThat(missing).as("classes that pages name and the code lacks").isEmpty();
    }

    /** docs/dev/ARCHITECTURE.md draws all packages of the planner, and its journeys name the right one for each class. */
    @Test
    void thePlannersRoomsAreAsDrawn() throws IOException {
        List<String> page = Pages.lines("docs/dev/ARCHITECTURE.md");
        List<String[]> journeys = page.stream()
                .filter(line -> line.startsWith("| "))
                .map(line -> line.split("\\|"))
                .filter(cells -> cells.length == 4)
                .toList();
        List<Path> rooms;
        try (Stream<Path> planner = Files.list(PLANNER)) {
            rooms = planner.filter(Files::isDirectory).toList();
        }
        assertThat(rooms).isNotEmpty().allSatisfy(room -> {
            String name = room.getFileName().toString();
            assertThat(page).as("the picture").anyMatch(line -> line.matches(" {4}(   \\|-- )?" + name + " {2,}\\S.*"));
            assertThat(journeys)
                    .filteredOn(cells -> CODE.matcher(cells[2])
                            .results()
                            .anyMatch(code -> Files.exists(room.resolve(code.group(1) + ".java"))))
                    .allSatisfy(cells -> assertThat(cells[3]).as(cells[2]).contains("`" + name + "`"));
        });
    }

    /** The source of each class; several may have the same name. */
    private static Map<String, String> classes() throws IOException {
        Map<String, String> classes = new HashMap<>();
        for (Path module : modules()) {
            if (Files.isDirectory(module.resolve("src"))) {
                try (Stream<Path> files = Files.walk(module.resolve("src"))) {
                    for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                            .toList()) {
                        String source = Files.readString(file);
                        DECLARED.matcher(source)
                                .results()
                                .forEach(declared -> classes.merge(declared.group(1), source, String::concat));
                    }
                }
            }
        }
        return classes;
    }

    private static List<Path> modules() throws IOException {
        try (Stream<Path> folders = Files.walk(Pages.ROOT, 2)) {
            return folders.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .toList();
        }
    }

    private static boolean isThere(String path) throws IOException {
        if (!path.contains("*")) {
            return Files.exists(Pages.ROOT.resolve(path));
        }
        Path folder = Pages.ROOT.resolve(path).getParent();
        String name = Path.of(path).getFileName().toString();
        try (var found = Files.newDirectoryStream(folder, name)) {
            return found.iterator().hasNext();
        }
    }

    /** As GitHub makes anchors of headings. */
    private static Set<String> headings(String page) {
        return Pages.prose(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9 _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }
}
