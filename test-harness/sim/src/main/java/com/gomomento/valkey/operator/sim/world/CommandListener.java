package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.valkey.Server;

/** Hears of every action of one operator that reaches a server, just before and just after it takes effect. */
interface CommandListener {

    /** The guards accepted the action after the node had answered {@code seen}. */
    void passed(ValkeyAction action, NodeReport.Reachable seen);

    /** The action has arrived. Nothing has changed yet. */
    void before(ValkeyAction action, Server server);

    /** The action was carried out. */
    void after(ValkeyAction action, Server server);

    /** An operator has told a server to change or load its users. */
    default void changedUsers(Server server) {}

    /** A command has taken effect on a standalone server, and no action of a sharded cluster is like it. */
    default void toldStandalone(String command, Server server) {}

    /** An operator is about to end a standalone server without waiting for its replicas. */
    default void stops(Server server) {}
}
