package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** What the core needs from servers that run with {@code cluster-enabled no}. Every call ends by a deadline. */
public interface StandalonePort {
    /** Asks all targets in parallel, and returns one report for each. */
    SortedMap<NodeName, StandaloneReport> observe(List<ValkeyPort.Target> targets);

    /** Returns one connection to a server. If the connection fails, the session's calls return the reason. */
    Session open(ValkeyPort.Target server);

    /**
     * One connection, which is never opened anew. A change of role closes every other connection of the operator's user. So what
     * {@link #look} has said of the server's role still holds when the next command arrives, or else that command never arrives.
     */
    interface Session extends AutoCloseable {
        /** Asks the server. */
        StandaloneReport look();

        /** Sets the note, closes the operator's other connections and runs {@code REPLICAOF NO ONE}, all in one transaction. */
        ActionResult lead(String note);

        /** Like {@link #lead}, but makes the server a replica of the one at this address. */
        ActionResult follow(String ip, int port, String note);

        /** Sets all of these directives or none, and tells how the server reports them afterwards. */
        ActionResult set(SortedMap<String, String> directives);

        /** Lets clients wait with their writes for this long at most ({@code CLIENT PAUSE}). */
        ActionResult pause(Duration limit);

        /** Ends the pause. */
        void resume();

        /**
         * Sends {@code SHUTDOWN NOSAVE} without waiting for its effect. The server then takes no writes any more, and ends once its
         * replicas have all data. So the command loses nothing, however late it arrives.
         */
        ActionResult beginShutdown();

        /** After {@link #beginShutdown}, waits a moment. Returns true if the server has closed the connection on which that came. */
        boolean awaitEnd();

        /** Ends the server without waiting for its replicas ({@code SHUTDOWN NOSAVE NOW}). A server that does so sends no answer. */
        void shutdownNow();

        @Override
        void close();
    }
}
