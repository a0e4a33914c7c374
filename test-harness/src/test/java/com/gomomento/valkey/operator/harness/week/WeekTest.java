package com.gomomento.valkey.operator.harness.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What seeds draw. */
class WeekTest {

    @Test
    void theListedSeedsHaveEveryAllowedPair() throws IOException {
        if (Boolean.getBoolean("transcripts.write")) {
            Files.write(
                    Seeds.FILE,
                    Stream.concat(
                                    Stream.of("# The weeks of ./dev test soak --list. WeekTest writes this file."),
                                    Seeds.search().stream().map(String::valueOf))
                            .toList());
        }
        Coverage coverage = new Coverage();

        Seeds.listed().forEach(seed -> Week.draw(seed).allDays().forEach(coverage::add));

        assertThat(coverage.missing()).isEmpty();
    }

    @Test
    void aSeedAlwaysDrawsTheSameWeek() {
        assertThat(Week.draw(7)).isEqualTo(Week.draw(7)).isNotEqualTo(Week.draw(8));
    }

    @Test
    void eachDayBeginsWhereTheLastOneEndedAndAsksForWhatIsAllowed() {
        for (long seed = 0; seed < 200; seed++) {
            for (List<Day> days : Week.draw(seed).clusters()) {
                for (int day = 1; day < days.size(); day++) {
                    assertThat(days.get(day).before())
                            .isEqualTo(days.get(day - 1).after());
                    assertThat(days.get(day).after().isAllowed()).isTrue();
                }
            }
        }
    }

    @Test
    void theReportTellsAPairThatHasNotRunFromOneThatCannot() {
        Coverage coverage = new Coverage();
        Shape shape = new Shape(Set.of(Feature.VOLUMES, Feature.BACKUPS), 1, 0, List.of());

        coverage.add(Day.draw(shape, Operation.RESTORE, Fault.HANG, new Random(1)));

        assertThat(coverage.report())
                .contains("| RESTORE | 0 | 0 | 1 | 0 | - | 0 |")
                .containsPattern("^1 of \\d+ pairs of two features");
    }
}
