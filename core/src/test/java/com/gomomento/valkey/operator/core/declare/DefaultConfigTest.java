package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster without {@code configRef} takes the default once, and keeps it. */
class DefaultConfigTest {
    private final Declarations given = new Declarations().config("newer", "production", "", "", "", Map.of());

    private void mark(String config, long createdAt) {
        given.changeConfig(config, before -> before.withDefaultSince(Optional.of(Instant.ofEpochSecond(createdAt))));
    }

    private Optional<String> toNote(String noted, Optional<StoredSpec> stored) {
        Map<String, String> annotations = noted.isEmpty() ? Map.of() : Map.of(DefaultConfig.CHOICE, noted);
        return DefaultConfig.toNote(given.declaration().withRequestsAmong(annotations), given.catalog(), stored);
    }

    @Test
    void withoutADefaultTheMessageSaysWhoCanInstallOne() {
        given.configRef = "";

        assertThat(toNote("", Optional.empty())).isEmpty();
        assertThat(given.sentence())
                .startsWith("spec.configRef is not set, and no ValkeyConfig has")
                .contains("ask an administrator");
    }

    @Test
    void theDefaultThatWasCreatedLastWins() {
        given.configRef = "";
        mark("production", 1);
        mark("newer", 2);

        assertThat(toNote("", Optional.empty())).contains("newer");
    }

    @Test
    void aClusterThatHasLostItsAnnotationKeepsWhatItRuns() {
        StoredSpec stored = StoredSpec.of(given.declaration(), given.spec());
        given.configRef = "";
        mark("newer", 2);

        assertThat(toNote("", Optional.of(stored))).contains("production");
    }

    @Test
    void theAnnotationFollowsAWrittenNameButNoTypo() {
        assertThat(toNote("newer", Optional.empty())).contains("production");

        given.configRef = "productoin";
        assertThat(toNote("newer", Optional.empty())).isEmpty();
    }

    @Test
    void aClusterThatNamesItsValkeyConfigGetsNoAnnotation() {
        mark("newer", 2);

        assertThat(toNote("", Optional.empty())).isEmpty();
    }
}
