package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What must happen sometimes, because many worlds prove nothing without it: every kind of fault strikes, every action
 * is planned and every kind of reason is given. Actions and reasons show which rules of the planner were used.
 */
public final class Sometimes {

    /**
     * After this many worlds, everything that can happen has happened. If something is missing, the scenarios or the
     * operator prevent it.
     */
    public static final long WORLDS = 2_000;

    static final String KILLED_FOR_MEMORY = "killed for memory";

    private static final Set<Happening.Kind> OF_OWN_WORLDS =
            Set.of(Happening.Kind.WISH_OUTSIDE, Happening.Kind.TAINT_MACHINES, Happening.Kind.SHUT_DOWN_MACHINE);

    private Sometimes() {}

    /** Returns the names of all counters that must not stay 0. */
    public static SortedSet<String> required() {
        SortedSet<String> required = new TreeSet<>();
        for (Happening.Kind kind : Happening.Kind.values()) {
            if (!Scenarios.OF_MEMORY.contains(kind)
                    && !Scenarios.OF_BACKUPS.contains(kind)
                    && !Scenarios.OF_VOLUMES.contains(kind)
                    && !Scenarios.OF_MIXED_WORLDS.contains(kind)
                    && !Scenarios.OF_TIERS.contains(kind)
                    && !OF_OWN_WORLDS.contains(kind)) {
                required.add(struck(kind));
            }
        }
        for (Class<?> action : KubernetesAction.class.getPermittedSubclasses()) {
            required.add(planned(action));
        }
        for (Class<?> action : ValkeyAction.class.getPermittedSubclasses()) {
            required.add(planned(action));
        }
        for (ValkeyAction.Failover.Mode mode : ValkeyAction.Failover.Mode.values()) {
            required.add(planned(ValkeyAction.Failover.class) + " " + mode);
        }
        for (ValkeyAction.MoveSlots.Method method : ValkeyAction.MoveSlots.Method.values()) {
            required.add(planned(ValkeyAction.MoveSlots.class) + " " + method);
        }
        for (Reason.Kind kind : Reason.Kind.values()) {
            required.add(because(kind));
        }
        // Only programs that can't change users on running servers give this reason.
        required.remove(because(Reason.Kind.UNSUPPORTED));
        return required;
    }

    static String struck(Happening.Kind kind) {
        return "struck " + kind;
    }

    /** Counts the actions and reasons of a plan. */
    static void count(Plan plan, World world) {
        for (Action action : plan.actions()) {
            world.count(planned(action.getClass()));
            if (action instanceof ValkeyAction.Failover failover) {
                world.count(planned(action.getClass()) + " " + failover.mode());
            }
            if (action instanceof ValkeyAction.MoveSlots move) {
                world.count(planned(action.getClass()) + " " + move.method());
            }
        }
        plan.reasons().stream().map(Reason::kind).distinct().forEach(kind -> world.count(because(kind)));
    }

    private static String planned(Class<?> action) {
        return "planned " + action.getSimpleName();
    }

    private static String because(Reason.Kind kind) {
        return "because " + kind;
    }
}
