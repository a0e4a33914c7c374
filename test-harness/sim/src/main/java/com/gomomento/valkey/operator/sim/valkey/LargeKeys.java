package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.core.plan.MoveCheck;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Keys that block a server when they are sent. The number of a key says how large it is, so its size goes wherever it goes. */
public final class LargeKeys {

    /** The number of a hash with 3 million fields. */
    public static final int HUGE = Integer.MAX_VALUE;

    /** The number of a key that takes much longer than its size suggests, as one of a module may. */
    public static final int DECEPTIVE = Integer.MAX_VALUE - 1;

    /** How long either blocks the source. That is enough for a failover. */
    public static final Duration PAUSE = Duration.ofSeconds(12);

    private static final long LARGEST_VALUE = 512 << 20;

    private LargeKeys() {}

    /** Returns the large keys that a server has, as {@code MEMORY USAGE} shows them. */
    public static List<KeySize> of(Server server) {
        return server.keys().keySet().stream()
                .filter(name -> name.intValue() >= DECEPTIVE)
                .map(name -> name.intValue() == HUGE
                        ? new KeySize(Dataset.slotOf(name), 0, "huge", 137_000_000, 3_000_000)
                        : new KeySize(Dataset.slotOf(name), 0, "deceptive", 9 << 20, 0))
                .toList();
    }

    /** Lets a server stand still while it tries to send such a key. The key stays. */
    public static void block(ValkeyNetwork network, Server source) {
        network.freeze(source);
        network.after(PAUSE.toMillis(), () -> network.thaw(source));
    }

    /** Deletes a key on its primary, as a user does who follows the status. */
    public static void delete(Server primary, int slot, int key) {
        primary.replication().change(Dataset.name(slot, key), OptionalLong.empty());
    }

    /** Returns what a server says about itself before a move. It has one database and no module. */
    public static MoveCheck.End end(NodeName name, Server server) {
        return new MoveCheck.End(
                name,
                1,
                new TreeMap<>(),
                Duration.ofMillis(server.nodeTimeoutMillis()),
                LARGEST_VALUE,
                server.report().memory().residentBytes());
    }
}
