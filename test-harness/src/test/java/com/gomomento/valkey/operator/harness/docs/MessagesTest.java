package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.docs.SourceTexts.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * docs/user/STATUS.md shows the first words of the messages that need an explanation, and messages.txt has all other messages that
 * {@code status} can show. Both write {@code …} for what varies; the fixed words between are compared with the texts in core's sources.
 * Parts of messages that mean nothing alone are in message-parts.txt.
 */
class MessagesTest {

    private static final String PAGE = "docs/user/STATUS.md";
    private static final String LOG_PAGE = "docs/user/LOGGING.md";
    private static final String OTHERS = "test-harness/src/test/resources/messages.txt";
    private static final String PARTS = "test-harness/src/test/resources/message-parts.txt";
    private static final Path CORE = Pages.ROOT.resolve("core/src/main/java/com/gomomento/valkey/operator/core");
    private static final Path TLS_FILE_CHECK = Pages.ROOT.resolve(
            "valkey-adapter/src/main/java/com/gomomento/valkey/operator/valkey/tls/TlsFileCheck.java");
    private static final Path PLANS = Pages.ROOT.resolve("core/src/test/resources/plans");

    /** What varies, and the end of a sentence. */
    private static final Pattern BREAK = Pattern.compile("…|%[,0-9]*[a-z]|; ");

    /** Texts in the parentheses of these calls reach a log, an exception or an explanation, not the status. */
    private static final Pattern UNSEEN = Pattern.compile(
            "\\w*Exception|No|Group|compile|that|atLeast|notBlank|requireNonNull|tell|tellOnce|waitUntil|contains|equals|startsWith|replaceAll");

    /** Files of {@code core} whose texts are no messages: keys of actions, lines of the ACL file and the log, and what CONFIGURATION.md has. */
    private static final Pattern OTHER_FILES = Pattern.compile(
            "(KubernetesAction|ClientAction|ValkeyAction|ResizePod|AccessFile|Password|ExporterLogins|PasswordHistory|DirectiveTable|Defaults|Spelling|Syntax|V06Errors|NextSteps|ExternalStatus)\\.java:.*");

    /** Other texts that are no messages: words of the server that the operator looks for, keys, and parts of a message. */
    private static final Set<String> OTHER_TEXTS = Set.of(
            "FATAL CONFIG FILE ERROR",
            "immutable config",
            "protected config",
            "Unknown option",
            "0 0",
            "0 0 800",
            "127.0.0.1 1",
            "and more",
            "the server gives no reason",
            "the previous failover",
            "try pod",
            "its machine",
            "its address");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /**
     * A message.
     *
     * @param place where it stands
     * @param words with {@code …} for what varies
     */
    record Message(String place, String words) {

        /** The fixed words between what varies, where there are two or more. */
        List<String> pieces() {
            return Arrays.stream(BREAK.split(words))
                    .map(piece -> piece.replaceAll("^\\W+|\\W+$", ""))
                    .filter(piece -> piece.contains(" ") && !OTHER_TEXTS.contains(piece))
                    .toList();
        }

        boolean isIn(List<Message> others) {
            return pieces().stream()
                    .allMatch(piece -> others.stream()
                            .flatMap(other -> other.pieces().stream())
                            .anyMatch(other -> other.contains(piece)));
        }

        private long shares(Message other) {
            return Arrays.stream(words.split("\\W+"))
                    .filter(word -> word.length() > 3 && other.words.contains(word))
                    .count();
        }

        @Override
        public String toString() {
            return place + "  " + words;
        }
    }

    @Test
    void thePageAndTheListsHaveTheMessagesOfTheCode() {
        List<Message> page = Stream.concat(whole(), listed(PARTS)).toList();
        List<Message> code = inCode();
        List<Message> stale = new ArrayList<>(
                page.stream().filter(message -> !message.isIn(code)).toList());
        StringBuilder todo = new StringBuilder();
        for (Message message : code) {
            if (!message.isIn(page)) {
                Optional<Message> old = stale.stream()
                        .filter(other -> message.shares(other) > 1)
                        .max(Comparator.comparingLong(message::shares));
                if (old.isPresent()) {
                    stale.remove(old.get());
                    todo.append("\n\nchange  ")
                            .append(old.get())
                            .append("\nto      ")
                            .append(message);
                } else {
                    todo.append("\n\nadd     the message of ").append(message);
                }
            }
        }
        stale.forEach(message -> todo.append("\n\ndelete  ").append(message));
        assertThat(todo.isEmpty()).as("""
            %s and its lists do not have the messages of the code. … stands for what varies.
            A whole message belongs in %s. If it needs an explanation, its first words belong on the page, too.
            A part of a message that means nothing alone belongs in %s.%s
            """, PAGE, OTHERS, PARTS, todo).isTrue();
    }

    @Test
    void noMessageBeginsInTheMiddleOfASentence() {
        assertThat(whole())
                .filteredOn(message -> message.words().matches("[,:;].*"))
                .as("parts that belong in %s", PARTS)
                .isEmpty();
    }

    /** The transcripts have whole messages, so their beginnings must not be mere parts. */
    @Test
    void theMessagesOfTheTranscriptsAreKnown() throws IOException {
        List<Pattern> known = whole().flatMap(
                        message -> Arrays.stream(message.words().split("; ")))
                .filter(words -> !words.replace("…", "").isBlank())
                .map(words -> Pattern.compile(Arrays.stream(words.split("…", -1))
                        .map(Pattern::quote)
                        .reduce((before, after) -> before + ".*" + after)
                        .orElseThrow()))
                .toList();
        Map<String, String> unknown = new LinkedHashMap<>();
        try (Stream<Path> plans = Files.list(PLANS)) {
            for (Path plan : plans.sorted().toList()) {
                Files.readAllLines(plan).stream()
                        .filter(line -> line.startsWith("message "))
                        .flatMap(line -> Arrays.stream(
                                line.substring("message ".length()).split("; ")))
                        .map(String::strip)
                        .filter(said -> !said.matches("and \\d+ more"))
                        .filter(said -> known.stream()
                                .noneMatch(pattern -> pattern.matcher(said).lookingAt()))
                        .forEach(said ->
                                unknown.putIfAbsent(said, plan.getFileName().toString()));
            }
        }
        assertThat(unknown)
                .as("messages that %s and %s lack, each with a transcript that has it", PAGE, OTHERS)
                .isEmpty();
    }

    @Test
    void alertsMatchWhatIsLogged() {
        Set<String> logged = Stream.of("core", "k8s-adapter", "valkey-adapter", "operator-app", "logging")
                .flatMap(module -> SourceTexts.below(Pages.ROOT.resolve(module).resolve("src/main")).stream())
                .map(Text::text)
                .collect(Collectors.toSet());
        List<String> alerts = Pages.lines(LOG_PAGE).stream()
                .dropWhile(line -> !line.equals("## Alerts"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("|"))
                .flatMap(line -> CODE.matcher(line).results().map(code -> code.group(1)))
                .filter(code -> code.contains(" "))
                .toList();
        assertThat(alerts).as("messages for alerts").hasSizeGreaterThan(20);
        assertThat(logged).as("what the code logs, and %s names", LOG_PAGE).containsAll(alerts);
    }

    private static Stream<Message> whole() {
        return Stream.concat(onPage(), listed(OTHERS));
    }

    /** What stands in code font in the first column of a table of messages. */
    private static Stream<Message> onPage() {
        List<String> lines = Pages.lines(PAGE);
        assertThat(lines).contains("## Messages");
        return IntStream.range(lines.indexOf("## Messages"), lines.size())
                .filter(i -> lines.get(i).startsWith("| `"))
                .boxed()
                .flatMap(i -> CODE.matcher(lines.get(i).split("\\|", -1)[1])
                        .results()
                        .map(code -> new Message(PAGE + ":" + (i + 1), code.group(1))));
    }

    private static Stream<Message> listed(String file) {
        List<String> lines = Pages.lines(file);
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isBlank() && !lines.get(i).startsWith("#"))
                .mapToObj(i -> new Message(file + ":" + (i + 1), lines.get(i)));
    }

    /** All texts of a statement make one message. */
    private static List<Message> inCode() {
        Map<String, Message> messages = new LinkedHashMap<>();
        Stream.of(
                        CORE.resolve("plan"),
                        CORE.resolve("declare"),
                        CORE.resolve("access"),
                        CORE.resolve("directive"),
                        CORE.resolve("model/PodIds.java"),
                        CORE.resolve("model/PodOptions.java"),
                        CORE.resolve("rollout/Queue.java"),
                        CORE.resolve("rollout/Rollouts.java"),
                        CORE.resolve("reconcile/adoption/AdoptionMessages.java"),
                        TLS_FILE_CHECK,
                        TLS_FILE_CHECK.resolveSibling("ChainFault.java"))
                .flatMap(part -> SourceTexts.below(part).stream())
                .filter(MessagesTest::isSeen)
                .forEach(text -> messages.merge(
                        text.statement(),
                        new Message(text.place(), text.text()),
                        (first, next) -> new Message(
                                first.place(), (first.words() + "…" + next.words()).replaceAll("…+", "…"))));
        return List.copyOf(messages.values());
    }

    private static boolean isSeen(Text text) {
        return !OTHER_FILES.matcher(text.place()).matches()
                && text.calls().stream().noneMatch(call -> UNSEEN.matcher(call).matches());
    }
}
