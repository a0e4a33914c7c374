package com.gomomento.valkey.operator.core.directive;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.OwnedDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's table of directives. {@code -Dtranscripts.write=true} writes it. */
class ConfigurationPageTest {
    private static final String HEAD = "| directive | releases | change | a server takes |\n|---|---|---|---|\n";

    @Test
    void hasEveryDirective() throws IOException {
        Path page = Path.of("../docs/user/CONFIGURATION.md");
        String text = Files.readString(page);
        String expected = text.substring(0, text.indexOf(HEAD))
                + HEAD
                + Directive.all().stream()
                        .filter(row -> Directive.nameOf(row.name()).equals(row.name()))
                        .map(ConfigurationPageTest::line)
                        .collect(Collectors.joining());
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(page, expected);
        }

        assertThat(page).hasContent(expected);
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
        String answer = OwnedDirectives.owns(row.name())
                ? (OwnedDirectives.IGNORED.contains(row.name()) ? "ignored |" : "refused |")
                : (row.live() ? "live | " : "rolling update | ") + Syntax.allowed(row);
        return "| " + names + " | " + releases + " | " + answer + " |\n";
    }
}
