package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.observe.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The latest rounds of one cluster, all at the same size and without a gap. */
final class LoadHistory {

    /** This many rounds are ten minutes. */
    private static final int ROUNDS = 20;

    /** The effect of a scale-out is judged over this many rounds, because a single round may be chance. */
    static final int FEW = 3;

    private final List<List<ShardLoad>> rounds = new ArrayList<>();

    void add(List<ShardLoad> loads) {
        if (!rounds.isEmpty() && rounds.getLast().size() != loads.size()) {
            clear();
        }
        if (rounds.size() == ROUNDS) {
            rounds.removeFirst();
        }
        rounds.add(List.copyOf(loads));
    }

    void clear() {
        rounds.clear();
    }

    int size() {
        return rounds.size();
    }

    /** Returns the course of one figure. */
    Trend trend(ToDoubleFunction<List<ShardLoad>> figure) {
        return new Trend(rounds.stream().mapToDouble(figure).toArray());
    }

    /** Returns up to {@link #FEW} of the latest rounds. */
    List<Reading> latest() {
        return rounds.subList(Math.max(0, size() - FEW), size()).stream()
                .map(loads -> new Reading(
                        loads.size(),
                        mean(loads, ShardLoad::cpuPercent),
                        work(loads).commands(),
                        work(loads).publishes()))
                .toList();
    }

    /** Returns the mean of {@link #latest}. There must be a round. */
    Reading lately() {
        List<Reading> latest = latest();
        return new Reading(
                latest.getLast().shards(),
                mean(latest, Reading::cpuPercent),
                mean(latest, Reading::commandsPerSecond),
                mean(latest, Reading::publishesPerSecond));
    }

    static Work work(List<ShardLoad> loads) {
        return loads.stream().map(ShardLoad::work).reduce(Work::plus).orElseThrow();
    }

    static <T> double mean(List<T> values, ToDoubleFunction<T> figure) {
        return values.stream().mapToDouble(figure).average().orElseThrow();
    }
}
