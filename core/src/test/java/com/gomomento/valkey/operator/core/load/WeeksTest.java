package com.gomomento.valkey.operator.core.load;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The autoscaler over weeks of load. The manual's table and plot come from here; {@code -Dtranscripts.write=true} writes them. */
class WeeksTest {
    private static final double TOLERATED = 1.1 * Weeks.TARGET;
    private static final int SEEDS = 3;
    private static final Map<Weeks.Load, Figures> OURS = table(Weeks::targets);
    private static final Map<Weeks.Load, Figures> THRESHOLDS = table(Weeks::thresholds);
    private static final Map<Weeks.Load, Figures> PEER = table(Weeks::horizontalPodAutoscaler);

    /** The means of some runs. */
    private record Figures(double changes, double over, double saturated, double shards) {
        static Figures of(Weeks.Load load, Supplier<Weeks.Rule> rule, LongStream seeds, double amplitude) {
            List<Weeks.Run> runs = seeds.mapToObj(seed -> Weeks.run(load, rule.get(), seed, amplitude))
                    .toList();
            return new Figures(
                    LoadHistory.mean(runs, Weeks.Run::changes),
                    LoadHistory.mean(runs, run -> run.percentOver(TOLERATED)),
                    LoadHistory.mean(runs, run -> run.percentOver(100)),
                    LoadHistory.mean(runs, Weeks.Run::meanSize));
        }
    }

    private static Map<Weeks.Load, Figures> table(Supplier<Weeks.Rule> rule) {
        return Stream.of(Weeks.Load.values())
                .collect(Collectors.toMap(
                        load -> load, load -> Figures.of(load, rule, LongStream.rangeClosed(1, SEEDS), 1)));
    }

    @ParameterizedTest
    @EnumSource
    void keepsUpWithFewerChangesThanAHorizontalPodAutoscaler(Weeks.Load load) {
        assertThat(requireNonNull(OURS.get(load)).changes())
                .isLessThanOrEqualTo(requireNonNull(PEER.get(load)).changes());
        assertThat(requireNonNull(OURS.get(load)).saturated())
                .as("time with more load than it can take")
                .isLessThan(1);
    }

    /** These seeds and amplitudes are not those of the table, so that no rule passes by being fitted to it. */
    @ParameterizedTest
    @ValueSource(doubles = {0.7, 1.5})
    void isOverTargetNoLongerThanAHorizontalPodAutoscalerOnADailyCurve(double amplitude) {
        Figures ours = Figures.of(Weeks.Load.DAILY, Weeks::targets, LongStream.of(77), amplitude);
        Figures peer = Figures.of(Weeks.Load.DAILY, Weeks::horizontalPodAutoscaler, LongStream.of(77), amplitude);

        assertThat(ours.over()).isLessThanOrEqualTo(peer.over());
    }

    @ParameterizedTest
    @EnumSource(names = {"PUBLISH", "OVERHEAD", "FULL_CACHE"})
    void staysSmallUnderLoadThatShardsDoNotDivide(Weeks.Load load) {
        assertThat(requireNonNull(OURS.get(load)).shards()).isLessThan(6);
        assertThat(requireNonNull(THRESHOLDS.get(load)).shards()).isLessThan(6);
    }

    @Test
    void theManualHasTheFigures() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (Weeks.Load load : Weeks.Load.values()) {
            Figures ours = requireNonNull(OURS.get(load));
            Figures thresholds = requireNonNull(THRESHOLDS.get(load));
            Figures peer = requireNonNull(PEER.get(load));
            rows.append(String.format(
                    Locale.ROOT,
                    "| %s | %.0f / %.0f / %.0f | %.1f / %.1f / %.1f | %.1f / %.1f / %.1f |\n",
                    load.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    ours.changes(),
                    thresholds.changes(),
                    peer.changes(),
                    ours.over(),
                    thresholds.over(),
                    peer.over(),
                    ours.shards(),
                    thresholds.shards(),
                    peer.shards()));
        }
        Path page = Path.of("../docs/dev/SCALING.md");
        Path plot = page.resolveSibling("autoscaling.svg");
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(page, Files.readString(page).replaceFirst("\\| daily.*\n(\\|.*\n)*", rows.toString()));
            Files.writeString(plot, plot());
        }

        assertThat(page).content().contains(rows);
        assertThat(plot).hasContent(plot());
    }

    private static String plot() {
        Weeks.Run run = Weeks.run(Weeks.Load.DAILY, Weeks.targets(), 1, 1);
        List<Double> loads = IntStream.range(0, Weeks.ROUNDS)
                .mapToObj(i -> run.percents().get(i) * run.sizes().get(i))
                .toList();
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
                """.formatted(points(loads, Weeks.TARGET), points(run.sizes(), 1));
    }

    private static String points(List<? extends Number> values, int oneShard) {
        return IntStream.range(0, 288)
                .mapToObj(x ->
                        2 * x + "," + Math.round(190 - 12 * values.get(20 * x).doubleValue() / oneShard))
                .collect(Collectors.joining(" "));
    }
}
