package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual stays short, speaks of today's product in its readers' words, and teaches one way to create a cluster. */
class ManualTest {
    private static final int README_LINES = 150;
    private static final int PAGES = 36;
    private static final int WORDS = 75_000;
    private static final String UPGRADING = "docs/user/UPGRADING.md";
    private static final Pattern WORD = Pattern.compile("\\S+");

    private static List<String> pagesForUsers() {
        return Pages.all().stream()
                .filter(page -> page.startsWith("docs/user/"))
                .toList();
    }

    private static Stream<String> prose(Stream<String> pages) {
        return pages.flatMap(page -> Pages.prose(page).stream().map(line -> page + ": " + line));
    }

    @Test
    void theReadmeIsShort() {
        assertThat(Pages.lines("README.md")).hasSizeLessThan(README_LINES);
    }

    @Test
    void theManualIsShort() {
        assertThat(pagesForUsers()).hasSizeLessThanOrEqualTo(PAGES);
        assertThat(pagesForUsers().stream()
                        .flatMap(page -> Pages.lines(page).stream())
                        .flatMap(line -> WORD.matcher(line).results())
                        .count())
                .as("words, as wc counts them")
                .isLessThanOrEqualTo(WORDS);
    }

    @Test
    void onlyThePageForUpgradesNamesACommit() {
        Pattern commit =
                Pattern.compile("\\b(?=[0-9]*[a-f])(?=[a-f]*[0-9])[0-9a-f]{7,40}\\b|[Cc]ommits? `?[0-9a-f]{7}");
        Stream<String> pages = Stream.concat(
                Stream.of("README.md", "docs/README.md", "SECURITY.md", "CHANGELOG.md"), pagesForUsers().stream());
        assertThat(prose(pages.filter(page -> !page.equals(UPGRADING))))
                .filteredOn(line -> commit.matcher(line).find())
                .isEmpty();
    }

    /** The manual says "Kubernetes node", "pod", "rolling update", "planned failover", "full sync" and "cluster-scoped". */
    @Test
    void theManualHasNoPrivateWords() {
        Pattern own = Pattern.compile("\\b(machines?|members?|menu|rolls?|hand-overs?|full cop(y|ies)|(its|a|the) Node"
                + "|the lead|calm|refill(s|ed)?|spec in force)\\b");
        assertThat(prose(pagesForUsers().stream()))
                .filteredOn(line -> own.matcher(line.replaceAll("`[^`]+`|\\]\\([^)]+\\)", ""))
                        .find())
                .isEmpty();
    }

    @Test
    void onlyPagesForAdministratorsWriteTheObjectsOfTheCatalog() {
        Pattern shared = Pattern.compile("kind: Valkey(Image|Config|Role)\\b");
        assertThat(pagesForUsers().stream()
                        .filter(page -> !page.matches(".*/(CATALOG|CONFIGURATION|EXTENSIONS|TLS_SWITCH)\\.md"))
                        .flatMap(page -> Pages.blocks(page, "yaml").stream()))
                .isNotEmpty()
                .filteredOn(block -> shared.matcher(block.commands()).find())
                .isEmpty();
    }
}
