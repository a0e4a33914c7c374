package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * {@code status.utilization} of a ValkeyNode: the load of one member between two samples, and its memory and clients at
 * the later one.
 *
 * @param cpuPercent CPU time in percent of the member's CPU, 0 or more; above 100 while the kernel lets the member
 *     exceed its share
 * @param memoryPercent memory in percent of {@code maxmemory}; empty if there is no limit
 * @param memoryUsedBytes memory that counts towards {@code maxmemory}
 * @param memoryMaxBytes {@code maxmemory}, or 0 for no limit
 * @param opsPerSecond commands processed per second
 * @param connectedClients clients connected at the later sample
 * @param networkInBytesPerSecond bytes read per second
 * @param networkOutBytesPerSecond bytes written per second
 * @param sampledAt when the later sample was taken
 * @param lagBytes how far a replica is behind its primary, 0 or more; empty for a primary, or if the primary gave no sample
 * @param connectionsPercent the connections at the later sample, in percent of {@code maxclients}
 * @param evicts see {@link Work#evicts}
 */
@RecordBuilder
public record Utilization(
        double cpuPercent,
        OptionalDouble memoryPercent,
        long memoryUsedBytes,
        long memoryMaxBytes,
        double opsPerSecond,
        long connectedClients,
        double networkInBytesPerSecond,
        double networkOutBytesPerSecond,
        Instant sampledAt,
        Optional<Long> lagBytes,
        double connectionsPercent,
        boolean evicts,
        Outcomes outcomes)
        implements UtilizationBuilder.With {
    /** Creates the utilization of a member whose lag is not known. */
    public Utilization(
            double cpuPercent,
            OptionalDouble memoryPercent,
            long memoryUsedBytes,
            long memoryMaxBytes,
            double opsPerSecond,
            long connectedClients,
            double networkInBytesPerSecond,
            double networkOutBytesPerSecond,
            Instant sampledAt) {
        this(
                cpuPercent,
                memoryPercent,
                memoryUsedBytes,
                memoryMaxBytes,
                opsPerSecond,
                connectedClients,
                networkInBytesPerSecond,
                networkOutBytesPerSecond,
                sampledAt,
                Optional.empty(),
                0,
                false,
                Outcomes.NONE);
    }

    private static final double MICROS_PER_SECOND = 1_000_000;

    /**
     * Returns the load between two samples of one member.
     *
     * @param cpus CPUs of the member, above 0; 0.5 is half a core
     * @return empty if the samples can't be compared, because the server restarted, changed its role or received slots, its
     *     counters were reset, or its clock did not advance
     */
    public static Optional<Utilization> between(LoadSample earlier, LoadSample later, double cpus) {
        Check.that(cpus > 0 && Double.isFinite(cpus), "cpus is " + cpus + ", allowed is more than 0");
        long micros = later.serverTimeMicros() - earlier.serverTimeMicros();
        boolean comparable = later.runId().equals(earlier.runId())
                && micros > 0
                && later.role() == earlier.role()
                && later.imports() == earlier.imports()
                && later.cpuSeconds() >= earlier.cpuSeconds()
                && later.commands() >= earlier.commands()
                && later.networkInBytes() >= earlier.networkInBytes()
                && later.networkOutBytes() >= earlier.networkOutBytes();
        if (!comparable) {
            return Optional.empty();
        }
        double seconds = micros / MICROS_PER_SECOND;
        return Optional.of(new Utilization(
                100 * (later.cpuSeconds() - earlier.cpuSeconds()) / seconds / cpus,
                later.memoryMaxBytes() == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(100.0 * later.memoryUsedBytes() / later.memoryMaxBytes()),
                later.memoryUsedBytes(),
                later.memoryMaxBytes(),
                (later.commands() - earlier.commands()) / seconds,
                later.connectedClients(),
                (later.networkInBytes() - earlier.networkInBytes()) / seconds,
                (later.networkOutBytes() - earlier.networkOutBytes()) / seconds,
                later.takenAt(),
                Optional.empty(),
                later.connectionsPercent(),
                later.work().evicts(),
                later.outcomes().since(earlier.outcomes())));
    }
}
