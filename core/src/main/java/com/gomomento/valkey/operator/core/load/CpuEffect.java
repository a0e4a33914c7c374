package com.gomomento.valkey.operator.core.load;

import java.util.List;
import java.util.Optional;

/**
 * Judges shards that were added for CPU, by the commands that the cluster serves for each percent of CPU. If shards divide the load, that
 * figure grows with their number, however much the load itself has grown meanwhile. If they don't, it stays.
 */
final class CpuEffect {

    /** The effect of fewer added shards is lost in the noise. Such steps are judged together with the next ones. */
    private static final double MEASURABLE = 1.2;

    /** Steps with less than this share of their ideal gain count as useless. */
    private static final double NOTHING = 0.2;

    /** Steps with this share of their ideal gain are no longer in doubt. */
    private static final double HELPED = 0.5;

    /** A CPU that has fallen to this share of what it was, and is within the target, shows that the load has left. */
    private static final double CPU_LEFT = 0.9;

    /** If the commands have fallen below this share while the CPU stays, they are of another kind, and can't be compared. */
    private static final double OTHER_COMMANDS = 0.5;

    /** With more than one PUBLISH for this many commands on keys, PUBLISH is named as the cause of the load. */
    private static final double COMMANDS_PER_PUBLISH = 10;

    /** The load that no shard could divide is gone if PUBLISH or the CPU has fallen below this share. */
    private static final double PUBLISHES_GONE = 0.5;

    private static final double CPU_GONE = 0.6;

    /** There is new load if the CPU has grown by this factor beyond what PUBLISH explains, or the commands by this factor. */
    private static final double MORE_CPU = 1.15;

    private static final double MORE_COMMANDS = 1.25;

    private CpuEffect() {}

    /** Compares the present load with the one before the steps that are in doubt. */
    static Findings judge(Findings findings, Reading now, int target) {
        if (findings.before().isEmpty()) {
            return findings;
        }
        Reading before = findings.before().get();
        double ideal = (double) now.shards() / before.shards();
        // If the load has left, what remains is the cost of an idle server, which says nothing about the step.
        boolean left = now.cpuPercent() <= Math.min(target, CPU_LEFT * before.cpuPercent());
        if (ideal <= 1 || left || growth(before, now) < OTHER_COMMANDS) {
            return findings.withBefore(Optional.empty());
        }
        double gain = (efficiency(before, now) - 1) / (ideal - 1);
        if (gain >= HELPED) {
            return findings.withBefore(Optional.empty());
        }
        return gain < NOTHING && ideal >= MEASURABLE ? findings.withAfter(Optional.of(now)) : findings;
    }

    /** Forgets that a step was useless, if the load in each of these rounds differs from the load at that time. */
    static Findings release(Findings findings, List<Reading> latest) {
        boolean changed = latest.size() >= LoadHistory.FEW
                && findings.after()
                        .filter(held -> latest.stream().allMatch(now -> differs(held, now)))
                        .isPresent();
        return changed ? findings.withBefore(Optional.empty()) : findings;
    }

    /** Says why CPU adds no shard, as a clause. Empty if it may. */
    static Optional<String> objection(Findings findings) {
        return findings.after().map(after -> {
            Reading before = findings.before().orElseThrow();
            String cause = after.publishesPerSecond() > after.commandsPerSecond() / COMMANDS_PER_PUBLISH + 1
                    ? "every server handles each PUBLISH, so use SPUBLISH or raise resources.cpu"
                    : "commands on keys do not cause this load, so raise resources.cpu, or the target or threshold";
            return "going from " + before.shards() + " to " + after.shards() + " shards brought nothing (CPU went from "
                    + Math.round(before.cpuPercent()) + " % to " + Math.round(after.cpuPercent())
                    + " %); no shard is added until the load changes; " + cause;
        });
    }

    private static boolean differs(Reading held, Reading now) {
        double publishes = (now.publishesPerSecond() + 1) / (held.publishesPerSecond() + 1);
        double cpu = now.cpuPercent() / held.cpuPercent();
        boolean gone = publishes < PUBLISHES_GONE || cpu < CPU_GONE;
        boolean newLoad = cpu > MORE_CPU * Math.max(1, publishes);
        // The CPU of a saturated server can't rise, so only its commands show new load.
        boolean newCommands = now.cpuPercent() >= TargetMetric.FULL && growth(held, now) >= MORE_COMMANDS;
        return gone || newLoad || newCommands;
    }

    /** Returns by which factor the commands for each percent of CPU have grown. */
    private static double efficiency(Reading earlier, Reading later) {
        return growth(earlier, later) * earlier.cpuPercent() / later.cpuPercent();
    }

    /** Returns by which factor the commands on keys have grown. A few of them beside many PUBLISH, or beside nothing, weigh little. */
    private static double growth(Reading earlier, Reading later) {
        double beside = 1 + Math.min(earlier.publishesPerSecond(), later.publishesPerSecond());
        return (later.commandsPerSecond() + beside) / (earlier.commandsPerSecond() + beside);
    }
}
