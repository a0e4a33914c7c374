package com.gomomento.valkey.operator.sim.valkey;

import java.util.LinkedHashMap;
import java.util.Map;

/** When a primary has last heard from each replica. It forgets a replica at once when their connection closes, and never in a silence. */
final class Acknowledgements {

    /** A real server counts whole seconds, once a second. With a {@code min-replicas-max-lag} of 10, it gives up after 10 to 12 s. */
    private static final long GOOD_MILLIS = 11_500;

    /** {@code INFO} shows a lag of 2 or less for 2 to 3 s. */
    private static final long HEARD_MILLIS = 3_000;

    private final ValkeyNetwork network;
    private final Server server;
    private final Map<Server, Long> heardAt = new LinkedHashMap<>();

    Acknowledgements(ValkeyNetwork network, Server server) {
        this.network = network;
        this.server = server;
    }

    void listen() {
        heardAt.keySet().removeIf(this::hasClosed);
        for (Server replica : network.replicasOf(server)) {
            if (replica.inSyncWith(server) && network.reaches(server, replica)) {
                heardAt.put(replica, network.now());
            }
        }
    }

    private boolean hasClosed(Server replica) {
        if (replica.hasEnded()) {
            return !network.isSilenced(replica.ip())
                    && network.partition()
                            .filter(line -> line.separates(server.ip(), replica.ip()))
                            .isEmpty();
        }
        return !replica.inSyncWith(server) && network.reaches(server, replica);
    }

    /** True if {@code min-replicas-to-write 1} lets the server take a write. */
    boolean hasGoodReplica() {
        return hasHeardWithin(GOOD_MILLIS);
    }

    /** True if {@code INFO} shows a replica with a small lag. */
    boolean hearsReplica() {
        return hasHeardWithin(HEARD_MILLIS);
    }

    private boolean hasHeardWithin(long millis) {
        listen();
        return heardAt.values().stream().anyMatch(at -> network.now() - at < millis);
    }
}
