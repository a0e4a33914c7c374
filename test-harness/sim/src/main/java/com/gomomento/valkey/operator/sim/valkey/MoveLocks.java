package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The subscriptions by which one call at a time moves slots key by key from or to a server. */
public final class MoveLocks {

    private final ValkeyNetwork network;
    private final Map<NodeId, Lock> held = new HashMap<>();

    MoveLocks(ValkeyNetwork network) {
        this.network = network;
    }

    /** Locks both ends of a move; empty if another call holds one of them and has not expired. */
    public Optional<Lock> take(Server source, Server target) {
        held.values().removeIf(lock -> lock.ageMillis() >= MoveLimits.LOCK_EXPIRES.toMillis());
        if (held.containsKey(source.id()) || held.containsKey(target.id())) {
            return Optional.empty();
        }
        Lock lock = new Lock();
        held.put(source.id(), lock);
        held.put(target.id(), lock);
        return Optional.of(lock);
    }

    /** What one call holds. */
    public final class Lock {
        private final long takenMillis = network.now();

        private Lock() {}

        private long ageMillis() {
            return network.now() - takenMillis;
        }

        /** True while the call may still open and assign slots. */
        public boolean isUsable() {
            return ageMillis() < MoveLimits.LOCK_USABLE.toMillis();
        }

        /** Frees both ends, unless another call has them by now. */
        public void release() {
            held.values().removeIf(this::equals);
        }
    }
}
