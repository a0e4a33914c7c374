package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Everything that the core needs from the valkey-servers. Every call ends by a deadline. The implementation manages its
 * own connections: it keeps them while they are in use, and closes them afterwards.
 */
public interface ValkeyPort {

    /**
     * Asks all targets in parallel.
     *
     * @return one report per target, even if the target did not answer
     */
    SortedMap<NodeName, NodeReport> observe(List<Target> targets);

    /**
     * Asks the targets again, just before an action that can't be undone.
     *
     * @return one report per target, as from {@link #observe}
     */
    default SortedMap<NodeName, NodeReport> recheck(List<Target> targets) {
        return observe(targets);
    }

    /**
     * Asks owners of slots how much data each slot holds. This is asked rarely: when slots are to move.
     *
     * @return the sizes by node: {@link SlotSizes#AWAITED} for one that did not answer, and none for one that can't tell. If no
     *     node can, all slots count the same.
     */
    default SortedMap<NodeName, SlotSizes> slotSizes(List<Target> owners) {
        return new TreeMap<>();
    }

    /**
     * Runs independent actions, in parallel where that is faster. Checks the guards of each action again on the
     * connection that the action uses.
     *
     * @param targets every member that can be reached, by name
     * @return one result per action, in the order of {@code actions}
     */
    List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions);

    /**
     * Runs the deletion of a server's pod while no operator can begin to move slots to that server. If the deletion was or may have been
     * applied, that lasts until the lock is {@link com.gomomento.valkey.operator.core.plan.MoveLimits#LOCK_EXPIRES} old.
     * The default locks nothing.
     *
     * @return the result of the deletion, or {@link ActionResult.Rejected} if the server could not be locked
     */
    default ActionResult withoutMoves(Target server, Supplier<ActionResult> deletion) {
        return deletion.get();
    }

    /**
     * Returns the means for fast failovers. Without them, a dead primary's shard takes no writes until Valkey elects a replica.
     */
    default Optional<FailoverPort> failovers() {
        return Optional.empty();
    }

    /**
     * Ends the script or the function that blocks a server ({@code SCRIPT KILL}, {@code FUNCTION KILL}). The default ends none.
     *
     * @return {@link ActionResult.Rejected} only if the server goes on with the script, and {@link ActionResult.AlreadyDone} if it runs none
     */
    default ActionResult killScript(Target server) {
        return new ActionResult.Unknown("this Valkey adapter can't end scripts");
    }

    /** Reads the load counters of all targets in parallel. Returns a sample for each target that answered. */
    default SortedMap<NodeName, LoadSample> sample(List<Target> targets) {
        return new TreeMap<>();
    }

    /**
     * Closes the connections to addresses that the cluster had at the last call and has no more. A client that reconnects there would give
     * the operator's password to the next pod with that address.
     */
    default void keep(ClusterKey cluster, Set<String> addresses) {}

    /** Returns the means to change users on running servers. Without them, only new pods get changed users. */
    default Optional<UsersPort> users() {
        return Optional.empty();
    }

    /** Returns the means for TLS. Without them, a cluster with {@code spec.tls} is Invalid. */
    default Optional<TlsPort> tls() {
        return Optional.empty();
    }

    /** Returns the means for {@code mode: Standalone}. Without them, such a cluster is Invalid. */
    default Optional<StandalonePort> standalone() {
        return Optional.empty();
    }

    /**
     * How to reach one member's server.
     *
     * @param name name of the member
     * @param ip address of the member's pod
     * @param port port for clients
     * @param password password of the operator's internal user
     * @param directives names of the directives whose current values an observation must report
     * @param tls how to verify the server; empty for plain text
     * @param mustBe set if another pod may have the address by now. Without TLS, a port then opens no new connection with the
     *     password until the server has named this node id. A connection that is open already may be used.
     * @param mode a standalone server has no cluster bus, so it is asked for its id in another way
     */
    record Target(
            NodeName name,
            String ip,
            int port,
            SecretText password,
            SortedSet<String> directives,
            Optional<Trust> tls,
            Optional<NodeId> mustBe,
            ClusterMode mode) {
        /** Refuses a blank address and ports outside 1 to 65535. */
        public Target {
            directives = Collections.unmodifiableSortedSet(new TreeSet<>(directives));
            Check.notBlank("ip", ip);
            if (port < 1 || port > 65535) {
                throw new IllegalArgumentException("port is " + port + ", allowed is 1 to 65535");
            }
        }

        /** Creates a target in a sharded cluster. */
        public Target(
                NodeName name,
                String ip,
                int port,
                SecretText password,
                SortedSet<String> directives,
                Optional<Trust> tls,
                Optional<NodeId> mustBe) {
            this(name, ip, port, password, directives, tls, mustBe, ClusterMode.CLUSTER);
        }

        /** Creates a target whose address is known to be the member's. */
        public Target(
                NodeName name,
                String ip,
                int port,
                SecretText password,
                SortedSet<String> directives,
                Optional<Trust> tls) {
            this(name, ip, port, password, directives, tls, Optional.empty());
        }

        /** Creates a target that speaks plain text. */
        public Target(NodeName name, String ip, int port, SecretText password, SortedSet<String> directives) {
            this(name, ip, port, password, directives, Optional.empty());
        }

        /** Creates a target that is not asked for any directive. */
        public Target(NodeName name, String ip, int port, SecretText password) {
            this(name, ip, port, password, new TreeSet<>());
        }

        /** Returns a copy that gives the password only to the server with this node id. */
        public Target onlyIf(NodeId id) {
            return new Target(name, ip, port, password, directives, tls, Optional.of(id), mode);
        }

        /** Returns a copy for a server of this mode. */
        public Target in(ClusterMode other) {
            return new Target(name, ip, port, password, directives, tls, mustBe, other);
        }

        /** Returns how to reach another member of the same cluster. */
        public Target at(NodeName member, String address) {
            return new Target(member, address, port, password, new TreeSet<>(), tls, Optional.empty(), mode);
        }
    }
}
