package com.gomomento.valkey.operator.core.directive;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.OwnedDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's tables of directives. {@code -Dtranscripts.write=true} writes them. */
class ConfigurationPageTest {
    private static final String FIRST_HEADING = "### Directives that change on running pods\n";
    private static final String TABLE_HEAD = "\n| a server takes | directives |\n|---|---|\n";
    private static final String ALL_RELEASES = "8.0-" + Directive.NEWEST.release();

    @Test
    void hasEveryDirective() throws IOException {
        Path page = Path.of("../docs/user/CONFIGURATION.md");
        String text = Files.readString(page);
        String expected = text.substring(0, text.indexOf(FIRST_HEADING))
                + FIRST_HEADING
                + table(true)
                + "\n### Directives that need a rolling update\n"
                + table(false)
                + "\n### Directives that the operator sets\n\nThe operator ignores your values of "
                + owned(true)
                + ".\n\n`kubectl apply` refuses `include`, `rename-command`, `user`, "
                + owned(false)
                + ".\n";
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(page, expected);
        }

        assertThat(page).hasContent(expected);
    }

    /** Directives that take the same values share a row. */
    private static String table(boolean live) {
        Map<String, String> rows = Directive.all().stream()
                .filter(row -> Directive.nameOf(row.name()).equals(row.name()))
                .filter(row -> row.live() == live && !OwnedDirectives.owns(row.name()))
                .collect(Collectors.groupingBy(
                        ConfigurationPageTest::values,
                        LinkedHashMap::new,
                        Collectors.mapping(ConfigurationPageTest::names, Collectors.joining(", "))));
        return rows.entrySet().stream()
                .map(row -> "| " + row.getKey() + " | " + row.getValue() + " |\n")
                .collect(Collectors.joining("", TABLE_HEAD, ""));
    }

    private static String owned(boolean ignored) {
        return Directive.all().stream()
                .map(Directive::name)
                .filter(name -> OwnedDirectives.owns(name) && OwnedDirectives.IGNORED.contains(name) == ignored)
                .distinct()
                .collect(Collectors.joining("`, `", "`", "`"));
    }

    private static String names(Directive row) {
        String names = Directive.all().stream()
                .map(Directive::name)
                .filter(name -> Directive.nameOf(name).equals(row.name()))
                .distinct()
                .collect(Collectors.joining("` or `", "`", "`"));
        String releases = Stream.of(row.first().release(), row.last().release())
                .distinct()
                .collect(Collectors.joining("-"));
        return releases.equals(ALL_RELEASES) ? names : names + " (" + releases + ")";
    }

    /** The page explains units once, above its tables. */
    private static String values(Directive row) {
        return Syntax.allowed(row).replaceAll("^a number without a unit, |, such as 16mb$", "");
    }
}
