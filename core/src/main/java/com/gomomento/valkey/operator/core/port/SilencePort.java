package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** What the core needs to notice within seconds that a primary has fallen silent. No call waits for a server. */
public interface SilencePort {
    /** A held connection is reported when it has had no answer for this long. */
    Duration REPORTED_AFTER = Duration.ofSeconds(1);

    /** A knock waits this long for an answer. */
    Duration KNOCK = Duration.ofMillis(250);

    /** Does what {@link FailoverPort#hold} does, on the same connections, and also reports those that fall silent. */
    void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, FailoverPort.HangUp> hungUp, Watch watch);

    /**
     * How the held connections of a cluster are watched.
     *
     * @param pings false if only the kernel at the other end has to answer; true if the server has to, about every 2 s
     * @param silent is called on any thread, and again and again while a silence lasts. One lost packet can cause a call.
     */
    record Watch(boolean pings, Consumer<NodeName> silent) {}

    /**
     * Connects to both ports of each server, and sends nothing.
     *
     * @param answered is called once, on any thread, and not from within this call: with true if a port has accepted or refused, and
     *     otherwise with false after {@link #KNOCK}
     */
    void knock(List<Target> servers, Consumer<Boolean> answered);
}
