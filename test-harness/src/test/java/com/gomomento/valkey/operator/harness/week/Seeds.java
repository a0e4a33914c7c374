package com.gomomento.valkey.operator.harness.week;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The fixed list of seeds, whose weeks together have every pair that {@link Coverage} allows. */
final class Seeds {

    static final Path FILE = Path.of("src/test/resources/weeks.txt");

    private static final int CANDIDATES = 30_000;

    private Seeds() {}

    static List<Long> listed() throws IOException {
        return Files.readAllLines(FILE).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Long::valueOf)
                .toList();
    }

    static Coverage coverage(List<Long> seeds) {
        Coverage coverage = new Coverage();
        seeds.forEach(seed -> Week.draw(seed).allDays().forEach(coverage::add));
        return coverage;
    }

    /** Returns the list with further seeds for the pairs that it lacks. It adds the week with the most new pairs, again and again. */
    static List<Long> search() throws IOException {
        List<Long> seeds = new ArrayList<>(listed());
        Coverage coverage = coverage(seeds);
        List<List<Enum<?>>> pairs = coverage.missing();
        Map<List<Enum<?>>, Integer> index = new HashMap<>();
        pairs.forEach(pair -> index.put(pair, index.size()));
        List<BitSet> weeks = LongStream.range(Week.FIRST_WITH_RUDE_CLIENTS, Week.FIRST_WITH_RUDE_CLIENTS + CANDIDATES)
                .mapToObj(seed -> {
                    BitSet bits = new BitSet();
                    Week.draw(seed)
                            .allDays()
                            .flatMap(day -> Coverage.pairsOf(day).stream())
                            .flatMap(pair -> Stream.ofNullable(index.get(pair)))
                            .forEach(bits::set);
                    return bits;
                })
                .toList();

        while (weeks.stream().anyMatch(week -> !week.isEmpty())) {
            BitSet best = Collections.max(weeks, Comparator.comparingInt(BitSet::cardinality));
            seeds.add(Week.FIRST_WITH_RUDE_CLIENTS + weeks.indexOf(best));
            BitSet covered = (BitSet) best.clone();
            weeks.forEach(week -> week.andNot(covered));
        }

        return seeds;
    }
}
