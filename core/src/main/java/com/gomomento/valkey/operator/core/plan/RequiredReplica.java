package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operator's own {@code min-replicas-to-write 1}, with which a primary refuses writes at most 12 s after it has last heard from a replica
 * (docs/adr/0065-a-primary-requires-a-replica.md). It is set only at run time, so only the server knows whether it is on.
 */
public final class RequiredReplica {

    /** The directive. */
    public static final String DIRECTIVE = LoadDirectives.MIN_REPLICAS;

    private static final String ON = "1";
    private static final String OFF = "0";

    /** With more shards, a primary that is cut off misses the majority, and stops by itself. */
    private static final int MOST_SHARDS = 2;

    private RequiredReplica() {}

    /** True if the operator switches the directive of this pod's server. It does with a volume, unless the user has set the directive. */
    public static boolean isLeftToOperator(PodView pod, Optional<ClusterSpec> spec) {
        // Until a user's 0 has reached the server, the operator must still lift its own value.
        boolean usersDemand = spec.stream()
                .flatMap(known -> known.server().directives().entrySet().stream())
                .anyMatch(set -> Directive.nameOf(set.getKey()).equals(DIRECTIVE) && !OFF.equals(set.getValue()));
        return pod.volume().isPresent()
                && !usersDemand
                && !ServerConfig.usersDirectives(pod, spec).contains(DIRECTIVE);
    }

    /** True if a server knows so few primaries that nothing else would stop it in a network partition. */
    public static boolean suits(Reachable server) {
        return server.view().voters().size() <= MOST_SHARDS;
    }

    /** True if a server reports that it requires a replica. */
    public static boolean isOn(Reachable server) {
        return ON.equals(server.directives().get(DIRECTIVE));
    }

    /** True if a server requires no replica. */
    public static boolean isOff(Reachable server) {
        return OFF.equals(server.directives().getOrDefault(DIRECTIVE, OFF));
    }

    /** Returns the command that makes a server require a replica. */
    public static ValkeyAction require(NodeName node, NodeId id) {
        return new ValkeyAction.SetDirectives(node, id, value(ON));
    }

    /** Returns the command that lets a server take writes without a replica. */
    public static ValkeyAction lift(NodeName node, NodeId id) {
        return new ValkeyAction.SetDirectives(node, id, value(OFF));
    }

    /** True for an action that {@link #lift} has made. */
    public static boolean isLift(Action action) {
        return action instanceof ValkeyAction.SetDirectives set && set.changes().equals(value(OFF));
    }

    private static SortedMap<String, String> value(String value) {
        return new TreeMap<>(Map.of(DIRECTIVE, value));
    }
}
