package com.gomomento.valkey.operator.sim.run;

import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.scope.Scope;
import com.gomomento.valkey.operator.sim.scope.SmallScope;
import com.gomomento.valkey.operator.sim.world.Course;
import com.gomomento.valkey.operator.sim.world.Journeys;
import com.gomomento.valkey.operator.sim.world.Probe;
import com.gomomento.valkey.operator.sim.world.Program;
import com.gomomento.valkey.operator.sim.world.Scenario;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import com.gomomento.valkey.operator.sim.world.Trace;
import java.io.PrintStream;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/** Runs worlds from the command line. See {@code ./dev help}. */
public final class Simulate {

    private static final int MOST_STATES = 200_000;

    /** Worlds that may end before an earlier one. They are so many that no core waits for a long world. */
    private static final int SEEDS_AHEAD = 100;

    private static final int SEEDS_PER_PROGRESS = 500;

    /** Probes per batch. A journey has some hundred steps, and probes behind its last step are wasted. */
    private static final int PROBES_AT_ONCE = 20;

    private final PrintStream out;

    private Simulate(PrintStream out) {
        this.out = out;
    }

    /**
     * Runs what the arguments ask for.
     *
     * @param args {@code --seeds N [--from S]}, {@code --minutes M [--from S]}, {@code --seed S [--trace]},
     *     {@code --world WORDS [--trace]}, {@code --story NAME}, {@code --probe}, {@code --small-scope} or {@code --hash S}. With seeds, {@code --tier} or {@code --worlds} chooses
     *     the kind of worlds. {@code --no-shrink} leaves a failing world as it is.
     */
    public static void main(String[] args) {
        Simulate simulate = new Simulate(System.out);
        boolean well;
        try {
            well = simulate.run(Arguments.read(args));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        System.exit(well ? 0 : 1);
    }

    private boolean run(Arguments arguments) {
        if (arguments.story().isPresent()) {
            return story(arguments.story().get());
        }
        if (arguments.probe()) {
            return probe();
        }
        if (arguments.smallScope()) {
            return smallScope();
        }
        if (arguments.hash().isPresent()) {
            long seed = arguments.hash().getAsLong();
            out.println(Course.run(arguments.draw(seed), false).trace().hash());
            return true;
        }
        return arguments.world().map(world -> one(world, arguments)).orElseGet(() -> many(arguments));
    }

    private boolean story(String name) {
        Course.Result result = Course.run(Stories.scenario(name), true);
        result.trace().lines().stream()
                .filter(line -> Stories.tells(line))
                .forEach(line -> out.println(Stories.shown(line)));
        result.violation().ifPresent(violation -> out.println(violation.getMessage()));
        return result.violation().isEmpty();
    }

    private boolean smallScope() {
        boolean well = true;
        for (Scope scope : Scope.all()) {
            SmallScope.Result result = SmallScope.explore(scope, Program.PRODUCTION, MOST_STATES);
            out.println(result);
            result.violation().ifPresent(violation -> out.println("  " + violation.getMessage() + ", after:"));
            if (result.violation().isEmpty() && result.traps() > 0) {
                out.println("  no path leads to a cluster that matches its spec after:");
            }
            result.path().forEach(step -> out.println("    " + step));
            well &= result.well();
        }
        return well;
    }

    private boolean probe() {
        boolean well = true;
        for (Map.Entry<String, Scenario> journey : Journeys.all().entrySet()) {
            for (Probe.Kind kind : Probe.Kind.values()) {
                well &= probe(journey.getKey(), journey.getValue(), kind);
            }
        }
        return well;
    }

    private boolean probe(String name, Scenario journey, Probe.Kind kind) {
        long failed = 0;
        long steps = 0;
        boolean reached = true;
        while (reached) {
            List<Course.Result> results = LongStream.rangeClosed(steps + 1, steps + PROBES_AT_ONCE)
                    .parallel()
                    .mapToObj(step -> Course.run(journey.with(new Probe(kind, step)), false))
                    .toList();
            Iterator<Course.Result> next = results.iterator();
            while (reached && next.hasNext()) {
                Course.Result result = next.next();
                if (result.violation().isPresent()) {
                    failed++;
                    out.println("  " + result.scenario().probe().orElseThrow() + ": "
                            + result.violation().get().getMessage());
                }
                reached = result.counters().containsKey("probed " + kind);
                steps += reached ? 1 : 0;
            }
        }
        out.println(name + ", " + kind + " at each of " + steps + " steps: " + failed + " failed");
        return failed == 0;
    }

    private boolean one(Scenario scenario, Arguments arguments) {
        Course.Result result = Course.run(scenario, arguments.trace());
        result.trace().lines().forEach(out::println);
        out.println(Scenarios.write(scenario));
        out.println(result.tier() + ", " + result.faults() + " faults, trace "
                + result.trace().hash() + ", " + result.endedMillis() / 1000 + " s of virtual time");
        result.violation().ifPresent(violation -> {
            tell(result, violation);
            if (violation.getCause() != null) {
                violation.getCause().printStackTrace(out);
            }
            if (arguments.shrinks()) {
                shrink(result);
            }
        });
        return result.violation().isEmpty();
    }

    private boolean many(Arguments arguments) {
        Tally tally = new Tally();
        Map<String, Course.Result> firstFailures = new TreeMap<>();
        long started = System.nanoTime();
        // Worlds share nothing, so they run on all cores. Their results come in the order of the seeds.
        LongStream.iterate(0, begun -> arguments.goesOn(begun, System.nanoTime() - started), begun -> begun + 1)
                .mapToObj(begun -> arguments.draw(arguments.from() + begun))
                .gather(Gatherers.mapConcurrent(SEEDS_AHEAD, scenario -> Course.run(scenario, false)))
                .forEach(result -> {
                    tally.add(result);
                    result.violation().ifPresent(violation -> {
                        tell(result, violation);
                        out.println("  replay: ./dev sim --seed "
                                + result.scenario().seed() + " --trace " + arguments.drawing());
                        firstFailures.putIfAbsent(violation.invariant(), result);
                    });
                    if (tally.seeds() % SEEDS_PER_PROGRESS == 0) {
                        out.println(tally.seeds() + " seeds so far, " + tally.failed() + " failed");
                    }
                });
        SortedSet<String> neverReached =
                arguments.worlds().equals(Arguments.SHARDED) ? tally.neverReached() : new TreeSet<>();
        double minutes = (System.nanoTime() - started) / 60e9;
        tally.print(out);
        neverReached.forEach(what -> out.println("never reached, though " + tally.seeds() + " worlds ran: " + what));
        out.println(String.format(
                Locale.ROOT,
                "%d seeds from %d, %d failed, %.0f seeds a minute",
                tally.seeds(),
                arguments.from(),
                tally.failed(),
                tally.seeds() / minutes));
        if (arguments.shrinks()) {
            // Shrinking takes dozens of runs, and one bug can fail hundreds of worlds.
            firstFailures.values().forEach(this::shrink);
        }
        return tally.failed() == 0 && neverReached.isEmpty();
    }

    private void tell(Course.Result result, Violation violation) {
        out.println("seed " + result.scenario().seed() + " failed in " + result.tier() + " at "
                + new Trace.Line(result.endedMillis(), "", "").toString().strip() + ": " + violation.getMessage());
    }

    private void shrink(Course.Result failed) {
        Course.Result small = Shrinker.shrink(failed);
        out.println("The smallest world that fails like seed "
                + failed.scenario().seed() + " has " + small.faults() + " faults and is of " + small.tier() + ": "
                + small.violation().orElseThrow().getMessage());
        out.println("  replay: ./dev sim --trace --no-shrink --world '" + Scenarios.write(small.scenario()) + "'");
    }
}
