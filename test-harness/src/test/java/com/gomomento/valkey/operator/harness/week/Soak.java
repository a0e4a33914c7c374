package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Bench;
import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.valkey.RealModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays production weeks, one after the other, as {@code ./dev test soak} asks for them. It runs only when it is named. */
class Soak {

    private static final Path REPORTS = Path.of("target/weeks");

    @Test
    void productionWeeks(@TempDir Path scratch) throws IOException {
        Instant end = Instant.now().plus(Duration.ofMinutes(option("MINUTES").orElse(0L)));
        int days = option("DAYS").orElse((long) Week.DAYS).intValue();
        boolean listed = option("LIST").isPresent();
        Iterator<Long> seeds = listed
                ? Seeds.listed().iterator()
                : LongStream.iterate(option("SEED").orElseGet(Soak::freshSeed), seed -> seed + 1)
                        .iterator();
        Coverage coverage = new Coverage();
        List<String> failures = new ArrayList<>();
        Files.createDirectories(REPORTS);
        try (Bench bench = Bench.start(LocalCluster.fromEnvironment());
                SeaweedFs s3 = Backups.s3Server(scratch)) {
            bench.machines().loadImage(RealModules.archive());
            do {
                long seed = seeds.next();
                String again = "./dev test soak --seed " + seed + (days == Week.DAYS ? "" : " --days " + days);
                System.out.println("week " + seed + ": repeat it with " + again);
                new WeekRun(Week.draw(seed).firstDays(days), bench, s3, coverage, REPORTS)
                        .run(scratch)
                        .forEach(failure -> failures.add(again + "\n" + failure));
                Files.writeString(REPORTS.resolve("pairs.md"), coverage.report());
            } while (listed ? seeds.hasNext() : Instant.now().isBefore(end));
        }
        System.out.println(coverage.summary() + "\nThe tables are in "
                + REPORTS.resolve("pairs.md").toAbsolutePath());
        if (!failures.isEmpty()) {
            throw new ScenarioFailure(String.join("\n", failures));
        }
    }

    private static long freshSeed() {
        return ThreadLocalRandom.current().nextLong(1_000_000, Week.FIRST_OF_GUIDES);
    }

    private static Optional<Long> option(String name) {
        return Optional.ofNullable(System.getenv("VALKEY_OPERATOR_SOAK_" + name))
                .map(Long::valueOf);
    }
}
