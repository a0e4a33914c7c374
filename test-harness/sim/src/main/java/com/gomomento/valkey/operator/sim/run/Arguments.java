package com.gomomento.valkey.operator.sim.run;

import com.gomomento.valkey.operator.sim.check.Tier;
import com.gomomento.valkey.operator.sim.world.Scenario;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The arguments of the command line.
 *
 * @param flags options without a value
 * @param values values of the other options, by name
 */
record Arguments(SortedSet<String> flags, SortedMap<String, String> values) {

    static final String SHARDED = "sharded";
    private static final String TIERS = "tiers";

    private static final long DEFAULT_SEEDS = 300;
    private static final long NANOS_PER_MINUTE = 60_000_000_000L;
    private static final Set<String> FLAGS = Set.of("--trace", "--probe", "--small-scope", "--no-shrink");
    private static final Set<String> VALUES =
            Set.of("--seeds", "--from", "--minutes", "--seed", "--hash", "--story", "--worlds", "--tier", "--world");

    static Arguments read(String... args) {
        Arguments read = new Arguments(new TreeSet<>(), new TreeMap<>());
        Iterator<String> words = List.of(args).iterator();
        while (words.hasNext()) {
            String word = words.next();
            if (FLAGS.contains(word)) {
                read.flags.add(word);
            } else if (VALUES.contains(word) && words.hasNext()) {
                read.values.put(word, words.next());
            } else {
                throw new IllegalArgumentException(word + " is not known or needs a value; allowed are "
                        + new TreeSet<>(FLAGS) + " and, with a value, " + new TreeSet<>(VALUES));
            }
        }
        if (read.values.containsKey("--tier") && !read.worlds().equals(TIERS)) {
            throw new IllegalArgumentException(
                    "--tier draws worlds of its own, so it does not go with --worlds " + read.worlds());
        }
        return read;
    }

    boolean trace() {
        return flags.contains("--trace");
    }

    /** True if every step of every journey is to be disturbed. */
    boolean probe() {
        return flags.contains("--probe");
    }

    /** True if every state of the smallest clusters is to be visited. */
    boolean smallScope() {
        return flags.contains("--small-scope");
    }

    /** Returns the name of the story to print. */
    Optional<String> story() {
        return Optional.ofNullable(values.get("--story"));
    }

    /** Returns the scenario of a seed, for the kind of clusters that {@code --worlds} names. */
    Scenario draw(long seed) {
        return switch (worlds()) {
            case TIERS ->
                tier().map(tier -> Scenarios.drawInTier(seed, tier)).orElseGet(() -> Scenarios.drawInAnyTier(seed));
            case "mixed" -> Scenarios.drawMixed(seed);
            case SHARDED -> Scenarios.draw(seed);
            case "standalone" -> Scenarios.drawStandalone(seed);
            case "external" -> Scenarios.drawExternal(seed);
            case "backups" -> Scenarios.drawBackups(seed);
            case "volumes" -> Scenarios.drawVolumes(seed);
            case "rollouts" -> Scenarios.drawRollouts(seed);
            default ->
                throw new IllegalArgumentException("--worlds is '" + worlds()
                        + "', allowed are tiers, mixed, sharded, standalone, external, backups, volumes and rollouts");
        };
    }

    String worlds() {
        return values.getOrDefault("--worlds", TIERS);
    }

    private Optional<Tier> tier() {
        return Optional.ofNullable(values.get("--tier"))
                .map(number -> Stream.of(Tier.values())
                        .filter(tier -> number.equals(Integer.toString(tier.number())))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("--tier is '" + number + "', allowed are 1, 2 and 3")));
    }

    /** Returns the options that make a seed draw the same world again. */
    String drawing() {
        return tier().map(tier -> "--tier " + tier.number()).orElse("--worlds " + worlds());
    }

    /** Returns the only world to run. */
    Optional<Scenario> world() {
        if (values.containsKey("--world")) {
            return Optional.of(Scenarios.read(values.get("--world")));
        }
        OptionalLong seed = number("--seed");
        return seed.isPresent() ? Optional.of(draw(seed.getAsLong())) : Optional.empty();
    }

    /** True if a world that fails is to be made smaller. */
    boolean shrinks() {
        return !flags.contains("--no-shrink");
    }

    /** Returns the only seed to run if just the hash of its history is to be printed. */
    OptionalLong hash() {
        return number("--hash");
    }

    /** Returns the first of many seeds. */
    long from() {
        return number("--from").orElse(1);
    }

    private OptionalLong number(String name) {
        String value = values.get(name);
        if (value == null) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(value));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is '" + value + "', allowed is a number", e);
        }
    }

    /** True if another seed is to be run after {@code done} seeds in {@code elapsedNanos}. */
    boolean goesOn(long done, long elapsedNanos) {
        OptionalLong minutes = number("--minutes");
        long seeds = number("--seeds").orElse(minutes.isPresent() ? Long.MAX_VALUE : DEFAULT_SEEDS);
        return done < seeds && (minutes.isEmpty() || elapsedNanos < minutes.getAsLong() * NANOS_PER_MINUTE);
    }
}
