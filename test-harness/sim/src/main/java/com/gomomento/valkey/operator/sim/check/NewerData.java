package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.Standalone;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * S23: a standalone server never copies one whose data is from an earlier term, or that has none. An operator ends the primary of the
 * latest term only when another server has all its writes.
 */
final class NewerData extends Invariant {
    /** An operator may act on news this old: the time that one observation and one action take. */
    private static final long UNSEEN_MILLIS = 3_000;

    private final Map<NodeId, Long> terms = new HashMap<>();

    NewerData(Truth truth) {
        super("S23 Newer data", truth);
    }

    @Override
    public void moment() {
        for (Server server : truth().network().running()) {
            server.standalone().map(Standalone::termOfData).ifPresent(term -> {
                long before = Objects.requireNonNullElse(terms.put(server.id(), term), 0L);
                check(
                        term >= before,
                        () -> server + " had data of term " + before + ", and has copied that of term " + term);
            });
        }
    }

    @Override
    public void stops(Roster.Instance instance) {
        Server stopped = instance.server();
        check(
                truth().roster().all().stream()
                        .filter(other -> other.clusterUid().equals(instance.clusterUid()) && !other.equals(instance))
                        .map(Roster.Instance::server)
                        .anyMatch(other -> other.configEpoch() >= stopped.configEpoch()
                                || (other.hasEnded() && other.answeredWithin(UNSEEN_MILLIS))
                                || other.keys().equals(stopped.keys())),
                "an operator stops " + instance + ", which has writes that no other server has");
    }
}
