package com.gomomento.valkey.operator.sim.run;

import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.world.Course;
import com.gomomento.valkey.operator.sim.world.Scenario;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Makes a failing world smaller. It leaves out one happening, cluster or feature after the other, and takes away shards and replicas,
 * as long as the same invariant still fails.
 */
final class Shrinker {

    /** Without the last three, a world would not be smaller, but a wrong one, or one of a higher tier. */
    private static final List<String> NEEDED =
            List.of("seed", "heal", "cluster", "standalone", "AT_MOST_TIER_1", "AT_MOST_TIER_2");

    private static final List<String> COUNTS = List.of("shards=", "replicas=");

    private final Function<Scenario, Course.Result> run;
    private final Set<Scenario> tried = new HashSet<>();
    private Course.Result smallest;

    private Shrinker(Course.Result failed, Function<Scenario, Course.Result> run) {
        this.run = run;
        this.smallest = failed;
    }

    /** Returns the result of the smallest world that was found. */
    static Course.Result shrink(Course.Result failed) {
        return shrink(failed, scenario -> Course.run(scenario, false));
    }

    static Course.Result shrink(Course.Result failed, Function<Scenario, Course.Result> run) {
        Shrinker shrinker = new Shrinker(failed, run);
        shrinker.tried.add(failed.scenario());
        Scenario before;
        do {
            before = shrinker.smallest.scenario();
            shrinker.pass();
        } while (!before.equals(shrinker.smallest.scenario()));
        return shrinker.smallest;
    }

    /** Happenings are the last words. They go first, because a feature can often go only after its happenings. */
    private void pass() {
        for (String word : words().reversed()) {
            String name = name(word);
            if (word.contains("@")) {
                attempt(words ->
                        words.stream().filter(other -> !other.equals(word)).toList());
            } else if (name.equals("cluster")) {
                attempt(words -> withoutCluster(word, words));
            } else if (!NEEDED.contains(name)) {
                // Clusters share a ValkeyConfig and a store, so they give up a feature together.
                attempt(words -> words.stream()
                        .filter(other -> !name(other).equals(name))
                        .toList());
            }
            if (COUNTS.stream().anyMatch(word::startsWith)) {
                int count = Integer.parseInt(word.substring(name.length() + 1));
                if (count > 1) {
                    attempt(words -> words.stream()
                            .map(other -> other.equals(word) ? name + "=" + (count - 1) : other)
                            .toList());
                }
            }
        }
    }

    private static List<String> withoutCluster(String cluster, List<String> words) {
        List<String> rest = new ArrayList<>();
        boolean inside = false;
        for (String word : words) {
            if (name(word).equals("cluster") || word.contains("@")) {
                inside = word.equals(cluster);
            }
            if (!inside) {
                rest.add(word);
            }
        }
        return rest.stream().anyMatch(word -> name(word).equals("cluster")) ? rest : words;
    }

    private void attempt(UnaryOperator<List<String>> fewer) {
        Scenario candidate = Scenarios.read(String.join(" ", fewer.apply(words())));
        if (tried.add(candidate)) {
            Course.Result result = run.apply(candidate);
            if (kind(result).equals(kind(smallest))) {
                smallest = result;
            }
        }
    }

    /** One exception is not as good as another. */
    private static Optional<String> kind(Course.Result result) {
        return result.violation().map(Shrinker::kind);
    }

    private static String kind(Violation violation) {
        Throwable cause = violation.getCause();
        return violation.invariant()
                + (cause == null
                        ? ""
                        : List.of(cause.getStackTrace()).stream().limit(2).toList());
    }

    private List<String> words() {
        return List.of(Scenarios.write(smallest.scenario()).split(" ", -1));
    }

    private static String name(String word) {
        return word.split("=", -1)[0];
    }
}
