package com.gomomento.valkey.operator.core.plan.note;

/** The time between the pings by which a replica knows that its primary is alive. */
public final class PingPeriod {

    /** Its value if the ValkeyConfig names none. A replica then misses a silent primary after 2 s. */
    public static final long DEFAULT_SECONDS = 1;

    private PingPeriod() {}
}
