package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.SlotSet;

/**
 * The {@code cluster_state} of one server: ok while it reaches a majority of the primaries with slots. With
 * {@code cluster-require-full-coverage}, each slot must also have an owner that has not failed.
 *
 * <p>A primary waits before it serves. After its start it waits 2 s. After it was in a minority it waits 0.5 to 5 s.
 * Meanwhile the others can tell it what it missed.
 */
final class ServingState {

    private static final long WRITABLE_DELAY_MILLIS = 2000;
    private static final long LEAST_REJOIN_MILLIS = 500;
    private static final long MOST_REJOIN_MILLIS = 5000;

    private final ValkeyNetwork network;
    private final Server server;
    private final long startedAt;
    private long minorityAt = Peer.NEVER;
    private boolean ok;
    private boolean mayVote;

    ServingState(ValkeyNetwork network, Server server) {
        this.network = network;
        this.server = server;
        this.startedAt = network.now();
    }

    long startedAt() {
        return startedAt;
    }

    boolean ok() {
        return ok;
    }

    /** True if the server has been up long enough to vote in elections. Always true before 9.1. */
    boolean mayVote() {
        return mayVote || server.release().compareTo(ValkeyNetwork.V9_1) < 0;
    }

    /** Updates the state from the table. */
    void update() {
        Table table = server.table();
        long now = network.now();
        boolean primary = table.self.isPrimary();
        if (primary && !ok && now - startedAt < WRITABLE_DELAY_MILLIS) {
            mayVote = false;
            return;
        }
        mayVote = true;
        boolean majority = table.reachableVoters() >= table.majority();
        if (!majority) {
            minorityAt = now;
        }
        boolean able = majority && !lacksCoverage(table);
        if (able != ok) {
            long rejoin = Math.clamp(server.nodeTimeoutMillis(), LEAST_REJOIN_MILLIS, MOST_REJOIN_MILLIS);
            boolean early = able && primary && now - minorityAt < rejoin;
            ok = early ? ok : able;
        }
    }

    private boolean lacksCoverage(Table table) {
        return "yes".equals(server.directives().get(Configuration.FULL_COVERAGE))
                && table.self.slots.size()
                                + table.others().stream()
                                        .filter(peer -> !peer.failed)
                                        .mapToInt(peer -> peer.slots.size())
                                        .sum()
                        < SlotSet.ALL.size();
    }
}
