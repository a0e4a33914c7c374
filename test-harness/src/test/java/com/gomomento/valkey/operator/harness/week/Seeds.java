package com.gomomento.valkey.operator.harness.week;

import static java.util.Objects.requireNonNull;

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

    /** Finds a short list. It takes the week with the most new pairs, again and again, and last a week of the guides. */
    static List<Long> search() {
        List<List<Enum<?>>> pairs = List.copyOf(Coverage.allowed());
        Map<List<Enum<?>>, Integer> index = new HashMap<>();
        pairs.forEach(pair -> index.put(pair, index.size()));
        List<BitSet> weeks = LongStream.range(0, CANDIDATES)
                .mapToObj(seed -> {
                    BitSet bits = new BitSet();
                    Week.draw(seed)
                            .allDays()
                            .flatMap(day -> Coverage.pairsOf(day).stream())
                            .forEach(pair -> bits.set(requireNonNull(index.get(pair))));
                    return bits;
                })
                .toList();
        List<Long> seeds = new ArrayList<>();
        while (weeks.stream().anyMatch(week -> !week.isEmpty())) {
            BitSet best = Collections.max(weeks, Comparator.comparingInt(BitSet::cardinality));
            seeds.add((long) weeks.indexOf(best));
            BitSet covered = (BitSet) best.clone();
            weeks.forEach(week -> week.andNot(covered));
        }
        seeds.add(Week.FIRST_OF_GUIDES);
        return seeds;
    }
}
