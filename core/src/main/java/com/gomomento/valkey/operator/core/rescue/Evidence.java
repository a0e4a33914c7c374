package com.gomomento.valkey.operator.core.rescue;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import java.time.Instant;
import java.util.Set;
import java.util.SortedMap;

/**
 * What was seen after the first sign of a primary's end.
 *
 * @param sign the first sign that the primary's process is gone
 * @param askedAt when the other members were asked
 * @param siblings the reports of the primary's {@link Suspect#siblings}
 * @param callers which nodes hold a bus connection to each of {@link Judge#witnesses}
 * @param ports the answers of the ports of {@link Judge#absent} members
 */
public record Evidence(
        Sign sign,
        Instant askedAt,
        SortedMap<NodeName, NodeReport> siblings,
        SortedMap<NodeName, Set<NodeId>> callers,
        SortedMap<NodeName, Listening> ports) {
    /** Copies the maps. */
    public Evidence {
        siblings = Check.sortedCopy(siblings);
        callers = Check.sortedCopy(callers);
        ports = Check.sortedCopy(ports);
    }

    /** A direct sign that the primary's process has ended. */
    public sealed interface Sign {
        /** Returns when the process seems to have ended. */
        Instant at();
    }

    /**
     * The primary ended an idle connection. That alone proves nothing: {@code CLIENT KILL}, the directive {@code timeout} and proxies
     * end connections, too.
     *
     * @param at when the connection ended
     * @param triedAt when the primary's ports were tried
     * @param ports what they answered
     */
    public record HungUp(Instant at, Instant triedAt, Listening ports) implements Sign {}

    /** A kubelet saw the primary's container end at this time. */
    public record Terminated(Instant at) implements Sign {}
}
