package com.gomomento.valkey.operator.core.load;

import java.util.Arrays;
import java.util.stream.IntStream;

/** The course of one figure over some rounds. All results are computed from medians, so a short spike has no effect. */
final class Trend {

    /** For normal noise, the median distance of two samples is this many standard deviations. */
    private static final double DISTANCE_OF_TWO = 0.954;

    private final double[] values;

    /** The oldest value comes first. All methods need two values or more. */
    Trend(double[] values) {
        this.values = values.clone();
    }

    double level() {
        return median(values);
    }

    /** True if the {@link #level} is above this value by more than chance, which is the standard error of a median. */
    boolean exceeds(double value) {
        return level() - 1.25 * scatter() / Math.sqrt(values.length) > value;
    }

    /** Returns the value that is expected so many rounds after the last, and at least the {@link #level}. */
    double after(int rounds) {
        int half = values.length / 2;
        double older = median(Arrays.copyOfRange(values, 0, half));
        double newer = median(Arrays.copyOfRange(values, values.length - half, values.length));
        double perRound = Math.max(0, newer - older) / (values.length - half);
        return level() + perRound * ((values.length - 1) / 2.0 + rounds);
    }

    /** Returns the standard deviation of a single sample. */
    double scatter() {
        return median(IntStream.range(1, values.length)
                        .mapToDouble(i -> Math.abs(values[i] - values[i - 1]))
                        .toArray())
                / DISTANCE_OF_TWO;
    }

    private static double median(double[] some) {
        double[] sorted = some.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
