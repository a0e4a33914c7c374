package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What the core needs to promote a replica within milliseconds of its primary's end. Every call ends by a deadline.
 */
public interface FailoverPort {
    /**
     * Holds an idle connection to each of these servers of a cluster, and to no other server of it. When the other side ends one,
     * the server may have ended. Then {@code hungUp} is called at once, and the {@link HangUp} that it returns is stepped until it is done. That may
     * happen on another thread, beside a step. Afterwards a new connection is opened.
     *
     * @param cluster whose connections these are
     * @param servers none once the cluster is gone
     * @param hungUp replaces the one of the last call
     */
    void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp);

    /** Returns the means to notice a silent primary. Without them, a lost Kubernetes node is left to Valkey's election and to Kubernetes. */
    default Optional<SilencePort> silences() {
        return Optional.empty();
    }

    /** Deals with the end of one held connection, step by step. */
    @FunctionalInterface
    interface HangUp {
        /**
         * Takes the next step.
         *
         * @return how long to wait before the next one; empty if there is nothing more to do
         */
        Optional<Duration> step();
    }

    /**
     * Finds out whether processes listen on the ports of these servers. Ends within a fraction of a second.
     *
     * @return one entry for each server
     */
    SortedMap<NodeName, Listening> listening(List<Target> servers);

    /**
     * Asks servers which other nodes hold a connection to their cluster bus ({@code CLUSTER LINKS}). A process that has ended holds
     * none. Ends within a fraction of a second.
     *
     * @return node ids for each server that answered
     */
    SortedMap<NodeName, Set<NodeId>> callers(List<Target> servers);

    /**
     * Lets a replica stand for election at once ({@code CLUSTER FAILOVER FORCE}), if the guard of {@code takeover} allows it. The
     * other primaries vote although none of them has called its primary failed.
     */
    ActionResult elect(Target replica, ValkeyAction.Failover takeover);
}
