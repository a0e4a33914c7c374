package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.sim.kubernetes.SimLease;

/** S37: without a fault, only the holder of the Lease writes to Kubernetes or changes a server. */
public final class OneLead extends Invariant {

    /** Operators that start together take the Lease at their second look. Clocks may run at half their speed. */
    private static final long FIRST_LOOKS_MILLIS = 3_000;

    /** A standby finishes its failover for 20 s, and a former lead finishes its step. */
    private static final long AFTER_FAULT_MILLIS = 25_000;

    private final SimLease lease;
    private long fromMillis = FIRST_LOOKS_MILLIS;

    /** Checks the world that {@code truth} shows. The name of each operator's pod begins with the operator's. */
    public OneLead(Truth truth, SimLease lease) {
        super("S37 One lead", truth);
        this.lease = lease;
    }

    @Override
    public void moment() {
        if (!truth().faults().areOver()) {
            fromMillis = truth().timeline().nowMillis() + AFTER_FAULT_MILLIS;
        }
    }

    @Override
    public void acting(String operator) {
        if (truth().faults().areOver() && truth().timeline().nowMillis() >= fromMillis) {
            check(
                    lease.holder().startsWith(operator),
                    () -> operator + " acts without a fault, but the holder of the Lease is '" + lease.holder() + "'");
        }
    }
}
