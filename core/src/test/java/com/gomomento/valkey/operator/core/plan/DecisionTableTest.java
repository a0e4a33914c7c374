package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.rule.Rule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * docs/dev/RULES.md is made from the rules' own Javadoc, in the planner's groups. Written anew with
 * {@code -Dtest.jvm.args=-Dtranscripts.write=true}.
 */
class DecisionTableTest {

    private static final Path SOURCES = Path.of("src/main/java/com/gomomento/valkey/operator/core/plan");
    private static final Path PAGE = Path.of("../docs/dev/RULES.md");
    private static final List<String> PARTS = List.of("Gap", "Action", "Evidence", "Guard", "Invariants");
    private static final Pattern LINK = Pattern.compile("\\{@(?:code|link) ([^}]*)}");

    @Test
    void thePageSaysWhatTheRulesSay() throws IOException {
        String page = page();
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(PAGE, page, StandardCharsets.UTF_8);
        }
        assertThat(page).isEqualTo(Files.readString(PAGE, StandardCharsets.UTF_8));
    }

    private static String page() throws IOException {
        StringBuilder page = new StringBuilder("""
                # Rules of the planner

                Use this page to find the rule behind an action. The planner runs the rules from top to bottom in each step.
                A *repair* also runs while the spec is Invalid. A *change* does not, except that `RebalanceRule` finishes a
                resharding. Each name begins with its package under `core.plan`.

                `DecisionTableTest` writes this page from the rules' Javadoc, so edit the Javadoc. It also says which evidence
                a rule needs, and what is checked once more just before the action. The [decision records](../adr/README.md)
                give the reasons.
                """);
        for (Rules.Group group : Rules.GROUPS) {
            page.append("\n## ")
                    .append(group.name())
                    .append("\n\n| rule | kind | if | then | [keeps](INVARIANTS.md) |\n|---|---|---|---|---|\n");
            for (Rule rule : group.rules()) {
                page.append(row(rule));
            }
        }
        return page.toString();
    }

    private static String row(Rule rule) throws IOException {
        String name = rule.getClass().getSimpleName();
        String room = rule.getClass().getPackageName().replaceFirst(".*\\.", "");
        List<String> paragraphs = paragraphs(source(room, name));
        Map<String, String> said = new LinkedHashMap<>();
        for (String part : PARTS) {
            said.put(part, firstSentence(said(part, paragraphs, name)));
        }
        String kind = rule instanceof Rule.Repair ? "repair" : "change";
        return "| `%s.%s` | %s | %s | %s | %s |\n"
                .formatted(room, name, kind, said.get("Gap"), said.get("Action"), said.get("Invariants"));
    }

    private static String firstSentence(String text) {
        return text.replaceFirst("\\.( [A-Z].*)?$", "");
    }

    private static String source(String room, String type) throws IOException {
        return Files.readString(SOURCES.resolve(room).resolve(type + ".java"), StandardCharsets.UTF_8);
    }

    private static List<String> paragraphs(String source) {
        String comment = source.substring(source.indexOf("/**") + 3, source.indexOf("*/"));
        List<String> paragraphs = new ArrayList<>();
        for (String paragraph : comment.replaceAll("(?m)^ *\\* ?", "").split("<p>", -1)) {
            paragraphs.add(
                    LINK.matcher(paragraph.strip().replaceAll("\\s+", " ")).replaceAll("`$1`"));
        }
        return paragraphs;
    }

    private static String said(String part, List<String> paragraphs, String rule) {
        return paragraphs.stream()
                .filter(paragraph -> paragraph.startsWith(part + ": "))
                .map(paragraph -> paragraph.substring(part.length() + 2))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the Javadoc of " + rule + " has no paragraph '" + part + ":'"));
    }
}
