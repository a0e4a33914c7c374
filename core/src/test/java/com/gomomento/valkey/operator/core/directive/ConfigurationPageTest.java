package com.gomomento.valkey.operator.core.directive;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.OwnedDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's tables of directives. {@code -Dtranscripts.write=true} writes them. */
class ConfigurationPageTest {
    private static final String FIRST_HEADING = "### Directives that change on running pods\n";
    private static final String TABLE_HEAD = "\n| directive | a server takes |\n|---|---|\n";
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

    private static String table(boolean live) {
        return Directive.all().stream()
                .filter(row -> Directive.nameOf(row.name()).equals(row.name()))
                .filter(row -> row.live() == live && !OwnedDirectives.owns(row.name()))
                .map(ConfigurationPageTest::line)
                .collect(Collectors.joining("", TABLE_HEAD, ""));
    }

    private static String owned(boolean ignored) {
        return Directive.all().stream()
                .map(Directive::name)
                .filter(name -> OwnedDirectives.owns(name) && OwnedDirectives.IGNORED.contains(name) == ignored)
                .distinct()
                .collect(Collectors.joining("`, `", "`", "`"));
    }

    private static String line(Directive row) {
        String names = Directive.all().stream()
                .map(Directive::name)
                .filter(name -> Directive.nameOf(name).equals(row.name()))
                .distinct()
                .collect(Collectors.joining("`, `", "`", "`"));
        String releases = Stream.of(row.first().release(), row.last().release())
                .distinct()
                .collect(Collectors.joining("-"));
        String only = releases.equals(ALL_RELEASES) ? "" : " (" + releases + ")";
        // The page explains units once, above its tables.
        String values = Syntax.allowed(row).replaceAll("^a number without a unit, |, such as 16mb$", "");
        return "| " + names + only + " | " + values + " |\n";
    }
}
