package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Utilization;

/**
 * How busy one server is, in the units of each {@link Measure}.
 *
 * @param name of its pod
 * @param primary false for a replica
 */
public record PodLoad(NodeName name, boolean primary, double cpuPercent, double memoryPercent, double bandwidthMbps) {

    private static final double BYTES_IN_A_MEGABIT = 125_000;

    /** Converts the sample of a server that has a {@code maxmemory}. */
    public static PodLoad of(NodeName name, boolean primary, Utilization sample) {
        return new PodLoad(
                name,
                primary,
                sample.cpuPercent(),
                sample.memoryPercent().orElseThrow(),
                (sample.networkInBytesPerSecond() + sample.networkOutBytesPerSecond()) / BYTES_IN_A_MEGABIT);
    }

    double value(Measure measure) {
        return switch (measure) {
            case CPU -> cpuPercent;
            case MEMORY -> memoryPercent;
            case BANDWIDTH -> bandwidthMbps;
        };
    }
}
