package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Worlds that once failed are kept as words, because a seed means another world as soon as the drawing changes. */
class KeptWorldsTest {

    @Test
    @Tag("long")
    void noWorldThatOnceFailedFailsAgain() throws IOException {
        assertThat(Turns.ofThisShare(kept())
                        .parallel()
                        .map(words -> SeedsTest.failure(Course.run(Scenarios.read(words), false)))
                        .filter(failure -> !failure.isEmpty())
                        .toList())
                .isEmpty();
    }

    @Test
    void eachKeptWorldCanBeReadAndIsKeptOnce() throws IOException {
        assertThat(kept().stream().map(Scenarios::read)).isNotEmpty().doesNotHaveDuplicates();
    }

    /** Otherwise a failure of such a world could neither be printed nor shrunk. */
    @Test
    void eachDrawnWorldCanBeWritten() {
        assertThat(LongStream.range(7_500_000, 7_500_300)
                        .boxed()
                        .flatMap(seed -> Stream.of(
                                Scenarios.drawInAnyTier(seed),
                                Scenarios.drawMixed(seed),
                                Scenarios.drawWithMemory(seed),
                                Scenarios.drawStandalone(seed),
                                Scenarios.drawExternal(seed),
                                Scenarios.drawBackups(seed),
                                Scenarios.drawVolumes(seed),
                                Scenarios.drawRollouts(seed))))
                .allMatch(world -> Scenarios.read(Scenarios.write(world)).equals(world));
    }

    @Test
    void wordsTakeNoTraitFromTheirSeed() {
        assertThat(Scenarios.drawMixed(7_400_003).traits()).contains(Trait.REPLICA_NO_FAILOVER);
        assertThat(Scenarios.read("seed=7400003 heal=0 cluster=cache").traits()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            seed=1 heal=9                              | a world needs
            seed=x heal=9 cluster=cache                | seed has 'x'
            seed=1 heal=9 volumes cluster=cache        | must come after cluster=NAME
            seed=1 heal=9 cluster=cache volume         | is not known here
            seed=1 heal=9 cluster=cache version=7      | version is '7'
            seed=1 heal=9 cluster=cache BY_HAND@10/1   | comes after heal=9
            """)
    void aWrongWordIsNamed(String words, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Scenarios.read(words))
                .withMessageContaining(message);
    }

    private static List<String> kept() throws IOException {
        try (InputStream file = Objects.requireNonNull(KeptWorldsTest.class.getResourceAsStream("/kept-worlds.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }
}
