package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import com.gomomento.valkey.operator.sim.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The subscriptions by which one call at a time moves slots from or to a server, or deletes its pod. */
public final class MoveLocks {

    private final ValkeyNetwork network;
    private final Map<NodeId, Lock> held = new HashMap<>();

    MoveLocks(ValkeyNetwork network) {
        this.network = network;
    }

    /** Locks all these servers; empty if another call holds one of them and has not expired. */
    public Optional<Lock> take(Server... servers) {
        held.values().removeIf(lock -> lock.holder.ended() || lock.ageMillis() >= MoveLimits.LOCK_EXPIRES.toMillis());
        List<NodeId> ids = Stream.of(servers).map(Server::id).toList();
        if (ids.stream().anyMatch(held::containsKey)) {
            return Optional.empty();
        }
        Lock lock = new Lock();
        ids.forEach(id -> held.put(id, lock));
        return Optional.of(lock);
    }

    /** What one call holds. */
    public final class Lock {
        private final long takenMillis = network.now();

        private Life holder = new Life();

        private Lock() {}

        /** Lets the lock end with this process. */
        public void endWith(Life process) {
            holder = process;
        }

        private long ageMillis() {
            return network.now() - takenMillis;
        }

        /** True while the call may still open and assign slots. */
        public boolean isUsable() {
            return ageMillis() < MoveLimits.LOCK_USABLE.toMillis();
        }

        /** Frees the servers, unless another call has them by now. */
        public void release() {
            held.values().removeIf(this::equals);
        }
    }
}
