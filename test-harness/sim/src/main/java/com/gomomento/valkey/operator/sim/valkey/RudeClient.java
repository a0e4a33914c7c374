package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** What a client does to one server beside its reads and writes: it runs a script without end, or holds connections that it never uses. */
public final class RudeClient {

    /** The directives that limit clients, as a server reports them if nobody has set them. */
    public static final Map<String, String> UNLIMITED = Map.of(
            ClientLimits.ALL_BUFFERS, "0",
            ClientLimits.LONGEST_STRING, Long.toString(ClientLimits.USUAL_STRING_BYTES),
            ClientLimits.CONNECTIONS, "10000",
            ClientLimits.IDLE, "0",
            ServerConfig.BACKLOG, "10485760");

    /** The connections of well-behaved clients, of the operator and of the other servers. */
    private static final long USUAL_CONNECTIONS = 8;

    private final ServerProcess server;
    private final LongSupplier clock;
    private OptionalLong scriptSince = OptionalLong.empty();
    private boolean hasWritten;
    private long leaked;
    private long leakedAt;

    RudeClient(ServerProcess server, LongSupplier clock) {
        this.server = server;
        this.clock = clock;
    }

    /** Begins a script. One that {@code writes} can't be killed. */
    public void runScript(boolean writes) {
        scriptSince = OptionalLong.of(clock.getAsLong());
        hasWritten = writes;
    }

    /** Lets the script end by itself. */
    public void endScript() {
        scriptSince = OptionalLong.empty();
    }

    /** {@code SCRIPT KILL}. Returns false if the script goes on. */
    public boolean killScript() {
        if (!hasWritten) {
            endScript();
        }
        return !runsScript();
    }

    /** True while a script blocks the server. Its cluster bus goes on. */
    public boolean runsScript() {
        return scriptSince.isPresent();
    }

    /** Returns for how long the script has run, in ms; 0 without one. */
    public long scriptMillis() {
        return clock.getAsLong() - scriptSince.orElse(clock.getAsLong());
    }

    /** Opens connections until the server refuses them. */
    public void leak() {
        if (!isFull()) {
            leaked = number(ClientLimits.CONNECTIONS) - USUAL_CONNECTIONS;
            leakedAt = clock.getAsLong();
        }
    }

    /** Returns how many connections the server has. */
    public long connections() {
        if (leaked == 0) {
            return 0;
        }
        long idleMillis = 1_000 * number(ClientLimits.IDLE);
        if (idleMillis > 0 && clock.getAsLong() - leakedAt > idleMillis) {
            leaked = 0;
        }
        return leaked == 0 ? 0 : leaked + USUAL_CONNECTIONS;
    }

    /** True if the server refuses a new connection. */
    public boolean isFull() {
        return leaked > 0 && connections() >= number(ClientLimits.CONNECTIONS);
    }

    private long number(String directive) {
        return Long.parseLong(server.directives().getOrDefault(directive, "0"));
    }
}
