package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.check.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A scenario with faults and invariants of your own, beside the simulator's. */
public final class Experiment {
    private final Scenario scenario;
    private final List<Consumer<World>> additions = new ArrayList<>();

    /**
     * Begins with a scenario.
     *
     * @throws IllegalArgumentException if it has an unknown version, or a happening after all faults have ended
     */
    public Experiment(Scenario scenario) {
        this.scenario = scenario;
        scenario.happenings().forEach(happening -> checkTime(happening.atMillis()));
        scenario.clusters()
                .forEach(plan -> Check.that(
                        Scenarios.VERSIONS.contains(plan.version()),
                        "version of " + plan.key() + " is '" + plan.version() + "', allowed are "
                                + Scenarios.VERSIONS));
    }

    /**
     * Adds a fault, which picks its victim from the world as it is then. If it lasts, end it with another one.
     * Each call counts as a fault for the tier of the world.
     *
     * @param atMillis from 0 to the scenario's {@code healMillis}
     */
    public Experiment fault(long atMillis, String name, Consumer<Truth> fault) {
        checkTime(atMillis);
        additions.add(world -> world.timeline().after(atMillis, () -> {
            world.trace().tell("fault", name);
            world.invariants().faultAhead();
            world.truth().faults().strike();
            try {
                fault.accept(world.truth());
            } catch (RuntimeException thrown) {
                Violation mistake = new Violation("Your fault '" + name + "'", "it threw " + thrown);
                mistake.initCause(thrown);
                throw mistake;
            }
        }));
        return this;
    }

    /** Adds an invariant, which is made anew for each run. */
    public Experiment invariant(Function<Truth, Invariant> invariant) {
        additions.add(world -> world.invariants().add(invariant.apply(world.truth())));
        return this;
    }

    /** Runs the world from beginning to end, and keeps its trace. */
    public Course.Result run() {
        World world = new World(scenario, true);
        additions.forEach(addition -> addition.accept(world));
        return Course.run(world);
    }

    private void checkTime(long atMillis) {
        Check.that(
                atMillis >= 0 && atMillis <= scenario.healMillis(),
                "a fault is at " + atMillis + " ms, allowed is 0 to healMillis, " + scenario.healMillis());
    }
}
