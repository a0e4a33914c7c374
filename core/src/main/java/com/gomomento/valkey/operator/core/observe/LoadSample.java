package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Role;
import java.time.Instant;

/**
 * The counters of one server at one moment ({@code INFO}). Two samples give a {@link Utilization}.
 *
 * @param runId id of the server process; counters of different processes can't be compared
 * @param takenAt when the operator asked for the sample
 * @param serverTimeMicros time on the server's own clock, in microseconds; intervals are measured with it, because a
 *     slow answer would distort any other clock
 * @param cpuSeconds CPU time since the process started, in seconds, without its background child processes
 * @param memoryUsedBytes memory that counts towards {@code maxmemory}, which excludes buffers for replicas and the
 *     append-only file
 * @param memoryMaxBytes {@code maxmemory}, or 0 for no limit
 * @param commands commands processed since the process started
 * @param connectedClients clients connected at this moment
 * @param networkInBytes bytes read from clients since the process started
 * @param networkOutBytes bytes written to clients since the process started
 * @param role a replica counts the keys that were read as its commands, because its own counter includes replication
 * @param imports grows while slots arrive. The other counters mix that work with that of clients.
 * @param offset how many bytes of replication it has sent or received
 * @param work the commands of clients since the process started
 * @param connectionsPercent the connections that count towards {@code maxclients}, in percent of it
 */
public record LoadSample(
        String runId,
        Instant takenAt,
        long serverTimeMicros,
        double cpuSeconds,
        long memoryUsedBytes,
        long memoryMaxBytes,
        long commands,
        long connectedClients,
        long networkInBytes,
        long networkOutBytes,
        Role role,
        long imports,
        long offset,
        Work work,
        double connectionsPercent,
        Outcomes outcomes) {

    /** Refuses a blank run id and negative numbers. */
    public LoadSample {
        Check.notBlank("run id", runId);
        Check.atLeast("server time", 0, serverTimeMicros);
        Check.that(cpuSeconds >= 0 && Double.isFinite(cpuSeconds), "CPU time is " + cpuSeconds);
        Check.atLeast("memory used", 0, memoryUsedBytes);
        Check.atLeast("maxmemory", 0, memoryMaxBytes);
        Check.atLeast("commands", 0, commands);
        Check.atLeast("clients", 0, connectedClients);
        Check.atLeast("bytes read", 0, networkInBytes);
        Check.atLeast("bytes written", 0, networkOutBytes);
    }

    /** Creates a sample in which all commands count as commands on keys. */
    public LoadSample(
            String runId,
            Instant takenAt,
            long serverTimeMicros,
            double cpuSeconds,
            long memoryUsedBytes,
            long memoryMaxBytes,
            long commands,
            long connectedClients,
            long networkInBytes,
            long networkOutBytes,
            Role role,
            long imports,
            long offset) {
        this(
                runId,
                takenAt,
                serverTimeMicros,
                cpuSeconds,
                memoryUsedBytes,
                memoryMaxBytes,
                commands,
                connectedClients,
                networkInBytes,
                networkOutBytes,
                role,
                imports,
                offset,
                Work.NONE.withCommands((double) commands),
                0,
                Outcomes.NONE);
    }
}
