package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.sim.check.Goal;
import com.gomomento.valkey.operator.sim.check.LimitedClients;
import com.gomomento.valkey.operator.sim.check.Tier;
import com.gomomento.valkey.operator.sim.check.UsersInForce;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The course of one world:
 *
 * <ol>
 *   <li>Chaos, as the scenario plans it.
 *   <li>All faults end. Every cluster must then match its last spec within a time limit (L1). From tier 2 on, it may need the
 *       command that its status names.
 *   <li>Nothing may be written any more (L2).
 * </ol>
 */
public final class Course {

    /**
     * The time limit for a healed world. A shard whose servers died soon after their start may wait up to 300 s for its
     * next attempt. A server that seemed dead is banned from coming back for 60 s.
     */
    static final long BOUND_MILLIS = 480_000;

    private static final long LOOK_EVERY_MILLIS = 500;
    /** After this time, everything has arrived that was delayed when the faults ended. */
    private static final long SETTLED_MILLIS = 12_000;

    private static final long QUIET_MILLIS = 45_000;

    /** A cluster at rest notices a new Kubernetes node with its next heartbeat. */
    private static final long HEARTBEAT_MILLIS = 30_000;

    private final World world;
    private final Goal goal;
    private final Faults faults;
    private long lastJoinMillis = -HEARTBEAT_MILLIS;

    private Course(World world) {
        this.world = world;
        this.goal = new Goal(world.truth());
        this.faults = new Faults(world);
    }

    /**
     * The result of one world.
     *
     * @param scenario the scenario that was run
     * @param violation the broken invariant; empty if all held
     * @param endedMillis virtual time at the end
     * @param convergedMillis virtual time from the end of all faults until every cluster matched its spec
     * @param trace everything that happened
     * @param counters how often rare cases were reached
     * @param looks how often each invariant had something to check
     * @param tier the highest tier that the world has reached
     * @param faults how many faults have struck
     */
    public record Result(
            Scenario scenario,
            Optional<Violation> violation,
            long endedMillis,
            long convergedMillis,
            Trace trace,
            Map<String, Long> counters,
            SortedMap<String, Long> looks,
            Tier tier,
            int faults) {

        /** Creates the result of a world without faults. */
        public Result(
                Scenario scenario,
                Optional<Violation> violation,
                long endedMillis,
                long convergedMillis,
                Trace trace,
                Map<String, Long> counters,
                SortedMap<String, Long> looks) {
            this(scenario, violation, endedMillis, convergedMillis, trace, counters, looks, Tier.ONE, 0);
        }
    }

    /** Runs a world from beginning to end. */
    public static Result run(Scenario scenario, boolean keepTrace) {
        return run(scenario, keepTrace, Program.PRODUCTION);
    }

    /** Same, with operators that decide as {@code program} does. */
    public static Result run(Scenario scenario, boolean keepTrace, Program program) {
        return run(new World(scenario, keepTrace, program));
    }

    static Result run(World world) {
        Course course = new Course(world);
        Optional<Violation> violation = Optional.empty();
        long converged = 0;
        try {
            converged = course.run();
        } catch (Violation found) {
            violation = Optional.of(found);
        } catch (RuntimeException thrown) {
            Violation broken = new Violation("Thrown", String.valueOf(thrown));
            broken.initCause(thrown);
            violation = Optional.of(broken);
        }

        violation.ifPresent(found -> world.trace().tell("check", String.valueOf(found.getMessage())));
        return new Result(
                world.scenario(),
                violation,
                world.timeline().nowMillis(),
                converged,
                world.trace(),
                world.counters(),
                world.invariants().looks(),
                world.truth().tier(),
                world.truth().faults().total());
    }

    private long run() {
        world.begin();
        for (Happening happening : world.scenario().happenings()) {
            world.timeline().after(happening.atMillis(), () -> {
                world.count(Sometimes.struck(happening.kind()));
                faults.strike(happening);
            });
        }
        world.timeline().passUntil(world.scenario().healMillis());
        world.trace().tell("world", "all faults end");
        faults.heal();
        long healed = world.timeline().nowMillis();
        long converged = settle(healed);
        world.trace().tell("world", "all is as wished");
        stayQuiet();
        world.invariants().lastCopy().atTheEnd();
        world.volumes().ifPresent(volumes -> volumes.noSilentLoss().atTheEnd());
        world.backups().ifPresent(Backups::atTheEnd);
        return converged - healed;
    }

    /** Waits until every cluster has matched its spec for a while. Returns the time since when they do. */
    private long settle(long healed) {
        long since = healed;
        long deadline = healed + BOUND_MILLIS;
        boolean helped = false;
        while (true) {
            pass(LOOK_EVERY_MILLIS);
            Optional<String> gap = goal.firstGap()
                    .or(() -> UsersInForce.firstGap(world.truth()))
                    .or(world.invariants().addresses()::firstGap)
                    .or(() -> LimitedClients.firstGap(world.truth()))
                    .or(() -> world.volumes().flatMap(Volumes::firstGap))
                    .or(() -> world.backups().flatMap(Backups::firstGap));
            if (gap.isEmpty()) {
                if (world.timeline().nowMillis() - since >= settledMillis()) {
                    return since;
                }
                continue;
            }
            since = world.timeline().nowMillis();
            if (since > deadline && !helped && followStatus()) {
                helped = true;
                deadline = since + BOUND_MILLIS;
            }
            if (since > deadline) {
                throw new Violation(
                        "L1 Convergence",
                        BOUND_MILLIS / 1000 + " s after all faults ended, something still differs from a spec: "
                                + gap.get());
            }
        }
    }

    /** An autoscaler begins to judge a cluster only when it matches its size, and may then choose another one. */
    private long settledMillis() {
        return SETTLED_MILLIS + (world.loads().isPresent() ? Loads.DECIDED_MILLIS : 0);
    }

    /** From tier 2 on, a cluster may wait for a command that its status names. The user runs it, to see that it is the right one. */
    private boolean followStatus() {
        if (world.truth().tier() == Tier.ONE
                || !world.volumes().map(Volumes::followStatus).orElse(false)) {
            return false;
        }
        world.count("waited for the command in the status");
        return true;
    }

    private void stayQuiet() {
        world.volumes().ifPresent(Volumes::rest);
        long writes = world.effectiveWrites();
        List<String> toBeMoved = podsThatFailedToMove();
        long since = world.timeline().nowMillis();
        pass(QUIET_MILLIS);
        // To a pod, a Kubernetes node that loses its taint is one that joins.
        long joined = Math.max(lastJoinMillis, world.machines().reopenedMillis().orElse(lastJoinMillis));
        boolean mayMove =
                joined > since - HEARTBEAT_MILLIS || !podsThatFailedToMove().containsAll(toBeMoved);
        if (world.effectiveWrites() != writes
                && (mayMove || world.invariants().addresses().wereTriedAgainSince(since))) {
            // Pods move apart when a Kubernetes node has replaced a dead one, and when the pause after a failed try is
            // over. A cluster that has given its stable addresses up tries them again after ten minutes.
            settle(since + QUIET_MILLIS);
            stayQuiet();
            return;
        }
        if (world.effectiveWrites() != writes) {
            throw new Violation(
                    "L2 Quiescence",
                    world.effectiveWrites() - writes + " writes in the " + QUIET_MILLIS / 1000
                            + " s after every cluster matched its spec");
        }
        goal.firstGap().ifPresent(gap -> {
            throw new Violation("L1 Convergence", "every cluster matched its spec, but did not stay that way: " + gap);
        });
    }

    private void pass(long millis) {
        List<String> machines = world.machines().up();
        world.timeline().passUntil(world.timeline().nowMillis() + millis);
        if (!machines.containsAll(world.machines().up())) {
            lastJoinMillis = world.timeline().nowMillis();
        }
    }

    private List<String> podsThatFailedToMove() {
        return world.api().list(Kind.POD).stream()
                .filter(pod -> pod.pod().annotations().containsKey(Markers.MOVE_TRIED))
                .map(Stored::uid)
                .toList();
    }
}
