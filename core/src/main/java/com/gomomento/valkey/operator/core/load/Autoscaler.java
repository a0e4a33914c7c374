package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.load.Decision.Cause;
import com.gomomento.valkey.operator.core.load.Decision.Hold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Target tracking for one cluster. It remembers only how long the present need has lasted, so a new autoscaler waits longer than an old
 * one, and never acts sooner. Not shared between threads.
 */
public final class Autoscaler {

    /** A round that begins a moment early must not cost a whole further round. */
    private static final Duration JITTER = Duration.ofSeconds(1);

    /** After this long without a round, nobody knows whether the need has lasted. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(75);

    /** By how many shards each round of the window wanted to change the cluster. All have the same sign. */
    private final NavigableMap<Instant, Integer> needs = new TreeMap<>();

    /** Creates an autoscaler that has seen no load. */
    public Autoscaler() {}

    /** Notes a round whose samples can't be relied on. The stabilization window begins anew. */
    public void interrupt() {
        needs.clear();
    }

    /**
     * Decides one round.
     *
     * @param loads of every shard, measured since the last round; not empty
     * @param lastScaleTime when the last change began
     * @param unsettled why the cluster may not be changed now, as a clause
     */
    public Decision decide(
            Autoscaling spec,
            List<ShardLoad> loads,
            Optional<Instant> lastScaleTime,
            Optional<String> unsettled,
            Instant now) {
        List<Metric> metrics = new ArrayList<>();
        spec.targetCpuPercent()
                .ifPresent(target -> metrics.add(Metric.of("CPU", target, loads, ShardLoad::cpuPercent)));
        spec.targetMemoryPercent()
                .ifPresent(target -> metrics.add(Metric.of("memory", target, loads, ShardLoad::memoryPercent)));
        int shards = loads.size();
        Optional<Metric> highest = metrics.stream()
                .max(Comparator.comparingInt(Metric::shards))
                .filter(metric -> metric.shards() != shards);
        if (highest.isEmpty()) {
            interrupt();
            return metrics.stream()
                    .flatMap(metric -> metric.hotShard().stream())
                    .findFirst()
                    .filter(_ -> unsettled.isEmpty())
                    .<Decision>map(sentence -> new Hold(Cause.HOT_SHARD, sentence))
                    .orElseGet(Decision.Stay::new);
        }
        Metric metric = highest.get();
        boolean out = metric.shards() > shards;
        int forData = Math.min(
                shards,
                Metric.of("memory", 100, loads, ShardLoad::memoryPercent).shards());
        int possible = spec.bounded(Math.max(metric.shards(), forData));
        Optional<Hold> obstacle =
                unsettled.map(clause -> new Hold(Cause.UNSETTLED, clause)).or(() -> limit(spec, out, shards, possible));
        if (obstacle.isPresent()) {
            interrupt();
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
        interrupt();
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
        if (!continues(need, now)) {
            interrupt();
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

    private boolean continues(int need, Instant now) {
        Map.Entry<Instant, Integer> last = needs.lastEntry();
        return last != null
                && Integer.signum(last.getValue()) == Integer.signum(need)
                && now.isAfter(last.getKey())
                && now.isBefore(last.getKey().plus(LONGEST_GAP));
    }

    private static Optional<Hold> hold(Cause cause, String clause) {
        return Optional.of(new Hold(cause, clause));
    }
}
