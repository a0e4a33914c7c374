package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.load.Decision.Cause;
import com.gomomento.valkey.operator.core.load.Decision.Hold;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses the number of shards of one cluster by its {@link Policy}. It remembers only the load of the last minutes, so a new autoscaler waits longer
 * than an old one, and never acts sooner. The effect of its earlier changes is in {@link Findings}, which the caller stores. Not shared between
 * threads.
 */
public final class Autoscaler {

    /** A round that begins a moment early must not cost a whole further round. */
    private static final Duration JITTER = Duration.ofSeconds(1);

    private static final Duration ROUND = Duration.ofSeconds(30);

    /** After this long without a round, nobody knows whether the need has lasted. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(75);

    /** By how many shards each round of the window wanted to change the cluster. All have the same sign. */
    private final NavigableMap<Instant, Integer> needs = new TreeMap<>();

    private final LoadHistory history = new LoadHistory();
    private Instant lastRound = Instant.MIN;

    /** The size that shards were added to reach, until the first reliable round after it. */
    private int growingTo;

    /** Creates an autoscaler that has seen no load. */
    public Autoscaler() {}

    /**
     * The result of one round.
     *
     * @param decision about the size
     * @param findings to be stored with the size, also if that stays
     */
    public record Outcome(Decision decision, Findings findings) {}

    /** Notes a round whose samples can't be relied on. The stabilization window begins anew. */
    public void interrupt() {
        needs.clear();
        history.clear();
    }

    /** Decides one round as {@link #round} does, for a caller that stores no findings. So it never holds after a useless step. */
    public Decision decide(
            Autoscaling spec,
            List<ShardLoad> loads,
            Optional<Instant> lastScaleTime,
            Optional<String> unsettled,
            Instant now) {
        return round(spec, loads, new Scale(loads.size(), lastScaleTime), unsettled, now)
                .decision();
    }

    /**
     * Decides one round.
     *
     * @param loads of every shard, measured since the last round; not empty
     * @param stored when the last change began, and the findings of the last {@link Outcome}
     * @param unsettled why the cluster may not be changed now, as a clause
     */
    public Outcome round(
            Autoscaling spec, List<ShardLoad> loads, Scale stored, Optional<String> unsettled, Instant now) {
        if (!now.isAfter(lastRound) || !now.isBefore(lastRound.plus(LONGEST_GAP)) || unsettled.isPresent()) {
            interrupt();
        }
        lastRound = now;
        if (unsettled.isEmpty()) {
            history.add(loads);
        }
        boolean justGrown = unsettled.isEmpty() && growingTo == loads.size();
        growingTo = unsettled.isEmpty() ? 0 : growingTo;
        Findings findings = unsettled.isEmpty() ? review(spec, stored.findings(), justGrown) : stored.findings();
        List<Demand> demands = Metric.of(spec.policy(), loads, history).stream()
                .map(metric -> Demand.of(metric, loads.size(), objection(metric, findings, loads)))
                .toList();
        Optional<Metric> highest = demands.stream()
                .max(Comparator.comparingInt(Demand::shards))
                .filter(demand -> demand.shards() != loads.size())
                .map(Demand::metric);
        if (highest.isEmpty()) {
            needs.clear();
            return new Outcome(unsettled.isEmpty() ? stay(demands) : new Decision.Stay(), findings);
        }
        if (justGrown && findings.before().isEmpty() && highest.get().shards() > loads.size()) {
            // The step has helped and was too small. So the need has had no break, and its window is over already.
            needs.put(
                    now.minus(spec.scaleOut().stabilization()),
                    spec.bounded(highest.get().shards()) - loads.size());
        }
        Decision decision = follow(spec, highest.get(), loads, stored.lastScaleTime(), unsettled, now);
        if (!(decision instanceof Decision.Change change)) {
            return new Outcome(decision, findings);
        }
        if (change.shards() < loads.size()) {
            return new Outcome(change, Findings.NONE);
        }
        growingTo = change.shards();
        boolean forCpu = highest.get().measure() == Measure.CPU;
        Findings begun =
                forCpu ? findings.withBefore(findings.before().or(() -> Optional.of(history.lately()))) : findings;
        return new Outcome(
                change,
                spec.policy().scaleOut().containsKey(Measure.MEMORY)
                        ? CacheEffect.begin(begun, loads, highest.get().measure() == Measure.MEMORY)
                        : begun);
    }

    /** Says why a metric may add no shard, as a clause. */
    private Optional<String> objection(Metric metric, Findings findings, List<ShardLoad> loads) {
        return switch (metric.measure()) {
            case CPU -> CpuEffect.objection(findings);
            case MEMORY -> CacheEffect.objection(findings, loads, history, metric.memoryField());
            case BANDWIDTH -> Optional.empty();
        };
    }

    /** Judges the last steps once a few rounds are in, or sooner if a short stabilization window would allow the next step. */
    private Findings review(Autoscaling spec, Findings findings, boolean justGrown) {
        Integer target = spec.policy().scaleOut().get(Measure.CPU);
        if (target == null) {
            return findings.withBefore(Optional.empty());
        }
        if (justGrown) {
            Findings first = CpuEffect.judge(findings, history.lately(), target);
            if (first.before().isEmpty() && history.lately().cpuPercent() > target) {
                return first;
            }
        }
        if (findings.after().isPresent()) {
            return CpuEffect.release(findings, history.latest());
        }
        long window = 1 + spec.scaleOut().stabilization().dividedBy(ROUND);
        return history.size() == Math.min(LoadHistory.FEW, window)
                ? CpuEffect.judge(findings, history.lately(), target)
                : findings;
    }

    private static Decision stay(List<Demand> demands) {
        for (Demand demand : demands) {
            if (demand.objection().isPresent()) {
                return new Hold(
                        Cause.NO_EFFECT,
                        "would scale out because " + demand.metric().sentence() + ", but "
                                + demand.objection().get());
            }
        }
        for (Demand demand : demands) {
            Optional<String> hotShard = demand.metric().hotShard();
            if (hotShard.isPresent()) {
                return new Hold(Cause.HOT_SHARD, hotShard.get());
            }
        }
        return new Decision.Stay();
    }

    private Decision follow(
            Autoscaling spec,
            Metric metric,
            List<ShardLoad> loads,
            Optional<Instant> lastScaleTime,
            Optional<String> unsettled,
            Instant now) {
        int shards = loads.size();
        boolean out = metric.shards() > shards;
        int forData = Math.min(
                shards,
                TargetMetric.of(Measure.MEMORY, 100, loads, ShardLoad::memoryPercent)
                        .shards());
        int possible = spec.bounded(Math.max(metric.shards(), forData));
        Optional<Hold> obstacle =
                unsettled.map(clause -> new Hold(Cause.UNSETTLED, clause)).or(() -> limit(spec, out, shards, possible));
        if (obstacle.isPresent()) {
            needs.clear();
        } else {
            obstacle = delay(out ? spec.scaleOut() : spec.scaleIn(), possible - shards, lastScaleTime, now);
        }
        if (obstacle.isPresent()) {
            return new Hold(
                    obstacle.get().cause(),
                    "would scale " + (out ? "out" : "in") + " because " + metric.sentence() + ", but "
                            + obstacle.get().sentence());
        }
        int smallestStep = Collections.min(needs.values(), Comparator.comparingInt(Math::abs));
        needs.clear();
        return new Decision.Change(shards + smallestStep, metric.sentence());
    }

    private static Optional<Hold> limit(Autoscaling spec, boolean out, int shards, int possible) {
        if (out) {
            return possible > shards
                    ? Optional.empty()
                    : hold(Cause.MAX_SHARDS, "maxShards allows " + spec.maxShards());
        }
        if (shards <= spec.minShards()) {
            return hold(Cause.MIN_SHARDS, "minShards is " + spec.minShards());
        }
        if (spec.scaleInDisabled()) {
            return hold(Cause.DISABLED, "scaleIn.disabled is true");
        }
        return possible < shards ? Optional.empty() : hold(Cause.DATA, "the data would not fit into fewer shards");
    }

    private Optional<Hold> delay(Autoscaling.Timing timing, int need, Optional<Instant> lastScaleTime, Instant now) {
        if (!needs.isEmpty() && Integer.signum(needs.lastEntry().getValue()) != Integer.signum(need)) {
            needs.clear();
        }
        needs.put(now, need);
        Instant windowBegins = needs.floorKey(now.minus(timing.stabilization()).plus(JITTER));
        if (windowBegins == null) {
            return hold(
                    Cause.STABILIZATION,
                    "that has to last for " + timing.stabilization().toSeconds() + " s");
        }
        needs.headMap(windowBegins).clear();
        return lastScaleTime
                .map(last -> last.plus(timing.cooldown()))
                .filter(now::isBefore)
                .flatMap(end -> hold(Cause.COOLDOWN, "the cooldown lasts until " + end));
    }

    private static Optional<Hold> hold(Cause cause, String clause) {
        return Optional.of(new Hold(cause, clause));
    }

    /** The size that one metric asks for. With an objection to more shards, it asks for the present size. */
    private record Demand(Metric metric, int shards, Optional<String> objection) {
        static Demand of(Metric metric, int present, Optional<String> objection) {
            return metric.shards() > present && objection.isPresent()
                    ? new Demand(metric, present, objection)
                    : new Demand(metric, metric.shards(), Optional.empty());
        }
    }
}
