package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A right of the operator's user that no command needs would go unnoticed, because everything works with it. */
class OperatorCommandsIT extends RealServers {
    private static final Path ADAPTER = Path.of("../valkey-adapter/src/main/java");

    @ParameterizedTest
    @EnumSource
    void besideClusterItMayRunOnlyWhatTheAdapterSends(Release release) throws IOException {
        String source = source();
        AllowedCommands allowed = AllowedCommands.of(servers.start(release), InternalUsers.OPERATOR);
        assertThat(Stream.concat(allowed.withKeys().stream(), allowed.withoutKeys().stream()))
                .contains("info", "config|set", "migrate")
                .filteredOn(name -> !name.startsWith("cluster|") && !needsNoRight(name))
                .filteredOn(name -> !asInSource(name).matcher(source).find())
                .as("allowed, but never sent")
                .isEmpty();
    }

    /** A server lets every user run these. */
    private static boolean needsNoRight(String name) {
        return name.matches("auth|hello|quit|reset");
    }

    /** The command's words as literals, but not after another such word: CONFIG GET is no reason to allow GET. */
    private static Pattern asInSource(String name) {
        return Pattern.compile("(?<![A-Z]\",)\"" + name.toUpperCase(Locale.ROOT).replace("|", "\",\"") + "\"");
    }

    /** Returns all sources of the adapter, without blanks. */
    private static String source() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(ADAPTER)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file).replaceAll("\\s", ""));
            }
        }
        return all.toString();
    }
}
