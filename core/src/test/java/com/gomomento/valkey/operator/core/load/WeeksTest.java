package com.gomomento.valkey.operator.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The autoscaler over weeks of load. The manual's table and plot come from here; {@code -Dtranscripts.write=true} writes them. */
class WeeksTest {
    private static final double TOLERATED = 1.1 * Weeks.TARGET;

    @ParameterizedTest
    @EnumSource
    void keepsUpWithFewerChangesThanAHorizontalPodAutoscaler(Weeks.Load load) {
        for (long seed = 1; seed <= 3; seed++) {
            Weeks.Run run = Weeks.run(load, Weeks.operator(), seed);
            assertThat(run.changes())
                    .as("changes, seed %d", seed)
                    .isLessThanOrEqualTo(Weeks.run(load, Weeks.horizontalPodAutoscaler(), seed)
                            .changes());
            assertThat(run.percentOver(100))
                    .as("time with more load than it can take, seed %d", seed)
                    .isLessThan(1);
        }
    }

    @Test
    void theManualHasTheFigures() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (Weeks.Load load : Weeks.Load.values()) {
            Weeks.Run ours = Weeks.run(load, Weeks.operator(), 1);
            Weeks.Run peer = Weeks.run(load, Weeks.horizontalPodAutoscaler(), 1);
            rows.append(String.format(
                    Locale.ROOT,
                    "| %s | %d (%d) | %.1f %% (%.1f %%) | %.1f (%.1f) |\n",
                    load.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    ours.changes(),
                    peer.changes(),
                    ours.percentOver(TOLERATED),
                    peer.percentOver(TOLERATED),
                    ours.meanSize(),
                    peer.meanSize()));
        }
        Path page = Path.of("../docs/user/AUTOSCALING.md");
        Path plot = page.resolveSibling("autoscaling.svg");
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(page, Files.readString(page).replaceFirst("\\| daily.*\n(\\|.*\n)*", rows.toString()));
            Files.writeString(plot, plot());
        }

        assertThat(page).content().contains(rows);
        assertThat(plot).hasContent(plot());
    }

    private static String plot() {
        Weeks.Run run = Weeks.run(Weeks.Load.DAILY, Weeks.operator(), 1);
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="-30 0 620 210" font-family="sans-serif" font-size="11">
                <rect x="-30" width="620" height="210" fill="white"/>
                <path d="M0 20V190H576" fill="none" stroke="black"/>
                <text x="-18" y="194">0</text><text x="-18" y="134">5</text><text x="-22" y="74">10</text>
                <text y="204">0 h</text><text x="278" y="204">24 h</text><text x="556" y="204">48 h</text>
                <text x="10" y="14" fill="royalblue">shards</text>
                <text x="70" y="14" fill="gray">shards that the load needs at the target</text>
                <polyline fill="none" stroke="gray" points="%s"/>
                <polyline fill="none" stroke="royalblue" stroke-width="2" points="%s"/>
                </svg>
                """.formatted(points(run.loads(), Weeks.TARGET), points(run.sizes(), 1));
    }

    private static String points(List<? extends Number> values, int oneShard) {
        return IntStream.range(0, 288)
                .mapToObj(x ->
                        2 * x + "," + Math.round(190 - 12 * values.get(20 * x).doubleValue() / oneShard))
                .collect(Collectors.joining(" "));
    }
}
