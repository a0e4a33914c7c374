package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.sim.valkey.Server;

/** S33: an operator does not make a server sync each write while its disk is full, because that ends the server. */
public final class RoomOnDisks extends Invariant {
    /** A step with a slow API server may send a command this long after its look at the server. */
    private static final long NEWS_MILLIS = 10_000;

    /** Checks the world that {@code truth} shows. */
    public RoomOnDisks(Truth truth) {
        super("S33 Room on disks", truth);
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.SetDirectives set
                && Storage.Fsync.ALWAYS.directive().equals(set.changes().get(VolumeDirectives.FSYNC))) {
            check(
                    server.persistence()
                            .filter(files -> files.disk().fullForMillis() > NEWS_MILLIS)
                            .isEmpty(),
                    () -> "an operator makes " + server + " sync each write, though its disk is full");
        }
    }
}
