package com.gomomento.valkey.operator.core.observe;

/**
 * What a server says about its connections.
 *
 * @param connections all that count towards {@code maxclients}: those of clients, of replicas and of the cluster bus
 * @param closedForBuffers how many it has closed since its start because their buffers were too large
 */
public record ClientCounts(long connections, long closedForBuffers) {

    /** The counts of a server that does not report any. */
    public static final ClientCounts NONE = new ClientCounts(0, 0);
}
