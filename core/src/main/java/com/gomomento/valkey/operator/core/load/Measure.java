package com.gomomento.valkey.operator.core.load;

/** A kind of load by which a cluster can be scaled. */
public enum Measure {
    /** In percent of the pod's CPU limit, or of one core without a limit. */
    CPU("CPU", "%"),
    /** In percent of {@code maxmemory}. */
    MEMORY("memory", "%"),
    /** What clients send and receive together, in Mbit/s. Replication does not count. */
    BANDWIDTH("bandwidth", "Mbit/s");

    private final String word;
    private final String unit;

    Measure(String word, String unit) {
        this.word = word;
        this.unit = unit;
    }

    /** Returns the name that users read. */
    String word() {
        return word;
    }

    /** Returns a rounded value with its unit. */
    String text(double value) {
        return Math.round(value) + " " + unit;
    }
}
