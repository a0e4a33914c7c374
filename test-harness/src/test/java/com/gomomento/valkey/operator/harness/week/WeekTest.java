package com.gomomento.valkey.operator.harness.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.docs.Guide;
import com.gomomento.valkey.operator.sim.check.Tier;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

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

        assertThat(Seeds.coverage(Seeds.listed()).missing()).isEmpty();
    }

    @Test
    void aListedWeekBeginsWithBothGuides() throws IOException {
        List<Shape> shapes = Week.draw(Week.FIRST_OF_GUIDES).clusters().stream()
                .map(days -> days.getFirst().before())
                .toList();

        assertThat(Seeds.listed()).contains(Week.FIRST_OF_GUIDES);
        assertThat(shapes).hasSize(2).allMatch(Shape::isAllowed);
        assertThat(shapes.getFirst().features()).contains(Feature.SEVERAL_SHARDS);
        assertThat(shapes.getLast().features()).contains(Feature.STANDALONE);
        for (Shape shape : shapes) {
            assertThat(shape.features())
                    .contains(
                            Feature.REPLICAS,
                            Feature.USERS,
                            Feature.TLS,
                            Feature.VOLUMES,
                            Feature.BACKUPS,
                            Feature.QUOTA,
                            Feature.POD_SECURITY,
                            Feature.TWO_OPERATORS);
        }
    }

    @Test
    void aGuidesClusterKeepsItsSettingsButNotItsStoreOrSize() {
        Specs specs = new Specs("here", GuideSpecs.shape(Guide.QUEUE), 250, false, Optional.of(Guide.QUEUE));

        JsonNode cluster = new ObjectMapper().valueToTree(specs.cluster("all", Map.of("s3", "local")));

        assertThat(cluster.findValuesAsString("username")).containsExactly("app", "tester", "reader0");
        assertThat(cluster.at("/backup/store/s3").asString()).isEqualTo("local");
        assertThat(cluster.at("/backup/onShardLoss").asString()).isEqualTo("Empty");
        assertThat(cluster.at("/placement/zoneSpread").asString()).isEqualTo("required");
        assertThat(specs.config("base")).containsEntry("valkey", Map.of("maxmemory-policy", "noeviction"));
        assertThat(specs.quota(3).getSpec().getHard())
                .containsEntry("requests.cpu", new Quantity("1200m"))
                .containsEntry("requests.memory", new Quantity("768Mi"))
                .containsEntry("requests.storage", new Quantity("384Mi"));
    }

    @Test
    void theDayThatCiPlaysIsOfTier1AndAClusterDeletedDuringAFaultOfTier3() {
        Shape shape = new Shape(Set.of(Feature.VOLUMES), 1, 0, List.of());

        assertThat(Week.draw(Week.FIRST_OF_GUIDES).firstDays(1).allDays()).allMatch(day -> day.tier() == Tier.ONE);
        assertThat(Day.draw(shape, Operation.RECREATE, Fault.FULL_DISK, new Random(1)))
                .hasToString("RECREATE with FULL_DISK (tier 3)");
    }

    @Test
    void aSeedAlwaysDrawsTheSameWeek() {
        assertThat(Week.draw(7)).isEqualTo(Week.draw(7)).isNotEqualTo(Week.draw(8));
    }

    @Test
    void eachDayBeginsWhereTheLastOneEndedAndAsksForWhatIsAllowed() {
        for (long seed = Week.FIRST_WITH_SET_UP - 200; seed < Week.FIRST_WITH_SET_UP + 200; seed++) {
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
